// The messages of Raft.
#pragma once

#include <cstdint>
#include <variant>

#include "raft/interface/consensus.hpp"
#include "raft/interface/entry.hpp"
#include "raft/interface/snapshot.hpp"
#include "raft/interface/types.hpp"

namespace whitewater::raft {

// A pre-vote only asks whether the voter would grant its vote (§9.6).
enum class VoteKind : std::uint8_t { vote, pre_vote };

// §3.4. In a pre-vote, `term` is the term of the election that the sender would start: its own term
// plus one.
struct RequestVote {
    VoteKind kind{};
    Term term;
    EntryId last;              // the last entry of the candidate's log
    bool is_transfer = false;  // the leader asked for this election, so nobody ignores it (§4.2.3)
    friend bool operator==(const RequestVote&, const RequestVote&) = default;
};

enum class VoteAnswer : std::uint8_t { refused, granted };

// If the vote is granted, `term` is that of the request. If it is refused, `term` is the voter's
// own, so that a candidate that is behind learns about it.
struct RequestVoteReply {
    VoteKind kind{};
    Term term;
    VoteAnswer answer{};
    friend bool operator==(const RequestVoteReply&, const RequestVoteReply&) = default;
};

// §3.5. Without entries, it is a heartbeat. Every one asks whether the logs match at `prev`.
struct AppendEntries {
    Term term;
    EntryId prev;                  // the entry before the first of `entries`
    Index commit;                  // the leader's commit index; may be beyond the last entry here
    std::uint64_t read_round = 0;  // the read round that a reply helps to confirm
    EntryBatch entries;            // points into the sender's log or into the received packet
};

enum class AppendOutcome : std::uint8_t {
    accepted,    // the logs match up to `match`
    conflict,    // the logs don't match at `rejected`
    stale_term,  // the sender no longer leads: `term` is newer
};

// The outcome decides which fields have a meaning. The others are 0 and are not transmitted.
struct AppendEntriesReply {
    Term term;
    AppendOutcome outcome{};
    std::uint64_t read_round = 0;  // accepted, conflict: copied from the request
    Index match;                   // accepted
    Index rejected;                // conflict: the index of the request's `prev`
    EntryId conflict;              // conflict: the follower's term at `rejected` and the first
                                   //   index of that term. Term 0: the log ends before `rejected`,
                                   //   and the index is one past its end
    friend bool operator==(const AppendEntriesReply&, const AppendEntriesReply&) = default;
};

// §5.1, Figure 5.3. With an empty chunk, it only asks for an answer. A follower that has the whole
// snapshot answers with an AppendEntriesReply, and so does one in a later term.
struct InstallSnapshot {
    Term term;
    EntryId last;            // the last entry that the snapshot replaces
    std::uint64_t size = 0;  // of the whole snapshot
    std::uint64_t read_round = 0;
    Chunk chunk;  // points into the sender's snapshot or into the received packet
};

struct InstallSnapshotReply {
    Term term;
    std::uint64_t read_round = 0;  // this and the next two are copied from the request
    std::uint64_t snapshot = 0;
    std::uint64_t offset = 0;
    std::uint64_t received = 0;  // how many bytes of the snapshot the follower has
    friend bool operator==(const InstallSnapshotReply&, const InstallSnapshotReply&) = default;
};

// §3.10. The leader tells its successor to start an election at once.
struct TimeoutNow {
    Term term;
};

// §6.4. A follower asks the leader at which index it may serve a read. Other servers don't answer.
struct ReadIndex {
    Term term;
    std::uint64_t incarnation = 0;  // of the follower, whose IDs repeat after a restart
    ReadId id;
};

struct ReadIndexReply {
    Term term;
    std::uint64_t incarnation = 0;  // this and the next are copied from the request
    ReadId id;
    EntryId commit;  // the leader's last committed entry
};

using Message =
    std::variant<RequestVote, RequestVoteReply, AppendEntries, AppendEntriesReply, InstallSnapshot,
                 InstallSnapshotReply, TimeoutNow, ReadIndex, ReadIndexReply>;

constexpr MessageKind kind_of(const RequestVote& m) {
    return m.kind == VoteKind::vote ? MessageKind::request_vote : MessageKind::pre_vote;
}
constexpr MessageKind kind_of(const RequestVoteReply& m) {
    return m.kind == VoteKind::vote ? MessageKind::request_vote_reply : MessageKind::pre_vote_reply;
}
constexpr MessageKind kind_of(const AppendEntries&) {
    return MessageKind::append_entries;
}
constexpr MessageKind kind_of(const AppendEntriesReply&) {
    return MessageKind::append_entries_reply;
}
constexpr MessageKind kind_of(const InstallSnapshot&) {
    return MessageKind::install_snapshot;
}
constexpr MessageKind kind_of(const InstallSnapshotReply&) {
    return MessageKind::install_snapshot_reply;
}
constexpr MessageKind kind_of(const TimeoutNow&) {
    return MessageKind::timeout_now;
}
constexpr MessageKind kind_of(const ReadIndex&) {
    return MessageKind::read_index;
}
constexpr MessageKind kind_of(const ReadIndexReply&) {
    return MessageKind::read_index_reply;
}

// Returns the last index that the message carries or is about; 0 if there is none.
constexpr Index index_of(const RequestVote& m) {
    return m.last.index;
}
constexpr Index index_of(const RequestVoteReply&) {
    return {};
}
constexpr Index index_of(const AppendEntries& m) {
    return {m.prev.index.value + m.entries.count};
}
constexpr Index index_of(const AppendEntriesReply& m) {
    return m.outcome == AppendOutcome::accepted ? m.match : m.rejected;
}
constexpr Index index_of(const InstallSnapshot& m) {
    return m.last.index;
}
constexpr Index index_of(const InstallSnapshotReply&) {
    return {};
}
constexpr Index index_of(const TimeoutNow&) {
    return {};
}
constexpr Index index_of(const ReadIndex&) {
    return {};
}
constexpr Index index_of(const ReadIndexReply& m) {
    return m.commit.index;
}

}  // namespace whitewater::raft
