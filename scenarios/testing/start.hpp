// Combines a test's options and those of whitewater.toml into the setup of its runs.
#pragma once

#include <whitewater/test.hpp>

#include "scenarios/language/scenario.hpp"

namespace whitewater::test::detail {

// Returns a scenario without steps, or the mistakes in the options. The test's own values win.
Result<scenarios::Scenario> start_of(const Options& options);

// A test needn't say how long it takes, so start_of() lifts the limit on simulated time. This
// restores the default if a run that has ended at `end` stays within it.
void drop_needless_limit(scenarios::Scenario& recording, Time end);

}  // namespace whitewater::test::detail
