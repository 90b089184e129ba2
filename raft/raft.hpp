// Raft as a pure step function: time and an event go in; messages, writes, and answers come out.
#pragma once

#include <cstdint>
#include <variant>
#include <vector>

#include "raft/configuration.hpp"
#include "raft/durability.hpp"
#include "raft/log.hpp"
#include "raft/message.hpp"
#include "raft/output.hpp"
#include "raft/progress.hpp"

namespace whitewater::raft {

// A message from another server. The message and what it points to must stay valid during the step.
struct Received {
    NodeId from;
    const Message& message;
};
// The write named `token` and all earlier ones are durable.
struct Persisted {
    Token token;
};
using Event = std::variant<DeadlinePassed, Received, Persisted, Propose, ReadRequest, Compact>;

// -- Roles: each holds only the data that it needs ------------------------------------------------

struct Follower {
    NodeId leader;    // nobody: the leader of this term is still unknown
    LocalTime heard;  // the time of the leader's last message; meaningless without a leader
};

// Asks whether it could win an election before it starts one (§9.6).
struct PreCandidate {
    NodeSet votes;  // a set, so that a vote that arrives twice counts once
};

struct Candidate {
    NodeSet votes;
    Token own_vote;  // the candidate's own vote counts only after this write is durable
};

// A read that waits until a majority has confirmed that this server was still the leader when the
// read arrived.
struct PendingRead {
    ReadId id;
    Index index;              // must be committed and applied before the read is served
    std::uint64_t round = 0;  // the first round whose messages were all sent after the read arrived
};

struct Leader {
    std::vector<Progress> followers;  // indexed by NodeId::value; slots of other nodes are unused
    Index first_own;                  // the no-op that the leader appended when it was elected
    LocalTime heartbeat_due;
    std::vector<PendingRead> reads;  // oldest first; rounds and indexes never decrease
    // The current read round. Messages carry it, and replies return it. A server leads a term at
    // most once and rounds only count up, so (term, round) is unique.
    std::uint64_t round = 0;
};

// -- The core -------------------------------------------------------------------------------------

// Section and figure numbers, such as §3.4, refer to Ongaro's dissertation, "Consensus: Bridging
// Theory and Practice" (https://github.com/ongardie/dissertation), not to the shorter paper.
//
// The Raft algorithm of one server. It does no I/O and reads no clock, and its election timeouts
// come from the seed in its settings. So the same events always give the same outputs. The core
// does not trust messages: it drops a message that would break an invariant and reports that as an
// observation. Functions that correspond to an action in raft.tla, Ongaro's specification, are
// named after it.
//
// Persist before you send (§3.8): a message that grants a vote or acknowledges entries names the
// write that makes this durable, and leaves only after that write. AppendEntries requests promise
// nothing. They leave at once, while the leader writes to its own disk (§10.2.1).
//
// Not supported yet: membership changes and lease reads. With ReadMode::lease, the core
// uses ReadIndex.
class Raft {
  public:
    // Starts from what the disk held. REQUIRES: settings.batch > 0, settings.inflight > 0,
    // settings.election_min <= settings.election_max.
    Raft(const Settings& settings, HardState hard_state, Log log);
    // Adds the rest of what the disk held, before start(). REQUIRES: the log begins after
    // `snapshot`.
    void recover_snapshots(Snapshot snapshot, PartialSnapshot partial);

    // Call start() once, before the first step().
    void start(LocalTime now, Output& out);
    // Clears `out`, then fills it with the results of the event. If the clock went back since the
    // last step, the core moves its own deadlines back by the same amount.
    void step(LocalTime now, const Event& event, Output& out);

    // Returns the time at which step() wants a DeadlinePassed event.
    LocalTime deadline() const;

    Role role() const;
    NodeId leader() const;  // nobody if unknown
    HardState hard_state() const { return hard_state_; }
    Term term() const { return hard_state_.term; }
    Index commit() const { return commit_; }
    Token durable() const { return durability_.durable(); }
    const Log& log() const { return log_; }
    const Snapshot& snapshot() const { return snapshot_; }
    const PartialSnapshot& partial_snapshot() const { return partial_; }
    bool wants_snapshot() const;       // true: step() wants a Compact event
    std::uint64_t read_round() const;  // 0 unless this server leads
    // Returns what this leader knows about a follower; null if this server isn't the leader.
    const Progress* progress(NodeId follower) const;

  private:
    // raft.cpp: shared by all roles
    void receive(NodeId from, const Message& message);
    void update_term(Term term);
    bool drop_stale_reply(NodeId from, Term term);
    void become_follower(NodeId leader);
    void deadline_passed();
    void persisted(Token token);
    EntryId append_to_log(const Entry& entry);
    void truncate_log_from(Index first);
    void commit_up_to(Index index);
    void persist();
    void set_clock(LocalTime now);
    void restart_election_timer();
    void draw_election_timeout();
    Token hard_state_token() const;
    // Queues a message that leaves once `after` is durable. Fill in the returned reference before
    // the next call to send().
    template <class M>
    M& send(NodeId to, Token after = {}) {
        return out_->messages.emplace_back(to, after).message.emplace<M>();
    }
    // Marks the last queued message as a promise in the current term.
    void promise(Promise::Kind kind, Index match = {}) {
        Promise& promised = out_->messages.back().promise;
        promised.kind = kind;
        promised.term = hard_state_.term;
        promised.match = match;
    }
    Observation& observe(ObservationKind kind);
    void drop(NodeId from, DropReason reason);

    // election.cpp: §3.4, §3.6.1, §4.2.3, §9.6
    void timeout();
    void become_pre_candidate();
    void become_candidate();
    void request_votes(VoteKind kind);
    void count_pre_vote(NodeId voter);
    void count_vote(NodeId voter);
    void become_leader();
    void handle_request_vote_request(NodeId from, const RequestVote& m);
    void handle_request_vote_reply(NodeId from, const RequestVoteReply& m);
    bool hears_current_leader(NodeId candidate, VoteKind kind) const;
    bool can_grant_vote(NodeId candidate, const RequestVote& m) const;

    // replication.cpp: §3.5, §3.6.2, §6.2, §10.2.1
    void client_request(ByteView command);
    void replicate(Leader& leading, NodeId to);
    void append_entries(Leader& leading, NodeId to, EntryBatch entries);
    void heartbeat(Leader& leading);
    bool hears_from_quorum(const Leader& leading) const;
    void advance_commit_index(const Leader& leading);
    void handle_append_entries_request(NodeId from, const AppendEntries& m);
    bool accept_leader(NodeId from, Term term);
    void acknowledge(NodeId to, Index match, std::uint64_t read_round);
    void reject_stale_leader(NodeId from);
    void reject_conflict(NodeId from, const AppendEntries& m);
    bool conflicts_with_commit(const AppendEntries& m) const;
    Index append_new_entries(const AppendEntries& m);
    Token ack_token(Index match) const;
    void handle_append_entries_reply(NodeId from, const AppendEntriesReply& m);
    void match_advanced(const Leader& leading, NodeId follower);
    Index next_index_after(const AppendEntriesReply& conflict) const;

    // reads.cpp: §6.4
    void read_request(ReadId id);
    void start_round(Leader& leading);
    void confirm_reads(Leader& leading);
    std::uint64_t confirmed_round(const Leader& leading) const;
    void refuse_reads(Leader& leading);
    void answer_read(ReadId id, Index index);

    // compaction.cpp: §5
    void take_snapshot(const Compact& request);
    Index last_unneeded() const;
    void send_chunk(Leader& leading, NodeId to, std::uint64_t size);
    void handle_install_snapshot_reply(NodeId from, const InstallSnapshotReply& m);
    void handle_install_snapshot_request(NodeId from, const InstallSnapshot& m);
    bool receive_chunk(const InstallSnapshot& m);
    void install(const Snapshot& snapshot);
    void load_snapshot();

    Settings settings_;
    Configuration configuration_;
    NodeSet peers_;  // the other voters

    HardState hard_state_;
    Log log_;
    Snapshot snapshot_;  // reaches at least to the base of the log
    PartialSnapshot partial_;
    Durability durability_;
    Index commit_;
    std::variant<Follower, PreCandidate, Candidate, Leader> role_;

    LocalTime now_;
    LocalTime election_due_ = LocalTime::never();  // unused by leaders
    Duration election_timeout_;                    // the current random timeout
    std::uint64_t timeouts_drawn_ = 0;             // in this term

    // The changes of this step; persist() turns it into one write.
    bool hard_state_changed_ = false;
    bool snapshot_changed_ = false;
    Index appended_from_;       // 0: no entries
    Token hard_state_written_;  // the write that holds the current hard state
    Output* out_ = nullptr;
};

}  // namespace whitewater::raft
