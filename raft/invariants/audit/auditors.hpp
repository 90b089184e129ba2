// The parts of the audit. Each checks some rules, and remembers what they need of earlier steps.
//
// A broken rule is the finding `audit:RULE`, with the ID `audit_RULE.VARIANT`. These are the rules,
// and what they ask of a server:
//
// - adopts_higher_terms, starts_elections, answers_candidates, ignores_disruptions, check_quorum,
//   retires: it votes, starts elections, and steps down exactly when it should.
// - timer, randomized_timeouts: it restarts its timer exactly when it should, even if its clock is
//   set back.
// - consistency_check, flow_control: it says where logs differ, and sends each entry once and as
//   early as its window allows.
// - compaction, sends_chunks, receives_chunks: it keeps the entries that followers may need, and
//   goes on with a transfer where it stopped.
// - changes_members, leaves_joint, learners: it takes the next step of a change exactly when it
//   may.
// - transfer, takes_over, takes_commands: it hands over once its successor is ready, gives up in
//   time, and refuses commands only for a reason.
// - read_index, read_rounds, lease, forwards_reads: it answers each read once, as soon as that is
//   safe.
// - observations, dropped_messages, messages, effects: it tells the checkers and the trace what it
//   really did.
// - drops_forgeries: it drops impossible messages that have a valid checksum.
// - syncs, recovery, saves_chunks, torn_vote, torn_log, rot, lost_files, forged_records: it would
//   restart with its state after a crash, and would refuse to start after worse damage.
#pragma once

#include <array>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

#include "raft/core/raft.hpp"
#include "raft/storage/saved_files.hpp"
#include "sim/base/fifo.hpp"

namespace whitewater::raft::audit {

// One step of a server as the audit sees it, and the rules that judge it.

struct State {
    static State of(const Raft& raft);
    bool leads() const { return role == Role::leader; }
    bool follows() const { return role == Role::follower || role == Role::learner; }

    Role role{};
    Term term;
    NodeId vote;
    NodeId leader;
    EntryId last;
    Index commit;
    Token durable;
    std::uint64_t read_round = 0;
    LocalTime deadline;
    Index base;
    Index snapshot;
    Configuration configuration;
    Index configured;  // the index of its entry
};

struct Step {
    const Settings& settings;
    const Raft& raft;  // after the step
    const Effects& effects;
    const Input* input;  // null: the server has just started
    State before;
    State after;
    LocalTime now;
    Duration uptime{};                 // never goes back, even if the clock does
    bool was_set_back = false;         // the clock
    bool was_transferring = false;     // its leadership
    NodeId from{};                     // the sender of a packet
    std::optional<Message> message{};  // its content, unless it is damaged
    std::span<const Message> sent{};   // the content of effects.messages

    template <class I>
    bool is() const {
        return std::get_if<I>(input) != nullptr;
    }
    // Returns null unless the input is an intact message of this type.
    template <class M>
    const M* got() const {
        return message ? std::get_if<M>(&*message) : nullptr;
    }
    // Returns null unless the step sends one message, of this type, and back to the sender.
    template <class M>
    const M* reply() const {
        const bool is_reply = sent.size() == 1 && effects.messages.front().to == from;
        return is_reply ? std::get_if<M>(&sent.front()) : nullptr;
    }
    // Returns null unless the server leads, and the input is a follower's answer in its term.
    const AppendEntriesReply* answer_of_follower() const;
    // Returns the read round if the input is such an answer, or one to a chunk.
    std::optional<std::uint64_t> round_of_follower() const;
    bool has_asked_all_followers() const;
    NodeSet receivers_of(MessageKind kind) const;

    NodeSet peers() const { return after.configuration.members() - NodeSet::of(settings.self); }
    NodeSet new_peers() const;  // the followers that a leader didn't have before the step
    bool is_majority(NodeSet nodes) const;
    bool may_stand() const;
    // Returns true if the server led, and had committed its no-op and its configuration.
    bool was_settled() const;
    bool must_retire() const;
    bool has_said(ObservationKind kind) const;
    bool has_appended_command() const { return is<Propose>() && after.last != before.last; }

    bool has_timed_out() const;
    bool was_elected() const { return after.leads() && !before.leads(); }
    bool has_heard_leader() const;
    bool has_granted_vote() const;
};

//     const Rule rule{step, "pre_vote"};
//     rule.require(step.after.term == step.before.term, "new_term", "changed its term");
struct Rule {
    const Step& step;
    std::string_view name;

    // Throws a ConsensusFailure unless the condition holds. `variant` is part of the finding's ID,
    // so it never changes. `otherwise` says what the server did.
    template <class Condition>
    void require(const Condition& holds, std::string_view variant,
                 std::string_view otherwise) const {
        if (!holds) [[unlikely]]
            fail(variant, otherwise);
    }
    // The same, for a rule that knows more. Only a failure calls `details`, whose text says what
    // was expected in this step, and what was found.
    template <class Condition, class Details>
    void require(const Condition& holds, std::string_view variant, std::string_view otherwise,
                 const Details& details) const {
        if (!holds) [[unlikely]]
            fail(variant, std::string(otherwise) + ": " + details());
    }
    [[noreturn]] void fail(std::string_view variant, std::string_view what) const;
};

// Returns details for Rule::require: "it should be 4, but was 3".
inline auto sides(std::uint64_t expected, std::uint64_t actual) {
    return [=] {
        return "it should be " + std::to_string(expected) + ", but was " + std::to_string(actual);
    };
}

// Checkers and traces know only what a server reports, so that must be complete and true.
class Reports {
  public:
    void check(const Step& step);

  private:
    void follow(const Rule& rule, const Observation& said);
    void follow_entry(const Rule& rule, const Observation& said);

    State told_;
    NodeSet votes_;
    std::array<Index, max_nodes + 1> matches_{};
};

// Terms, votes, and the timers that start elections and heartbeats.
class Elections {
  public:
    void check(const Step& step);

  private:
    bool must_ignore(const Step& step, const RequestVote& request) const;
    void check_quorum(const Step& step) const;
    void timer(const Step& step);
    void randomized_timeouts(const Step& step, Duration timeout);

    // The uptime at the last message from its leader, or from each follower.
    std::array<Duration, max_nodes + 1> heard_{};
    Duration heard_any_leader_;
    bool blocks_candidate_ = false;  // it isn't a voter, but has refused a vote because of its log

    Duration timeout_;  // with which the election timer last started
    Term timeout_term_;
    std::uint64_t draws_ = 0;
    std::uint64_t equal_draws_ = 0;
};

// The answers of followers, and the entries that a leader sends next.
class Replication {
  public:
    void check(const Step& step);

  private:
    struct Peer {
        Index match;
        Index next;
        bool is_probing = true;
        bool needs_probe = true;
        bool needs_snapshot = false;
        std::map<Index, std::uint64_t> inflight;  // the last index and the size of each message

        bool has_room(const Settings& settings) const;
    };

    void consistency_check(const Step& step, const AppendEntries& request) const;
    void follow(const Step& step, const AppendEntriesReply& reply);
    void flow_control(const Step& step);

    std::map<NodeId, Peer> peers_;  // while the server leads
    Token hard_state_written_;
};

// When a server compacts its log, and how a snapshot gets from the leader to a follower.
class Snapshots {
  public:
    void check(const Step& step);

  private:
    struct Transfer {
        Snapshot snapshot;
        Index match;  // when it began
        std::uint64_t offset = 0;
        bool needs_chunk = true;
    };

    void compaction(const Step& step) const;
    void receives_chunks(const Step& step, const InstallSnapshot& request) const;
    void follow_transfers(const Step& step);
    void sends_chunks(const Step& step);

    std::map<NodeId, Transfer> transfers_;  // while the server leads
    NodeSet receivers_;                     // of these and of earlier transfers
    std::uint64_t partial_id_ = 0;          // before the step
    std::uint64_t partial_size_ = 0;
};

// A leader changes the members exactly when it may, and as it was asked to.
class Membership {
  public:
    void check(const Step& step);

  private:
    void changes_members(const Step& step, const ChangeMembers& request) const;

    std::map<NodeId, CatchUp> learners_;  // while the server leads
};

// Leadership transfers, and the other reason why a leader refuses commands.
class Transfers {
  public:
    void check(const Step& step);
    bool is_in_progress() const { return successor_ != nobody; }

  private:
    void transfer(const Step& step);
    void takes_commands(const Step& step) const;

    NodeId successor_;
    std::int64_t heartbeats_ = 0;  // since the transfer began
};

// ReadIndex and leases: each read gets one answer, neither too early nor too late.
class Reads {
  public:
    void check(const Step& step);

  private:
    struct Waiting {
        ReadId id;
        Index commit;         // when it arrived
        std::uint64_t round;  // the first one after that
        NodeId follower;      // that has asked; nobody: a client
    };

    void lease(const Step& step);
    void read_rounds(const Step& step) const;
    void read_index(const Step& step);
    void forwards_reads(const Step& step);
    bool is_confirmed(const Step& step, std::uint64_t round) const;

    std::map<std::uint64_t, LocalTime> sent_;  // the rounds that could extend the lease
    std::optional<LocalTime> lease_end_;
    bool wants_lease_ = false;
    Fifo<Waiting> waiting_;
    std::vector<ReadId> forwarded_;
    std::array<std::uint64_t, max_nodes + 1> answered_{};  // the last round of each follower
};

// Asks what recovery would make of the files, also after damage that no run could go on with.
class Files {
  public:
    explicit Files(const DiskImage& disk);
    void check(const Step& step);

  private:
    struct History {  // of one file since the server started
        void begin_sync() {
            is_syncing = true;
            is_dirty = false;
        }
        void end_sync() {
            is_syncing = false;
            was_synced = true;
        }

        bool is_dirty = false;
        bool is_syncing = false;
        bool was_synced = false;
        bool was_extended = false;    // it was written again after that
        bool is_vouched_for = false;  // the other file was written after that
    };

    void write(const Step& step, const FileWrite& write);
    void discard(const Step& step);
    void lost_files(const Step& step) const;
    History& history(FileId file) { return histories_[std::to_underlying(file)]; }

    SavedFiles files_;
    std::array<History, file_count> histories_{};
    std::uint64_t snapshot_at_ = 0;  // the offset of the last one that the server has written
    std::uint64_t chunks_ = 0;
    std::uint64_t pauses_ = 0;  // how often everything became durable
    std::uint64_t next_check_ = 2;
};

// Returns variants of the step's input that have a valid checksum, but that no server can send.
std::vector<Bytes> forgeries(const Step& step);

}  // namespace whitewater::raft::audit
