// A log as the checkers remember it: the terms of its entries, as runs of equal terms.
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "raft/interface/types.hpp"

namespace whitewater::raft {

// By Log Matching, an index and a term identify an entry and everything before it. So the terms of
// a log identify the log. Terms change only at elections, so a few runs are enough, and an append
// only makes the last run longer.
//
// Also holds the term in which each index was committed, which has long runs, too.
//
// A server that restarts gets back nearly the runs that it had. So removed runs stay in memory
// until others replace them, and extend_from() reuses those that it would only copy.
class TermRuns {
  public:
    // Appends entries of `term` up to the index `last`. REQUIRES: last > this->last().index.
    void extend(Term term, Index last) {
        if (size_ == 0 || runs_[size_ - 1].term != term) add_run(term);
        last_ = last;
    }

    // Appends what `other` has after the end of this log, up to `last`.
    // REQUIRES: other.base() <= this->last().index, and last <= other.last().index.
    // Returns the number of runs that it had to copy.
    std::size_t extend_from(const TermRuns& other, Index last);

    // Removes the entry at `from` and all after it.
    void truncate(Index from);

    // Empties the log. It then starts after `base`.
    void restart(Index base);

    // Returns a copy of the log after `base`.
    TermRuns tail(Index base) const;

    // Returns the term of the entry at `index`, or 0 if that is unknown or after the end.
    // Cost: O(1) near the end of the log, where nearly all lookups are, and otherwise
    // O(log(elections)).
    Term term_at(Index index) const {
        if (index <= base_ || index > last_) return {};
        return runs_[run_of(index)].term;
    }

    // Returns the last entry with the same term as the one at `index`; 0^0 if that is unknown.
    EntryId end_of_run(Index index) const;

    // Returns true if the log has this entry. Up to base(), it always does.
    bool holds(EntryId entry) const {
        return entry.index <= base_ || (entry.index <= last_ && term_at(entry.index) == entry.term);
    }

    // Returns the last entry. Its term may be unknown (0) if nothing follows base().
    EntryId last() const { return {size_ == 0 ? Term{} : runs_[size_ - 1].term, last_}; }
    // Returns the last index before the known part of the log.
    Index base() const { return base_; }

    // Returns the first index after both bases at which the logs differ. If one is a prefix of the
    // other, that is one past its end. Cost: one lookup per term that they don't share.
    static Index first_difference(const TermRuns& a, const TermRuns& b);

    // Returns the last index whose term is less than `bound`, or base() if there is none.
    // Cost: O(1) if the last run qualifies, as it does if `bound` is a new term.
    Index last_before(Term bound) const;

  private:
    struct Run {
        Index first;
        Term term;
        std::uint64_t hash = 0;  // of this run and all before it
    };
    void add_run(Term term);
    // Returns how many of the first `most` runs are equal to those of `other`.
    std::size_t shared_runs(const TermRuns& other, std::size_t most) const;
    std::size_t run_of(Index index) const {
        const std::size_t last = size_ - 1;
        return runs_[last].first <= index ? last : earlier_run_of(index);
    }
    std::size_t earlier_run_of(Index index) const;

    std::vector<Run> runs_;  // by first index; neighbors differ in term
    std::size_t size_ = 0;   // the runs from here on were removed
    Index base_;
    Index last_;
};

inline EntryId entry_at(const TermRuns& log, Index index) {
    return {log.term_at(index), index};
}

}  // namespace whitewater::raft
