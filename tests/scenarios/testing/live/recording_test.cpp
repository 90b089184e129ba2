// A live run and its parsed recording have the same events.
#include <gtest/gtest.h>

#include <array>

#include "scenarios/shrink/local_executor.hpp"
#include "scenarios/testing/live/case.hpp"
#include "scenarios/testing/raft_under_test.hpp"
#include "scenarios/testing/start.hpp"
#include "tests/support/scale.hpp"

namespace whitewater::test::recording_test {
namespace {

using namespace std::chrono_literals;

// Makes random calls. Some of them fail, which ends the case.
class RandomCalls {
  public:
    RandomCalls(std::uint64_t seed, Cluster& cluster) : key_(seed), cluster_(cluster) {}

    void make() {
        constexpr std::array kinds{&RandomCalls::operate, &RandomCalls::wait, &RandomCalls::disturb,
                                   &RandomCalls::write_step};
        for (int left = below(25); left > 0; --left) (this->*pick(kinds))();
        if (below(3) == 0) cluster_.recover();
    }

  private:
    int below(int count) {
        return static_cast<int>(uniform(key_.with(++draws_), 0, std::uint64_t(count) - 1));
    }
    template <class Item, std::size_t count>
    Item pick(const std::array<Item, count>& items) {
        return items.at(static_cast<std::size_t>(below(count)));
    }
    Node any_node() { return pick(std::array{n1, n2, n3}); }

    void operate() {
        Client client = cluster_.client(1 + below(2));
        if (below(4) == 0) client = client.via(any_node());
        const Reply reply = below(2) == 0 ? client.get("x") : client.put("x", "any");
        if (below(8) == 0) cluster_.run_for(1ms);  // so the expectation amends an earlier step
        if (reply.kind == Operation::Kind::get && reply.ok() && below(2) == 0)
            reply.expect_value(reply.value);
        else if (reply.ok() || below(4) == 0)
            reply.expect_ok();
    }

    void wait() {
        const Node node = any_node();
        const std::uint64_t last = cluster_.server(node).last_index;
        const Duration enough = cluster_.now() + below(900) * 1ms;
        const auto has_grown = [&](const ClusterView& view) {
            return view.server(node).last_index > last || view.now() >= enough;
        };
        const int choice = below(8);
        if (choice < 2) return cluster_.run_for(below(3) * below(200) * 1ms);
        if (choice < 5) return cluster_.run_until("it has grown", has_grown, 800ms);
        if (choice == 5) cluster_.await_leader();
        if (choice == 6) cluster_.await_leader_except(node);
        if (choice == 7) cluster_.await_convergence();
    }

    void disturb() {
        const Node node = any_node();
        const int choice = below(8);
        if (choice < 2 && cluster_.role(node) == Role::down) return cluster_.restart(node);
        if (choice == 0) return cluster_.crash(node);
        if (choice == 1) return cluster_.isolate(node);
        if (choice == 2) return cluster_.partition({node});
        if (choice < 5) return cluster_.heal();
        if (choice == 5) return cluster_.start_workload({.keys = 1});
        if (choice == 6) return cluster_.stop_workload();
        const auto kind = static_cast<Outage::Kind>(below(4));
        cluster_.inject({{kind, Outage::Target::leader, 0ms, (1 + below(400)) * 1ms}});
    }

    void write_step() {
        const std::string name = "name" + std::to_string(draws_);
        cluster_.step(pick(std::array<std::string, 10>{
            "c2 put y 1", "c1 get y as " + name + "\nawait " + name + " -> any outcome within 1min",
            "let " + name + " = now\nwait 50ms\nexpect messages any < 900 since " + name,
            "expect messages any < 100000 since 0s", "never leaders > 2",
            "always leaders < 3 for 30ms", "drop any from all to all 30% for 100ms",
            "stop one of all\nrestart all just in case", "elect one of all",
            "chaos for 300ms\n  pause 1 nodes every 50ms..90ms for 10ms..40ms"}));
    }

    Key key_;
    std::uint64_t draws_ = 0;
    Cluster& cluster_;
};

// To try another Raft, name its whitewater.toml in WHITEWATER_PROJECT.
TEST(Recording, HasTheFingerprintAndTheVerdictOfTheLiveRun) {
    const detail::ProjectRaft raft;
    ASSERT_EQ(raft.mistake(), "");
    scenarios::Scenario start = detail::start_of({.clients = 2}).value();
    detail::SharedByCases shared{detail::current_exception, {}};
    std::uint64_t compared = 0;
    std::uint64_t steps = 0;
    for (std::uint64_t seed = 1; compared < testing::scaled(2'000); ++seed) {
        start.setup.seed = seed;
        const detail::CaseEnd live = detail::Case(start, shared).run([seed](Cluster& cluster) {
            RandomCalls(seed, cluster).make();
        });
        ASSERT_NE(live.objection.kind, detail::Objection::Kind::mistake) << live.objection.message;
        const std::string text = print(live.recording);
        const scenarios::RunResult written =
            run_here(scenarios::parse(text, "").value(), testing::run_options());
        if (!live.result) {  // an expectation was refuted
            ASSERT_FALSE(written.findings.empty()) << text;
            continue;
        }
        ASSERT_EQ(written.fingerprint, live.result->fingerprint) << text;
        ASSERT_EQ(written.verdict, live.result->verdict) << text;
        ++compared;
        steps += live.recording.steps.size();
    }
    EXPECT_GT(steps, 5 * compared);
}

}  // namespace
}  // namespace whitewater::test::recording_test
