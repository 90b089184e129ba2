// Each budget holds for our Raft, and is exceeded by one that does less than its settings promise.
#include "scenarios/advice/waste/cost_meter.hpp"

#include <gtest/gtest.h>

#include "scenarios/run/run.hpp"

namespace whitewater::scenarios::cost_meter_test {
namespace {

using Change = void (*)(raft::Settings&);

Cost cost_of(Waste waste, const std::string& text, Change change) {
    const Scenario scenario = parse(text, "test").value();
    CostMeter meter(scenario.setup);
    RunOptions options;
    options.recording = &meter;
    options.consensus = [change](raft::Settings settings) {
        change(settings);
        return kv::our_raft(settings);
    };
    run(scenario, options);
    return meter.costs()[static_cast<std::size_t>(waste)];
}

void expect_exceeded_only_with(Waste waste, const std::string& text, Change change) {
    const Budget& budget = budgets[static_cast<std::size_t>(waste)];
    const Cost correct = cost_of(waste, text, [](raft::Settings&) {});
    EXPECT_GT(correct.all, 0U) << budget.name;
    EXPECT_EQ(correct.needless, 0U) << budget.name;
    const Cost changed = cost_of(waste, text, change);
    EXPECT_TRUE(exceeds(changed, budget)) << to_text(changed, budget);
}

TEST(Budgets, BlameNeitherASaveOfKeysNorAHeartbeatWithoutAnIndex) {
    const Scenario scenario = parse("wait 1s\n", "test").value();
    CostMeter meter(scenario.setup);
    sim::Record event;
    event.node = node(1);
    event.kind = static_cast<sim::Kind>(kv::TraceKind::persisting);
    for (event.label = 0; event.label < 2; ++event.label) meter.on_record(event, "");
    EXPECT_EQ(meter.costs()[static_cast<std::size_t>(Waste::disk_writes)].needless, 1U);

    event.kind = sim::Kind::send;
    event.label = static_cast<std::uint8_t>(raft::MessageKind::append_entries);
    event.peer = node(2);
    event.term = 1;
    for (const std::uint64_t index : {9U, 0U, 9U, 8U}) {
        event.a = index;
        meter.on_record(event, "");
    }
    EXPECT_EQ(meter.costs()[static_cast<std::size_t>(Waste::repeated_entries)].all, 1U);
}

TEST(Budgets, NoticeALeaderThatNeverPipelines) {
    expect_exceeded_only_with(
        Waste::slow_writes,
        "clients 5\nnetwork latency 5ms\nload c1..c5 put 100% on 1 keys every 1ms..9ms for 3s\n",
        [](raft::Settings& settings) { settings.inflight = 1; });
}

TEST(Budgets, NoticeTooManyOrTooFewHeartbeats) {
    expect_exceeded_only_with(Waste::traffic, "wait 5s\n", [](raft::Settings& settings) {
        settings.heartbeat = milliseconds(30);
    });
    expect_exceeded_only_with(Waste::lost_leaders, "wait 60s\n", [](raft::Settings& settings) {
        settings.heartbeat = milliseconds(400);
    });
}

TEST(Budgets, NoticeEarlyElections) {
    expect_exceeded_only_with(
        Waste::early_elections, "isolate all\nwait 20s\n",
        [](raft::Settings& settings) { settings.election_min = milliseconds(10); });
}

TEST(Budgets, NoticeThatCheckQuorumIsMissing) {
    const Change off = [](raft::Settings& settings) { settings.check_quorum = raft::Switch::off; };
    expect_exceeded_only_with(Waste::stale_leaders,
                              "chaos for 300s\n    partition isolate leader every 2s for 1500ms\n",
                              off);
    expect_exceeded_only_with(
        Waste::disruptions, "raft pre-vote off\nchaos for 300s\n    cut 3 links every 1s for 1s\n",
        off);
}

TEST(Budgets, WaitUntilADelayedSyncIsDone) {
    const Cost cost = cost_of(
        Waste::slow_writes,
        "load c1 put 100% on 1 keys every 9ms for 5s\nwait 1s\ndisk all slow by 2s for 100ms\n",
        [](raft::Settings&) {});
    EXPECT_GT(cost.all, 0U);
    EXPECT_EQ(cost.needless, 0U);
}

// No setting makes our Raft do the following, so the events are written by hand.
class Events : public ::testing::Test {
  protected:
    template <class Kind, class Label = int>
    void add(Kind kind, sim::Record event, Label label = 0) {
        event.kind = static_cast<sim::Kind>(kind);
        event.label = static_cast<std::uint8_t>(label);
        meter_.on_record(event, {});
    }
    std::uint64_t needless(Waste waste) const {
        return meter_.costs()[static_cast<std::size_t>(waste)].needless;
    }

  private:
    scenarios::Setup setup_;
    CostMeter meter_{setup_};
};

TEST_F(Events, AReadWithoutAnAnswerIsSlow) {
    add(kv::TraceKind::role_changed, {.node = node(1)}, raft::Role::leader);
    const Time asked = Time{} + seconds(2);
    add(sim::Kind::deliver, {.time = asked, .node = node(1), .peer = client(1)},
        raft::MessageKind::request);
    add(sim::Kind::timer_fired, {.time = asked + milliseconds(36), .node = node(1)});
    EXPECT_EQ(needless(Waste::slow_reads), 0U);
    add(sim::Kind::timer_fired, {.time = asked + milliseconds(37), .node = node(1)});
    EXPECT_EQ(needless(Waste::slow_reads), 1U);
}

TEST_F(Events, AWriteWithoutAChangeIsNeedless) {
    add(kv::TraceKind::appended, {.node = node(1)});
    for (const std::uint64_t bytes : {100U, 0U}) {
        add(kv::TraceKind::persisting, {.node = node(1)});
        add(sim::Kind::sync_begun, {.node = node(1), .a = bytes});
    }
    EXPECT_EQ(needless(Waste::disk_writes), 2U);
}

TEST_F(Events, ARetransmissionFromTheStartOfTheLogIsNeedless) {
    add(kv::TraceKind::committed, {.node = node(2), .a = 80});
    for (const std::uint64_t index : {100U, 80U, 100U, 0U, 100U, 1U})  // 0: a bare heartbeat
        add(sim::Kind::send, {.node = node(1), .peer = node(2), .term = 1, .a = index},
            raft::MessageKind::append_entries);
    EXPECT_EQ(needless(Waste::repeated_entries), 1U);
}

}  // namespace
}  // namespace whitewater::scenarios::cost_meter_test
