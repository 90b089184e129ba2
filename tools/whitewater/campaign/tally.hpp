// Counts the results of one scenario, and groups equal failures.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "scenarios/runner/run.hpp"

namespace whitewater::tools {

// Failures with the same signature.
struct FailureGroup {
    scenarios::Finding first;
    std::uint64_t seed = 0;  // the lowest
    std::uint64_t count = 0;
};

struct SeedTally {
    std::uint64_t runs = 0;
    std::uint64_t passed = 0;
    std::uint64_t as_expected = 0;
    std::uint64_t failed = 0;
    std::uint64_t known = 0;  // runs with findings that --known ignores; those passed otherwise
    std::uint64_t with_void_checks = 0;
    std::optional<scenarios::RunResult> last;
    std::optional<scenarios::RunResult> first_as_expected;
    std::vector<FailureGroup> failures;             // by their lowest seeds
    std::map<std::string, std::uint64_t> warnings;  // and how many runs had each
    std::set<std::string> confirmed;  // signatures of failures that were repeated alone

    // Counts a failure. Returns true if it is the first with its signature.
    bool add_failure(const scenarios::RunResult& result);
};

// Returns "97 passed, 3 failed in 2 ways" and, if failures were repeated, one more line for each
// way, with its number and its lowest seed. Adds the warnings that every run had.
std::string to_text(const SeedTally& tally);

}  // namespace whitewater::tools
