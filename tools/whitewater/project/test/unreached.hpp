// Names the functions and lines that a change has touched, and that no run of its test has reached.
#pragma once

#include "tools/whitewater/project/test/test_runs.hpp"

namespace whitewater::tools {

// Adds them to the summary, or a note on why they are unknown. Never changes the verdict.
// REQUIRES: the test has a base, and has run.
void add_unreached_changes(const TestPlan& plan, TestRuns& runs,
                           const campaign::CampaignFolder& folder, campaign::Digest& digest);

}  // namespace whitewater::tools
