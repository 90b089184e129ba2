// The names of messages, and how Effects are cleared.
#include "raft/consensus.hpp"

namespace whitewater::raft {

const char* name_of(MessageKind kind) {
    switch (kind) {
        case MessageKind::request_vote:
            return "request_vote";
        case MessageKind::request_vote_reply:
            return "request_vote_reply";
        case MessageKind::pre_vote:
            return "pre_vote";
        case MessageKind::pre_vote_reply:
            return "pre_vote_reply";
        case MessageKind::append_entries:
            return "append_entries";
        case MessageKind::append_entries_reply:
            return "append_entries_reply";
        case MessageKind::install_snapshot:
            return "install_snapshot";
        case MessageKind::install_snapshot_reply:
            return "install_snapshot_reply";
        case MessageKind::timeout_now:
            return "timeout_now";
        case MessageKind::request:
            return "request";
        case MessageKind::reply:
            return "reply";
        case MessageKind::other:
            return "other";
    }
    return "?";
}

void Effects::clear() {
    bytes.clear();
    observations.clear();
    log_end.reset();
    writes.clear();
    syncs.clear();
    log_begin = 0;
    messages.clear();
    restore.reset();
    proposed.reset();
    reads.clear();
    placed.clear();
    refused.clear();
    applied.clear();
    committed = {};
    durable = {};
    deadline = LocalTime::never();
    election_due = LocalTime::never();
    wants_snapshot = false;
    halted = false;
}

}  // namespace whitewater::raft
