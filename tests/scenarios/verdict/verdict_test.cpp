// Every verdict that a run can have, each with a scenario that leads to it.
#include "scenarios/verdict/findings/verdict.hpp"

#include <gtest/gtest.h>

#include "tests/scenarios/run/play.hpp"

namespace whitewater::scenarios::verdict_test {
namespace {

Finding finding(Verdict verdict, std::int64_t at_us = 0) {
    Finding made;
    made.verdict = verdict;
    made.at = Time{at_us};
    return made;
}

TEST(Verdict, RanksAsTheReferenceSays) {
    const std::vector<Verdict> order = {
        Verdict::internal_error,   Verdict::nondeterministic, Verdict::safety,
        Verdict::not_linearizable, Verdict::liveness,         Verdict::undecided,
        Verdict::vacuous,          Verdict::interrupted,      Verdict::passed};
    for (std::size_t i = 0; i + 1 < order.size(); ++i) {
        EXPECT_TRUE(outranks(finding(order[i]), finding(order[i + 1]))) << name_of(order[i]);
        EXPECT_FALSE(outranks(finding(order[i + 1]), finding(order[i]))) << name_of(order[i]);
    }
}

TEST(Verdict, TheEarlierOfLivenessAndExpectationComesFirst) {
    EXPECT_TRUE(outranks(finding(Verdict::expectation, 1), finding(Verdict::liveness, 2)));
    EXPECT_TRUE(outranks(finding(Verdict::liveness, 1), finding(Verdict::expectation, 2)));
    EXPECT_FALSE(outranks(finding(Verdict::liveness, 2), finding(Verdict::expectation, 1)));
}

TEST(Verdict, TwoSafetyFindingsKeepTheirOrder) {
    std::vector<Finding> findings = {finding(Verdict::safety, 9), finding(Verdict::safety, 1)};
    rank(findings);
    EXPECT_EQ(findings.front().at, Time{9});
}

TEST(Run, PassesWhenNothingIsWrong) {
    const RunResult result = play("nodes 3\nawait leader within 2s\nc1 put x 1 -> ok\n");
    EXPECT_EQ(result.verdict, Verdict::passed) << complaint(result);
    EXPECT_EQ(result.figures.answered, 3U);  // including two of the liveness phase
}

TEST(Run, LivenessWhenAnAwaitTimesOut) {
    const RunResult result = play("nodes 3\ncrash n1 n2\nawait leader within 2s\n");
    EXPECT_EQ(result.verdict, Verdict::liveness);
    EXPECT_EQ(result.findings.front().where.line, 3);
    EXPECT_TRUE(complaint(result).contains(" in force: n1 down; n2 down; n3")) << complaint(result);
}

TEST(Run, LivenessWhenTheClusterDoesNotRecover) {
    // With 99% loss, there is no leader within the bound.
    const RunResult result = play("nodes 3\nnetwork loss 99%\nwait 1s\n");
    EXPECT_EQ(result.verdict, Verdict::liveness);
    EXPECT_EQ(result.findings.front().name(), "recovery");
    EXPECT_TRUE(complaint(result).contains("elected a leader: n1 ")) << complaint(result);
}

TEST(Run, LivenessWhenTheStepsExceedTheLimit) {
    const RunResult result = play("nodes 3\nlimit 1s\nwait 5s\n");
    EXPECT_EQ(result.verdict, Verdict::liveness);
    EXPECT_EQ(result.findings.front().name(), "limit");
    EXPECT_EQ(result.figures.ended, Time{1'000'000});
}

TEST(Run, ExpectationWhenAnOutcomeDiffers) {
    const RunResult result = play(
        "nodes 3\nawait leader within 2s\nc1 put x 2 -> ok\nc1 put x 1 -> ok\n"
        "c1 get x -> 2 or none\n");
    EXPECT_EQ(result.verdict, Verdict::expectation);
    EXPECT_TRUE(complaint(result).contains("'1'")) << complaint(result);
}

TEST(Run, ExpectationWhenAnExpectDoesNotHold) {
    const RunResult result = play("nodes 3\nawait leader within 2s\nexpect leaders = 2\n");
    EXPECT_EQ(result.verdict, Verdict::expectation);
    EXPECT_EQ(result.findings.front().name(), "expect");
}

TEST(Run, ExpectationWhenASelectorMatchesNothing) {
    const RunResult result = play("nodes 3\ncrash leader\n");
    EXPECT_EQ(result.verdict, Verdict::expectation);
    EXPECT_EQ(complaint(result), "no leader at 0.000s");
    EXPECT_EQ(result.findings.front().where.line, 2);
    EXPECT_EQ(result.findings.front().where.column, 7);
}

TEST(Run, ExpectationWhenRestartingANodeThatIsUp) {
    const RunResult result = play("nodes 3\nwait 1s\nrestart n2\n");
    EXPECT_EQ(result.verdict, Verdict::expectation);
    EXPECT_EQ(complaint(result), "n2 is not down at 1.000s");
}

TEST(Run, ExpectationWhenAtIsInThePast) {
    const RunResult result = play("nodes 3\nwait 1s\nat 500ms\n");
    EXPECT_EQ(result.verdict, Verdict::expectation);
    EXPECT_EQ(result.findings.front().name(), "at");
    EXPECT_TRUE(complaint(result).contains("1.000s"));
}

TEST(Run, ExpectationWhenAnAlwaysOrNeverIsViolated) {
    const RunResult always =
        play("nodes 3\nawait leader as old within 2s\nalways old is leader for 3s\n");
    EXPECT_EQ(always.verdict, Verdict::passed) << complaint(always);
    const RunResult broken =
        play("nodes 3\nawait leader as old within 2s\nalways old is leader\ncrash old\nwait 1s\n");
    EXPECT_EQ(broken.verdict, Verdict::expectation);
    EXPECT_EQ(broken.findings.front().name(), "always");
    const RunResult never = play("nodes 3\nnever leader for 3s\n");
    EXPECT_EQ(never.verdict, Verdict::expectation);
    EXPECT_EQ(never.findings.front().name(), "never");
}

TEST(Run, VacuousWhenAFaultStepNeverTakesEffect) {
    const RunResult result = play(
        "nodes 3\nawait leader within 2s\ndrop install_snapshot from n1 to n2 for 1s\nwait 2s\n");
    EXPECT_EQ(result.verdict, Verdict::vacuous);
    EXPECT_EQ(result.findings.front().name(), "vacuity_check");
    EXPECT_TRUE(complaint(result).contains("'drop install_snapshot from n1 to n2 for 1s'"))
        << complaint(result);
}

TEST(Run, APrecautionMayHaveNoEffect) {
    for (const std::string step :
         {"drop install_snapshot from n1 to n2", "pause n3", "crash n3", "restart all", "resume n1",
          "crash n1 after send #1000000", "crash leader among n3", "heal", "release"}) {
        const std::string steps = "nodes 3\nawait converged within 5s\ncrash n3\n" + step;
        EXPECT_EQ(play(steps + " just in case\nwait 1s\n").verdict, Verdict::passed) << step;
        EXPECT_TRUE(play(steps + " just in case\nwait 1s\n").warnings.empty()) << step;
    }
}

TEST(Run, APrecautionActsWhereItCan) {
    const RunResult result = play(
        "nodes 3\nawait converged within 5s\ncrash n1\ncrash n1 n2 just in case\n"
        "expect n1 n2 is down\nexpect fired crash\nrestart all just in case\n"
        "await converged within 5s\n");
    EXPECT_EQ(result.verdict, Verdict::passed) << complaint(result);
}

TEST(Run, AChaosClauseThatIsAPrecautionMayHaveNoEffect) {
    const std::string clause = "nodes 3\nchaos for 3s\n    crash learners every 50ms";
    EXPECT_EQ(play(clause + "\n").verdict, Verdict::vacuous);
    EXPECT_EQ(play(clause + " just in case\n").verdict, Verdict::passed);
}

TEST(Run, WaitsForDelayedMessagesBeforeItExpectsRecovery) {
    const RunResult result = play("nodes 3\nslow all <-> all by 30s\nwait 1s\n");
    EXPECT_EQ(result.verdict, Verdict::passed) << complaint(result);
}

TEST(Run, GivesPatientClientsTimeToFindARunningServer) {
    const RunResult result =
        play("clients 9\nclient attempt 20s timeout 60s\nliveness core\nwait 1s\n");
    EXPECT_EQ(result.verdict, Verdict::passed) << complaint(result);
}

TEST(Run, SaysWhyAStepHadNoEffect) {
    const auto expect_reason = [](const std::string& steps, const std::string& reason) {
        const RunResult result = play("nodes 3\nwait 1s\n" + steps + "wait 1s\n");
        EXPECT_TRUE(complaint(result).ends_with(reason)) << complaint(result);
    };
    expect_reason("pause n1\npause n1\n",
                  "'pause n1' never took effect: n1 was paused already at 1.000s");
    expect_reason("crash n1\npause n1\n", "n1 was down at 1.000s");
    expect_reason("crash n1 after send #1000000\n", "n1 didn't get that far");
    expect_reason("drop install_snapshot from n1 to n2\n", "no message matched");
    expect_reason("drop install_snapshot from n1 to n2 5%\n", "or all were spared by chance");
    expect_reason("crash n1\ncrash n1\n", "n1 is down already at 1.000s");
    expect_reason("restart n1\n", "n1 is not down at 1.000s");
}

TEST(Run, WarnsOfAHealOrReleaseWithoutEffect) {
    using Warnings = std::vector<std::string>;
    const auto warnings = [](const std::string& steps) {
        const RunResult result = play("nodes 3\nawait leader within 2s\nat 3s\n" + steps);
        EXPECT_EQ(result.verdict, Verdict::passed) << complaint(result);
        return texts_of(result.warnings);
    };
    EXPECT_EQ(warnings("partition n1 | rest\nwait 1s\nheal n2\nheal\n"
                       "slow all -> n2 by 1ms\nwait 1s\nheal n2\n"),
              Warnings{});
    EXPECT_EQ(warnings("heal\n"),
              Warnings{"'heal' had no effect at 3.000s: no fault of the network was there to end"});
    EXPECT_EQ(warnings("isolate n1\nwait 1s\nheal n2\n").size(), 1U);
    EXPECT_EQ(warnings("hold any from n1 to all\nwait 1s\nrelease any from n1 to n2\n"),
              Warnings{});
    EXPECT_EQ(warnings("release\n"),
              Warnings{"'release' had no effect at 3.000s: no fault was holding these messages"});
}

TEST(Run, VacuousWhenTheInjectorIsInert) {
    const std::string text = "nodes 3\nawait leader within 2s\npause follower for 300ms\nwait 1s\n";
    EXPECT_EQ(play(text).verdict, Verdict::passed);
    RunOptions inert;
    inert.inert = {FaultKind::pause};
    EXPECT_EQ(play(text, inert).verdict, Verdict::vacuous);
}

// A leader that is cut off answers a read from its own store, which is out of date.
const std::string stale_read =
    "nodes 5\nclients 2\nraft reads local check-quorum off\n"
    "await leader as old within 2s\nc1 put x 1 via old -> ok\nisolate old\n"
    "await leader among all except old as new within 2s\nc2 put x 2 via new -> ok\n"
    "c1 get x via old -> 1\n";

TEST(Run, NotLinearizableWhenAStaleReadIsServed) {
    const RunResult result = play(stale_read);
    EXPECT_EQ(result.verdict, Verdict::not_linearizable) << complaint(result);
    EXPECT_TRUE(complaint(result).contains("get of x")) << complaint(result);
    // The old leader still believes that it leads.
    EXPECT_TRUE(complaint(result).contains("[c1's get of x: index 2, served by n"))
        << complaint(result);
    EXPECT_TRUE(complaint(result).contains(
        ", which believed it was leader of term 1; c2's put of \"2\" to x: index 4 of term "
        "2, served by n"))
        << complaint(result);
}

// The same value is written twice, so the checker must search for the write that was read.
TEST(Run, UndecidedWhenTheSearchBudgetRunsOut) {
    RunOptions options;
    options.budget.steps = 1;
    std::string text = stale_read;
    const std::string put = "c1 put x 1 via old -> ok\n";
    text.insert(text.find(put), put);
    EXPECT_EQ(play(text).verdict, Verdict::not_linearizable);
    const RunResult result = play(text, options);
    EXPECT_EQ(result.findings.at(0).name(), "read_covers_writes");  // that needs no search
    EXPECT_EQ(result.findings.back().verdict, Verdict::undecided) << complaint(result);
}

// The read is stale, but the newer write has the same value, so no client can notice.
TEST(Run, WarnsOfAnUnobservedViolationAndFailsIfStrict) {
    std::string text = stale_read;
    const std::string put = "c2 put x 2 via new";
    text.replace(text.find(put), put.size(), "c2 put x 1 via new");
    EXPECT_EQ(play(text).findings.at(0).name(), "read_covers_writes");
    RunOptions knowing;
    knowing.known = {"read_covers_writes"};
    const RunResult result = play(text, knowing);
    EXPECT_EQ(result.verdict, Verdict::passed) << complaint(result);
    ASSERT_EQ(result.warnings.size(), 1u);
    EXPECT_TRUE(result.warnings[0].text.contains("no client noticed: c1's get of x"))
        << result.warnings[0].text;
    RunOptions options;
    options.strict = true;
    const RunResult strict = play(text, options);
    EXPECT_EQ(strict.verdict, Verdict::safety);
    EXPECT_EQ(strict.findings.front().name(), "unobserved_violation");
}

TEST(Run, UndecidedWhenTooManyMessagesAreInFlight) {
    const RunResult result = play(
        "nodes 63\nraft election 2ms..4ms heartbeat 1ms\nhold any from all to all\nwait 500s\n");
    EXPECT_EQ(result.verdict, Verdict::undecided) << complaint(result);
    EXPECT_EQ(result.findings.front().name(), "flood");
}

TEST(Run, UndecidedWhenTimeDoesNotAdvance) {
    const RunResult result = play(
        "nodes 3\nnetwork latency 0ms\ndisk sync 0ms\n"
        "load c1 get 100% on 1 keys every 0ms for 300ms\nwait 1s\n");
    EXPECT_EQ(result.verdict, Verdict::undecided) << complaint(result);
    EXPECT_EQ(result.findings.front().name(), "time");
}

TEST(Run, UndecidedWhenItHasTooManyEvents) {
    RunOptions options;
    options.max_events = 1'000;
    const RunResult result = play("nodes 3\nwait 500s\n", options);
    EXPECT_EQ(result.verdict, Verdict::undecided) << complaint(result);
    EXPECT_EQ(result.findings.front().name(), "events");
    EXPECT_GE(result.figures.records, 1'000U);
    EXPECT_LT(result.figures.records, 1'100U);
    EXPECT_TRUE(complaint(result).contains("--max-events")) << complaint(result);
}

TEST(Run, AViolationCountsEvenIfTheEventsRunOut) {
    const std::string text = stale_read + "wait 500s\n";
    RunOptions options;
    options.max_events = 10'000;
    const RunResult result = play(text, options);
    EXPECT_EQ(result.verdict, Verdict::not_linearizable) << complaint(result);
    EXPECT_EQ(result.findings.back().name(), "events");
}

TEST(Run, VacuousWhenChaosIsInert) {
    const std::string text =
        "nodes 3\nchaos for 10s\n    pause 1 nodes every 200ms for 50ms..100ms\n";
    EXPECT_EQ(play(text).verdict, Verdict::passed);
    RunOptions inert;
    inert.inert = {FaultKind::pause};
    EXPECT_EQ(play(text, inert).verdict, Verdict::vacuous);
}

TEST(Run, InterruptedWhenAskedToStop) {
    RunOptions options;
    options.is_interrupted = [] { return true; };
    const RunResult result = play("nodes 3\nwait 500s\n", options);
    EXPECT_EQ(result.verdict, Verdict::interrupted);
}

TEST(Run, AMustIsComparedWithTheFirstViolation) {
    const Scenario scenario = scenario_of(
        "nodes 3\nraft pre-vote off check-quorum off\ndisk sync 5ms..40ms crash losing\n"
        "mutation vote_before_persist\nmust violate persisted_before_sent within 10 seeds\n"
        "await leader within 5s\n");
    const RunResult result = run(scenario, {});
    EXPECT_EQ(result.verdict, Verdict::safety);
    EXPECT_EQ(judge_must(scenario, result), MustResult::expected);
    Scenario property = scenario;
    property.setup.must->property = "election_safety";
    EXPECT_EQ(judge_must(property, result), MustResult::inconclusive);  // only rules were violated
    property.setup.must->property = "quorum_recount";
    EXPECT_EQ(judge_must(property, result), MustResult::unexpected);  // another rule came first
    property.setup.must->alternatives = {"log_matching", "persisted_before_sent"};
    EXPECT_EQ(judge_must(property, result), MustResult::inconclusive);  // an alternative came first

    RunResult stuck;
    stuck.findings.emplace_back().verdict = Verdict::liveness;
    EXPECT_EQ(judge_must(property, stuck), MustResult::unexpected);
    property.setup.must->alternatives = {"liveness"};
    EXPECT_EQ(judge_must(property, stuck), MustResult::inconclusive);
}

}  // namespace
}  // namespace whitewater::scenarios::verdict_test
