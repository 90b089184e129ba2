// The event queue returns events in the right order.
#include "sim/world/event_queue.hpp"

#include <gtest/gtest.h>
#include <rapidcheck.h>

#include <bit>
#include <iterator>
#include <set>
#include <utility>

#include "sim/base/prng.hpp"

namespace whitewater::sim::event_queue_test {

namespace {

TEST(EventQueue, EventsAtTheSameTimeKeepTheirOrder) {
    EventQueue queue;
    for (std::uint64_t i = 0; i < 100; ++i) queue.push(Time{7}, EventKind::call).stamp = i;
    for (std::uint64_t i = 0; i < 100; ++i) EXPECT_EQ(queue.pop().stamp, i);
    EXPECT_TRUE(queue.is_empty());
}

// Compares the queue with an ordered set.
class Both {
  public:
    void push(std::int64_t us) {
        queue_.push(Time{us}, EventKind::call).stamp = pushed_;
        set_.emplace(us, pushed_++);
    }
    // Pops from both and returns the time. REQUIRES: not empty.
    std::int64_t pop() {
        const auto [us, stamp] = *set_.begin();
        set_.erase(set_.begin());
        RC_ASSERT(queue_.top().stamp == stamp);
        const Event popped = queue_.pop();
        RC_ASSERT(popped.stamp == stamp);
        RC_ASSERT(popped.time.us == us);
        RC_ASSERT(queue_.is_empty() == set_.empty());
        return us;
    }
    bool is_empty() const { return set_.empty(); }
    std::uint64_t comparisons() const { return queue_.comparisons(); }

  private:
    EventQueue queue_;
    std::set<std::pair<std::int64_t, std::uint64_t>> set_;
    std::uint64_t pushed_ = 0;
};

// Pushes events ahead of the last popped one, as a run does. Each word of the script pushes or pops
// one event. Its bits decide how far ahead an event is: not at all, some microseconds, within the
// calendar, at its end, or far beyond it.
TEST(EventQueue, PopsTheEarliestEvent) {
    EXPECT_TRUE(rc::check([](const std::vector<std::uint32_t>& script) {
        Both both;
        std::int64_t now = 0;
        for (const std::uint32_t word : script) {
            if (word % 5 < 2 && !both.is_empty()) {
                now = both.pop();
                continue;
            }
            const std::int64_t any = word / 64;
            const std::int64_t ahead[] = {0, any % 200, any % 250'000, 262'000 + any % 300,
                                          any % 20'000'000};
            both.push(now + ahead[word / 5 % 5]);
        }
        while (!both.is_empty()) both.pop();
    }));
}

// An event in the past becomes the earliest event.
TEST(EventQueue, AcceptsEventsInThePast) {
    EXPECT_TRUE(rc::check([](const std::vector<std::uint32_t>& script) {
        Both both;
        for (const std::uint32_t word : script) {
            if (word % 2 == 0 && !both.is_empty())
                both.pop();
            else
                both.push(word / 2 % 600'000);
        }
        while (!both.is_empty()) both.pop();
    }));
}

// Chooses the time of the next event from the present time and the number of earlier events.
using Times = std::int64_t (*)(std::int64_t now, std::uint64_t nth);

std::int64_t draw(std::uint64_t nth, std::int64_t below) {
    return uniform(Key(nth), Duration{}, Duration{below - 1}).us;
}

struct Distribution {
    const char* name;
    Times next;
};

const Distribution distributions[] = {
    {"all at one time", [](std::int64_t now, std::uint64_t) { return now; }},
    {"all on one day",
     [](std::int64_t now, std::uint64_t n) { return now / 64 * 64 + draw(n, 64); }},
    {"each before the last",
     [](std::int64_t now, std::uint64_t n) {
         return now + 40'000 - static_cast<std::int64_t>(n % 40'000);
     }},
    {"exponential",
     [](std::int64_t now, std::uint64_t n) {
         return now + exponential(Key(n), Duration{250}, Duration{5'000}).us;
     }},
    {"far in the future",
     [](std::int64_t now, std::uint64_t n) { return now + 262'000 + draw(n, 100'000'000); }},
    {"far in the future, on one day",
     [](std::int64_t now, std::uint64_t n) {
         return now / 1'000'000 * 1'000'000 + 9'000'000 + draw(n, 64);
     }},
    {"in turn on today's end and start",
     [](std::int64_t now, std::uint64_t n) { return n % 2 == 0 ? now : now + 63 - draw(n, 8); }},
};

// Fills the queue, replaces each popped event many times, and empties the queue. Compares the work
// with the logarithm of the number of pending events.
void expect_logarithmic_work(std::uint64_t pending, Times next, const char* name) {
    Both both;
    std::int64_t now = 0;
    std::uint64_t pushed = 0;
    while (pushed < pending) both.push(next(now, pushed++));
    while (pushed < 3 * pending) {
        now = both.pop();
        both.push(next(now, pushed++));
    }
    while (!both.is_empty()) both.pop();
    EXPECT_LT(both.comparisons(), 2 * pushed * std::bit_width(pending))
        << pending << " events, " << name;
}

// A sorted list would need thousands of comparisons for each push in some of these cases.
TEST(EventQueue, WorkIsLogarithmicForEveryDistribution) {
    const Times mixed = [](std::int64_t now, std::uint64_t n) {
        return distributions[n / 100 % std::size(distributions)].next(now, n);
    };
    for (const std::uint64_t pending : {100U, 5'000U}) {
        expect_logarithmic_work(pending, mixed, "mixed");
        for (const Distribution& times : distributions)
            expect_logarithmic_work(pending, times.next, times.name);
    }
}

}  // namespace

}  // namespace whitewater::sim::event_queue_test
