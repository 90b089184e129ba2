// A cause: what all failed runs of one bug have in common.
//
// An ID only names a symptom. hashicorp/raft stalls after a snapshot, and for another reason after
// an error of its store. If the first is known, a stall without a snapshot must still be new.
#pragma once

#include <cstdint>
#include <set>
#include <string>

#include "scenarios/failure/cause/failure_pattern.hpp"
#include "scenarios/failure/cause/rate.hpp"
#include "sim/base/result.hpp"

namespace whitewater::scenarios {

struct FailureCause {
    std::set<std::string> symptoms{};  // IDs of first findings; only version 0.3 wrote several
    // Features and conditions that all its failed runs have, including the shrunk one.
    Ingredients needs{};
    Rate rate{};  // how often it occurred in the search that found it
    friend bool operator==(const FailureCause&, const FailureCause&) = default;
};

// Returns the features and options that the cause needs, and the run lacks. Circumstances don't
// count, because the runs of one bug differ in them: 234 of 236 stale reads of hashicorp/raft came
// from a leader, and two from a server that had just stepped down.
Ingredients lacking(const FailurePattern& run, const FailureCause& cause);

// Returns true if the run began to fail with one of the cause's finding IDs, and has all the
// features and options that the cause needs.
bool has_cause(const FailurePattern& run, const FailureCause& cause);

// Returns the cause that one shrunk run suggests: the ID of its earliest finding, and its features,
// circumstances, and non-default options.
FailureCause cause_of(const FailurePattern& shrunk);

// The file with the cause in a failure's folder.
inline constexpr const char* cause_file = "cause.json";
std::string to_json(const FailureCause& cause);
Result<FailureCause> parse_cause(std::string_view text, const std::string& file);

}  // namespace whitewater::scenarios
