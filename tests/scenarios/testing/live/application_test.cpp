// A test's own state machine, operations that don't wait, and the background.
#include <set>

#include "tests/scenarios/testing/live/reports.hpp"

namespace whitewater::test::application_test {
namespace {

using namespace std::chrono_literals;

// Answers each command with all commands so far.
struct Journal : StateMachine {
    std::string text;
    std::string apply(std::string_view command) override { return text += command; }
    std::string snapshot() const override { return text; }
    void restore(std::string_view snapshot) override { text = snapshot; }
};

struct Echo : ReferenceModel {
    std::string apply(std::string_view command) override { return std::string(command); }
};

Options with_journal(std::string setup = "") {
    return {.clients = 2, .setup = std::move(setup), .seed = 1, .state_machine = make<Journal>()};
}

#define EXPECT_SAYS(report, words) EXPECT_TRUE((report).contains(words)) << (report)

TEST(Application, SurvivesSnapshotsAndRestartsBesideTheStore) {
    simulate(with_journal("raft snapshot-every 2 keep 0"), [](Cluster& cluster) {
        const Node follower = cluster.await_leader() == n1 ? n2 : n1;
        cluster.crash(follower);
        EXPECT_EQ(cluster.state<Journal>(follower), nullptr);
        cluster.client().put("", "kept").expect_ok();
        for (const char* command : {"a", "b", "c", "d"}) cluster.client().call(command).expect_ok();
        cluster.restart(follower);
        cluster.await_convergence();
        EXPECT_EQ(cluster.state<Journal>(follower)->text, "abcd");
        cluster.client().get("").expect_value("kept");
    });
}

TEST(Application, TakesAnyBytesAndWritesThemAsEscapes) {
    const std::string report = reports_of(with_journal(), [](Cluster& cluster) {
        const std::string command("\xFF\0\n\"#", 5);
        cluster.client().call(command).expect_value(command);
        cluster.client().call("").expect_value("ok");
    });
    EXPECT_SAYS(report, R"(call "\xFF\x00\n\"#")");
    EXPECT_SAYS(report, R"(-> "ok")");
    EXPECT_SAYS(report, "application \"Journal in Application.TakesAnyBytes");
}

TEST(Application, IsComparedWithItsModel) {
    Options options = with_journal();
    options.model = make<Echo>();
    const std::string report = reports_of(options, [](Cluster& cluster) {
        for (const char* command : {"a", "b"}) cluster.client().call(command);
    });
    EXPECT_SAYS(report, "id: application.model_differs");
    EXPECT_SAYS(report, R"("ab")");
}

TEST(Application, MistakesOfTheTestAreNamed) {
    const auto calls = [](Cluster& cluster) { cluster.client().call("a"); };
    EXPECT_SAYS(reports_of({}, calls), "a call needs a state machine");
    EXPECT_SAYS(reports_of({.model = make<Echo>()}, calls), "needs a state_machine");
    EXPECT_SAYS(reports_of({}, [](Cluster& cluster) { cluster.state<Journal>(n1); }),
                "state() needs");
    EXPECT_SAYS(reports_of({}, [](Cluster& cluster) { cluster.server_object<int>(n1); }),
                "server_object() needs");
    struct Other : Journal {};
    EXPECT_SAYS(reports_of(with_journal(),
                           [](Cluster& cluster) {
                               cluster.await_leader();
                               cluster.state<Other>(n1);
                           }),
                "bad_cast");
}

TEST(PendingReplies, OperationsOverlapAndQueue) {
    simulate(with_journal(), [](Cluster& cluster) {
        const PendingReply first = cluster.client(1).begin_call("a");
        const PendingReply queued = cluster.client(1).begin_put("x", "1");
        const PendingReply second = cluster.client(2).begin_call("b");
        EXPECT_FALSE(first.is_done());
        EXPECT_GE(queued.await().invoked, first.await().completed);
        EXPECT_LT(second.await().invoked, first.await().completed);
        EXPECT_EQ(first.await().value->size() + second.await().value->size(), 3U);
    });
}

TEST(PendingReplies, AWrongAnswerBecomesAStep) {
    const std::string report = reports_of(with_journal(), [](Cluster& cluster) {
        cluster.client().begin_call("a").await().expect_value("b");
    });
    EXPECT_SAYS(report, "call a as operation1");
    EXPECT_SAYS(report, "operation1 -> b");
}

TEST(PendingReplies, TheClientGivesUpAtItsTimeout) {
    simulate({.seed = 1, .client_timeout = 700ms}, [](Cluster& cluster) {
        cluster.step("pause all for 2s");
        EXPECT_EQ(cluster.client().put("x", "1").outcome, Operation::Outcome::unknown);
        EXPECT_EQ(cluster.now(), 700ms);
    });
}

TEST(Background, OutagesBeginWhileAClientWaits) {
    simulate(with_journal(), [](Cluster& cluster) {
        const Node leader = cluster.await_leader();
        cluster.start_outages({{Outage::Kind::crash, Outage::Target::leader, 1ms, 10s}});
        EXPECT_EQ(cluster.role(leader), Role::leader);
        cluster.client().call("a").expect_value("a");
        EXPECT_EQ(cluster.role(leader), Role::down);
        cluster.await_background();
        EXPECT_NE(cluster.role(leader), Role::down);
    });
}

TEST(Background, CallsAreSpacedAndAllAreMade) {
    simulate(with_journal(), [](Cluster& cluster) {
        cluster.await_leader();
        cluster.start_workload({"a", "b", "c"}, 1s);
        cluster.run_for(1'500ms);
        EXPECT_EQ(cluster.history().size(), 2U);
        EXPECT_EQ(cluster.history().back().client, 2);
        cluster.recover();
        EXPECT_EQ(cluster.state<Journal>(n1)->text, "abc");
    });
}

TEST(Background, TheEndOfTheBodyDropsNoCallButStopWorkloadDoes) {
    Options options = with_journal();
    options.model = make<Echo>();
    const auto starts = [](Cluster& cluster) { cluster.start_workload({"a", "b"}, 1s); };
    EXPECT_SAYS(reports_of(options, starts), "model_differs");
    simulate(options, [&](Cluster& cluster) {
        starts(cluster);
        cluster.stop_workload();
    });
}

TEST(Background, NetworkFaultsOfEachKindTakeEffect) {
    using enum Outage::Kind;
    for (const auto& [kind, word] : {std::pair{drop, "drop"},
                                     {delay, "delay"},
                                     {duplicate, "duplicate"},
                                     {cut_outgoing, "cut"},
                                     {cut_incoming, "cut"}}) {
        const Outage outage{kind, Outage::Target::leader, 0s, 1s, 50};
        const std::string check = std::string("expect fired ") + word;
        simulate({.seed = 1}, [&](Cluster& cluster) {
            cluster.await_leader();
            cluster.inject({outage});
            cluster.step(check);
        });
    }
}

TEST(Background, GeneratedNetworkFaultsAreOfTheNetwork) {
    std::set<Outage::Kind> kinds;
    simulate({}, [&](Cluster& cluster) {
        const std::vector<Outage> plan = *network_faults(200ms);
        for (const Outage& outage : plan) kinds.insert(outage.kind);
        cluster.inject(plan, {.max_down = 2});
    });
    EXPECT_EQ(kinds.size(), 5U);
    EXPECT_EQ(*kinds.begin(), Outage::Kind::drop);
}

#undef EXPECT_SAYS

}  // namespace
}  // namespace whitewater::test::application_test
