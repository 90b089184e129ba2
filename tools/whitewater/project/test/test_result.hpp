// Runs a project's test, and sorts its failures into new, known, and gone.
#pragma once

#include "tools/whitewater/project/test/test_plan.hpp"
#include "tools/whitewater/summary/terminal_listener.hpp"

namespace whitewater::tools {

// Leaves the new failures in the folder, prints the result, and returns the exit code.
int run_test(const TestPlan& plan, campaign::CampaignFolder& folder, TerminalListener& terminal);

}  // namespace whitewater::tools
