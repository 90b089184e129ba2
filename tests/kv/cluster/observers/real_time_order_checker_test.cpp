// Violations of real-time order that no client notices.
#include "kv/cluster/observers/real_time_order_checker.hpp"

#include <gtest/gtest.h>

namespace whitewater::kv::real_time_order_checker_test {
namespace {

using linearizability::Request;
using linearizability::Response;

// A history in which a millisecond passes between events.
class RealTimeOrderCheckerTest : public ::testing::Test {
  protected:
    std::size_t call(const Request& request) {
        const std::size_t operation = history.invoke({++calls}, client(1), request, now());
        watch.called();
        return operation;
    }
    Time now() { return Time{milliseconds(++moments).us}; }

    linearizability::History history;
    RealTimeOrderChecker watch{history};
    std::uint64_t calls = 0;
    std::int64_t moments = 0;
};

TEST_F(RealTimeOrderCheckerTest, AcceptsEffectsBetweenCallAndAnswer) {
    const std::size_t put = call(Request::put("x", "1"));
    const std::size_t early = call(Request::get("x"));
    watch.took_effect(put, 5, now());
    watch.answered_without_log_entry(early, 4, now());  // the put took effect after its call
    watch.answered_from_log(put, 5, now());
    const std::size_t late = call(Request::get("x"));
    watch.answered_without_log_entry(late, 5, now());
    const std::size_t other = call(Request::get("y"));
    watch.answered_without_log_entry(other, 0, now());
    EXPECT_TRUE(watch.unobserved_violations().empty());
    EXPECT_EQ(watch.count(), 0u);
}

TEST_F(RealTimeOrderCheckerTest, ReportsAReadOfAnOutdatedValue) {
    const std::size_t put = call(Request::put("x", "1"));
    watch.took_effect(put, 5, now());
    const std::size_t get = call(Request::get("x"));
    watch.answered_without_log_entry(get, 4, now());
    ASSERT_EQ(watch.unobserved_violations().size(), 1u);
    EXPECT_EQ(watch.unobserved_violations()[0].op, OperationId{2});
    EXPECT_EQ(watch.unobserved_violations()[0].sentence,
              "c1's get of x was served at index 4, but c1's put of \"1\" to x had taken effect at "
              "index 5 at 0.002s, before the get was called at 0.003s");
}

TEST_F(RealTimeOrderCheckerTest, ReportsAnAnswerBeforeTheOperationTookEffect) {
    const std::size_t put = call(Request::put("x", "1"));
    watch.answered_from_log(put, 5, now());
    ASSERT_EQ(watch.unobserved_violations().size(), 1u);
    EXPECT_EQ(watch.unobserved_violations()[0].sentence,
              "c1's put of \"1\" to x was answered at 0.002s from index 5, which no server had "
              "applied");
}

TEST_F(RealTimeOrderCheckerTest, CountsAllViolationsAndKeepsTheFirstFew) {
    const std::size_t put = call(Request::put("x", "1"));
    watch.took_effect(put, 5, now());
    for (int i = 0; i < 100; ++i) {
        const std::size_t get = call(Request::get("x"));
        watch.answered_without_log_entry(get, 4, now());
    }
    EXPECT_EQ(watch.count(), 100u);
    EXPECT_EQ(watch.unobserved_violations().size(), 8u);
}

}  // namespace
}  // namespace whitewater::kv::real_time_order_checker_test
