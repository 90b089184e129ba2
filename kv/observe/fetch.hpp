// Recognizes in a trace the message with which a follower pulls entries.
#pragma once

#include "kv/trace_schema.hpp"
#include "raft/consensus.hpp"
#include "sim/details.hpp"

namespace whitewater::kv {

// A fetch does the work of a reply to an append, so it has that kind, and the same faults hit it.
// But it has no outcome. It names the sender's last entry, and acknowledges that entry only if the
// leader has it, too. Returns the term of that entry; nullopt for any other message.
inline std::optional<std::uint64_t> last_term_of_fetch(const sim::Record& message,
                                                       sim::Details details) {
    if (raft::MessageKind{message.label} != raft::MessageKind::append_entries_reply)
        return std::nullopt;
    return details.find(TraceDetail::last_term);
}

}  // namespace whitewater::kv
