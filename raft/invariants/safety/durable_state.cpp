// Applies the changes of a server's log to its durable copy once they are on disk.
#include "raft/invariants/safety/durable_state.hpp"

#include <algorithm>

namespace whitewater::raft {

void DurableState::appended(EntryId entry) {
    if (head_ < changes_.size()) {
        Change& newest = changes_.back();
        if (newest.kind == Change::Kind::append && newest.term == entry.term) {
            newest.index = entry.index;
            return;
        }
    }
    changes_.push_back({.kind = Change::Kind::append, .index = entry.index, .term = entry.term});
}

void DurableState::truncated(Index from) {
    changes_.push_back({.kind = Change::Kind::truncate, .index = from});
}

void DurableState::persisted(Token token) {
    std::size_t end = head_;  // one past the last write that is now durable
    for (std::size_t i = head_; i < changes_.size(); ++i) {
        if (changes_[i].kind != Change::Kind::write) continue;
        if (changes_[i].token > token) break;
        end = i + 1;
    }
    for (; head_ < end; ++head_) apply(changes_[head_]);
    drop_applied_changes();
}

void DurableState::apply(const Change& change) {
    switch (change.kind) {
        case Change::Kind::append:
            if (change.index > log_.last().index) log_.extend(change.term, change.index);
            return;
        case Change::Kind::truncate:
            log_.truncate(change.index);
            return;
        case Change::Kind::write:
            if (change.term != term_) {
                term_before_ = term_;
                last_in_term_before_ = last_written_;
                // With separate files, this write may have overtaken that of the last entries.
                last_on_entering_ = std::max(change.index, log_.last().index);
            }
            term_ = change.term;
            vote_ = change.vote;
            covered_ = change.index;
            last_written_ = last();
            return note_last_entry();
    }
}

void DurableState::note_last_entry() {
    if (log_.term_at(last_written_) == term_) count_in_its_term({term_, last_written_});
}

void DurableState::count_in_its_term(EntryId entry) {
    auto after = reached_.end();
    while (after != reached_.begin() && (after - 1)->term > entry.term) --after;
    if (after != reached_.begin() && (after - 1)->term == entry.term)
        *(after - 1) = std::max(*(after - 1), entry);
    else
        reached_.insert(after, entry);
}

bool DurableState::had_in_its_term(EntryId entry) const {
    for (auto each = reached_.rbegin(); each != reached_.rend() && each->term >= entry.term; ++each)
        if (each->term == entry.term) return each->index >= entry.index;
    return false;
}

// Moves the rest of the queue only if at least as many changes are dropped, so that the cost per
// change stays constant.
void DurableState::drop_applied_changes() {
    if (head_ == changes_.size()) {
        changes_.clear();
        head_ = 0;
    } else if (head_ >= 64 && head_ * 2 >= changes_.size()) {
        changes_.erase(changes_.begin(), changes_.begin() + static_cast<std::ptrdiff_t>(head_));
        head_ = 0;
    }
}

void DurableState::recovered(Term term, NodeId vote) {
    changes_.clear();
    head_ = 0;
    recovered_snapshot({});
    term_ = term;
    vote_ = vote;
    term_before_ = {};
}

void DurableState::recovered_snapshot(Index last) {
    log_.restart(last);
    covered_ = last;
    last_written_ = last;
}

void DurableState::recovered_entry(EntryId entry) {
    log_.extend(entry.term, entry.index);
    covered_ = entry.index;
    last_written_ = entry.index;
    note_last_entry();
}

void DurableState::recovered_entries(const TermRuns& log, Index last) {
    log_.extend_from(log, last);
    covered_ = last;
    last_written_ = last;
}

Index DurableState::last_in(Term term) const {
    if (term == term_) return last();
    return term == term_before_ ? last_in_term_before_ : Index{~std::uint64_t{0}};
}

Index DurableState::last_safe_from_crash() const {
    Index safe = last();
    for (std::size_t i = head_; i < changes_.size(); ++i) {
        if (changes_[i].kind == Change::Kind::truncate)
            safe = std::min(safe, previous(changes_[i].index));
    }
    return safe;
}

}  // namespace whitewater::raft
