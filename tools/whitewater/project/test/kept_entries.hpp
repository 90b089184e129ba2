// The summary's entries for the failures that `whitewater keep` has saved: known, gone, or back.
#pragma once

#include <vector>

#include "scenarios/triage/known_causes.hpp"
#include "tools/whitewater/campaign/plan/plan.hpp"
#include "tools/whitewater/summary/digest.hpp"

namespace whitewater::tools {

// A kept failure without a [[known]] entry must pass, so it is listed only if it fails again, and
// then as new.
std::vector<ListedFailure> listed_kept(const scenarios::KnownCauses& known, const Plan& plan);

}  // namespace whitewater::tools
