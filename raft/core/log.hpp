// A server's log in memory, with a hash of every prefix.
#pragma once

#include <cstdint>
#include <vector>

#include "raft/interface/entry.hpp"
#include "raft/interface/types.hpp"
#include "sim/base/paged.hpp"

namespace whitewater::raft {

// Holds the entries after `base`, the last entry that a snapshot has replaced (0^0 without one).
// The log doesn't know which entries are durable or committed.
//
// Invariant: terms never decrease with the index, because a leader appends entries of its own term
// only, and no earlier entry has a higher term (§3.5). After a log was moved from, you can only
// assign to it.
class Log {
  public:
    Log() = default;
    // Creates an empty log that continues after `base`. `base_hash` is the hash of the entries up
    // to there.
    Log(EntryId base, std::uint64_t base_hash)
        : base_(base), base_hash_(base_hash), last_(base), last_hash_(base_hash) {}

    EntryId base() const { return base_; }
    // Returns the ID of the last entry, or base() if the log is empty.
    EntryId last() const { return last_; }
    std::size_t size() const {
        return static_cast<std::size_t>(last_.index.value - base_.index.value);
    }

    // REQUIRES for the next three: base().index <= index <= last().index.
    Term term_at(Index index) const {
        if (index == last_.index) return last_.term;
        if (index == base_.index) return base_.term;
        if (index <= base_.index || index > last_.index) [[unlikely]]
            no_entry_at(index);
        return records_[position(index)].term;
    }
    EntryId id_at(Index index) const { return {term_at(index), index}; }
    // Returns the hash of the log up to `index`. Logs with equal hashes have equal entries up to
    // there.
    std::uint64_t hash_at(Index index) const {
        if (index == last_.index) return last_hash_;
        if (index == base_.index) return base_hash_;
        if (index <= base_.index || index > last_.index) [[unlikely]]
            no_entry_at(index);
        return records_[position(index)].hash;
    }

    // Like id_at(), but the term is 0 if the index is below the base.
    EntryId id_if_known(Index index) const {
        return index < base_.index ? EntryId{{}, index} : id_at(index);
    }

    // Returns true if the log contains this entry, or if it is the base. By Log Matching (§3.5),
    // all earlier entries are then the same, too.
    bool matches(EntryId id) const {
        return id.index >= base_.index && id.index <= last_.index && term_at(id.index) == id.term;
    }

    // Returns the entry; its command is valid until the log changes. REQUIRES: base().index < index
    // <= last().index.
    Entry at(Index index) const;

    // Returns up to `count` entries from `first` on, valid until the log changes. There are fewer
    // if the log or the page ends, but at least one if the log has it and count > 0. REQUIRES:
    // first > base().index.
    EntryBatch slice(Index first, std::uint32_t count) const;

    // Returns all entries from `first` to `last`. If they are in several pages, they are copied to
    // `room`. The result is valid until the log or `room` changes. REQUIRES: base().index < first
    // <= last <= last().index.
    ByteView gather(Index first, Index last, Bytes& room) const;

    // Appends an entry and returns its ID. REQUIRES: entry.term >= last().term.
    EntryId append(const Entry& entry);
    // Also takes an entry of a lower term. Searches by term then have no meaning.
    EntryId append_unchecked(const Entry& entry);

    // Removes the entry at `first` and all later ones. REQUIRES: base().index < first <=
    // last().index.
    void truncate_from(Index first);

    // Removes the entries up to `last`, which becomes the base if it is later than that.
    // REQUIRES: last <= last().index.
    void compact_up_to(Index last);

    // Returns the index of the first entry after the base with this term or a later one;
    // last().index + 1 if there is none.
    Index first_with_term_at_least(Term term) const;
    // Returns the index of the last entry with this term; 0 if there is none. The base counts.
    Index last_with_term(Term term) const;

  private:
    // A page holds encoded entries, one after another. No entry spans two pages.
    using Page = Bytes;
    static constexpr std::size_t page_size = 65'536;  // a larger entry gets a larger page

    struct Record {
        Term term;
        std::uint64_t hash = 0;   // of the log up to this entry, included
        std::uint32_t page = 0;   // the index of the entry's page
        std::uint32_t begin = 0;  // the entry's offset in its page
    };

    std::size_t position(Index index) const {
        return static_cast<std::size_t>(index.value - base_.index.value - 1) + compacted_;
    }
    std::size_t end_of(std::size_t at) const;
    [[noreturn, gnu::cold]] static void no_entry_at(Index index);
    Page& page_with_room_for(std::size_t size);

    EntryId base_;
    std::uint64_t base_hash_ = 0;
    EntryId last_;  // cached with its hash, because the core asks for them all the time
    std::uint64_t last_hash_ = 0;
    Paged<Record> records_;
    std::size_t compacted_ = 0;  // this many of them are no longer part of the log
    std::vector<Page> pages_;
};

}  // namespace whitewater::raft
