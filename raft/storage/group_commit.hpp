// Tracks which writes to a file its syncs cover.
#pragma once

#include <utility>

#include "raft/interface/types.hpp"

namespace whitewater::raft {

// There is one sync at a time. A write that begins during a sync waits for the next one.
class GroupCommit {
  public:
    bool is_syncing() const { return syncing_.last != Token{}; }
    bool has_waiting() const { return waiting_.last != Token{}; }

    // Adds a write that needs a sync. REQUIRES: tokens increase.
    void add(Token token) {
        if (waiting_.first == Token{}) waiting_.first = token;
        waiting_.last = token;
    }

    // Begins a sync of all waiting writes. Returns its token, which is that of the last write.
    // REQUIRES: has_waiting() && !is_syncing().
    Token begin() {
        syncing_ = std::exchange(waiting_, {});
        return syncing_.last;
    }

    // Returns the token of the current sync. REQUIRES: is_syncing().
    Token syncing() const { return syncing_.last; }
    void end() { syncing_ = {}; }

    // Returns the first token that is not durable yet; 0 if all are.
    Token first_unsynced() const { return is_syncing() ? syncing_.first : waiting_.first; }

  private:
    struct Tokens {
        Token first;
        Token last;  // 0: none
    };
    Tokens waiting_;
    Tokens syncing_;
};

}  // namespace whitewater::raft
