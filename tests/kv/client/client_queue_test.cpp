// How a client queues and abandons operations.
#include "tests/kv/client/client_harness.hpp"

namespace whitewater::kv::client_queue_test {
namespace {

using Ending = OperationResult::Ending;

TEST_F(ClientTest, CarriesOutOneOperationAtATimeInOrder) {
    for (const NodeId server : settings.servers) behaviors[server] = {Reaction::answer};
    boot();
    for (const std::uint64_t op : {5U, 3U, 4U}) submit(op);
    EXPECT_EQ(invoked, std::vector{OperationId{5}});
    EXPECT_FALSE(c1->is_idle());
    processes.run_until(milliseconds(50));
    EXPECT_EQ(invoked, (std::vector{OperationId{5}, OperationId{3}, OperationId{4}}));
    ASSERT_EQ(attempts.size(), 3U);
    for (std::size_t i = 0; i < attempts.size(); ++i) {
        EXPECT_EQ(attempts[i].sequence, i + 1);
        EXPECT_EQ(attempts[i].at, Time{milliseconds(2 * static_cast<int>(i) + 1).us});
    }
    EXPECT_TRUE(c1->is_idle());
}

TEST_F(ClientTest, AbandonsCurrentAndQueuedOperations) {
    boot();
    submit(1);
    submit(2);
    processes.run_until(milliseconds(50));
    c1->abandon_all();
    EXPECT_TRUE(c1->is_idle());
    reply(attempts[0], {Reaction::answer});
    processes.run_until(seconds(3));
    EXPECT_EQ(attempts.size(), 1U);
    EXPECT_TRUE(ended.empty());

    submit(3);
    processes.run_until(milliseconds(3050));
    ASSERT_EQ(attempts.size(), 2U);
    EXPECT_EQ(attempts[1].sequence,
              2U);  // so that the first request is outdated if it still arrives
}

TEST_F(ClientTest, LetsACallbackSubmitOrAbandonOperations) {
    for (const NodeId server : settings.servers) behaviors[server] = {Reaction::answer};
    boot();
    c1->submit({OperationId{1}, Request::put("x", "v1"), nobody,
                [this](const OperationResult&) { submit(2); }});
    processes.run_until(milliseconds(50));
    EXPECT_EQ(ended.size(), 2U);

    c1->submit({OperationId{3}, Request::put("x", "v3"), nobody, [this](const OperationResult&) {
                    EXPECT_EQ(invoked.back(), OperationId{4});  // the next one has started
                    c1->abandon_all();
                }});
    submit(4);
    processes.run_until(seconds(3));
    EXPECT_EQ(ended.size(), 3U);
    EXPECT_TRUE(c1->is_idle());
}

TEST(DescribeResult, UsesTheWordsOfTheScenarioLanguage) {
    const auto answered = [](Response response) {
        OperationResult result;
        result.response = std::move(response);
        return result;
    };
    EXPECT_EQ(describe(OperationKind::put, answered(Response::done())), "ok");
    EXPECT_EQ(describe(OperationKind::get, answered(Response::read("7"))), "7");
    EXPECT_EQ(describe(OperationKind::get, answered(Response::read(std::nullopt))), "none");
    EXPECT_EQ(describe(OperationKind::cas, answered(Response::done())), "ok");
    EXPECT_EQ(describe(OperationKind::cas, answered(Response::cas_failed_seeing("7"))), "failed");
    OperationResult result;
    result.ending = Ending::refused;
    EXPECT_EQ(describe(OperationKind::put, result), "refused");
    result.ending = Ending::timed_out;
    EXPECT_EQ(describe(OperationKind::put, result), "timeout");
}

}  // namespace
}  // namespace whitewater::kv::client_queue_test
