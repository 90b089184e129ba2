// The names of messages, and how Effects are cleared.
#include "raft/interface/consensus.hpp"

#include <utility>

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

void RareEffects::clear() {
    notes.clear();
    stalls.clear();
    notices.clear();
    file_changes.clear();
    placed.clear();
    applied.clear();
    said.clear();
    refused.clear();
    farewell = {};
    has_formed = has_left = exits = has_more = survives_disk_errors = false;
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
    committed = {};
    durable = {};
    deadline = LocalTime::never();
    election_due = LocalTime::never();
    wants_snapshot = false;
    halted = false;
    if (std::exchange(has_rare_, false)) rare_.clear();
}

}  // namespace whitewater::raft
