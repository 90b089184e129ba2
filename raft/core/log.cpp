// The pages that hold the entries, and searches by term.
#include "raft/core/log.hpp"

#include <algorithm>

#include "sim/base/check.hpp"
#include "sim/base/hash.hpp"

namespace whitewater::raft {

// Returns the offset at which the entry ends in its page.
std::size_t Log::end_of(std::size_t at) const {
    const std::uint32_t page = records_[at].page;
    const bool is_last = at + 1 == compacted_ + size() || records_[at + 1].page != page;
    return is_last ? pages_[page].size() : records_[at + 1].begin;
}

// The header can't use CHECK itself, because it is installed.
void Log::no_entry_at(Index index) {
    CHECK(false, "no entry at index {}", index.value);
}

Entry Log::at(Index index) const {
    if (index <= base_.index || index > last_.index) no_entry_at(index);
    const Record& record = records_[position(index)];
    Entry entry;
    const bool is_intact = decode(ByteView{pages_[record.page]}.subspan(record.begin), entry);
    CHECK(is_intact, "the log holds a malformed entry at index {}", index.value);
    return entry;
}

// Never copies. A leader holds several slices at the same time, one for each follower, until it has
// encoded its messages. A shared buffer would let one slice overwrite another.
EntryBatch Log::slice(Index first, std::uint32_t count) const {
    CHECK(first > base_.index, "a slice from index {} reaches below the base", first.value);
    if (first > last_.index || count == 0) return {};
    const std::size_t from = position(first);
    const Record& begin = records_[from];
    if (first == last_.index) return {1, ByteView(pages_[begin.page]).subspan(begin.begin)};
    std::size_t to = std::min(compacted_ + size(), from + count);
    while (records_[to - 1].page != begin.page) --to;
    const ByteView bytes = ByteView(pages_[begin.page]);
    return {static_cast<std::uint32_t>(to - from),
            bytes.subspan(begin.begin, end_of(to - 1) - begin.begin)};
}

ByteView Log::gather(Index first, Index last, Bytes& room) const {
    CHECK(first <= last && last <= last_.index, "no entries from {} to {}", first.value,
          last.value);
    const auto count_from = [last](Index index) {
        return static_cast<std::uint32_t>(last.value - index.value + 1);
    };
    const EntryBatch whole = slice(first, count_from(first));
    if (whole.count == count_from(first)) return whole.bytes;
    room.clear();
    for (Index at = first; at <= last;) {
        const EntryBatch part = slice(at, count_from(at));
        room.append_range(part.bytes);
        at.value += part.count;
    }
    return room;
}

// The first page grows like a vector, because most logs stay small. Later ones are allocated whole.
Log::Page& Log::page_with_room_for(std::size_t size) {
    const bool is_full =
        pages_.empty() || (!pages_.back().empty() && pages_.back().size() + size > page_size);
    if (!is_full) return pages_.back();
    Page& page = pages_.emplace_back();
    page.reserve(std::max(pages_.size() > 1 ? page_size : 1'000, size));
    return page;
}

EntryId Log::append(const Entry& entry) {
    CHECK(entry.term >= last().term, "an entry of term {} after one of term {}", entry.term.value,
          last().term.value);
    return append_unchecked(entry);
}

EntryId Log::append_unchecked(const Entry& entry) {
    Page& page = page_with_room_for(encoded_size(entry));
    const std::size_t begin = page.size();
    encode(entry, page);
    last_ = {entry.term, next(last_.index)};
    last_hash_ = hash_bytes(ByteView(page).subspan(begin), last_hash_);
    records_.push_back({entry.term, last_hash_, static_cast<std::uint32_t>(pages_.size() - 1),
                        static_cast<std::uint32_t>(begin)});
    return last_;
}

[[gnu::noinline]] void Log::truncate_from(Index first) {
    CHECK(first > base_.index && first <= last().index, "cannot truncate from index {}",
          first.value);
    const std::size_t at = position(first);
    pages_.resize(records_[at].page + 1);
    pages_.back().resize(records_[at].begin);
    records_.cut(at);
    last_ = records_.empty() ? base_ : EntryId{records_.back().term, previous(first)};
    last_hash_ = records_.empty() ? base_hash_ : records_.back().hash;
}

// Frees the memory only when half of it is unused, so that the cost per entry stays constant.
void Log::compact_up_to(Index last) {
    if (last <= base_.index) return;
    Log rest(id_at(last), hash_at(last));
    compacted_ = position(next(last));
    base_ = rest.base_;
    base_hash_ = rest.base_hash_;
    if (compacted_ < size()) return;
    while (rest.last_ != last_) rest.append_unchecked(at(next(rest.last_.index)));
    *this = std::move(rest);
}

Index Log::first_with_term_at_least(Term term) const {
    const std::size_t earlier =
        records_.count_before([term](const Record& record) { return record.term < term; });
    return {base_.index.value + 1 + std::max(earlier, compacted_) - compacted_};
}

Index Log::last_with_term(Term term) const {
    const Index candidate = previous(first_with_term_at_least(next(term)));
    return term_at(candidate) == term ? candidate : Index{};
}

}  // namespace whitewater::raft
