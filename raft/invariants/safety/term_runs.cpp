// Appends to, truncates, and compares logs that are stored as runs of equal terms.
#include "raft/invariants/safety/term_runs.hpp"

#include <algorithm>

#include "sim/base/hash.hpp"

namespace whitewater::raft {

[[gnu::noinline]] void TermRuns::add_run(Term term) {
    const Index first = next(last_);
    if (size_ == runs_.size() || runs_[size_].first != first || runs_[size_].term != term) {
        const std::uint64_t before = size_ == 0 ? 0 : runs_[size_ - 1].hash;
        runs_.resize(size_);
        runs_.push_back({first, term, combine(combine(before, first.value), term.value)});
    }
    ++size_;
}

std::size_t TermRuns::shared_runs(const TermRuns& other, std::size_t most) const {
    std::size_t least = 0;
    while (least < most) {
        const std::size_t middle = least + (most - least) / 2;
        if (runs_[middle].hash == other.runs_[middle].hash)
            least = middle + 1;
        else
            most = middle;
    }
    return least;
}

std::size_t TermRuns::extend_from(const TermRuns& other, Index last) {
    if (size_ < runs_.size() && last_ < last) {
        const std::size_t shared =
            shared_runs(other, std::min(runs_.size(), other.run_of(last) + 1));
        if (shared > size_ && runs_[size_].first > last_) {
            size_ = shared;
            last_ = runs_[shared - 1].first;
        }
    }
    const std::size_t reused = size_;
    while (last_ < last) {
        const EntryId end = other.end_of_run(next(last_));
        extend(end.term, std::min(end.index, last));
    }
    return size_ - reused;
}

EntryId TermRuns::end_of_run(Index index) const {
    if (index <= base_ || index > last_) return {};
    const std::size_t run = run_of(index);
    return {runs_[run].term, run + 1 == size_ ? last_ : previous(runs_[run + 1].first)};
}

void TermRuns::truncate(Index from) {
    if (from > last_) return;
    last_ = std::max(previous(from), base_);
    while (size_ > 0 && runs_[size_ - 1].first > last_) --size_;
}

void TermRuns::restart(Index base) {
    size_ = 0;
    base_ = base;
    last_ = base;
}

TermRuns TermRuns::tail(Index base) const {
    TermRuns copy;
    copy.restart(std::min(std::max(base, base_), last_));
    copy.extend_from(*this, last_);
    return copy;
}

[[gnu::noinline]] std::size_t TermRuns::earlier_run_of(Index index) const {
    const std::size_t second = size_ - 2;
    if (runs_[second].first <= index) return second;
    const auto end = runs_.begin() + static_cast<std::ptrdiff_t>(second);
    const auto after = std::upper_bound(runs_.begin(), end, index,
                                        [](Index i, const Run& r) { return i < r.first; });
    return static_cast<std::size_t>(after - runs_.begin()) - 1;
}

Index TermRuns::first_difference(const TermRuns& a, const TermRuns& b) {
    Index index = next(std::max(a.base_, b.base_));
    if (const std::size_t shared = a.shared_runs(b, std::min(a.size_, b.size_)); shared > 0)
        index = std::max(index, a.runs_[shared - 1].first);
    const Index shorter = std::min(a.last_, b.last_);
    while (index <= shorter && a.term_at(index) == b.term_at(index))
        index = next(std::min(a.end_of_run(index).index, b.end_of_run(index).index));
    return index;
}

Index TermRuns::last_before(Term bound) const {
    Index end = last_;
    for (std::size_t i = size_; i > 0; --i) {
        if (runs_[i - 1].term < bound) return end;
        end = previous(runs_[i - 1].first);
    }
    return base_;
}

}  // namespace whitewater::raft
