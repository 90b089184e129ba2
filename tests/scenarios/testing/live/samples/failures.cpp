// Tests that fail or skip on purpose. ../check runs them, and reads what they leave behind.
#include <cstdlib>
#include <stdexcept>
#include <whitewater/test.hpp>
// This needs the header of GoogleTest.
#include <rapidcheck/gtest.h>

#include "scenarios/testing/googletest.hpp"
#include "scenarios/testing/raft_under_test.hpp"
#include "scenarios/testing/rapidcheck.hpp"

namespace whitewater::test::failures {
namespace {

using namespace std::chrono_literals;

TEST(Fails, Assertion) {
    simulate({}, [](Cluster& cluster) {
        for (const int milliseconds : *rc::gen::container<std::vector<int>>(rc::gen::inRange(1, 9)))
            cluster.run_for(milliseconds * 1ms);
        cluster.client().put("x", "1").expect_ok();
        EXPECT_EQ(cluster.client().get("x").value, "2") << "my own words";
        cluster.run_for(1min);
        ADD_FAILURE() << "the body has gone on";
    });
}

TEST(Fails, ByAborting) {
    simulate({}, [](Cluster& cluster) {
        cluster.client().put("x", "1");
        std::abort();
    });
}

TEST(Fails, OnlyWithManyWrites) {
    simulate({}, [](Cluster& cluster) {
        const auto letters = rc::gen::container<std::string>(rc::gen::element('a', 'b'));
        for (const char letter : *letters) cluster.client().append("x", {letter}).expect_ok();
        RC_ASSERT(cluster.client().get("x").value.value_or("").size() < 3U);
    });
}

TEST(Fails, Expectation) {
    simulate({}, [](Cluster& cluster) {
        const Reply read = cluster.client().get("x");
        cluster.crash(n2);
        read.expect_value("never written");
    });
}

TEST(Fails, Await) {
    simulate({}, [](Cluster& cluster) {
        cluster.crash(n1);
        cluster.crash(n2);
        cluster.await_leader(1s);
    });
}

TEST(Fails, Always) {
    simulate({}, [](Cluster& cluster) {
        cluster.always("nobody leads", [](const ClusterView& view) { return !view.leader(); });
        cluster.run_for(1min);
    });
}

TEST(Fails, Sometimes) {
    simulate({}, [](Cluster& cluster) {
        cluster.sometimes("n1 leads", [](const ClusterView& view) { return view.leader() == n1; });
        cluster.sometimes("n2 is down",
                          [](const ClusterView& view) { return view.role(n2) == Role::down; });
        cluster.await_leader();
    });
}

TEST(Fails, RunUntil) {
    simulate({}, [](Cluster& cluster) {
        const auto is_late = [](const ClusterView& view) { return view.server(n1).term > 50; };
        cluster.run_until("term 51", is_late, 2s);
    });
}

TEST(Fails, Exception) {
    simulate({}, [](Cluster& cluster) {
        cluster.always("it throws", [](const ClusterView& view) {
            if (view.leader()) throw std::runtime_error("from a predicate");
            return true;
        });
        cluster.await_leader();
    });
}

// The planted bug also breaks the assertion, but the check says more.
TEST(Fails, Check) {
    simulate({.setup = "mutation no_dedup"}, [](Cluster& cluster) {
        cluster.await_leader();
        cluster.run_for(1s);
        cluster.step("drop reply #1 from all to c1 for 100ms");
        cluster.client().append("x", "a").expect_ok();
        EXPECT_EQ(cluster.client().get("x").value, "a");
    });
}

TEST(Fails, Vacuously) {
    simulate({}, [](Cluster& cluster) {
        cluster.step("drop timeout_now from all to all");
        cluster.await_leader();
    });
}

TEST(Fails, InSecondCall) {
    for (const int nodes : {3, 5})
        simulate({.nodes = nodes}, [](Cluster& cluster) { EXPECT_LT(cluster.nodes().size(), 4U); });
}

// Some bugs of faulty_raft.c show only when a follower catches up.
TEST(Guest, CatchesUp) {
    simulate({}, [](Cluster& cluster) {
        const Node behind = cluster.await_leader() == n1 ? n2 : n1;
        cluster.crash(behind);
        for (int i = 0; i < 20; ++i) cluster.client().put("x", "1").expect_ok();
        cluster.restart(behind);
        const auto has_caught_up = [=](const ClusterView& view) {
            return view.value(behind, "x") == "1";
        };
        cluster.run_until("it has caught up", has_caught_up, 5s);
    });
}

TEST(Guest, Transfers) {
    simulate({}, [](Cluster& cluster) {
        cluster.await_leader();
        cluster.step("transfer leadership to follower");
    });
}

TEST(Fails, WithALog) {
    simulate({}, [](Cluster& cluster) {
        RC_LOG() << "my own log";
        RC_ASSERT(cluster.nodes().empty());
    });
}

TEST(Fails, Fatally) {
    ASSERT_NO_FATAL_FAILURE(simulate({}, [](Cluster&) { FAIL(); }));
    std::cout << "the test went on\n";
}

TEST(Fails, SometimesOnlyInDiscardedCases) {
    simulate({}, [](Cluster& cluster) {
        const bool is_rare = *rc::gen::arbitrary<bool>();
        cluster.sometimes("rare", [=](const ClusterView&) { return is_rare; });
        RC_PRE(!is_rare);
    });
}

TEST(Fails, InACallbackOfTheSimulator) {
    testing::run_options().watch = [](const auto&) { RC_FAIL("from a callback"); };
    simulate({}, [](Cluster&) {});
}

TEST(Fails, WithTwoDraws) {
    simulate({}, [](Cluster& cluster) {
        const int first = *rc::gen::resize(100, rc::gen::inRange(0, 1'000));
        const auto rest = *rc::gen::resize(30, rc::gen::arbitrary<std::vector<std::uint8_t>>());
        std::cout << "body " << first << " " << rc::toString(rest) << "\n";
        const bool is_wanted = std::getenv("DISCARD") == nullptr;
        RC_PRE(is_wanted);
        cluster.run_for(first * 1ms);
        EXPECT_TRUE(first < 100 || rest.size() < 3);
    });
}

RC_GTEST_PROP(Fails, InsideAProperty, ()) {
    simulate({.nodes = *rc::gen::element(3, 3, 3, 5)}, [](Cluster& cluster) {
        std::cout << "body " << cluster.nodes().size() << "\n";
        EXPECT_EQ(cluster.nodes().size(), 3U);
    });
}

TEST(Fails, WithHugeValues) {
    simulate({.seed = 1}, [](Cluster& cluster) {
        for (const char letter : {'a', 'b', 'c', 'd'})
            cluster.client().put("x", std::string(300'000, letter)).expect_ok();
        ADD_FAILURE() << "after the puts";
    });
}

TEST(Holds, IgnoresTheResult) {
    testing::holds_for_random_scenarios([](const auto&) {
        EXPECT_EQ(1, 2);
        return "";
    });
}

TEST(Holds, Expect) {
    const auto plans = rc::gen::just(std::string("nodes 3\nc1 put x 1 -> ok\n"));
    const auto none = [](auto& run) {
        EXPECT_EQ(run.figures.elections, 0U);
        return "";
    };
    EXPECT_TRUE(testing::holds_for_generated_scenarios(plans, none, "expect"));
}

TEST(Holds, RcAssert) {
    const auto none = [](auto& run) {
        RC_ASSERT(run.figures.elections == 0U);
        return "";
    };
    const auto plans = rc::gen::just(std::string("nodes 3\nc1 put x 1 -> ok\n"));
    EXPECT_TRUE(testing::holds_for_generated_scenarios(plans, none, "rc_assert"));
}

TEST(Holds, Words) {
    const auto plans = rc::gen::just(std::string("nodes 3\nc1 put x 1 -> ok\n"));
    const auto never = [](auto&) { return "my own words"; };
    EXPECT_TRUE(testing::holds_for_generated_scenarios(plans, never, "words"));
}

}  // namespace
}  // namespace whitewater::test::failures
