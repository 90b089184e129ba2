// Judges whether many runs together have tested anything, and says what they have left out.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <set>
#include <string>

#include "scenarios/verdict/tally.hpp"

namespace whitewater::scenarios {

// A search fails as vacuous if a declared feature never worked, although the runs that requested it
// add up to this weight. A run weighs 5 without faults, 1 with random ones, and 0 with chosen ones.
inline constexpr std::uint64_t min_evidence_weight = 10;

// Returns a result with a vacuous finding for each reason why the runs prove too little: a known
// finding ended all of them, nothing was answered, or a feature never worked. If a run has failed,
// that is the greater problem, and there is none.
RunResult judge_vacuity(const Tally& tally, const std::set<std::string>& known);

// Returns a finding if fewer than a tenth of one scenario's runs in a search have passed, although
// none has failed.
std::optional<Finding> judge_share_of_passes(const Tally& search);

// Returns a line such as "checked 27 of 29", with the other checks and with the features that never
// worked but can't be judged. Returns an empty string if no run says what it has checked.
std::string coverage_line(const Tally& tally);
// Returns a line such as "checked 27 of 29", and one for each kind of advice.
std::string coverage_and_advice(const Tally& tally,
                                const std::function<std::string(RunId)>& name_of);

}  // namespace whitewater::scenarios
