// Random draws that depend only on a key that names their cause, not on the order of draws.
#pragma once

#include <cstdint>
#include <string_view>
#include <type_traits>

#include "sim/base/hash.hpp"
#include "sim/base/ratio.hpp"
#include "sim/base/time.hpp"

namespace whitewater {

template <class Text>
concept ComputedText = std::is_convertible_v<Text, std::string_view> && !std::is_array_v<Text>;

// Names one random draw by the seed and the purpose of the draw. Keys built from the same words in
// the same order always draw the same value. So removing a fault from a scenario doesn't change
// the other draws.
//
//     Key(seed).with("latency").with(from.value).with(to.value).with(message_index)
class Key {
  public:
    constexpr explicit Key(std::uint64_t seed) : state_(mix(seed + 0x9E3779B97F4A7C15U)) {}

    [[nodiscard]] constexpr Key with(std::uint64_t word) const {
        Key next = *this;
        next.state_ = combine(state_, word);
        return next;
    }
    // A literal word, which the compiler hashes.
    struct Literal {
        template <std::size_t size>
        consteval Literal(const char (&word)[size]) {  // NOLINT(google-explicit-constructor)
            std::uint8_t bytes[size]{};
            for (std::size_t i = 0; i < size; ++i) bytes[i] = static_cast<std::uint8_t>(word[i]);
            hash = hash_bytes({bytes, size - 1});
        }
        std::uint64_t hash = 0;
    };
    [[nodiscard]] constexpr Key with(Literal word) const { return with(word.hash); }
    [[nodiscard]] Key with(const ComputedText auto& word) const { return with(hash_text(word)); }

    // Returns 64 uniform bits, always the same for the same key.
    constexpr std::uint64_t bits() const { return mix(state_ ^ 0xD1B54A32D192ED03U); }

    friend constexpr bool operator==(const Key&, const Key&) = default;

  private:
    std::uint64_t state_;
};

// Return a uniform draw from lo..hi, both included. REQUIRES: lo <= hi.
std::uint64_t uniform(Key key, std::uint64_t lo, std::uint64_t hi);
Duration uniform(Key key, Duration lo, Duration hi);

// Returns true with probability `p`: never if p <= 0%, always if p >= 100%.
bool chance(Key key, Ratio p);

// Returns an exponentially distributed draw with the given mean, but at most `cap`. It uses only
// integer arithmetic, so every machine gets the same result.
Duration exponential(Key key, Duration mean, Duration cap);

}  // namespace whitewater
