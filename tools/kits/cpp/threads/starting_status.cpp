// Derives a status from the acts of a starting server.
#include <algorithm>
#include <threads/starting_status.hpp>
#include <utility>

namespace ww::threads {

StartingStatus::StartingStatus(const ww_harness& harness, const ww_start& start)
    : harness_(harness), self_(start.id), saved_term_(start.term) {
    status_.struct_size = sizeof status_;
    status_.role = WW_FOLLOWER;
    status_.term = start.term;
    status_.commit_index = start.snapshot.index;
    // n2 restarts with a log whose entry 7 has added n4, and only the library can read that entry.
    // A status without members would claim that entry 7 has the initial ones. Whitewater ignores
    // the members of an entry that isn't saved yet, so this names one that no log reaches.
    status_.members_index = std::uint64_t{1} << 60;
}

void StartingStatus::recovers(const ww_save& found) {
    status_.term = saved_term_ = found.term;
    status_.commit_index = found.snapshot.index;
    saved_vote_ = found.voted_for;
}

// An intent counts as a save in the background, because it has an ID, and it may still fail. If its
// term is 0, term and vote stay.
void StartingStatus::intends(ww_save change) {
    if (change.term != 0) saved_vote_ = change.voted_for;
    change.term = std::max(change.term, saved_term_);
    change.voted_for = saved_vote_;
    saves(change);
}

void StartingStatus::saves(const ww_save& save) {
    if (save.term > saved_term_) follow_term(save);
    const bool has_entries = save.first_index != 0 && save.entry_count > 0;
    const bool has_entry_of_term =
        has_entries && save.entries[save.entry_count - 1].term == save.term;
    if (has_entry_of_term && save.voted_for == self_) may_lead();
}

void StartingStatus::follow_term(const ww_save& save) {
    saved_term_ = save.term;
    if (save.id == 0 && scheduler().running() == constructor_) {
        status_.term = save.term;
    } else if (!std::exchange(has_reported_, true)) {
        // Another thread saves term 2, or the save doesn't block. The constructor may return before
        // the library has set its term, and status() then says 1. Whitewater accepts a term that
        // lags behind the disk, but only if it has seen that term before the save.
        harness_.report_status(&harness_, &status_);
    }
    if (status_.role == WW_LEADER) status_.role = WW_FOLLOWER;
}

void StartingStatus::sends(const ww_message& message) {
    const bool is_from_leader = message.kind == WW_APPEND_ENTRIES ||
                                message.kind == WW_INSTALL_SNAPSHOT ||
                                message.kind == WW_TIMEOUT_NOW;
    if (is_from_leader) may_lead();
}

// Updates the inferred role of a server whose constructor hasn't returned, after it has done what a
// leader may do. If no peer has spoken yet, it must lead. Otherwise, its role is unknown.
void StartingStatus::may_lead() {
    if (status_.role != WW_FOLLOWER) return;  // an earlier act has already decided the role
    status_.term = saved_term_;   // it acts in this term, and an older one would mean a follower
    if (!has_heard_from_peer_) {  // so it needs no other vote, and has written its entries itself
        status_.role = WW_LEADER;
        return;
    }
    // n1 votes for itself in term 2, and then saves an entry of term 2. Either it has won, or the
    // winner has sent that entry. Without a role, the checks that need one are skipped, and the
    // output says so.
    harness_.warn(&harness_,
                  "a server replicates before its constructor has returned, so its role is "
                  "unknown; let the constructor return without waiting for a leader");
    status_.role = WW_UNKNOWN_ROLE;
    harness_.report_status(&harness_, &status_);
}

// The index 0 stands for the next command, which may lie anywhere. The commit index is then
// unknown.
void StartingStatus::applies(std::uint64_t index) {
    status_.commit_index = index == 0 ? 0 : std::max(status_.commit_index, index);
}

}  // namespace ww::threads
