// Raft as a pure step function: time and an event go in; messages, writes, and answers come out.
#pragma once

#include <cstdint>
#include <variant>
#include <vector>

#include "raft/core/configuration_log.hpp"
#include "raft/core/durability.hpp"
#include "raft/core/log.hpp"
#include "raft/core/message.hpp"
#include "raft/core/output.hpp"
#include "raft/core/roles.hpp"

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
using Event = std::variant<DeadlinePassed, Received, Persisted, Propose, ReadRequest, Compact,
                           ChangeMembers, TransferLeadership>;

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
    [[gnu::noinline]] void step(LocalTime now, const Event& event, Output& out);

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
    // Returns the latest configuration in the log, committed or not (§4.1).
    const Configuration& configuration() const { return configurations_.latest().configuration; }
    const ConfigurationLog& configurations() const { return configurations_; }
    std::optional<LocalTime> lease_end() const;
    // Returns what this leader knows about a follower; null if this server isn't the leader.
    const Progress* progress(NodeId follower) const;

  private:
    // raft.cpp: shared by all roles
    void receive(NodeId from, const Message& message);
    void update_term(Term term);
    bool drop_stale_reply(NodeId from, Term term);
    Leader* accept_reply(NodeId from, Term term);
    void become_follower(NodeId leader);
    void deadline_passed();
    void persisted(Token token);
    EntryId append_to_log(const Entry& entry);
    void note_entry(EntryId id, const Entry& entry);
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
    enum class Occasion : std::uint8_t { timeout, transfer };
    void become_candidate(Occasion occasion = Occasion::timeout);
    void request_votes(VoteKind kind, Occasion occasion = Occasion::timeout);
    void count_pre_vote(NodeId voter);
    void count_vote(NodeId voter);
    void become_leader();
    void handle_request_vote_request(NodeId from, const RequestVote& m);
    void handle_request_vote_reply(NodeId from, const RequestVoteReply& m);
    void react_to_refusal(NodeId candidate, const RequestVote& m, Refusal refusal);
    bool ignores(NodeId candidate, const RequestVote& m) const;
    bool hears_current_leader(NodeId candidate, const RequestVote& m) const;
    Refusal refusal_of_vote(NodeId candidate, const RequestVote& m) const;

    // replication.cpp: §3.5, §3.6.2, §6.2, §10.2.1
    void client_request(ByteView command);
    bool refuses_commands(const Leader& leading);
    void add_followers(Leader& leading, NodeSet added);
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
    void match_advanced(Leader& leading, NodeId follower);
    Index next_index_after(const AppendEntriesReply& conflict) const;

    // reads.cpp: §6.4
    void read_request(ReadId id);
    void next_round(Leader& leading) const;
    void start_round(Leader& leading);
    void confirm_reads(Leader& leading);
    std::uint64_t confirmed_round(const Leader& leading) const;
    void refuse_reads(Leader& leading);
    void answer_read(ReadId id, Index index);
    void take_read(Leader& leading, PendingRead read);
    void allow_read(const PendingRead& read);
    void forward_read(ReadId id);
    void handle_read_index_request(NodeId from, const ReadIndex& m);
    void handle_read_index_reply(const ReadIndexReply& m);
    void refuse_forwarded_reads();

    // compaction.cpp: §5
    void take_snapshot(const Compact& request);
    Index last_unneeded() const;
    void send_chunk(Leader& leading, NodeId to, std::uint64_t size);
    void handle_install_snapshot_reply(NodeId from, const InstallSnapshotReply& m);
    void handle_install_snapshot_request(NodeId from, const InstallSnapshot& m);
    bool receive_chunk(const InstallSnapshot& m);
    void install(const Snapshot& snapshot);
    void load_snapshot();

    // membership.cpp: §4
    void change_members(const ChangeMembers& request);
    bool is_settled(const Leader& leading) const;
    bool have_caught_up(const Leader& leading, NodeSet learners) const;
    void append_configuration(Leader& leading, const Configuration& next);
    bool drop_reply_of_earlier_life(const Leader& leading, NodeId from, std::uint64_t round);
    void leave_joint_configuration(Leader& leading);
    void retire(Leader& leading);
    void use_latest_configuration();
    bool may_stand() const;

    // transfer.cpp: §3.10
    void transfer_leadership(NodeId to);
    void hand_over(Leader& leading);
    void limit_transfer(Leader& leading);
    void handle_timeout_now(NodeId from, const TimeoutNow& m);

    Settings settings_;
    ConfigurationLog configurations_;
    NodeSet peers_;  // the other members
    bool is_learner_ = false;
    bool blocks_candidate_ = false;  // see react_to_refusal()

    HardState hard_state_;
    Log log_;
    Snapshot snapshot_;  // reaches at least to the base of the log
    PartialSnapshot partial_;
    Durability durability_;
    Index commit_;
    std::variant<Follower, PreCandidate, Candidate, Leader> role_;
    std::vector<ReadId>
        forwarded_;  // reads that wait for an answer of `forwarded_to_`, oldest first
    NodeId forwarded_to_;

    LocalTime now_;
    LocalTime election_due_ = LocalTime::never();  // unused by leaders
    LocalTime lease_granted_;           // when it last heard from any leader, or may have
    Duration election_timeout_;         // the current random timeout
    std::uint64_t timeouts_drawn_ = 0;  // in this term

    // The changes of this step; persist() turns it into one write.
    bool hard_state_changed_ = false;
    bool snapshot_changed_ = false;
    Index appended_from_;       // 0: no entries
    Token hard_state_written_;  // the write that holds the current hard state
    Output* out_ = nullptr;
};

}  // namespace whitewater::raft
