// The safety checker: reports whatever breaks the guarantees of Raft in a running cluster.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "raft/core/configuration_log.hpp"
#include "raft/interface/consensus.hpp"
#include "raft/interface/observation.hpp"
#include "raft/invariants/judge/traits.hpp"
#include "raft/invariants/safety/findings.hpp"
#include "raft/invariants/safety/names.hpp"
#include "raft/invariants/safety/quorums.hpp"
#include "sim/base/ids.hpp"
#include "sim/base/time.hpp"

namespace whitewater::raft {

class Causes;
class Checkers;
class Ledger;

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
//         report(violation->id, violation->sentence);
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
// Each check has a row in names.hpp. Except for exactly_once and linearizability, it has a method
// in checks/ that is named after it. Beside the method are the words of the dissertation and the
// cost of the check.
//
// A check is either a property, which users rely on, or a rule, by which Raft keeps its properties.
// A broken rule often explains the broken property that follows. Checking continues after both.
// Where it is certain that a violation can do no harm, it is only advice, and its sentence says
// why. ObservedCluster decides what is committed, whoever announces it.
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
    // Returns the checkers, which give this time and event to the violations that they find.
    Checkers& checkers_at(Time now, std::uint64_t event);

    std::unique_ptr<Ledger> ledger_;
    std::unique_ptr<Checkers> checkers_;  // replaced when an operator forces a new cluster
    Findings* findings_;                  // those of the ledger; runs look at them after each event
};

}  // namespace whitewater::raft
