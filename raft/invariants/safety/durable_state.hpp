// The term, vote, and log that one server's disk must still have after a crash.
#pragma once

#include <algorithm>
#include <cstdint>
#include <vector>

#include "raft/interface/types.hpp"
#include "raft/invariants/safety/term_runs.hpp"
#include "sim/base/fifo.hpp"

namespace whitewater::raft {

// A copy of a server's term, vote, and log as of its last completed write. Changes to the log wait
// in a queue until a write that includes them completes. So the copy passes through every state
// that the disk passes through, whatever happens to the log in the meantime.
// Cost: amortized O(1) per change, because each is queued once and applied once.
class DurableState {
  public:
    // The server changed its log in memory.
    void appended(EntryId entry);
    void truncated(Index from);
    // The server started to write its term, its vote, and its log up to `last`.
    struct Write {
        Token token;
        Term term;
        NodeId vote;
        Index last;
    };
    void persisting(const Write& write) {
        changes_.push_back({Change::Kind::write, write.last, write.term, write.vote, write.token});
    }
    // The write with this token and all earlier ones are durable.
    void persisted(Token token);

    // The server restarted and read this term and vote from its disk, so they are durable. Call
    // recovered_entry() for each entry of the log that it read.
    void recovered(Term term, NodeId vote);
    void recovered_entry(EntryId entry);
    // Does the same for the entries of `log` up to `last`. REQUIRES: their terms are below term().
    void recovered_entries(const TermRuns& log, Index last);

    Term term() const { return term_; }
    NodeId vote() const { return vote_; }
    // Returns the durable log. It may include entries after last(), which no write has covered.
    const TermRuns& log() const { return log_; }
    Index last() const { return std::min(covered_, log_.last().index); }
    bool holds(EntryId entry) const { return entry.index <= covered_ && log_.holds(entry); }

    // Returns how far the log was durable when the durable term was last `term`. It knows only the
    // current durable term and the one before. For older terms, returns the greatest possible
    // index.
    Index last_in(Term term) const;

    // Returns the last index of the write that brought the current durable term.
    Index last_on_entering_term() const { return last_on_entering_; }
    // Counts an entry for had_in_its_term() that was saved together with the next term.
    void count_in_its_term(EntryId entry);
    // Returns true if the disk ever held this entry while the durable term was that of the entry.
    bool had_in_its_term(EntryId entry) const;

    // Returns the last durable index that no queued truncation removes. A crash must not lose it.
    Index last_safe_from_crash() const;

    // Returns the number of changes that occupy memory.
    std::size_t allocated() const { return changes_.size(); }

  private:
    struct Change {
        enum class Kind : std::uint8_t { append, truncate, write };
        Kind kind{};
        Index index = {};  // append, write: the last index; truncate: the first index removed
        Term term = {};    // append, write
        NodeId vote = {};  // write
        Token token = {};  // write
    };
    void apply(const Change& change);
    void note_last_entry();

    Term term_;
    NodeId vote_;
    TermRuns log_;
    Index covered_;       // the last index of the last completed write
    Index last_written_;  // last() when that write completed
    Term term_before_;    // the durable term before term_
    Index last_in_term_before_;
    Index last_on_entering_;
    std::vector<EntryId> reached_;  // for each durable term, the last entry of that term, if any

    Fifo<Change> changes_;
};

}  // namespace whitewater::raft
