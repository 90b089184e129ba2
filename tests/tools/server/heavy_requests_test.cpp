// Which transactions are heavy, and how they take turns.
#include "tools/server/heavy_requests.hpp"

#include <gtest/gtest.h>

namespace whitewater::server::heavy_requests_test {
namespace {

TEST(HeavyRequests, LookAtMuchInAnyBranchOrCondition) {
    kv::Keyspace keys;
    keys.put("large", std::string(300'000, 'x'));
    keys.put("small", "x");
    for (const std::string key : {"small", "large"}) {
        const kv::Transaction put = kv::only({kv::Put{key, "1"}});
        EXPECT_FALSE(looks_at_much(put, &keys));
        EXPECT_FALSE(looks_at_much(put, nullptr));

        std::vector<kv::Transaction> variants(4, put);
        variants[0].conditions.push_back({.keys = {key}});
        variants[1].on_failure.push_back({kv::Read{.keys = {key}}});
        variants[2].on_success.push_back({kv::only({kv::Read{.keys = {key}}})});
        variants[3].on_success.push_back({kv::Put{key, std::nullopt}});
        for (const kv::Transaction& transaction : variants) {
            EXPECT_EQ(looks_at_much(transaction, &keys), key == "large");
            EXPECT_TRUE(looks_at_much(transaction, nullptr));
        }
    }
}

TEST(HeavyRequests, StartOneAtATimeInTheirOrder) {
    EventLoop loop;
    HeavyRequests requests(loop);
    std::string events;
    EventLoop::Handler end;
    Timer answer(loop, [&] {
        events += '.';
        end();
        if (requests.waiting() == 0) loop.stop();
    });
    for (const char name : {'a', 'b', 'c'})
        requests.add([&, name](EventLoop::Handler ended) {
            events += name;
            end = std::move(ended);
            answer.set_in(milliseconds(2));
        });
    loop.run();
    EXPECT_EQ(events, "a.b.c.");
}

}  // namespace
}  // namespace whitewater::server::heavy_requests_test
