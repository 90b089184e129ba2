// Counts how often each key was used, in bounded memory.
#pragma once

#include <array>
#include <compare>
#include <cstdint>
#include <memory>

namespace whitewater::sim {

// The key of a random draw can occur again, for example when a message is sent again. Then the draw
// must be a new one, or the network would lose every retry of a lost message. So the uses of a key
// are numbered from 0, and the number becomes part of the draw's key.
//
// A ring buffer holds recent keys with their exact counts, one key per slot. A key that isn't there
// is certainly new if it is greater than all keys that its slot has dropped. Otherwise it may have
// been used before, so it gets a number from a shared counter, which never repeats. Keys mostly
// grow, which makes this case rare.
class RepeatCounter {
  public:
    struct Key {
        std::uint64_t major;
        std::uint64_t minor;
        friend constexpr auto operator<=>(const Key&, const Key&) = default;
    };

    // Returns the number of earlier uses of `key`, or a larger unique number if it may be old.
    std::uint64_t count(const Key& key);
    // Does the same for keys that are rarely used twice. A missing key counts as new even if it is
    // small. REQUIRES: count() is never called on the same counter.
    std::uint64_t count_unique(const Key& key);

  private:
    static constexpr std::size_t ring_size = 256;
    static constexpr std::uint64_t first_overflow = std::uint64_t{1} << 32;

    struct Slot {
        Key key;
        std::uint64_t uses;
        Key forgotten;  // the greatest key that this slot has dropped
    };
    struct Ring {
        std::array<std::uint8_t, ring_size> tags{};  // of the slots' keys; 0: the slot is empty
        std::array<Slot, ring_size> slots;           // an empty one is not initialized
    };
    Ring& ring();
    std::uint64_t enter(const Key& key);

    std::uint64_t overflow_ = first_overflow;
    std::unique_ptr<Ring> ring_;  // allocated at the first use: most links never carry most kinds
};

}  // namespace whitewater::sim
