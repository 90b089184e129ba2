// The safety checker: reports whatever breaks the guarantees of Raft in a running cluster.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "raft/core/configuration_log.hpp"
#include "raft/interface/configuration.hpp"
#include "raft/interface/consensus.hpp"
#include "raft/interface/observation.hpp"
#include "raft/invariants/judge/traits.hpp"
#include "raft/invariants/safety/findings.hpp"
#include "raft/invariants/safety/names.hpp"
#include "sim/base/ids.hpp"
#include "sim/base/time.hpp"

namespace whitewater::raft {

// With this many voters, a candidate needs `to_elect` votes, and an entry `to_commit` copies.
struct QuorumSize {
    std::uint32_t voters = 0;
    std::uint32_t to_elect = 0;
    std::uint32_t to_commit = 0;

    friend bool operator==(const QuorumSize&, const QuorumSize&) = default;
};
// The quorum sizes that a Raft declares. Cluster sizes that aren't listed use majorities.
using QuorumSizes = std::vector<QuorumSize>;

// Returns the sizes for these voters, which are majorities unless `sizes` has others.
QuorumSize size_for(NodeSet voters, const QuorumSizes& sizes);

// The quorums of one Raft. A commit is safe if its copies overlap every quorum that can elect a
// leader. With four voters, an election needs three votes, so two copies suffice. Elections need a
// majority, unless the Raft declares more. We never infer that from a run, because a candidate that
// happens to get five votes of five might have won with three.
class Quorums {
  public:
    void declare(QuorumSizes sizes);
    // Returns true if these servers are as many as the Raft says that it needs for a commit.
    bool is_declared_enough(NodeSet holders, const Configuration& members) const;

    // Returns true if no candidate can be elected without a vote from one of these servers.
    bool meets_every_election(NodeSet holders, const Configuration& members) const;

    // Returns true if these votes are as many as the Raft says that it needs.
    bool can_elect(NodeSet votes, const Configuration& members) const;

  private:
    QuorumSizes declared_;
};

class Causes;
class Checkers;

// A message that left a server.
struct SentMessage {
    NodeId from;
    NodeId to;
    MessageKind kind{};
    Term term;                   // in which it was sent; 0: unknown, so it isn't checked
    bool precedes_save = false;  // see Outgoing
    Index index{};               // of the last entry that it carries
    bool grants = false;         // a vote or a pre-vote
    bool refuses = false;        // neither is set if the adapter doesn't tell
};

// A message that has reached a server from another one.
struct ReceivedMessage {
    NodeId from;
    NodeId to;
    std::uint64_t sent = 0;  // the event at which it left
};

// A read without a log entry.
struct ServedRead {
    NodeId by;
    Index index;         // at which consensus has allowed it
    Index acknowledged;  // the last write that a client knew of when the read arrived
    // The event at which it reached `by`. 0: unknown, or the read is meant to need no quorum.
    std::uint64_t arrived = 0;
};

// Says what a request wants these servers to be.
struct MemberRequest {
    NodeSet voters{};
    NodeSet learners{};
    NodeSet absent{};
};

// A failure that is no violation of a check.
enum class Symptom : std::uint8_t {
    stop,              // a server fails, or the cluster makes no progress
    unexpected_state,  // the cluster isn't as a scenario expects
};

// Checks one cluster. It works with any implementation of Raft, beside a running cluster or on a
// recorded trace, because it never looks inside a server. You tell it what the servers did:
//
//     SafetyChecker checker(NodeSet::first(3));  // the voters are n1, n2, and n3
//     Observation elected{.kind = ObservationKind::role_changed, .role = Role::leader};
//     elected.node = node(1);
//     elected.term = {4};
//     checker.observe(elected, now, event);
//     if (const Violation* violation = checker.findings().verdict())
//         report(violation->property, violation->sentence);
//
// raft/interface/observation.hpp lists the observations. The checker relies on four things:
//   - Observations arrive in the order in which they happened, over all servers.
//   - `vote_sent` and `ack_sent` are reported when the message leaves the machine, not when the
//     server decides to send it.
//   - Disk writes are reported as `persisting` and `persisted`. Otherwise nothing counts as
//     durable, and every vote seems to be sent too early.
//   - Hashes of log prefixes are equal if the prefixes are, and likewise for states.
//
// If you can't observe something about a server, report `unreported` before anything else. The
// checks that need it are then skipped, for all servers. names.hpp lists what each check needs.
//
// Each check has a row (names.hpp) and, except for exactly_once and linearizability, a method in
// checks/ whose name starts with it. Beside the method are the words of the dissertation and the
// cost of the check.
//
//     elections.cpp           election_safety, quorum_recount (of votes), vote_once_per_term,
//                             counts_votes_sent, monotonic_term, keeps_saved_vote,
//                             entries_from_winner
//     pre_votes.cpp           pre_vote_first
//     logs.cpp                leader_append_only, log_matching, contiguous_log,
//                             removes_only_conflicts, keeps_committed
//     commits.cpp             leader_completeness, quorum_recount (of acknowledgements),
//                             commits_own_term_only, leader_commits_first, commit_within_log,
//                             monotonic_commit
//     states.cpp              state_machine_safety, apply_within_commit
//     snapshots.cpp           state_machine_safety (of snapshots), snapshot_members
//     configurations.cpp      overlapping_quorums, one_change_at_a_time, latest_configuration,
//                             members_as_requested, committed_configuration
//     reads.cpp               read_is_confirmed, exclusive_lease
//     promises.cpp            persisted_before_sent, match_is_acknowledged, monotonic_match
//     recovery.cpp            durable_state_recovered
//     durability.cpp          durability, acknowledged_before_durable, read_covers_writes
//
// A check is either a property, which users rely on, or a rule, by which Raft keeps its properties.
// A broken rule often explains the broken property that follows. Checking continues after both.
// Where it is certain that a violation can do no harm, it is only advice, and its sentence says
// why. The folder `quorums` decides what is committed, whoever announces it.
//
// An observation costs some tens of nanoseconds and, in the long run, no allocation. Memory grows
// by 48 bytes per log entry, however many servers have the entry, until all voters have it in a
// snapshot.
class SafetyChecker {
  public:
    // Takes the first configuration. The observation `configured` reports later ones.
    explicit SafetyChecker(NodeSet voters, NodeSet learners = {});
    ~SafetyChecker();
    SafetyChecker(SafetyChecker&&) noexcept;
    SafetyChecker& operator=(SafetyChecker&&) noexcept;

    // Tells the checker of quorums that aren't majorities. Call it before the first observation.
    // This excuses nothing that is unsafe. Without it, an election needs a majority.
    void declare(QuorumSizes sizes);
    void declare_traits(const Traits& traits);
    // Tells the checker whether a server that is about to start has pre-vote. By default, none has.
    void declare_pre_vote(NodeId server, Switch pre_vote);

    // Checks one observation. A violation will refer to it by `now` and `event`, which is your
    // number for it, such as its place in a trace. REQUIRES: is_node(observation.node).
    void observe(const Observation& observation, Time now, std::uint64_t event);

    // Reports that a server sent a message to another one. The checker looks only at requests of
    // candidates and leaders. Votes and acknowledgements are observations. REQUIRES: is_node(from).
    void sent(const SentMessage& message, Time now, std::uint64_t event);

    // Only reads whose arrival is known need this. REQUIRES: both ends are servers.
    void received(const ReceivedMessage& message, std::uint64_t event);

    // Reports that server `by` told a client that its write, the log entry `entry`, succeeded.
    // `by` may be `nobody` if the server is unknown.
    void acknowledged(EntryId entry, NodeId by, Time now, std::uint64_t event);
    // Does the same for a read that went through the log.
    void acknowledged_read(EntryId entry, NodeId by, Time now, std::uint64_t event);

    void read_served(const ServedRead& read, Time now, std::uint64_t event);
    // A guest's own state machine has seen this.
    void observed(const SequenceItem& item, Time now, std::uint64_t event);
    // These report a request to change the members, and a configuration that is now committed.
    void requested(const MemberRequest& request);
    void members_committed(const ConfigurationEntry& members, Time now, std::uint64_t event);

    // These two answer for StateMachine, and change nothing.
    bool is_committed(NodeId server, EntryId entry) const;
    Index first_entries() const;

    // Reports that a server's process ended. Its memory is lost, but the disk may still hold some
    // of what was not yet durable. The server's next `recovered` says what it found.
    // REQUIRES: is_node(node).
    void crashed(NodeId node);

    // Reports that the run is over and that all running servers, `nodes`, have the same log and
    // state. Checks that these contain every acknowledged write.
    void converged(NodeSet nodes, Time now, std::uint64_t event);

    // Returns the violations found so far.
    const Findings& findings() const { return *findings_; }
    // The same, for adding violations of exactly_once and linearizability, which are checked
    // elsewhere.
    Findings& findings() { return *findings_; }

    // Returns the word of Findings::ignore() whose violation explains such a failure at this
    // moment, or an empty string.
    std::string known_cause_of(Symptom symptom) const;
    // From now on, works out which violations depend on which. That is slow, so only explanations
    // ask for it. Call it before causes().
    void link_violations();
    Causes causes() const;

    // Returns the checks that were skipped because an observation `unreported` said that their
    // evidence is missing. They neither passed nor failed.
    std::vector<SkippedCheck> skipped() const { return findings().skipped(); }

    // Returns how often `check` compared two things that could have differed. If it never did, or
    // if the check was skipped, the run says nothing about this check.
    std::uint64_t comparisons(Check check) const;
    // Returns the checks that compared something. exactly_once and linearizability did if clients
    // got answers.
    CheckSet checked(std::uint64_t answers) const;

  private:
    std::unique_ptr<Checkers> checkers_;
    Findings* findings_;  // those of the checkers; runs look at them after each event
};

}  // namespace whitewater::raft
