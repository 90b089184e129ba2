// Known findings, which the user lists with `--known`, and the violations that follow from them.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "raft/invariants/safety/findings.hpp"
#include "raft/invariants/safety/observed_cluster.hpp"
#include "raft/invariants/safety/safety.hpp"

namespace whitewater::raft {

// Decides whether a violation is a consequence of one that the user has listed with `--known`.
//
// A violation follows from a known one only if it is no earlier, and can_lead_to() connects their
// checks. That is not enough for a known hazard, which may fire in every run: both must also be
// about the same term, entry, or server. KnownHazards decides that.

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

// The hazards of one run: broken rules that `--known` covers, and that may later break a safety
// property. Most do no harm: n2 acknowledges entry 7 too early, but has it on disk a moment later.
// So that hazard explains a later loss of entry 7 only if n2 still lacks the entry.
class KnownHazards {
  public:
    // Records the violation if it is a broken rule that may do harm later. `word` is the `--known`
    // value that covers it.
    void note(const Violation& violation, const std::string& word, const ObservedCluster& cluster);
    // Notes the term and the vote that a server has found on its disk.
    void restarted(NodeId server, CastVote found);

    // These return the `--known` value of the latest broken rule that explains the violation or the
    // symptom (a stop, a stall, or an unexpected state), or an empty string.
    std::string cause_of(const Violation& violation, const ObservedCluster& cluster) const;
    std::string cause_of(Symptom symptom, const ObservedCluster& cluster) const;
    // The same for the earliest broken rule that explains the violation.
    std::string first_cause_of(const Violation& violation, const ObservedCluster& cluster) const;

  private:
    // All violations of one kind by one server in one term.
    struct Hazard {
        std::string word;  // the `--known` value that covers these violations
        Check check{};
        AtRisk stake{};
        NodeId server;
        Term term;
        EntryId entry{};            // the main entry of the latest violation
        Index reach{};              // the highest index at risk
        bool is_forgotten = false;  // the server has restarted without its term or its vote
        Index first{};              // of the main entry of the first violation

        // Returns true if the entry may be one of those at risk.
        bool covers(EntryId other) const { return other.index <= reach && other.term <= term; }
        // Returns true if it explains whatever follows.
        bool risks_everything(const ObservedCluster& cluster) const;
    };

    // These return true if `hazard`, a broken rule listed with `--known`, explains another broken
    // rule, a broken safety property, or a symptom such as a stall.
    bool leads_to(const Hazard& hazard, const Violation& violation,
                  const ObservedCluster& cluster) const;
    bool breaks_rule(const Hazard& hazard, const Violation& rule,
                     const ObservedCluster& cluster) const;
    static bool does_harm(const Hazard& hazard, const Violation& harm,
                          const ObservedCluster& cluster);
    static bool explains(const Hazard& hazard, Symptom symptom, const ObservedCluster& cluster);

    std::vector<Hazard> hazards_;
};

}  // namespace whitewater::raft
