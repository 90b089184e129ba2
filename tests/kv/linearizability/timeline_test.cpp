// Drawing what is wrong as text, and why in words.
#include "kv/linearizability/explain/timeline.hpp"

#include <gtest/gtest.h>

#include <algorithm>

#include "tests/kv/linearizability/intervals.hpp"

namespace whitewater::linearizability::timeline_test {
namespace {

History stale_read() {
    return history_of({{1, put("3"), done(), 0, 1},
                       {4, put("9"), unknown(), 2},
                       {1, put("5"), done(), 3, 7},
                       {3, get(), saw("5"), 5, 6},
                       {2, get(), saw("3"), 8, 9}});
}

TEST(Timeline, DrawsWhatMattersInTheOrderOfEvents) {
    const History history = stale_read();
    EXPECT_EQ(to_text(timeline_of(history, check(history))),
              "    c1  []      put x \"3\"\n"
              "    c1    []    put x \"5\"\n"
              "  ! c2      []  get x = \"3\"\n");
}

TEST(Timeline, DrawsAnOperationThatNeverReturnedToTheEnd) {
    const History history = history_of({{1, put("3"), unknown(), 0}, {2, get(), saw("3"), 1, 2}});
    EXPECT_EQ(to_text(timeline_of(history, check(history))),
              "    c1  [==>  put x \"3\" ?\n"
              "    c2   []   get x = \"3\"\n");
}

using Reason = Edge::Reason;

TEST(Edges, TellWhoReturnedBeforeWhomAndWhoReadWhom) {
    const Verdict verdict = check(stale_read());
    ASSERT_TRUE(verdict.violation);
    const std::vector<Edge>& edges = verdict.violation->edges;
    const auto has = [&](std::uint64_t from, std::uint64_t to, Reason reason) {
        return std::ranges::any_of(edges, [&](const Edge& edge) {
            return edge.from.value == from && edge.to.value == to && edge.reason == reason;
        });
    };
    EXPECT_TRUE(has(1, 5, Reason::was_read));
    EXPECT_TRUE(has(1, 3, Reason::returned_before));
    EXPECT_TRUE(has(3, 5, Reason::returned_before));
    EXPECT_FALSE(has(1, 5, Reason::returned_before));  // follows from the two above
    EXPECT_EQ(edges.size(), 3u);
}

}  // namespace
}  // namespace whitewater::linearizability::timeline_test
