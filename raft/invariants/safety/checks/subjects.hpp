// A class for each subject of the safety checks, with the state that only its own checks need.
//
// A method is named after a check, or after the event that it takes in. forget() drops what a class
// knows about a server that has been replaced. Checkers decides the order of the calls.
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "raft/invariants/safety/checks/checker.hpp"
#include "raft/invariants/safety/safety.hpp"

namespace whitewater::raft {

// Terms and votes (votes.cpp).
class VoteChecker : Checker {
  public:
    using Checker::Checker;

    void voted(ObservedServer& s, CastVote vote);
    void persisted(NodeId id) { voters_[id].certain_term.reset(); }
    // REQUIRES: `s.disk` is still the disk from before the crash.
    void recovered(ObservedServer& s, CastVote found);
    void forget(NodeId id) { voters_[id] = {}; }

    void vote_once_per_term(const ObservedServer& s, CastVote vote);
    void keeps_saved_vote(const ObservedServer& s, CastVote written);
    void monotonic_term(const ObservedServer& s, Term term);
    void monotonic_term_on_disk(const ObservedServer& s, Term term);

  private:
    struct Voter {
        Term repeated_in;  // the latest term that began with the same vote as the one before
        // Its last durable term, while it has a later one from a write that it never saw end.
        std::optional<Term> certain_term;
        bool has_started = false;
    };

    bool may_have_sent_vote(const ObservedServer& s, Term term);

    PerServer<Voter> voters_;
};

// The winner of each term, and its votes (elections.cpp).
class ElectionChecker : Checker {
  public:
    using Checker::Checker;

    void election_safety(const ObservedServer& s);
    void quorum_recount_of_votes(ObservedServer& s);
    void counts_votes_sent(ObservedServer& s, NodeId voter, Term term);
    void entries_from_winner(ObservedServer& s, const SentMessage& message);

    // Returns true if some leader's own vote isn't on disk. The three methods below track those.
    bool has_unproven_leader() const { return !unproven_.empty(); }
    void prove_election(ObservedServer& s);
    void heard_from_leader(Term term, NodeId listener);
    void forget_unproven_elections(const ObservedServer& s);

  private:
    struct UnprovenLeader {
        NodeId leader;
        Term term;
        bool is_repeated = false;  // it led that term before a restart, too
        Facts facts{};             // about that restart
    };

    void election_safety_of_restart(const ObservedServer& s, Term term, Facts facts);
    void quorum_recount_of_sizes(const ObservedServer& s);
    void quorum_recount_of_own_vote(const UnprovenLeader& unproven, NodeId listener);
    bool has_own_vote(const ObservedServer& s, Term term) const;

    std::vector<UnprovenLeader> unproven_;  // nearly always none
};

// The right to begin a new term (pre_votes.cpp).
class PreVoteChecker : Checker {
  public:
    using Checker::Checker;

    void declare(NodeId id, bool has_pre_vote) { permits_[id].has_pre_vote = has_pre_vote; }
    bool has_pre_vote(NodeId id) const { return permits_[id].has_pre_vote; }

    void sent(const ObservedServer& s, const SentMessage& m);
    void received(const ReceivedMessage& received);
    void enters_term(const ObservedServer& s, Term term);
    void role_changed(const ObservedServer& s, Role before);
    void recovered(Term term) { highest_term_ = std::max(highest_term_, term); }
    void forget(NodeId id) { permits_[id] = {}; }

  private:
    // The messages that entitle a server with pre-vote to begin a new term.
    struct Permits {
        struct Message {
            std::uint64_t sent = 0;  // the event
            bool may_grant = false;
            bool may_transfer = false;
        };
        std::vector<Message> messages;  // those that were sent to the server, the oldest first
        NodeSet pre_votes;  // the servers whose grant it has received since it changed its term
        std::uint64_t since = 0;    // the event of that change
        bool is_successor = false;  // it has received a TimeoutNow, and not begun a term since
        bool has_pre_vote = false;  // its latest start had that setting
    };

    void pre_vote_first(const ObservedServer& s, Term term);
    NodeId leader_with_majority(const ObservedServer& other_than) const;

    PerServer<Permits> permits_;
    Term highest_term_;  // of any server so far
};

// The contents of logs, and removals from them (logs.cpp).
class LogChecker : Checker {
  public:
    using Checker::Checker;

    void truncated(ObservedServer& s, Index from);
    void remove_from(ObservedServer& s, Index from);
    void record_entry(const ObservedServer& s, EntryId entry, std::uint64_t prefix);
    void persisting(const ObservedServer& s) {
        if (owed_[s.self].last() != Index{}) keeps_promised_entries(s);
    }
    void forget(NodeId id) { owed_[id] = {}; }  // also after a crash

    // Returns true if the entry continues the log.
    bool contiguous_log(ObservedServer& s, EntryId entry);
    void log_matching_of_prefix(const ObservedServer& s, EntryId entry, std::uint64_t prefix);

  private:
    // An entry that a server has promised to keep and then removed. Its next write must put it
    // back.
    struct OwedEntry {
        EntryId entry;            // the last such entry; 0^0: there is none
        std::uint64_t event = 0;  // of the removal
    };
    struct OwedEntries {
        OwedEntry to_leader;
        OwedEntry as_committed;

        Index last() const { return std::max(to_leader.entry.index, as_committed.entry.index); }
    };

    void leader_append_only(const ObservedServer& s, Index index);
    void log_matching(EntryId entry, const KnownEntry& reported, const KnownEntry& known,
                      Facts facts);
    void contiguous_log_of_terms(const ObservedServer& s, EntryId entry);
    void removes_only_conflicts(const ObservedServer& s, Index from);
    void keeps_committed(const ObservedServer& s, Index from);
    void keeps_promised_entries(const ObservedServer& s);
    void owe(OwedEntry& owed, const ObservedServer& s, Index first, Index last) const;
    bool is_lacked_by_later_leader(const ObservedServer& s, EntryId entry) const;
    std::string leadership_of(const ObservedServer& s) const;

    PerServer<OwedEntries> owed_;
};

// The promises of requests, votes, and acknowledgements (promises.cpp).
class PromiseChecker : Checker {
  public:
    using Checker::Checker;

    // REQUIRES: `s.elected_in` is still that of the server's previous election.
    void elected(ObservedServer& s);
    void vote_sent(ObservedServer& s, const Observation& o);
    void ack_sent(ObservedServer& s, const Observation& o);
    void match_advanced(ObservedServer& s, const Observation& o);
    void recovered(NodeId id) { senders_[id].supported.clear(); }
    void forget(NodeId id) { senders_[id] = {}; }

    bool persisted_before_sent_of_request(const ObservedServer& s, const SentMessage& request);

  private:
    struct Sender {
        // The term of each recent vote for another server, and the last entry of that candidate.
        std::vector<std::pair<Term, EntryId>> supported;
        // Its latest fetch in a term that had no leader yet, and the durable entry that this named.
        std::pair<Term, EntryId> early_fetch;
    };

    bool persisted_before_sent_of_vote(const ObservedServer& s, const Observation& o);
    bool persisted_before_sent_of_ack(const ObservedServer& s, const Observation& o);
    void match_is_acknowledged(const ObservedServer& s, NodeId follower, Index match);
    Facts facts_of_late_ack(const ObservedServer& s, const Observation& o);

    PerServer<Sender> senders_;
};

// The state that a server finds on its disk after a crash (recovery.cpp).
class RecoveryChecker : Checker {
  public:
    using Checker::Checker;

    // REQUIRES: `s.disk` is still the disk from before the crash.
    void recovered(const ObservedServer& s, CastVote found);
    // Checks the recovered log once all its entries have been observed.
    void finish_if_complete(ObservedServer& s);

  private:
    // The last entries that a server's disk must still have.
    struct Required {
        EntryId durable;
        EntryId promised;  // durable, and a leader may count on it
    };

    void durable_state_recovered(const ObservedServer& s, CastVote vote);
    void durable_state_recovered(const ObservedServer& s);

    PerServer<Required> required_;
};

// The entries that state machines apply, and the states that they reach (states.cpp).
class StateChecker : Checker {
  public:
    using Checker::Checker;

    void applied(ObservedServer& s, const Observation& o);
    void restored(ObservedServer& s, const Observation& o);
    void prune(Index first_kept) { states_.prune(first_kept); }

    bool state_machine_safety_of_commits(const ObservedServer& s, EntryId entry);
    bool state_machine_safety_of_snapshots(const ObservedServer& s, EntryId last);
    void state_machine_safety_of_contents(const ObservedServer& s, const Observation& o);

  private:
    // The state machine after some index, as the first server that reached it reported it.
    struct KnownState {
        std::uint64_t hash = 0;
        NodeId first_server;
    };

    void state_machine_safety_of_order(const ObservedServer& s, Index index, Facts facts);
    bool state_machine_safety_of_entries(const ObservedServer& s, EntryId entry);
    void state_machine_safety_of_states(const ObservedServer& s, Index index, std::uint64_t hash);
    void apply_within_commit(const ObservedServer& s, Index index);

    IndexTable<KnownState> states_;
};

// The values that the servers' own state machines report for numbered sequences, such as etcd's
// revisions, and the progress of each subscriber, such as a watch (sequences.cpp).
class SequenceChecker : Checker {
  public:
    using Checker::Checker;

    void crashed(NodeId id) { subscribers_.erase(id); }
    void agreed_observations(const SequenceItem& item);

  private:
    // The first report of a position, which all later ones must match.
    struct FirstSeen {
        NodeId by;
        std::uint64_t hash = 0;
        std::string shown;  // the value, as messages print it
        std::uint64_t event = 0;
    };
    struct Subscriber {
        std::uint64_t next = 0;   // the position that it must get next; 0: any
        std::uint64_t event = 0;  // of its latest delivery; 0: none
    };
    using Name = std::pair<std::string, std::uint64_t>;  // a sequence, and a position or subscriber

    void agreed_observations_of_subscriber(const SequenceItem& item);

    std::map<Name, FirstSeen> positions_;
    std::map<NodeId, std::map<Name, Subscriber>> subscribers_;
};

enum class Access : std::uint8_t { write, read };  // a read counts, too, if it went through the log

// Writes that were acknowledged to clients (durability.cpp).
class DurabilityChecker : Checker {
  public:
    using Checker::Checker;

    void acknowledged(EntryId entry, NodeId by, Access access);
    void resolve_uncommitted_writes();

    void acknowledged_before_durable(EntryId entry, NodeId by, Access access);
    void durability_at_election(const ObservedServer& s);
    void durability_at_convergence(const ObservedServer& s);

  private:
    // A write that succeeded according to the server that answered the client.
    struct AcknowledgedWrite {
        EntryId entry;
        Term term;  // of that server
        Access access{};
    };

    void durability_at_acknowledgement(const AcknowledgedWrite& write);
    void note_committed(EntryId entry, Access access);
    AcknowledgedWrite last_to_require_of(const ObservedServer& s) const;
    std::string remaining_copies(EntryId entry) const;

    Index last_acknowledged_;                     // the last committed entry that was acknowledged
    Index last_written_;                          // the same without reads
    std::vector<AcknowledgedWrite> uncommitted_;  // acknowledged, but not committed so far
};

// Reads without a log entry, and leases (reads.cpp).
class ReadChecker : Checker {
  public:
    using Checker::Checker;

    void received(const ReceivedMessage& message, std::uint64_t event);
    void leased(const ObservedServer& s, Time end);
    void stopped_leading(NodeId id) { readers_[id].led_until = cluster_.event; }
    void crashed(const ObservedServer& s);
    void forget(NodeId id) { readers_[id] = {}; }

    void read_covers_writes(const ServedRead& read);
    void read_is_confirmed(const ServedRead& read);
    void exclusive_lease_at_commit(const ObservedServer& s, Term in);

  private:
    // The events of the latest messages that a server has received from another.
    struct Receipt {
        std::uint64_t received = 0;
        std::uint64_t sent = 0;
    };
    using Moment = std::uint64_t Receipt::*;
    // A crash ends only the lease, because a follower may serve a read that this server confirmed.
    struct Reader {
        std::vector<Receipt> receipts;  // by sender; grows on demand
        std::uint64_t led_until = 0;    // the event at which it last stopped leading
        Time lease_end;
        Term lease_term;
    };

    void exclusive_lease_of_holders(const ObservedServer& s);
    NodeSet senders_to(NodeId receiver, const ServedRead& read, Moment moment) const;
    NodeSet leaders_behind(const ServedRead& read) const;
    bool has_confirmed(const ObservedServer& leader, NodeSet senders, std::uint64_t since) const;
    ViolationDetails overlap(const char* variant, const ObservedServer& s, const char* action,
                             NodeId holder) const;

    PerServer<Reader> readers_;
    NodeSet lease_holders_;  // past and present
};

// Commits and their timing (commits.cpp). Each new commit concerns leases and writes, too.
class CommitChecker : Checker {
  public:
    CommitChecker(const Checker& base, ReadChecker& reads, DurabilityChecker& durability)
        : Checker(base), reads_(reads), durability_(durability) {}

    void extend_committed(const ObservedServer& s, EntryId entry, Term in);
    void discover_commit(const ObservedServer& s, EntryId entry);
    void discover_committed_changes(const ObservedServer& s, EntryId before);

    void leader_completeness_at_election(const ObservedServer& s);
    void quorum_recount_of_acknowledgements(const ObservedServer& s, EntryId entry, Facts facts);
    void commits_own_term_only(const ObservedServer& s, EntryId entry, Facts facts);
    void leader_commits_first(const ObservedServer& s, EntryId entry);
    // Returns true if the server's log has the entry.
    bool commit_within_log(const ObservedServer& s, EntryId entry);

  private:
    void leader_completeness_at_commit(const ObservedServer& s, EntryId entry, Term in);
    Facts facts_of_commit(const ObservedServer& s, EntryId entry);

    ReadChecker& reads_;
    DurabilityChecker& durability_;
};

// Which configuration may follow which, and which one a server uses (configurations.cpp).
class MembershipChecker : Checker {
  public:
    MembershipChecker(const Checker& base, CommitChecker& commits)
        : Checker(base), commits_(commits) {}

    void configured(ObservedServer& s, const Observation& o);
    void requested(const MemberRequest& request);
    void observe_since_force(const ObservedServer& s, const Observation& o);

    void latest_configuration(const ObservedServer& s, Facts facts);
    void members_as_requested(const ConfigurationEntry& committed);

  private:
    void overlapping_quorums(const ObservedServer& s, const Configuration& before);
    void one_change_at_a_time(const ObservedServer& s, EntryId entry, EntryId before);
    void one_change_at_a_time_of_terms(const ObservedServer& s, EntryId entry,
                                       const Configuration& before);
    bool members_as_requested_since_force(NodeId by, const Configuration& used);
    bool may_use_earlier_entry(const ObservedServer& s, EntryId entry) const;
    bool has_leader_with(EntryId entry) const;
    bool uses_removed_configuration(const ObservedServer& s) const;

    CommitChecker& commits_;
    std::optional<MemberRequest> requested_;  // the first members and all requests, if any came
};

// Whether a server heeds the members that it knows to be committed (committed_members.cpp).
class CommittedMembersChecker : Checker {
  public:
    using Checker::Checker;

    void entered_term(const ObservedServer& s);
    void role_changed(const ObservedServer& s, Role before);
    void sent(const ObservedServer& s, const SentMessage& m);
    void forget(NodeId id) { candidates_[id] = {}; }

    void committed_configuration_at_election(const ObservedServer& s);
    void committed_configuration_at_change(const ObservedServer& s, EntryId entry);

  private:
    // The reasons that a server without a vote may have for an election.
    struct Candidate {
        bool began_term_as_voter = false;  // by the members that it used then
        std::optional<Term> refused_in;  // the latest term in which it refused a vote or a pre-vote
        // The latest term whose leader has handed over to it, and had it as a learner then.
        std::optional<Term> chosen_as_learner_in;
    };

    const ConfigurationEntry* unapplied_change(const ObservedServer& s) const;

    PerServer<Candidate> candidates_;
};

// The members in snapshots (snapshots.cpp).
class SnapshotChecker : Checker {
  public:
    using Checker::Checker;

    void appended_change(EntryId entry) { changes_.insert(entry); }
    void snapshot_members(const ObservedServer& s, const Observation& o);

  private:
    const ConfigurationEntry* known_configuration_at(EntryId last) const;

    std::set<EntryId> changes_;  // all configuration entries, even with unknown members
};

// The log with which a forced cluster begins (forced_cluster.cpp).
class SurvivorChecker : Checker {
  public:
    using Checker::Checker;

    // Takes from the old cluster what the survivor's first start is compared with.
    void remember(ObservedCluster&& old, const Observation& forced);
    bool awaits_log_of(NodeId id) const { return old_cluster_ && old_cluster_->survivor == id; }
    // REQUIRES: awaits_log_of(o.node).
    void inherit(const Observation& o);

  private:
    struct OldCluster {
        NodeId survivor;
        TermRuns log;  // on the survivor's disk
        EntryTable entries;
        Index recorded;  // that disk recorded the log as committed up to here
        Index kept{};    // the new log has been seen to equal `log` up to here
    };

    void log_matching_of_survivor(const Observation& o);
    void durability_of_survivor();
    void inherit_committed(Index last);

    std::optional<OldCluster> old_cluster_;  // until the survivor has shown its log
};

}  // namespace whitewater::raft
