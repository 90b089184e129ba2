// Known findings, which the user lists with `--known`, and the violations that follow from them.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "raft/invariants/judge/fact_set.hpp"
#include "raft/invariants/judge/traits.hpp"
#include "raft/invariants/safety/findings.hpp"
#include "raft/invariants/safety/observed_server.hpp"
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

// The cluster at one moment, as the checkers know it.
struct ObservedCluster {
    std::span<const ObservedServer> servers;  // by node
    const TermRuns& committed;
    const TermRuns& committed_in;  // for each index, the term in which it was committed
    std::function<bool(NodeSet, Index)> can_commit;  // true if copies at these servers suffice
    // Returns the voters of the configuration at this index, and of all later ones.
    std::function<NodeSet(Index)> voters_from{};
};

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

// Links each violation to the earlier one that it depends on, so that a report blames only that.
//
// n2 asks for votes before term 3 is on its disk, and never crashes. In term 5, n1 votes for a
// candidate with a shorter log, and a committed entry is lost. n2's request is the run's first
// violation, but the loss has nothing to do with term 3, so there is no link.

// The violations of one run, and their links. Two violations are linked if the first can lead to
// the second, both concern the same term, vote, or entry, and the first one's risk has come true.
// That is stricter than what `--known` excuses.
class Causes {
  public:
    // Finding a link takes a pass over the earlier violations, so their number is limited.
    bool has_room() const { return violations_.size() < 5000; }
    void add(const Violation& violation, const ObservedCluster& cluster);
    void restarted(NodeId server, CastVote found) { hazards_.restarted(server, found); }
    // Notes the state in which a server has panicked or exited.
    void stopped(const ObservedCluster& cluster);

    // Returns the violations at this event and all that they depend on, in the order of time.
    std::vector<Violation> leading_to(std::uint64_t event) const;
    // Returns the violations that the stop depends on, in the order of time.
    std::vector<Violation> leading_to_stop() const { return chains_from({cause_of_stop_}); }

  private:
    using Position = std::optional<std::size_t>;  // in `violations_`

    struct Linked {
        Violation violation;
        Position cause;
        Term term;  // of its server
        Configuration configuration;
    };

    Position wrong_configuration_behind(const Linked& effect, const ObservedCluster& cluster) const;
    Position wrong_snapshot_behind(const Violation& effect, const ObservedCluster& cluster) const;
    std::vector<Violation> chains_from(const std::vector<Position>& effects) const;

    KnownHazards hazards_;  // each under the name of its position
    std::vector<Linked> violations_;
    Position cause_of_stop_;
};

// Judges the violations of one run as the checkers report them.

class Causes;

// Says why a violation can do no harm in its situation, worded to follow "That is harmless". Such a
// violation is only advice. If this is empty, the violation is as severe as its check says.
using Excuse = std::string_view;

// Collects the violations of a run, and decides for each whether it fails the run, is only advice,
// or follows from one listed with `--known`. It decides at once, because a rule may break a million
// times, and because the decision depends on the servers' states at that moment.
class Ledger {
  public:
    // Looks up in raft/invariants/judge/table.cpp why a violation with these facts is harmless.
    // Returns an empty reason if it isn't, and nullopt if the behavior is no violation at all.
    std::optional<Excuse> excuse_for(Check check, Facts facts) const;
    // Returns true if the caller should describe the violation and add() it. Returns false if
    // enough of its kind are recorded; then it is at most counted.
    bool wants(Check check, Excuse excuse);
    // Records the violation, as mere advice if `excuse` says why it is harmless. Sets aside the
    // violations that follow from ones listed with `--known`.
    void add(Violation violation, Excuse excuse, const ObservedCluster& cluster);

    void restarted(NodeId server, CastVote found);
    // Returns the `--known` value of a violation that explains a stop, a stall, or an unexpected
    // state; or an empty string.
    std::string known_cause_of(Symptom symptom, const ObservedCluster& cluster) const;

    Traits traits;
    Findings findings;
    std::shared_ptr<Causes> causes;  // null unless a run is being explained

  private:
    KnownHazards known_hazards_;
    // The harmless violations already described, so that each is described once.
    std::set<std::pair<Check, Excuse>> advised_;
};

}  // namespace whitewater::raft
