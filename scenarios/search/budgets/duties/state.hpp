// The memory of the duties: servers and messages.
#pragma once

#include <algorithm>
#include <array>
#include <optional>
#include <vector>

#include "raft/consensus.hpp"
#include "sim/trace.hpp"

namespace whitewater::scenarios::duties {

using raft::MessageKind;
using raft::Role;
using Number = std::uint64_t;  // a term, an index, or an offset

inline constexpr Time long_ago{-(std::int64_t{1} << 60)};

struct Message {
    enum class Answer : std::uint8_t { untold, yes, no };

    sim::Seq seq = 0;
    sim::Seq previous = 0;  // on the same link
    Time sent;              // long_ago: it is a retransmission
    Number term = 0;
    Number senders_term = 0;
    Number index = 0;
    Number bytes = 0;
    const Message* request = nullptr;  // that it answers, if that is certain
    MessageKind kind{};
    Answer answer{};
    bool may_be_damaged = false;
    bool has_details = false;
    bool is_for_transfer = false;  // a vote request after TimeoutNow
    // The details, or 0.
    NodeId leader;
    Number last_term = 0;
    Number prev = 0;
    Number prev_term = 0;
    Number commit = 0;
    Number offset = 0;
    Number end = 0;
    Number size = 0;
    // In a rejection: up to where both logs match, and the last `prev` that is worth a try.
    Number common = 0;
    Number worth = 0;

    bool asks_for_vote() const {
        return kind == MessageKind::request_vote || kind == MessageKind::pre_vote;
    }
    bool answers_vote() const {
        return kind == MessageKind::request_vote_reply || kind == MessageKind::pre_vote_reply;
    }
    bool replicates() const {
        return kind == MessageKind::append_entries || kind == MessageKind::install_snapshot;
    }
    bool answers_leader() const {
        return kind == MessageKind::append_entries_reply ||
               kind == MessageKind::install_snapshot_reply;
    }
};

// The messages between a server and another one.
struct Link {
    Time sent_at = long_ago;
    sim::Seq sent = 0;
    sim::Seq answered = 0;    // its last message that may be a reply
    sim::Seq agreed = 0;      // the last one that may grant or accept
    Number term = 0;          // the highest that it has sent
    Number acknowledged = 0;  // in that term
    sim::Seq newest = 0;      // of those that it got
    Time had_gap = long_ago;  // in those
    Number led_in = 0;        // the term of its last message as a leader
    int unanswered = 0;       // requests since its last reply
};

// A member, as the messages of one term show it to its leader.
struct Peer {
    Time added;
    Time may_have_heard = long_ago;
    Time heard_before = long_ago;  // the message before that one
    Time heard = long_ago;
    Time had_all = long_ago;
    Time confirmed = long_ago;  // when the newest message left that it has answered
    Number may_match = 0;
    Number match = 0;
    Number reported_match = 0;
    sim::Seq advanced = 0;    // the event that last raised both
    bool is_flowing = false;  // since then, nothing was rejected or sent again

    Number prev = 0;              // of the last append
    Number sent = 0;              // the last entry of the last append that had any
    std::vector<Number> flight;   // the same for each append that is unanswered
    bool flight_is_lost = false;  // the leader may think so, because the member was silent
    std::array<Time, 2> tries{long_ago, long_ago};  // of the last two without any answer since
    bool is_awaited = false;  // a leader that doesn't pipeline may be waiting for its answer
    sim::Seq fed = 0;         // the last message with entries or a snapshot
    sim::Seq went_back = 0;

    const Message* chunk = nullptr;  // the last one
    bool was_given_up = false;       // since then, it was silent when the leader took a snapshot
    bool gets_snapshot = false;

    bool has_returned = false;  // so the leader may ignore answers to what it sent earlier
};

// One term as a leader.
struct Office {
    struct Read {
        NodeId client;
        OperationId op;
        Time arrived;
        Time round;  // by when a round for it must have begun; never(): it was counted
    };

    Number term = 0;
    std::vector<Peer> peers;  // by NodeId
    NodeSet ever_members;
    std::vector<Read> reads;  // without an answer
    Time had_reads = long_ago;
    Time lease_end;
    bool is_stale = false;

    Time asked_to_transfer = long_ago;
    NodeSet wanted;    // as successors
    NodeId successor;  // of the last transfer that it was free to begin
    Time transfer_began = long_ago;
    sim::Seq transfer_seq = 0;
    sim::Seq handed_over = 0;
    NodeSet called;                             // with TimeoutNow
    std::optional<raft::ChangeMembers> change;  // the last request, if it was free to follow it
    Time asked_to_change = long_ago;
};

// The attempts of a server to be elected.
struct Candidacy {
    Time began = long_ago;  // the last one
    Duration pause;         // before that one
    int attempts = 0;       // since it last heard from a leader
    bool is_pre_vote = false;
    NodeSet may_support;  // with a pre-vote
    NodeSet support;
    Number called_in = 0;  // the term of the last TimeoutNow
    Number transfer_term = 0;
    bool blocks_another = false;  // a candidate with a worse log has asked it
};

// The part of a snapshot that a follower has received.
struct Download {
    const Message* chunk = nullptr;  // the last one that arrived
    Number end = 0;                  // by its last answer; 0: unknown
    bool is_written = false;         // it wrote to its disk when it got that far
    bool has_restarted = false;
};

struct Clock {
    Time changed;
    Duration offset;
    std::int64_t drift_ppm = 0;
    Time hurried = long_ago;  // when it last jumped ahead or ran fast

    bool is_accurate() const { return drift_ppm >= -20'000 && drift_ppm <= 20'000; }
    // Returns the true time of a reading, or slightly less. If it is frozen, that is unknown.
    Time true_time(LocalTime reading) const;
};

// The state that a crash destroys.
struct Life {
    bool is_up = false;
    Role role{};
    Time role_began;
    bool has_stood = false;  // its status has ever shown an election
    Number term = 0;
    Number term_before = 0;  // it may be far lower, if a term is a round and a candidate
    Number started_in = 0;
    NodeId vote;
    NodeId leader;
    raft::Configuration members;
    Number members_index = 0;
    Number last_change = 0;  // the last entry that holds a configuration
    Time members_began;

    struct Entry {
        Number term = 0;  // 0: it came in a snapshot
        Time appended;
    };
    std::vector<Entry> log;
    Number committed = 0;
    Number committed_before = 0;  // before the last change
    Time committed_at;

    Number snapshot = 0;
    Number loaded = 0;     // the last snapshot that has replaced its log
    Number compacted = 0;  // it had no reason to keep the entries up to here
    Number saved_snapshot = 0;
    sim::Seq snapshot_step = 0;

    int syncs = 0;  // in progress
    Time sync_began;
    Time synced;
    Time slow_sync_ended;   // it took so long that a server that blocks has missed ticks
    sim::Seq wrote_in = 0;  // the step of its last write
    std::array<bool, raft::file_count> is_dirty{};

    Time heard_leader = long_ago;
    Time heeded_leader = long_ago;  // and answered, so no transport of its own dropped the message
    NodeId heard_from;              // in this term
    Time may_have_heard_leader;
    Time quiet_since;  // nothing can have restarted its election timer since then
    Number highest_term_heard = 0;
    const Message* got = nullptr;  // the last message, if it could handle that at once
    sim::Seq got_at = 0;
    NodeId got_from;
    std::vector<NodeId> readers;  // clients whose reads wait for an answer of its leader
    Candidacy candidacy;
    Office office;
};

struct Server : Life {
    NodeId id;
    Clock clock;
    Time disturbed;  // the end of the last start, pause, stall, slow apply, or change of its clock
    Time restarted = long_ago;
    bool is_paused = false;
    bool is_replacement = false;  // it may abstain, because it has forgotten its votes
    sim::Seq duties_began = 0;    // the last change of its role, term, or members
    sim::Seq sent = 0;
    sim::Seq served = 0;      // a client
    std::vector<Link> links;  // by NodeId
    Download download;

    bool leads() const { return role == Role::leader; }
    bool is_voter() const { return members.voters().contains(id); }
    NodeSet others() const { return members.members() - NodeSet::of(id); }
    Number last() const { return log.size(); }
    // Returns 0 if the term is unknown.
    Number term_at(Number index) const { return index - 1 < last() ? log[index - 1].term : 0; }
    bool has_own_commit() const { return term_at(committed) == term; }
    bool is_settled() const {
        return has_own_commit() && committed >= last_change && members_index >= last_change;
    }
    Peer& peer(NodeId other) { return office.peers[other.value]; }
    // Returns the message that led to this event, or null.
    const Message* cause_of(const sim::Record& event) const {
        return event.cause == got_at ? got : nullptr;
    }
    // Returns the highest value that a quorum has reached. REQUIRES: it leads.
    template <class T>
    T of_quorum(T Peer::*field, T own) const {
        if (members.new_voters().is_empty()) return own;
        return members.reached(
            [&](NodeId voter) { return voter == id ? own : office.peers[voter.value].*field; });
    }
};

}  // namespace whitewater::scenarios::duties
