// Tracks which writes are in progress, and how much of the log is durable.
#pragma once

#include <cstdint>

#include "raft/interface/types.hpp"
#include "sim/base/fifo.hpp"

namespace whitewater::raft {

// Every write has a token, and writes become durable in the order of their tokens. A message that
// makes a promise waits for the token of the write that holds the promise. A leader counts its own
// log only up to where it is durable (§10.2.1).
//
// If entries are truncated while their write is in progress, that write no longer counts for them.
// The same entries may come back later, but then they are in a newer write, with a token of its
// own.
class Durability {
  public:
    // `recovered` is the last index that the disk held when the server started.
    explicit Durability(Index recovered) : log_(recovered) {}

    // Returns the token that the next write will get.
    Token next() const { return {last_.value + 1}; }
    Token last() const { return last_; }        // the newest write
    Token durable() const { return durable_; }  // the newest write that is known to be durable
    bool is_durable(Token token) const { return token <= durable_; }

    // Begins a write without entries, or one with the entries from `first` to `last`. Returns its
    // token.
    Token begin();
    Token begin(Index first, Index last);

    // Records that the log was truncated from `first` on. Call this before the write that replaces
    // the removed entries begins.
    void truncate_from(Index first);

    // Records that `token` and all earlier writes are durable. REQUIRES: durable() <= token <=
    // last().
    void complete(Token token);

    // Returns the last index up to which the log is durable.
    Index log() const { return log_; }

    // Returns the write to wait for before promising the log up to `match`; 0 if there is none.
    Token holding(Index match) const;

  private:
    struct Write {
        Token token;
        Index first;
        Index last;  // less than `first` if all of its entries were truncated
    };
    Token last_;
    Token durable_;
    Index log_;
    Fifo<Write> pending_;  // writes of entries, in the order of their tokens
};

}  // namespace whitewater::raft
