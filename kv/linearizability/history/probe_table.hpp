// An open-addressing hash table of 32-bit references. The caller decides which elements are equal.
#pragma once

#include <bit>
#include <cstddef>
#include <cstdint>
#include <limits>
#include <vector>

namespace whitewater::linearizability {

// Maps hashes to references, which are indices into something that the caller owns. The caller's
// `equal(reference)` distinguishes elements with the same hash, so a collision only costs time. The
// table uses linear probing, is at most half full, grows by doubling, and never erases anything.
//
// StoredHash is how much of a hash is stored: all 64 bits, or 32. With 32 bits the table takes half
// the memory, so lookups stay in the caches, but `equal` has to reject a few more elements.
template <class StoredHash>
class BasicProbeTable {
  public:
    static constexpr std::uint32_t absent = std::numeric_limits<std::uint32_t>::max();

    // Returns the reference stored under `hash` for which `equal` returns true, or `absent`.
    template <class Equal>
    std::uint32_t find(std::uint64_t hash, Equal equal) const {
        if (slots_.empty()) return absent;
        const std::size_t mask = slots_.size() - 1;
        const StoredHash stored = stored_part(hash);
        for (std::size_t i = stored & mask;; i = (i + 1) & mask) {
            const Slot& slot = slots_[i];
            if (slot.reference == absent) return absent;
            if (slot.hash == stored && equal(slot.reference)) return slot.reference;
        }
    }

    // Prefetches the slot for `hash`. Call it some time before find().
    void prefetch(std::uint64_t hash) const {
        if (!slots_.empty()) __builtin_prefetch(&slots_[stored_part(hash) & (slots_.size() - 1)]);
    }

    // Stores `reference` under `hash`.
    //
    // REQUIRES: find() would return `absent`, and `reference` is not `absent`.
    void insert(std::uint64_t hash, std::uint32_t reference) {
        if (2 * (size_ + 1) > slots_.size()) grow();
        place(stored_part(hash), reference);
        ++size_;
    }

    // Reserves room for `count` references in total.
    void reserve(std::size_t count) {
        if (2 * count > slots_.size()) resize(std::bit_ceil(2 * count));
    }

    std::size_t size() const { return size_; }

  private:
    struct Slot {
        StoredHash hash = 0;
        std::uint32_t reference = absent;
    };

    static StoredHash stored_part(std::uint64_t hash) {
        if constexpr (sizeof(StoredHash) == sizeof hash) return hash;
        return static_cast<StoredHash>(hash ^ hash >> 32);
    }
    void place(StoredHash hash, std::uint32_t reference) {
        const std::size_t mask = slots_.size() - 1;
        std::size_t i = hash & mask;
        while (slots_[i].reference != absent) i = (i + 1) & mask;
        slots_[i] = {hash, reference};
    }
    void grow() { resize(slots_.empty() ? 16 : 2 * slots_.size()); }
    void resize(std::size_t size) {
        std::vector<Slot> old(size);
        old.swap(slots_);
        for (const Slot& slot : old)
            if (slot.reference != absent) place(slot.hash, slot.reference);
    }

    std::vector<Slot> slots_;  // their number is a power of two
    std::size_t size_ = 0;
};
using ProbeTable = BasicProbeTable<std::uint64_t>;
using CompactProbeTable = BasicProbeTable<std::uint32_t>;

}  // namespace whitewater::linearizability
