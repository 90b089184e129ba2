// A cause: what all failed runs of one bug have in common.
//
// An ID only names a symptom. hashicorp/raft stalls after a snapshot, and for another reason after
// an error of its store. If the first is known, a stall without a snapshot must still be new.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>

#include "scenarios/triage/causes/failure_pattern.hpp"
#include "sim/base/result.hpp"

namespace whitewater::scenarios {

// How often something happens, and whether it happens more often than it did.

struct Rate {
    std::uint64_t runs = 0;
    std::uint64_t total = 0;  // the number of all runs, of which `runs` were hits; 0: unknown
    friend bool operator==(const Rate&, const Rate&) = default;
};

// The thresholds above which a higher failure rate counts as a real increase.
struct RiseThreshold {
    double factor = 1;  // the new rate must exceed the old one by this factor
    double chance = 0;  // the significance level: the p-value must be below it
};

// A new bug may look just like a known one, and only make it more frequent. So runs with a known
// cause fail again once they are this much more frequent than when it was saved. That is tested at
// each run, so the chance of a false alarm has to be small.
inline constexpr RiseThreshold rise_of_known{.factor = 2.5, .chance = 1e-5};

// Returns true if `now` is significantly higher than `before`, by Fisher's exact test. Returns
// false if either rate is unknown.
bool has_risen(Rate before, Rate now, RiseThreshold least);

// Returns why a bug with the rate `before` must be fixed, given its rate `now`: it has no hit,
// where ten were to be expected. Returns an empty string otherwise.
std::string evidence_of_fix(Rate before, Rate now);

struct FailureCause {
    // The IDs with which its runs begin to fail. One that ends with '*' is a prefix.
    std::set<std::string> symptoms{};
    // The ingredients that it needs. One may list alternatives, as in "restart or disk_error".
    Ingredients needs{};
    Rate rate{};                    // how often it occurred in the search that found it
    std::set<std::string> later{};  // the IDs of further failures that its runs may go on to
    // The ingredients that all its runs had. Most are there by chance, so only those that survive
    // shrinking become `needs`.
    Ingredients shared{};
    friend bool operator==(const FailureCause&, const FailureCause&) = default;
};

// Returns true if the cause has the ID among its symptoms or its later failures.
bool lists_id(const FailureCause& cause, const std::string& id);
// Returns "restart" and "disk_error" for "restart or disk_error".
Ingredients alternatives_in(std::string_view need);

// Returns the cause's needs that the run lacks.
Ingredients lacking(const FailurePattern& run, const FailureCause& cause);

// Returns true if the run began to fail with one of the cause's finding IDs, and has all that the
// cause needs.
bool has_cause(const FailurePattern& run, const FailureCause& cause);
// Returns true if the cause lists the failure as a later one. For a broken rule, it must list the
// consequences, too.
bool may_come_later(const FailurePattern& failure, const FailureCause& cause);

// Returns those of the shared ingredients that a bug needs, given those of its shrunk run, if any.
Ingredients needed_among(Ingredients shared, const std::optional<Ingredients>& shrunk);
// Returns the cause without the circumstances among its needs, because the runs of one bug differ
// in them: 234 of 236 stale reads of hashicorp/raft came from a leader, and two from a server that
// had just stepped down. Only a person can tell that a bug needs one.
FailureCause without_circumstances(FailureCause cause);

// Returns the cause that one shrunk run suggests: the ID of its earliest finding, and its features
// and non-default options.
FailureCause cause_of(const FailurePattern& shrunk);

// The file with the cause in a failure's folder.
inline constexpr const char* cause_file = "cause.json";
std::string to_json(const FailureCause& cause);
Result<FailureCause> parse_cause(std::string_view text, const std::string& file);

}  // namespace whitewater::scenarios
