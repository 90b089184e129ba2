// Remembers every entry that any server ever had, to check Log Matching.
#pragma once

#include <algorithm>
#include <cstdint>
#include <vector>

#include "raft/interface/types.hpp"

namespace whitewater::raft {

// A table by log index that grows at its end and can forget its beginning.
template <class T>
class IndexTable {
  public:
    // Returns nullptr if the table doesn't reach `index` yet or has forgotten it.
    T* find(Index index) {
        return index >= first_ && index.value - base_ < slots_.size() ? &slots_[index.value - base_]
                                                                      : nullptr;
    }
    // Returns the slot of `index` and grows the table if necessary. REQUIRES: index >= first().
    T& grow_to(Index index) {
        while (index.value - base_ >= slots_.size()) slots_.emplace_back();
        return slots_[index.value - base_];
    }
    // Returns the first index that isn't forgotten.
    Index first() const { return first_; }
    // Returns the number of slots that occupy memory.
    std::size_t allocated() const { return slots_.size(); }

    // Forgets everything before `first_kept`. Frees the memory once that is half of the table, so
    // that the cost per index stays constant.
    void prune(Index first_kept) {
        if (first_kept <= first_) return;
        first_ = first_kept;
        const std::uint64_t unused = std::min<std::uint64_t>(first_.value - base_, slots_.size());
        if (unused * 2 < slots_.size()) return;
        slots_.erase(slots_.begin(), slots_.begin() + static_cast<std::ptrdiff_t>(unused));
        base_ = first_.value;
    }

    // Calls visit(slot) for each slot that isn't forgotten.
    template <class Visit>
    void for_each(Visit visit) {
        for (std::uint64_t i = first_.value - base_; i < slots_.size(); ++i) visit(slots_[i]);
    }

  private:
    std::vector<T> slots_;
    std::uint64_t base_ = 0;  // the index of slots_[0]
    Index first_;
};

// An entry as the first server that had it reported it.
struct KnownEntry {
    Term term;                 // 0 only for the first entries of some Rafts
    Term parent;               // the term of the entry before; 0 if unknown
    std::uint64_t prefix = 0;  // the hash of the log up to and including this entry
    NodeId first_server;
    std::uint32_t sibling = 0;  // used by EntryTable

    bool is_blank() const { return term == Term{} && first_server == nobody; }
};

// All entries that any server ever had (allLogs in raft.tla), without their contents. Most indexes
// have only one. Entries with the same index but another term are kept in a separate list.
class EntryTable {
  public:
    // Returns nullptr if no server ever had the entry, or if it is forgotten.
    KnownEntry* find(EntryId entry);
    // Adds an entry, unless its index is forgotten. REQUIRES: the table doesn't have it yet.
    void add(const KnownEntry& entry, Index index);
    // Replaces the entry with the same index and term. REQUIRES: find() has it.
    void replace(const KnownEntry& entry, Index index);
    void prune(Index first_kept);
    // Returns the number of entries that occupy memory.
    std::size_t allocated() const { return by_index_.allocated() + siblings_.size(); }

  private:
    IndexTable<KnownEntry> by_index_;
    // Further entries at the same index. `sibling` links them: it is a position here, plus 1.
    std::vector<KnownEntry> siblings_;
};

}  // namespace whitewater::raft
