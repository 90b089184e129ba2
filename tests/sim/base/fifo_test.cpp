// Tests that Fifo behaves like a deque, and that it moves elements rarely.
#include "sim/base/fifo.hpp"

#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <algorithm>
#include <cstdint>
#include <deque>
#include <utility>
#include <vector>

namespace whitewater::fifo_test {
namespace {

// Each word of the script pushes, pops at either end, or clears.
RC_GTEST_PROP(Fifo, BehavesLikeADeque, (const std::vector<std::uint8_t>& script)) {
    Fifo<std::uint8_t> fifo;
    std::deque<std::uint8_t> deque;
    for (const std::uint8_t word : script) {
        if (word % 8 < 4) {
            fifo.push_back(word);
            deque.push_back(word);
        } else if (word % 8 == 4 && !deque.empty()) {
            fifo.pop_back();
            deque.pop_back();
        } else if (word == 255) {
            fifo.clear();
            deque.clear();
        } else {
            const std::size_t count = std::min<std::size_t>(word % 3, deque.size());
            fifo.pop_front(count);
            deque.erase(deque.begin(), deque.begin() + static_cast<std::ptrdiff_t>(count));
        }
        RC_ASSERT(fifo.size() == deque.size());
        RC_ASSERT(std::ranges::equal(fifo, deque));
    }
}

// Counts how often an element is moved.
struct Counted {
    explicit Counted(std::uint64_t& count) : moves(&count) {}
    Counted(Counted&& other) noexcept : moves(other.moves) { ++*moves; }
    Counted& operator=(Counted&& other) noexcept {
        moves = other.moves;
        ++*moves;
        return *this;
    }
    std::uint64_t* moves;
};

TEST(Fifo, MovesEachElementAFewTimesHoweverLongItIs) {
    constexpr std::uint64_t length = 10'000;
    std::uint64_t moves = 0;
    Fifo<Counted> fifo;
    for (std::uint64_t i = 0; i < length; ++i) fifo.push_back(Counted(moves));
    for (std::uint64_t i = 0; i < 5 * length; ++i) {
        fifo.push_back(Counted(moves));
        fifo.pop_front();
    }
    EXPECT_EQ(fifo.size(), length);
    EXPECT_LT(moves, 6 * length * 6);
}

}  // namespace
}  // namespace whitewater::fifo_test
