// The names of messages, and how Effects are cleared.
#include "raft/interface/consensus.hpp"

#include "sim/base/text.hpp"

namespace whitewater::raft {

const char* name_of(MessageKind kind) {
    static constexpr std::array names = {"request_vote",
                                         "request_vote_reply",
                                         "pre_vote",
                                         "pre_vote_reply",
                                         "append_entries",
                                         "append_entries_reply",
                                         "install_snapshot",
                                         "install_snapshot_reply",
                                         "timeout_now",
                                         "request",
                                         "reply",
                                         "other",
                                         "read_index",
                                         "read_index_reply"};
    return name_in<MessageKind::read_index_reply>(names, kind);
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
    notes.clear();
    stalls.clear();
    has_left = false;
    has_more = false;
    file_changes.clear();
    notices.clear();
    exits = false;
    said.clear();
    farewell = {};
    has_formed = false;
    survives_disk_errors = false;
}

}  // namespace whitewater::raft
