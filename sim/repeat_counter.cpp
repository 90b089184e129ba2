// The ring buffer of recent keys.
#include "sim/repeat_counter.hpp"

#include <algorithm>

namespace whitewater::sim {

std::uint64_t RepeatCounter::count(const Key& key) {
    return count(key, Unknown::may_be_old);
}

std::uint64_t RepeatCounter::count_unique(const Key& key) {
    return count(key, Unknown::is_new);
}

// Copies the key field by field. It was just written, and a wider load would stall until both
// stores finish.
std::uint64_t RepeatCounter::count(const Key& key, Unknown unknown) {
    if (ring_.empty()) ring_.resize(ring_size);
    const std::uint64_t place = key.major + key.minor;
    Slot& slot = ring_[place % ring_size];
    // Keys mostly count up, so the next slot is needed soon and is probably not in the cache.
    __builtin_prefetch(&ring_[(place + 1) % ring_size].forgotten.minor, 1);  // its far end
    if (slot.uses > 0 && slot.key == key) return slot.uses++;

    const bool is_new = unknown == Unknown::is_new || slot.uses == 0 || key > slot.forgotten;
    if (!is_new) return overflow_++;
    if (slot.uses > 0 && slot.key > slot.forgotten) slot.forgotten = slot.key;
    slot.uses = 1;
    slot.key.major = key.major;
    slot.key.minor = key.minor;
    return 0;
}

}  // namespace whitewater::sim
