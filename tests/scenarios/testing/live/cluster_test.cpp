// Each call of a live cluster does what <whitewater/test.hpp> says, and a wrong one says why.
#include <gtest/gtest.h>

#include <algorithm>
#include <set>

#include "tests/scenarios/testing/live/reports.hpp"

namespace whitewater::test::cluster_test {
namespace {

using namespace std::chrono_literals;
using ::testing::IsSubstring;

const Options once{.seed = 1};

TEST(LiveCluster, RunsEachOperation) {
    simulate(once, [](Cluster& cluster) {
        const Client client = cluster.client();
        client.get("x").expect_value(std::nullopt);
        client.put("x", "any").expect_ok();
        client.append("x", " \"two\"\n# words").expect_ok();
        client.get("x").expect_value("any \"two\"\n# words");
        EXPECT_EQ(client.cas("x", "other", "3").outcome, Operation::Outcome::failed);
        client.remove("x").expect_ok();
        client.get("x").expect_ok();
        const std::vector<Operation> history = cluster.history();
        ASSERT_EQ(history.size(), 7U);
        EXPECT_EQ(history[4].expected, "other");
        EXPECT_EQ(history[5].kind, Operation::Kind::remove);
        EXPECT_EQ(history[6].completed, cluster.now());
    });
}

TEST(LiveCluster, ReturnsTheOperationOfTheCallDuringAWorkload) {
    simulate({}, [](Cluster& cluster) {
        cluster.start_workload();
        cluster.run_for(*rc::gen::inRange(0, 500) * 1ms);
        EXPECT_EQ(cluster.client().put("mine", "1").key, "mine");
    });
}

TEST(LiveCluster, TellsARefusalFromATimeout) {
    simulate(once, [](Cluster& cluster) {
        const Node leader = cluster.await_leader();
        const Node follower = leader == n1 ? n2 : n1;
        const Reply refused = cluster.client().via(follower).put("x", "1");
        EXPECT_EQ(refused.outcome, Operation::Outcome::refused);
        EXPECT_FALSE(refused.completed_within(1min));
        cluster.crash(follower);
        const Reply lost = cluster.client().via(follower).put("x", "2");
        EXPECT_EQ(lost.outcome, Operation::Outcome::unknown);
        EXPECT_EQ(lost.completed, std::nullopt);
    });
}

TEST(LiveCluster, ShowsRolesLogsAndStores) {
    simulate(once, [](Cluster& cluster) {
        EXPECT_EQ(cluster.leader(), std::nullopt);
        const Node leader = cluster.await_leader();
        const Node follower = leader == n1 ? n2 : n1;
        cluster.await_convergence();
        cluster.isolate(follower);
        cluster.client().via(leader).put("x", "1").expect_ok();
        const ServerStatus status = cluster.server(leader);
        EXPECT_EQ(status.role, Role::leader);
        EXPECT_EQ(status.commit_index, cluster.server(follower).last_index + 1);
        EXPECT_EQ(cluster.entry(leader, status.commit_index).value().term, status.term);
        EXPECT_NE(cluster.entry(leader, 1), cluster.entry(leader, 2));
        EXPECT_EQ(cluster.entry(follower, status.commit_index), std::nullopt);
        EXPECT_EQ(cluster.value(leader, "x"), "1");
        EXPECT_EQ(cluster.value(follower, "x"), std::nullopt);
        cluster.crash(leader);
        EXPECT_EQ(cluster.role(leader), Role::down);
        cluster.restart(leader);
        cluster.recover();
        EXPECT_EQ(cluster.entry(follower, 2), cluster.entry(leader, 2));
        EXPECT_FALSE(cluster.history().front().is_added_by_whitewater);
        EXPECT_TRUE(cluster.history().back().is_added_by_whitewater);
    });
}

TEST(LiveCluster, RunsUntilAPredicateHolds) {
    simulate({}, [](Cluster& cluster) {
        const auto leads = [](const ClusterView& view) { return view.leader().has_value(); };
        cluster.run_until("a leader", leads, 5s);
        EXPECT_EQ(cluster.server(cluster.leader().value()).commit_index, 0U);
        const Duration elected = cluster.now();
        cluster.run_until("a leader", leads, 0s);
        EXPECT_EQ(cluster.now(), elected);
    });
}

TEST(LiveCluster, KeepsOutagesWithinTheirLimit) {
    const auto down = [](const ClusterView& view) {
        const std::vector<Node> nodes = view.nodes();
        return std::ranges::count_if(nodes,
                                     [&](Node node) { return view.role(node) == Role::down; });
    };
    simulate({.nodes = 5}, [&](Cluster& cluster) {
        cluster.always("two at most", [&](const ClusterView& view) { return down(view) <= 2; });
        cluster.sometimes("two", [&](const ClusterView& view) { return down(view) == 2; });
        cluster.inject(*outages(2s), {.max_down = 2});
        EXPECT_EQ(down(cluster), 0);
    });
}

TEST(LiveCluster, TakesAnyGroupAndAnyLengthOfTime) {
    simulate(once, [](Cluster& cluster) {
        cluster.partition({n1});
        cluster.partition({});
        cluster.partition({n1, n2, n3});
        cluster.run_for(11min);
        cluster.await_convergence();
    });
}

TEST(LiveCluster, RunsOneCaseWithFullSizeForASeed) {
    std::set<std::size_t> sizes;
    int cases = 0;
    for (const std::uint64_t seed : {1U, 2U, 3U, 3U})
        simulate({.seed = seed}, [&](Cluster&) {
            ++cases;
            sizes.insert((*rc::gen::arbitrary<std::vector<int>>()).size());
        });
    EXPECT_EQ(cases, 4);
    EXPECT_EQ(sizes.size(), 3U);
}

TEST(LiveCluster, RecordsTheStrongerExpectation) {
    const std::string report = reports_of(once, [](Cluster& cluster) {
        const Reply read = cluster.client().get("x");
        read.expect_value(std::nullopt);
        read.expect_ok();
        Reply().expect_ok();
    });
    EXPECT_PRED_FORMAT2(IsSubstring, "-> none", report);
    EXPECT_PRED_FORMAT2(IsSubstring, "the result of no operation", report);
}

TEST(LiveCluster, DiscardsCases) {
    EXPECT_EQ(reports_of({}, [](Cluster&) { RC_PRE(*rc::gen::arbitrary<bool>()); }), "");
    EXPECT_PRED_FORMAT2(IsSubstring, "my reason",
                        reports_of(once, [](Cluster&) { RC_DISCARD("my reason"); }));
}

std::string report_of_step(const std::string& line) {
    return reports_of({}, [&](Cluster& cluster) { cluster.step(line); });
}

TEST(LiveCluster, ReportsAMistakeOnceAtItsLine) {
    const std::string report = reports_of({}, [](Cluster& cluster) { cluster.step("crsh n1"); });
    EXPECT_TRUE(report.starts_with(std::to_string(__LINE__ - 1) + ": ")) << report;
    EXPECT_PRED_FORMAT2(IsSubstring, "crash n1", report);
    EXPECT_EQ(report.find("Failed"), report.rfind("Failed"));
}

TEST(LiveCluster, RefusesStepsThatItCannotRecord) {
    for (const char* line : {"repeat 2 times\n  wait 1s", "restart n1 with pre-vote off",
                             "expect messages any > 0 since 2s"})
        EXPECT_PRED_FORMAT2(IsSubstring, "works only in a scenario file", report_of_step(line));
    EXPECT_PRED_FORMAT2(IsSubstring, "belongs to the setup", report_of_step("raft pre-vote off"));
    EXPECT_PRED_FORMAT2(IsSubstring, "no step", report_of_step("# nothing"));
    EXPECT_PRED_FORMAT2(IsSubstring, "compact", report_of_step("do compact on n1"));
}

TEST(LiveCluster, RefusesWrongCalls) {
    const std::pair<const char*, void (*)(Cluster&)> calls[] = {
        {"there is no n4", [](Cluster& cluster) { cluster.server(n4); }},
        {"there is no c2", [](Cluster& cluster) { cluster.client(2).get("x"); }},
        {"UTF-8", [](Cluster& cluster) { cluster.client().get("\xFF"); }},
        {"only a get", [](Cluster& cluster) { cluster.client().remove("x").expect_value("1"); }},
        {"max_down", [](Cluster& cluster) { cluster.inject({}, {.max_down = 0}); }},
        {"weight", [](Cluster& cluster) { cluster.start_workload({.gets = -1}); }},
        {"only queries such as value() may follow",
         [](Cluster& cluster) {
             cluster.recover();
             cluster.heal();
         }},
        {"must not act",
         [](Cluster& cluster) {
             cluster.always("it heals", [&](const ClusterView&) {
                 cluster.heal();
                 return true;
             });
         }},
        {"fewer than 20000 steps", [](Cluster& cluster) {
             while (true) cluster.run_for(0s);
         }}};
    for (const auto& [words, body] : calls)
        EXPECT_PRED_FORMAT2(IsSubstring, words, reports_of({}, body));
}

TEST(LiveCluster, RefusesWrongOptions) {
    const auto report = [](const Options& options) { return reports_of(options, [](Cluster&) {}); };
    EXPECT_PRED_FORMAT2(IsSubstring, "nodes 0", report({.nodes = 0}));
    EXPECT_PRED_FORMAT2(IsSubstring, "Cluster::step()", report({.setup = "crash n1"}));
    EXPECT_PRED_FORMAT2(IsSubstring, "no_such_bug", report({.setup = "mutation no_such_bug"}));
}

}  // namespace
}  // namespace whitewater::test::cluster_test
