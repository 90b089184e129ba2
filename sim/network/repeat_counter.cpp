// The ring buffer of recent keys.
#include "sim/network/repeat_counter.hpp"

namespace whitewater::sim {

namespace {

// Returns a byte other than 0 that is the same for equal keys and seldom for others.
std::uint8_t tag_of(std::uint64_t place) {
    return static_cast<std::uint8_t>((place >> 8) | 0x80U);
}

}  // namespace

std::uint64_t RepeatCounter::count(const Key& key) {
    const std::size_t at = (key.major + key.minor) % ring_size;
    Slot& slot = ring().slots[at];
    // Keys mostly count up, so the next slot is needed soon and is probably not in the cache.
    __builtin_prefetch(&ring_->slots[(at + 1) % ring_size].forgotten.minor, 1);  // its far end
    if (ring_->tags[at] == 0) {
        slot.forgotten = {0, 0};
        return enter(key);
    }
    if (slot.key == key) return slot.uses++;
    if (key <= slot.forgotten) return overflow_++;
    if (slot.key > slot.forgotten) slot.forgotten = slot.key;
    return enter(key);
}

// These keys are random, so their slot is seldom in the cache. The tag mostly spares reading it.
std::uint64_t RepeatCounter::count_unique(const Key& key) {
    const std::uint64_t place = key.major + key.minor;
    Slot& slot = ring().slots[place % ring_size];
    const bool is_known = ring_->tags[place % ring_size] == tag_of(place) && slot.key == key;
    return is_known ? slot.uses++ : enter(key);
}

RepeatCounter::Ring& RepeatCounter::ring() {
    // NOLINTNEXTLINE(modernize-make-unique): it would clear the slots
    if (ring_ == nullptr) ring_.reset(new Ring);
    return *ring_;
}

// Records the first use of `key`, and returns its number. Copies the key field by field. It was
// just written, and a wider load would stall until both stores finish.
std::uint64_t RepeatCounter::enter(const Key& key) {
    const std::uint64_t place = key.major + key.minor;
    ring_->tags[place % ring_size] = tag_of(place);
    Slot& slot = ring_->slots[place % ring_size];
    slot.uses = 1;
    slot.key.major = key.major;
    slot.key.minor = key.minor;
    return 0;
}

}  // namespace whitewater::sim
