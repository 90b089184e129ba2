// The steps of a scenario: which ones make the next step wait, and when the steps end.
#include <gtest/gtest.h>

#include <set>

#include "kv/store/trace_schema.hpp"
#include "scenarios/report/result/run_report.hpp"
#include "tests/scenarios/run/play.hpp"

namespace whitewater::scenarios::step_runner_test {
namespace {

// Returns the text and time of each step in a trace. The last one is the liveness phase.
std::vector<std::pair<Time, std::string>> steps_of(const sim::Trace& trace) {
    std::vector<std::pair<Time, std::string>> steps;
    for (const sim::Trace::TextOf& text : trace.texts) {
        const sim::Record& record = trace.records[text.seq - 1];
        if (record.kind == static_cast<sim::Kind>(kv::TraceKind::step))
            steps.emplace_back(record.time, text.text);
    }
    return steps;
}

struct TimedSteps : TracedRun {
    using TracedRun::TracedRun;
    std::vector<std::pair<Time, std::string>> steps = steps_of(trace);
};

TEST(StepRunner, WaitAndAtAreExact) {
    const TimedSteps run(
        "nodes 3\nwait 200ms\nclock n1 +1ms\nat 2.5s\nclock n2 +1ms\nwait 250us\n");
    ASSERT_EQ(run.result.verdict, Verdict::passed) << complaint(run.result);
    ASSERT_EQ(run.steps.size(), 6U);  // including the liveness phase
    EXPECT_EQ(run.steps[1].first, Time{200'000});
    EXPECT_EQ(run.steps[3].first, Time{2'500'000});
    EXPECT_EQ(run.steps[5].first, Time{2'500'250});
}

TEST(StepRunner, StepsAtOneInstantRunBeforeTheNextEvent) {
    const TimedSteps run(
        "nodes 3\nawait leader as old within 2s\ncrash old\nwait 1ms\nrestart old\n");
    ASSERT_EQ(run.result.verdict, Verdict::passed) << complaint(run.result);
    ASSERT_GE(run.steps.size(), 3U);
    EXPECT_EQ(run.steps[1].second, "crash old");
    // The new leader crashes before it can send a message.
    bool has_led = false;
    for (const sim::Record& record : run.trace.records) {
        if (record.kind == sim::Kind::crash) break;
        const bool leads = record.kind == static_cast<sim::Kind>(kv::TraceKind::role_changed) &&
                           record.label == static_cast<std::uint8_t>(raft::Role::leader);
        has_led = has_led || leads;
        if (has_led) {
            EXPECT_EQ(record.time, run.steps[1].first);
        }
    }
    EXPECT_TRUE(has_led);
}

TEST(StepRunner, OnlyAnOperationWithAnArrowMakesTheNextStepWait) {
    const TimedSteps run(
        "nodes 3\nclients 2\nawait leader within 2s\nc1 put x 1\nc2 put y 1\nwait 1ms\n"
        "c1 put x 2 -> ok\nc2 get x -> 2\n");
    ASSERT_EQ(run.result.verdict, Verdict::passed) << complaint(run.result);
    ASSERT_GE(run.steps.size(), 6U);
    EXPECT_EQ(run.steps[1].first, run.steps[2].first);
    EXPECT_EQ(run.steps[4].first, run.steps[3].first + milliseconds(1));
    EXPECT_GT(run.steps[5].first, run.steps[4].first);
}

TEST(StepRunner, ABusyClientQueuesItsOperations) {
    const TimedSteps run(
        "nodes 3\nawait leader within 2s\nc1 put x 1\nc1 append x 2\nc1 append x 3\n"
        "c1 get x -> 123\n");
    EXPECT_EQ(run.result.verdict, Verdict::passed) << complaint(run.result);
}

TEST(StepRunner, WaitsForTimedLoadsChaosAndOperationsAtTheEnd) {
    const TimedSteps load(
        "nodes 3\nawait leader within 2s\nload c1 put 100% on 2 keys every 5ms..20ms for 3s\n");
    EXPECT_EQ(load.result.verdict, Verdict::passed) << complaint(load.result);
    EXPECT_GE(load.steps.back().first, load.steps[1].first + seconds(3));

    const TimedSteps chaos(
        "nodes 3\nwait 1s\nchaos for 4s\n    clock drift 0%..1% every 100ms..200ms\n");
    EXPECT_EQ(chaos.result.verdict, Verdict::passed) << complaint(chaos.result);
    EXPECT_GE(chaos.steps.back().first, Time{5'000'000});

    // There is no leader, so the client gives up after five seconds.
    const TimedSteps issued("nodes 3\ncrash n1 n2\nc1 put x 1 as it\nwait 1ms\n");
    EXPECT_EQ(issued.result.verdict, Verdict::passed) << complaint(issued.result);
    EXPECT_GE(issued.steps.back().first, Time{5'000'000});
}

TEST(StepRunner, ALoadWithoutADurationEndsWithTheSteps) {
    const TimedSteps run(
        "nodes 3\nawait leader within 2s\nload c1 put 100% on 1 keys every 5ms..5ms\nwait 1s\n");
    EXPECT_EQ(run.result.verdict, Verdict::passed) << complaint(run.result);
    EXPECT_EQ(run.steps.back().first, run.steps[2].first + seconds(1));
    EXPECT_GT(run.result.figures.operations, 20U);
}

TEST(StepRunner, ALoadEndsAfterTheGivenNumberOfOperations) {
    const RunResult result = play(
        "nodes 3\nclients 3\nliveness off\nawait leader within 2s\n"
        "load c1..c3 put 100% on 1 keys every 1ms for 100 operations\nawait load done within 9s\n");
    EXPECT_EQ(result.verdict, Verdict::passed) << complaint(result);
    EXPECT_EQ(result.figures.operations, 100U);
}

TEST(StepRunner, ANeverWithoutADurationIsCheckedUntilTheStepsEnd) {
    const RunResult held = play("nodes 3\nnever term of n1 > 50\nwait 2s\n");
    EXPECT_EQ(held.verdict, Verdict::passed) << complaint(held);
    const RunResult broken = play("nodes 3\nnever term of n1 > 0\nwait 2s\n");
    EXPECT_EQ(broken.verdict, Verdict::expectation);
}

TEST(StepRunner, RepeatedStepsRunInEachRound) {
    const TimedSteps run(
        "nodes 3\nrepeat 2 times\n    wait 1s\n    repeat 2 times\n        clock n1 +1ms\n"
        "wait 1ms\n");
    ASSERT_EQ(run.result.verdict, Verdict::passed) << complaint(run.result);
    std::string steps;
    for (const auto& [time, text] : run.steps) steps += fmt::format("{} {}\n", to_text(time), text);
    EXPECT_EQ(steps,
              "0.000s repeat 2 times\n"
              "0.000s wait 1s\n"
              "1.000s repeat 2 times\n"
              "1.000s clock n1 +1ms\n"
              "1.000s round 2 of 2\n"
              "1.000s clock n1 +1ms\n"
              "1.000s round 2 of 2\n"
              "1.000s wait 1s\n"
              "2.000s repeat 2 times\n"
              "2.000s clock n1 +1ms\n"
              "2.000s round 2 of 2\n"
              "2.000s clock n1 +1ms\n"
              "2.000s wait 1ms\n"
              "2.001s closing\n");
}

TEST(StepRunner, ANameIsBoundAgainInEachRoundAndKeepsItsLastMeaning) {
    const RunResult result = play(
        "nodes 5\nclients 1\nawait converged within 5s\nrepeat 5 times\n"
        "    let old = leader\n    crash old\n    await leader among all except old within 9s\n"
        "    c1 put x 1 -> ok\n    restart old\n    await converged within 9s\n"
        "    expect old is follower\n"
        "crash old\n");
    EXPECT_EQ(result.verdict, Verdict::passed) << complaint(result);
    EXPECT_EQ(result.figures.operations, 15U);  // including ten in the liveness phase
}

TEST(StepRunner, EachRoundHasItsOwnRandomChoices) {
    const TimedSteps run(
        "nodes 9\nrepeat 20 times\n    let victim = one of all\n    pause victim for 60ms\n"
        "    wait 70ms\n    pause one of all for 60ms\n    wait 70ms\n");
    ASSERT_EQ(run.result.verdict, Verdict::passed) << complaint(run.result);
    std::set<std::string> faults;
    for (const sim::Trace::TextOf& text : run.trace.texts)
        if (run.trace.records[text.seq - 1].kind == sim::Kind::fault_on) faults.emplace(text.text);
    EXPECT_GE(faults.size(), 7U);
}

TEST(StepRunner, AFailureNamesItsRound) {
    const RunResult step =
        play("nodes 3\nrepeat 9 times\n    wait 1s\n    expect term of all < 1\n");
    EXPECT_TRUE(complaint(step).starts_with("in round 1 of 9, 'expect term")) << complaint(step);
    const RunResult at =
        play("nodes 3\nrepeat 3 times\n    repeat 2 times\n        at 1s\n        wait 1s\n");
    EXPECT_TRUE(complaint(at).starts_with("in round 1 of 3, round 2 of 2, 'at 1.000s'"))
        << complaint(at);
}

TEST(StepRunner, ManyRoundsAreFastAndNameAFaultOnce) {
    const RunResult result =
        play("nodes 3\nrepeat 50000 times\n    clock n1 +1us\nexpect leader\n");
    const std::string sentence = complaint(result);
    const std::size_t first = sentence.find("clock n1");
    ASSERT_NE(first, std::string::npos) << sentence;
    EXPECT_EQ(sentence.find("clock n1", first + 1), std::string::npos) << sentence;
}

TEST(StepRunner, AnIdleClauseOfAProfileIsReportedAtItsStep) {
    // A single node can't be partitioned.
    const RunResult result = play("nodes 1\n\n\n\n\n\n\nchaos brutal for 100s\n");
    ASSERT_EQ(result.verdict, Verdict::vacuous) << complaint(result);
    EXPECT_EQ(result.findings.front().where.line, 8);
}

TEST(StepRunner, ARepeatedFaultHasToTakeEffectOnlyOnce) {
    // In the second round, n1 is still paused.
    const std::string block =
        "repeat 2 times\n    pause n1 for 9s\n    clock n2 +1ms\n    wait 1s\n";
    const RunResult once = play("nodes 3\n" + block);
    EXPECT_EQ(once.verdict, Verdict::passed) << complaint(once);
    const RunResult never = play("nodes 3\ncrash n1\n" + block);
    EXPECT_EQ(never.verdict, Verdict::vacuous);
    EXPECT_EQ(never.findings.size(), 1U);
}

TEST(StepRunner, ARepeatedChaosClauseHasToTakeEffectOnlyOnce) {
    // In the first round, n1 is paused already.
    const RunResult result = play(
        "nodes 3\npause n1 for 1500ms\nrepeat 2 times\n    chaos for 1s\n"
        "        pause n1 every 30ms for 20ms\n    wait 1s\n");
    EXPECT_EQ(result.verdict, Verdict::passed) << complaint(result);
}

TEST(StepRunner, MessagesAreCountedSinceTheGivenTime) {
    const RunResult result = play(
        "nodes 3\nraft heartbeat 50ms\nat 2s\nwait 1s\n"
        "expect messages append_entries <= 60 since 2s\n"
        "expect messages append_entries >= 30 since 2s\n"
        "expect messages request_vote = 0 since 2s\n");
    EXPECT_EQ(result.verdict, Verdict::passed) << complaint(result);
}

TEST(StepRunner, ATimeCanHaveAName) {
    const TimedSteps run(
        "nodes 3\nawait leader within 2s\nlet start = now\nwait 1ms\nat start + 500ms\n"
        "expect messages append_entries >= 10 since start\n"
        "expect messages append_entries <= 60 since start\n"
        "repeat 2 times\n    let again = now\n    at again + 1s\n"
        "    expect messages append_entries <= 60 since again\n");
    ASSERT_EQ(run.result.verdict, Verdict::passed) << complaint(run.result);
    EXPECT_EQ(run.steps[3].first, run.steps[1].first + milliseconds(500));
    const RunResult late = play("nodes 3\nlet start = now\nwait 1s\nat start + 500ms\n");
    EXPECT_EQ(complaint(late), "'at start + 500ms' is in the past: the time is already 1.000s");
}

TEST(StepRunner, ATermCanBeComparedWithAnEarlierOne) {
    const std::string election =
        "nodes 3\nawait converged within 5s\nlet before = term of all\ncrash leader\n"
        "await leader within 5s\n";
    const RunResult right = play(election +
                                 "expect term of leader > before\n"
                                 "expect term of leader >= before + 1\n");
    EXPECT_EQ(right.verdict, Verdict::passed) << complaint(right);
    EXPECT_EQ(play(election + "expect term of leader = before\n").verdict, Verdict::expectation);
    // During the election, the nodes are in different terms.
    const RunResult vague =
        play("nodes 3\nraft pre-vote off\nisolate n1\nwait 2s\nlet before = term of all\n");
    EXPECT_EQ(vague.verdict, Verdict::expectation);
    EXPECT_TRUE(complaint(vague).contains("name one node")) << complaint(vague);
}

TEST(StepRunner, TheOutcomeOfAnEarlierOperationCanBeChecked) {
    const std::string issue = "nodes 3\nclients 2\nawait leader within 5s\nc1 put x 1 as first\n";
    const RunResult right = play(issue +
                                 "never first -> ok for 100us\nawait first -> ok within 1s\n"
                                 "c1 get x as second\nwait 1s\nexpect second -> 1 or none\n");
    EXPECT_EQ(right.verdict, Verdict::passed) << complaint(right);
    EXPECT_EQ(play(issue + "expect first -> ok\n").verdict, Verdict::expectation);
    const RunResult wrong = play(issue + "await first -> refused or timeout within 9s\n");
    EXPECT_EQ(wrong.verdict, Verdict::expectation);
    EXPECT_TRUE(complaint(wrong).contains("because 'first' ended with 'ok': n1 "))
        << complaint(wrong);
    EXPECT_LT(wrong.figures.ended, Time{2'000'000});
    const RunResult none = play(issue + "await first -> ok within 1us\n");
    EXPECT_EQ(none.verdict, Verdict::liveness);
}

TEST(StepRunner, ANamedOperationOfAnEarlierRoundDoesNotCount) {
    // The first operation ends while the second one, which has the same name, is still running.
    const RunResult result = play(
        "nodes 3\nclients 1\ncrash n1 n2\nrepeat 2 times\n    c1 put x 1 as latest\n"
        "    wait 3s\nnever latest -> timeout for 3s\nrestart n1 n2\n");
    EXPECT_EQ(result.verdict, Verdict::passed) << complaint(result);
}

TEST(StepRunner, FiredHoldsOnlyAfterAFaultTookEffect) {
    const RunResult result = play("nodes 3\nexpect fired crash\n");
    EXPECT_EQ(result.verdict, Verdict::expectation);
    const RunResult fired = play("nodes 3\nwait 1s\ncrash n1\nexpect fired crash\n");
    EXPECT_EQ(fired.verdict, Verdict::passed) << complaint(fired);
}

TEST(Isolate, LastsUntilTheIsolatedNodeIsHealed) {
    const RunResult nodes = play(
        "nodes 3\nisolate n1\nisolate n2\nisolate n3\nwait 1s\nheal n2\n"
        "never leader among n1 n2 n3 for 2s\nheal n1\nawait leader within 2s\n");
    EXPECT_EQ(nodes.verdict, Verdict::passed) << complaint(nodes);
    const RunResult client = play(
        "nodes 3\nawait leader within 2s\nisolate c1\nheal all\nc1 put x 1 -> timeout\n"
        "heal c1\nc1 put x 2 -> ok\n");
    EXPECT_EQ(client.verdict, Verdict::passed) << complaint(client);
}

TEST(LivenessPhase, RestartsAllNodesByDefault) {
    const RunResult result = play("nodes 5\nwait 1s\ncrash all\n");
    EXPECT_EQ(result.verdict, Verdict::passed) << complaint(result);
    ASSERT_TRUE(result.figures.recovery.has_value());
    EXPECT_GT(result.figures.recovery->us, 100'000);  // it had to elect a leader
}

TEST(LivenessPhase, WithACoreLeavesTheOtherNodesDown) {
    const TimedSteps run("nodes 5\nliveness core\nwait 1s\n");
    EXPECT_EQ(run.result.verdict, Verdict::passed) << complaint(run.result);
    int crashes = 0;
    for (const sim::Record& record : run.trace.records)
        crashes += record.kind == sim::Kind::crash ? 1 : 0;
    EXPECT_EQ(crashes, 2);
}

TEST(LivenessPhase, IsLeftOutIfItIsOff) {
    const std::string text =
        "nodes 3\nliveness off\nawait leader within 2s\ncrash n1 n2\nc1 put x 1\n"
        "load c1 put 100% on 1 keys every 5ms for 9s just in case\n"
        "chaos for 9s\n    crash n3 every 5s for 1s\nat 3s\n";
    const TimedSteps run(text);
    EXPECT_EQ(run.result.verdict, Verdict::passed) << complaint(run.result);
    EXPECT_EQ(run.result.figures.ended, Time{3'000'000});
    EXPECT_EQ(run.steps.back().second, "at 3.000s");
    EXPECT_FALSE(run.result.figures.recovery.has_value());
    for (const sim::Record& record : run.trace.records)
        EXPECT_FALSE(record.kind == sim::Kind::boot && record.time > Time{});
    // Nobody should take this for a run that recovered.
    const Scenario scenario = scenario_of(text);
    EXPECT_TRUE(headline(scenario, run.result).starts_with("passed (recovery not checked)  "));
    EXPECT_TRUE(to_json(scenario, run.result, "1", nullptr)
                    .contains(R"("not_checked":[{"check":"recovery","reason":"liveness off"}])"));
}

}  // namespace
}  // namespace whitewater::scenarios::step_runner_test
