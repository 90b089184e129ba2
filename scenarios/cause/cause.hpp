// A cause: what all failed runs of one bug have in common.
//
// An ID only names a symptom. hashicorp/raft stalls after a snapshot, and for another reason after
// an error of its store. If the first is known, a stall without a snapshot must still be new.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>

#include "scenarios/cause/rate.hpp"
#include "scenarios/cause/signs.hpp"
#include "sim/base/result.hpp"

namespace whitewater::scenarios {

struct Cause {
    std::set<std::string> symptoms{};
    std::set<std::string> companions{};  // IDs that came with them, and may also come alone
    Ingredients needs{};                 // each of its runs had them, and so had the shrunk one
    Rate rate{};                         // in the search that found it
    // How many of its runs had each feature or circumstance that it doesn't need.
    std::map<std::string, std::uint64_t> extras{};
    friend bool operator==(const Cause&, const Cause&) = default;
};

enum class Likeness : std::uint8_t {
    same,       // the run has a symptom of the cause, and all that it needs
    similar,    // it differs, but no more than the runs of one bug sometimes do
    different,  // it has the symptom, but lacks something without which the bug can't happen
    unrelated,
};
Likeness likeness_of(const Signs& run, const Cause& cause);

// Returns what the cause needs, and the run lacks.
Ingredients lacking(const Signs& run, const Cause& cause);

// Returns the features and circumstances of the run that the cause doesn't need.
Ingredients extras_of(const Signs& run, const Cause& cause);

// Returns the cause as far as a single shrunk run shows it.
Cause cause_of(const Signs& shrunk);

// The file with the cause in a failure's folder.
inline constexpr const char* cause_file = "cause.json";
std::string to_json(const Cause& cause);
Result<Cause> parse_cause(std::string_view text, const std::string& file);

}  // namespace whitewater::scenarios
