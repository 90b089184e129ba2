// Applies the changes of a server's log to its durable copy once they are on disk.
#include "raft/invariants/safety/durable_state.hpp"

#include <algorithm>

namespace whitewater::raft {

void DurableState::appended(EntryId entry) {
    if (!changes_.empty()) {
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
    std::size_t count = 0;  // up to the last write that is now durable
    for (std::size_t i = 0; i < changes_.size() && changes_[i].token <= token; ++i)
        if (changes_[i].kind == Change::Kind::write) count = i + 1;
    for (const Change& change : changes_.subspan(0, count)) apply(change);
    changes_.pop_front(count);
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
        (after - 1)->index = std::max((after - 1)->index, entry.index);
    else
        reached_.insert(after, entry);
}

bool DurableState::had_in_its_term(EntryId entry) const {
    for (auto each = reached_.rbegin(); each != reached_.rend() && each->term >= entry.term; ++each)
        if (each->term == entry.term) return each->index >= entry.index;
    return false;
}

void DurableState::recovered(Term term, NodeId vote) {
    changes_.clear();
    log_.restart({});
    covered_ = last_written_ = {};
    term_ = term;
    vote_ = vote;
    term_before_ = {};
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
    for (const Change& change : changes_)
        if (change.kind == Change::Kind::truncate) safe = std::min(safe, previous(change.index));
    return safe;
}

}  // namespace whitewater::raft
