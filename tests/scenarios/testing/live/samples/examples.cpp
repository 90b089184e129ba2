// Five property tests as a user would write them. They pass with any correct Raft.
#include <rapidcheck/state.h>

#include <algorithm>
#include <map>
#include <whitewater/test.hpp>

using namespace whitewater::test;
using namespace std::chrono_literals;

// A plain test. It runs with 100 seeds.
TEST(Raft, DeposedLeaderServesNoStaleRead) {
    simulate({.nodes = 3, .clients = 2}, [](Cluster& cluster) {
        const Node old_leader = cluster.await_leader();
        cluster.client(1).put("x", "1").expect_ok();
        cluster.isolate(old_leader);
        const Node new_leader = cluster.await_leader_except(old_leader);
        cluster.client(2).via(new_leader).put("x", "2").expect_ok();
        EXPECT_NE(cluster.client(1).via(old_leader).get("x").value, "1");
        cluster.heal();
        cluster.await_convergence();
        EXPECT_EQ(cluster.value(old_leader, "x"), "2");
    });
}

// A stateful test with a model.
struct Model {
    std::string text;
    bool is_broken = false;
};
using Command = rc::state::Command<Model, Cluster>;

struct Append : Command {
    std::string letter{*rc::gen::elementOf(std::string("abc"))};
    bool loses_reply = *rc::gen::arbitrary<bool>();
    void apply(Model& model) const override { model.text += letter; }
    void run(const Model&, Cluster& cluster) const override {
        if (loses_reply) cluster.step("drop reply #1 from all to c1 for 100ms just in case");
        cluster.client().append("x", letter).expect_ok();
    }
};
struct Read : Command {
    Node server = *rc::gen::element(n1, n2, n3);
    void run(const Model& model, Cluster& cluster) const override {
        const Reply read = cluster.client().via(server).get("x");
        if (read.ok()) RC_ASSERT(read.value.value_or("") == model.text);
    }
};
struct IsolateLeader : Command {
    void checkPreconditions(const Model& model) const override { RC_PRE(!model.is_broken); }
    void apply(Model& model) const override { model.is_broken = true; }
    void run(const Model&, Cluster& cluster) const override {
        cluster.isolate(cluster.await_leader());
    }
};
struct Heal : Command {
    void apply(Model& model) const override { model.is_broken = false; }
    void run(const Model&, Cluster& cluster) const override { cluster.heal(); }
};
TEST(Raft, BehavesLikeAString) {
    simulate({.setup = "raft check-quorum off"}, [](Cluster& cluster) {
        rc::state::check(Model{}, cluster,
                         rc::state::gen::execOneOfWithArgs<Append, Read, IsolateLeader, Heal>());
    });
}

// Generated outages, and a deadline.
TEST(Raft, AnswersWithin2sWhileOneServerIsDown) {
    simulate({.clients = 2}, [](Cluster& cluster) {
        cluster.await_leader();
        cluster.start_workload();
        cluster.inject(*outages(3s), {.max_down = 1});
        cluster.stop_workload();
        cluster.run_for(2s);
        for (const Operation& op : cluster.history()) ASSERT_TRUE(op.completed_within(2s)) << op;
    });
}

// A property of the history.
TEST(Raft, ClientsReadTheirOwnAppends) {
    simulate({.clients = 3}, [](Cluster& cluster) {
        cluster.start_workload({.keys = 1, .puts = 0});
        cluster.inject(*outages(1s), {.max_down = 2});
        cluster.recover();
        std::map<int, std::string> last_append;
        for (const Operation& op : cluster.history()) {
            if (!op.ok() || op.is_added_by_whitewater) continue;
            if (op.kind == Operation::Kind::append) last_append[op.client] = op.argument;
            if (op.kind != Operation::Kind::get) continue;
            ASSERT_TRUE(op.value.value_or("").contains(last_append[op.client]));
        }
    });
}

// An invariant of the live state.
TEST(Raft, CommittedEntriesAgree) {
    simulate({.clients = 2}, [](Cluster& cluster) {
        cluster.always("n1 and n2 agree on their last common commit", [](const ClusterView& view) {
            const auto index = std::min(view.server(n1).commit_index, view.server(n2).commit_index);
            const auto first = view.entry(n1, index);
            const auto second = view.entry(n2, index);
            return !first || !second || first == second;
        });
        cluster.sometimes("n1 leads", [](const ClusterView& view) { return view.leader() == n1; });
        cluster.start_workload();
        cluster.inject(*outages(1s), {.max_down = 2});
        cluster.recover();
    });
}
