// A random run, written as plain steps, happens again.
#include "scenarios/shrink/plain_steps.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <tuple>

#include "kv/store/trace_schema.hpp"
#include "scenarios/shrink/local_executor.hpp"
#include "scenarios/shrink/shrinker.hpp"
#include "scenarios/swarm/random_scenario.hpp"
#include "tests/support/project_file.hpp"

namespace whitewater::scenarios::plain_steps_test {
namespace {

const char* const stormy = R"(nodes 3
clients 2
mutation forget_vote_on_restart
raft pre-vote off

load c1 c2 put 50% get 50% on 3 keys every 5ms..20ms for 20s
chaos for 20s
    crash 1..2 nodes every 200ms..600ms for 50ms..300ms
    partition any every 300ms..900ms for 100ms..400ms
    slow 1..2 links by 20ms..200ms every 200ms..700ms for 100ms..500ms
    clock offset -50ms..50ms every 900ms for 300ms
)";

void expect_exact_repetitions(Scenario scenario) {
    std::uint64_t failures = 0;
    for (scenario.setup.seed = 1; failures < 5; ++scenario.setup.seed) {
        RunOptions options;
        options.seed = scenario.setup.seed;
        const RunResult result = run(scenario, options);
        if (result.findings.empty()) continue;
        ++failures;
        const Finding& failure = result.findings.front();
        const auto plain =
            plain_steps(scenario, LocalExecutor().record(scenario), failure, Loads::kept);
        ASSERT_TRUE(plain) << scenario.setup.seed;
        EXPECT_TRUE(std::ranges::none_of(plain->steps, [](const Step& step) {
            return std::holds_alternative<Chaos>(step.action);
        }));
        const RunResult again = run(*plain, options);
        ASSERT_FALSE(again.findings.empty()) << print(*plain);
        EXPECT_EQ(again.findings.front().sentence, failure.sentence) << print(*plain);
        EXPECT_EQ(again.findings.front().at, failure.at) << print(*plain);
    }
}

TEST(PlainSteps, KeepARuleThatSelectsOnlyPreVotes) {
    const Scenario scenario =
        parse("drop pre_vote from all to all\nawait leader within 2s", "").value();
    const Finding failure = run(scenario, {}).findings.at(0);
    const auto plain =
        plain_steps(scenario, LocalExecutor().record(scenario), failure, Loads::kept);
    EXPECT_TRUE(print(plain.value()).contains("pre_vote from"));
}

TEST(PlainSteps, RepeatTheRunExactlyIfLoadsStay) {
    expect_exact_repetitions(parse(stormy, "stormy.scenario").value());
}

TEST(PlainSteps, RepeatFaultsOfDisksAndDamagedMessages) {
    const std::string text =
        testing::read_project_file("scenarios/library/chaos/failing_hardware.scenario");
    expect_exact_repetitions(parse("mutation rotten_log_truncated\n" + text, "test").value());
}

// Returns what has happened in a run, without the steps and faults that have brought it about.
auto events_in(const sim::Trace& trace) {
    std::vector<std::tuple<Time, sim::Kind, std::uint8_t, NodeId, NodeId, OperationId>> events;
    for (const sim::Record& event : trace.records)
        if (!has_kind(event, kv::TraceKind::step) && event.kind != sim::Kind::fault_on &&
            event.kind != sim::Kind::fault_off)
            events.emplace_back(event.time, event.kind, event.label, event.node, event.peer,
                                event.op);
    return events;
}

bool stays_the_same_run(const Scenario& scenario) {
    const sim::Trace trace = LocalExecutor().record(scenario);
    Finding end;
    end.at = trace.records.back().time;
    const auto plain = plain_steps(scenario, trace, end, Loads::kept);
    return plain && events_in(LocalExecutor().record(*plain)) == events_in(trace);
}

TEST(PlainSteps, KeepTheWordsAndTheTimeOfAnOperation) {
    for (const char* steps :
         {"elect n2\nc1 put x 1 via n2 -> ok\nc1 get x via leader -> 1\n",
          "await leader as boss within 5s\nlet other = follower of boss\nc1 put x 1 via other\n",
          "load c2 put 100% on 1 keys every 20ms for 1s\nc1 put y 1\nc1 put y 2\n"})
        EXPECT_TRUE(stays_the_same_run(parse(std::string("clients 2\n") + steps, "test").value()))
            << steps;
}

TEST(PlainSteps, KeepAnAwaitThatTakesNoTime) {
    EXPECT_TRUE(stays_the_same_run(parse("raft pre-vote off\nelect n1\nwait 1s\nclock n2 +1s\n"
                                         "await n2 is candidate within 1s\ncrash n2\n",
                                         "test")
                                       .value()));
}

TEST(PlainSteps, RepeatTheRunsOfTheSwarm) {
    constexpr std::uint64_t seeds = 40;
    std::uint64_t same = 0;
    for (std::uint64_t seed = 1; seed <= seeds; ++seed)
        if (stays_the_same_run(random_scenario(seed))) ++same;
    EXPECT_GE(same, seeds - 2);  // plain_steps.hpp names the exceptions
}

TEST(PlainSteps, WriteEachOperationOfALoad) {
    const Scenario scenario =
        parse(
            "nodes 1\nload c1 put 100% on 1 keys every 10ms for 100ms\nwait 2s\n"
            "expect store of n1 lacks x\n",
            "load.scenario")
            .value();
    const RunResult result = run(scenario, {});
    ASSERT_FALSE(result.findings.empty());
    const auto plain = plain_steps(scenario, LocalExecutor().record(scenario),
                                   result.findings.front(), Loads::written_out);
    ASSERT_TRUE(plain);
    const auto operations = std::ranges::count_if(plain->steps, [](const Step& step) {
        return std::holds_alternative<ClientOperation>(step.action);
    });
    EXPECT_EQ(static_cast<std::uint64_t>(operations), result.figures.operations);
    const RunResult again = run(*plain, {});
    ASSERT_FALSE(again.findings.empty()) << print(*plain);
    EXPECT_EQ(again.findings.front().aliases.signature, result.findings.front().aliases.signature);
}

TEST(PlainSteps, EndAFaultWhenItsChaosEnded) {
    const Scenario scenario =
        parse("chaos for 1s\n    crash n1 every 600ms\nwait 2s\nexpect n1 is down\n", "test")
            .value();
    const Finding failure = run_here(scenario, {}).findings.at(0);
    const auto plain =
        plain_steps(scenario, LocalExecutor().record(scenario), failure, Loads::kept);
    EXPECT_TRUE(print(plain.value()).contains(" for 400ms")) << print(*plain);
}

}  // namespace
}  // namespace whitewater::scenarios::plain_steps_test
