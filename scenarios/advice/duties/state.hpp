// The state of servers and messages that is needed to tell what a server should do next.
#pragma once

#include <array>
#include <optional>
#include <vector>

#include "raft/interface/consensus.hpp"
#include "sim/trace/trace.hpp"

namespace whitewater::scenarios::duties {

using raft::MessageKind;
using raft::Role;

// The time of something that has never happened. It is far enough from the smallest time that a
// subtraction can't overflow.
inline constexpr Time long_ago{-(std::int64_t{1} << 60)};

// A message of a server, as far as the trace describes it.
struct TrackedMessage {
    enum class Answer : std::uint8_t { untold, yes, no };

    sim::Seq seq = 0;
    sim::Seq previous = 0;           // the previous message on the same link
    Time sent;                       // long_ago: it is a retransmission
    std::uint64_t term = 0;          // the term in the message
    std::uint64_t senders_term = 0;  // the term that its sender was in
    std::uint64_t index = 0;
    std::uint64_t bytes = 0;
    const TrackedMessage* request = nullptr;  // the request that it answers, if that is certain
    MessageKind kind{};
    Answer answer{};
    bool may_be_damaged = false;
    bool has_details = false;
    bool is_for_transfer = false;  // a vote request after TimeoutNow
    // The fields that the adapter reports about the message. Each is 0 if it isn't reported.
    NodeId leader;
    std::uint64_t last_term = 0;
    std::uint64_t prev = 0;
    std::uint64_t prev_term = 0;
    std::uint64_t commit = 0;
    std::uint64_t offset = 0;
    std::uint64_t end = 0;
    std::uint64_t size = 0;
    // For a rejection: the last index at which both logs match, and the highest `prev` that the
    // leader should retry after skipping the follower's gap or conflicting term.
    std::uint64_t last_common_index = 0;
    std::uint64_t highest_retry_prev = 0;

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

// The messages that a server has exchanged with one other server.
struct Link {
    Time sent_at = long_ago;
    sim::Seq sent = 0;
    sim::Seq answered = 0;               // the server's last message that may be a reply
    sim::Seq last_grant_or_ack = 0;      // its last message that may grant a vote or accept entries
    std::uint64_t term = 0;              // the highest term in its replies
    std::uint64_t acknowledged = 0;      // the highest index that it has acknowledged in that term
    sim::Seq newest_received = 0;        // the newest message that it has received
    Time last_loss_or_delay = long_ago;  // when a message to it was last lost, reordered, or late
    std::uint64_t term_as_leader = 0;    // the term of its last message as a leader
    int unanswered = 0;                  // requests since its last reply
};

// A leader's knowledge of one member, as far as the messages of its term show it.
struct Peer {
    // When the peer became a member, or the leader was elected.
    Time added;
    // When any message from the peer last arrived, even a damaged or outdated one.
    Time last_any_message = long_ago;
    Time previous_any_message = long_ago;  // the previous value of `last_any_message`
    // When the leader last got an intact reply from the peer.
    Time last_reply = long_ago;
    // When the peer last acknowledged the leader's whole log.
    Time caught_up = long_ago;
    Time answered_send_time = long_ago;  // the send time of the newest request that it has answered
    // The highest and the lowest match index that the leader can have, and the one in its status.
    std::uint64_t max_match = 0;
    std::uint64_t match = 0;
    std::uint64_t reported_match = 0;
    sim::Seq match_rose_at = 0;  // the event that last raised `max_match` and `match`
    // No append was rejected or resent since the match index last rose.
    bool is_replicating = false;

    std::uint64_t prev = 0;                // the prevLogIndex of the last append
    std::uint64_t sent = 0;                // the last entry of the last append that had any
    std::vector<std::uint64_t> in_flight;  // the last index of each unanswered append
    bool may_seem_lost = false;            // the leader may consider the unanswered appends lost
    std::array<Time, 2> resends{long_ago, long_ago};  // the last two unanswered retransmissions
    bool is_awaited = false;  // a leader that doesn't pipeline may be waiting for its answer
    sim::Seq last_data = 0;   // the last message with entries or a snapshot
    // The last message with which the leader retried from an earlier entry, or sent a snapshot.
    sim::Seq last_backtrack = 0;

    const TrackedMessage* chunk = nullptr;  // the last chunk of a snapshot that it was sent
    // The peer was silent when the leader took a snapshot after its last chunk.
    bool snapshot_abandoned = false;
    bool gets_snapshot = false;

    // The peer was a member before, so the leader may ignore answers to old requests.
    bool was_member_before = false;
};

// The state of a leader during one term.
struct LeaderState {
    struct Read {
        NodeId client;
        OperationId op;
        Time arrived;
        Time round;  // when its round of heartbeats must have begun; never(): already checked
    };

    std::uint64_t term = 0;
    std::vector<Peer> peers;  // by NodeId
    NodeSet ever_members;
    std::vector<Read> reads;  // the reads that it hasn't answered yet
    // When it last had a read open. Time::never(): that is unknown.
    Time last_open_read = long_ago;
    Time lease_end;
    // The leader has gone too long without a quorum, and that has been counted.
    bool is_stale = false;

    Time asked_to_transfer = long_ago;
    NodeSet transfer_targets;  // the servers that it was asked to transfer to
    NodeId successor;          // the target of the last transfer that it was able to begin
    Time transfer_began = long_ago;
    sim::Seq transfer_seq = 0;
    // The leader's last message that may be a TimeoutNow.
    sim::Seq last_timeout_now = 0;
    NodeSet got_timeout_now;                    // the servers to which it has sent TimeoutNow
    std::optional<raft::ChangeMembers> change;  // the last request that it could act on
    Time asked_to_change = long_ago;
};

// The attempts of a server to be elected.
struct Candidacy {
    Time began = long_ago;  // when its last attempt began
    Duration pause;         // the time between its last two attempts
    int attempts = 0;       // since it last heard from a leader
    bool is_pre_vote = false;
    NodeSet supporters;
    std::uint64_t timeout_now_term = 0;  // the term of the last TimeoutNow
    std::uint64_t transfer_term = 0;     // the term of the election that a TimeoutNow began
    // The server was asked for a vote by a candidate whose log may be worse.
    bool may_block_candidate = false;
};

// The part of a snapshot that a follower has received.
struct Download {
    const TrackedMessage* chunk = nullptr;  // the last one that arrived
    std::uint64_t end = 0;                  // the bytes that it has, by its last reply; 0: unknown
    bool is_written = false;                // the follower wrote to its disk when it reached `end`
    bool has_restarted = false;
};

// The clock of a server, as the last fault has set it.
struct TrackedClock {
    static constexpr std::int64_t max_accurate_drift_ppm = 20'000;

    Time changed;
    Duration offset;
    std::int64_t drift_ppm = 0;
    Time last_ran_fast = long_ago;  // when it last jumped ahead or ran fast

    bool is_accurate() const {
        return drift_ppm >= -max_accurate_drift_ppm && drift_ppm <= max_accurate_drift_ppm;
    }
    // Returns the true time of a reading, or slightly less. If it is frozen, that is unknown.
    Time true_time(LocalTime reading) const;
};

// The state that a crash destroys.
struct VolatileState {
    bool is_up = false;
    Role role{};
    Time role_began;
    bool was_candidate = false;  // its status has ever shown an election
    std::uint64_t term = 0;
    // The previous term; it may be far lower if terms also encode a candidate.
    std::uint64_t term_before = 0;
    std::uint64_t term_at_start = 0;
    NodeId vote;
    NodeId leader;
    raft::Configuration members;
    std::uint64_t members_index = 0;
    std::uint64_t last_change = 0;  // the last entry that holds a configuration
    Time members_began;

    struct Entry {
        std::uint64_t term = 0;  // 0: it came in a snapshot
        Time appended;
    };
    std::vector<Entry> log;
    std::uint64_t committed = 0;
    std::uint64_t committed_before = 0;  // the commit index before the instant `committed_at`
    Time committed_at;

    std::uint64_t snapshot = 0;
    std::uint64_t installed_snapshot = 0;  // the index of the last snapshot that replaced its log
    std::uint64_t compacted = 0;           // it had no reason to keep the entries up to here
    std::uint64_t saved_snapshot = 0;
    sim::Seq snapshot_step = 0;

    int syncs = 0;  // the number of disk syncs in progress
    Time sync_began;
    Time synced;
    Time slow_sync_ended;  // the end of the last sync so long that a blocked server missed ticks
    sim::Seq last_write_step = 0;  // the step of its last write
    std::array<bool, raft::file_count> is_dirty{};
    sim::Seq last_file_error = 0;
    // n2's save of entry 7 has failed. Until its next one, nobody knows if `log` is still right.
    bool has_failed_save = false;

    Time heard_leader = long_ago;
    // When it last answered its leader, which proves that it got a message.
    Time answered_leader = long_ago;
    NodeId heard_from;  // the leader that it has heard in this term
    Time may_have_heard_leader;
    Time quiet_since;  // nothing can have restarted its election timer since then
    std::uint64_t highest_term_heard = 0;
    // The last message that it has received, if it could handle that at once.
    const TrackedMessage* last_received = nullptr;
    sim::Seq received_seq = 0;
    NodeId received_from;
    std::vector<NodeId> readers;  // clients whose reads wait for an answer of its leader
    Candidacy candidacy;
    LeaderState leading;
};

// All that the trace has shown about one server. The fields declared here survive a crash.
struct TrackedServer : VolatileState {
    NodeId id;
    TrackedClock clock;
    Time disturbed_until;  // the end of the last start, pause, stall, slow apply, or clock change
    Time restarted = long_ago;
    bool is_paused = false;
    bool is_replacement = false;       // it may abstain, because it has forgotten its votes
    sim::Seq last_state_change = 0;    // the event that last changed its role, term, or members
    sim::Seq sent = 0;                 // its last message to a server or a client
    sim::Seq last_client_success = 0;  // its last successful answer to a client
    std::vector<Link> links;           // by NodeId
    Download download;

    bool leads() const { return role == Role::leader; }
    bool is_voter() const { return members.voters().contains(id); }
    NodeSet others() const { return members.members() - NodeSet::of(id); }
    std::uint64_t last() const { return log.size(); }
    // Returns the term of the entry at `index`, or 0 if it is unknown.
    std::uint64_t term_at(std::uint64_t index) const {
        return index - 1 < last() ? log[index - 1].term : 0;
    }
    // Returns true if it uses the last configuration in its log. Some Rafts first apply that.
    bool uses_latest_members() const { return members_index >= last_change; }
    // Returns true if it has committed an entry of its term, and no change of members is pending.
    bool is_settled() const {
        return term_at(committed) == term && committed >= last_change && uses_latest_members();
    }
    Peer& peer(NodeId other) { return leading.peers[other.value]; }
    // Returns the message that led to this event, or null.
    const TrackedMessage* cause_of(const sim::Record& event) const {
        return event.cause == received_seq ? last_received : nullptr;
    }
    // Returns the highest value of `field` that a quorum has reached, with `own` for the leader
    // itself. REQUIRES: this server leads.
    template <class T>
    T reached_by_quorum(T Peer::* field, T own) const {
        if (members.new_voters().is_empty()) return own;
        return members.reached(
            [&](NodeId voter) { return voter == id ? own : leading.peers[voter.value].*field; });
    }
};

}  // namespace whitewater::scenarios::duties
