// Decides what follows from a known violation, as far as that needs no look at the servers.
//
// A finding follows from a known one only if it isn't of an earlier call, and if the table of
// checks says that one can lead to the other. A known hazard may fire in every run, so that is not
// enough for it: both must also be about the same term, entry, or server. known_hazards.hpp decides
// that.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "raft/safety/findings.hpp"

namespace whitewater::raft {

// The thing that a hazard puts at risk.
enum class Stake : std::uint8_t {
    election,          // the outcome of an election in the term of its server
    promised_vote,     // the same, but only if a restart makes the server forget its promise
    promised_entries,  // the entries that its server has confirmed
    removed_entries,   // the entries that its server had
    commit,            // the entries that count as committed
    lease,             // the answers of its servers
    everything,        // every later decision, as with a wrong configuration
};

// REQUIRES for all functions here: the violations are those of a check in the table.
Check check_of(const Violation& violation);
Stake stake_of(const Violation& hazard);

// Returns true if a violation of `cause` can lead to one of `effect`.
bool can_lead_to(Check cause, Check effect);

// Returns the first excused harm after which logs or states may differ; null if there is none.
// From then on, Raft promises nothing, and the checkers no longer know what is committed.
const ExcusedViolation* divergence_in(const std::vector<ExcusedViolation>& excused);

// These return the known word that a finding follows from, or an empty string.
std::string harm_behind(const Violation& violation, const std::vector<ExcusedViolation>& excused);
// The finding is a history without a linearization. `event` is its last answer, and `servers` gave
// the answers.
std::string cause_of_wrong_answer(std::uint64_t event, const std::vector<NodeId>& servers,
                                  const std::vector<ExcusedViolation>& excused);

}  // namespace whitewater::raft
