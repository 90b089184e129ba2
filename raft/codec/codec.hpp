// Messages as bytes: little-endian fields of fixed width, with a checksum.
#pragma once

#include <optional>

#include "raft/core/message.hpp"
#include "sim/base/bytes.hpp"

namespace whitewater::raft {

// The format: checksum u32 (of the fields, plus the tag), tag u32, and the message's
// fields in the order of raft/core/message.hpp. Terms, indexes, and rounds are u64. The tag stands
// for the type and its enumerators (vote or pre-vote, granted or refused, the outcome).
// AppendEntries ends with the number of entries as u64 and the entries in the format of
// raft/interface/entry.hpp. InstallSnapshot ends with the bytes of its chunk.

// Appends the message to `out`.
void encode(const RequestVote& m, Bytes& out);
void encode(const RequestVoteReply& m, Bytes& out);
void encode(const AppendEntries& m, Bytes& out);
void encode(const AppendEntriesReply& m, Bytes& out);
void encode(const InstallSnapshot& m, Bytes& out);
void encode(const InstallSnapshotReply& m, Bytes& out);
void encode(const TimeoutNow& m, Bytes& out);
void encode(const ReadIndex& m, Bytes& out);
void encode(const ReadIndexReply& m, Bytes& out);

// Returns nullopt unless `bytes` are exactly one well-formed message. Checks the checksum, the
// size, all tags and kinds, that terms never decrease within the entries or exceed the message's
// own, and that numbers are below message_limit. The entries of an AppendEntries point into
// `bytes`.
std::optional<Message> decode(ByteView bytes);

}  // namespace whitewater::raft
