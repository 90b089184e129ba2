// Recognizes in a trace the message with which a follower pulls entries.
#pragma once

#include "kv/store/trace_schema.hpp"
#include "raft/interface/consensus.hpp"
#include "sim/trace/details.hpp"

namespace whitewater::kv {

// Returns the term of the sender's last entry if the message is a fetch, and nullopt otherwise.
//
// In KRaft, followers pull entries. A fetch does the work of an AppendEntries reply, so it has that
// kind, and the same faults hit it. But it says neither yes nor no. It names the sender's last
// entry, and acknowledges that entry only if the leader has it, too.
inline std::optional<std::uint64_t> last_term_of_fetch(const sim::Record& message,
                                                       sim::Details details) {
    if (raft::MessageKind{message.label} != raft::MessageKind::append_entries_reply)
        return std::nullopt;
    return details.find(TraceDetail::last_term);
}

}  // namespace whitewater::kv
