// Decides whether a violation is a consequence of one that the user has listed with `--known`.
//
// A violation follows from a known one only if it is no earlier, and can_lead_to() connects their
// checks. That is not enough for a known hazard, which may fire in every run: both must also be
// about the same term, entry, or server. known_hazards.hpp decides that.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "raft/invariants/safety/findings.hpp"

namespace whitewater::raft {

// The thing that a hazard puts at risk. A hazard is a broken rule that may later break a safety
// property. For example, n2 acknowledges entry 7 before it is on disk, which risks
// `promised_entries`.
enum class AtRisk : std::uint8_t {
    election,  // the result of an election in the server's current term
    // The result of an election, but only if a restart makes the server forget its vote.
    promised_vote,
    promised_entries,  // the entries that the server has acknowledged
    removed_entries,   // the entries that the server has removed or lost
    commit,            // the entries that the server calls committed
    lease,             // the results of the reads that the involved servers answer
    everything,        // every later decision, as with a wrong configuration
    snapshot,          // nothing, until a server loads the snapshot; then everything
};
using Stake = AtRisk;  // the name of AtRisk in earlier releases

// Returns the check that reported the violation. REQUIRES, like all functions here:
// `violation.property` is the name of a Check.
Check check_of(const Violation& violation);
// Returns the thing that this broken rule puts at risk, such as an election or acknowledged
// entries.
AtRisk stake_of(const Violation& hazard);

// Returns true if a violation of `cause` can lead to one of `effect`.
bool can_lead_to(Check cause, Check effect);

// Returns the first violation of a safety property that `--known` covers, and after which the
// servers' logs or states may differ, such as two leaders in one term; null if there is none. From
// then on, Raft promises nothing, and the checkers no longer know what is committed.
const ExcusedViolation* divergence_in(const std::vector<ExcusedViolation>& excused);

// Returns the `--known` value that covers an earlier violation from which this one follows, or an
// empty string.
std::string harm_behind(const Violation& violation, const std::vector<ExcusedViolation>& excused);
// Returns the `--known` value that explains a history that isn't linearizable, or an empty string.
// `event` is the history's last answer, and `servers` gave the answers.
std::string cause_of_wrong_answer(std::uint64_t event, const std::vector<NodeId>& servers,
                                  const std::vector<ExcusedViolation>& excused);

}  // namespace whitewater::raft
