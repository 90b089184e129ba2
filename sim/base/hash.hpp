// The only hash function of the project. It isn't cryptographic.
#pragma once

#include <cstdint>
#include <string_view>

#include "sim/base/bytes.hpp"

namespace whitewater {

// Mixes the bits of `x` as SplitMix64 does (Steele, Lea, Flood, OOPSLA 2014). Every input bit
// affects every output bit.
constexpr std::uint64_t mix(std::uint64_t x) {
    x ^= x >> 30;
    x *= 0xBF58476D1CE4E5B9U;
    x ^= x >> 27;
    x *= 0x94D049BB133111EBU;
    x ^= x >> 31;
    return x;
}

// Adds `word` to the running hash `h`. The order of the words matters.
constexpr std::uint64_t combine(std::uint64_t h, std::uint64_t word) {
    return mix((h ^ word) + 0x9E3779B97F4A7C15U);
}

// Returns the hash, which is the same on every machine. The words go alternately to two hashes, so
// that the processor can multiply for both at the same time.
constexpr std::uint64_t hash_bytes(ByteView bytes, std::uint64_t seed = 0) {
    // Adds one word. This is cheaper than mix(), which comes only once, at the end.
    const auto fold = [](std::uint64_t h, std::uint64_t word) {
        h = (h ^ word) * 0x9DDFEA08EB382D69U;
        return h ^ (h >> 32);
    };
    std::uint64_t even = seed + 0x9E3779B97F4A7C15U * (bytes.size() + 1);
    std::uint64_t odd = ~even;
    const std::uint8_t* next = bytes.data();
    for (const std::uint8_t* end = next + bytes.size() / 16 * 16; next != end; next += 16) {
        even = fold(even, load_le64(next));
        odd = fold(odd, load_le64(next + 8));
    }
    if (bytes.size() % 16 >= 8) {
        even = fold(even, load_le64(next));
        next += 8;
    }
    return mix(fold(even, fold(odd, load_tail(next, bytes.size() % 8))));
}

inline std::uint64_t hash_text(std::string_view text, std::uint64_t seed = 0) {
    return hash_bytes(as_bytes(text), seed);
}

// Returns a checksum for messages and disk records. It misses a flipped bit or a torn tail with a
// probability of 2^-32.
inline std::uint32_t checksum(ByteView bytes, std::uint64_t seed = 0) {
    return static_cast<std::uint32_t>(hash_bytes(bytes, seed) >> 32);
}

}  // namespace whitewater
