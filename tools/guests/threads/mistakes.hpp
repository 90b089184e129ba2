// The variable MISTAKE plants one bug in the example.
//
// Three are races, in which the Raft releases its lock too early: vote_race, save_race, and
// append_race. Its others are unsaved_vote and stale_vote. The store's mistakes show only after a
// crash: sync_before_flush, unsynced_rename, and unchecked_record.
#pragma once

#include <cstdlib>
#include <string>

namespace example {

inline bool is_planted(const std::string& mistake) {
    static const char* const chosen = std::getenv("MISTAKE");
    return chosen != nullptr && chosen == mistake;
}

}  // namespace example
