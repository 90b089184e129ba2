// Steps with `ideally`: how they are read, printed, and shrunk, and that the steps go on after
// them.
#include <gtest/gtest.h>

#include "scenarios/shrink/draft.hpp"
#include "scenarios/shrink/plain_steps.hpp"
#include "tests/scenarios/run/play.hpp"

namespace whitewater::scenarios::qualities_test {
namespace {

const std::string led_by_n1 = "nodes 3\nelect n1\nawait converged within 5s\n";

// Runs a scenario as for a guest, which advice doesn't fail.
RunResult advise(const std::string& text) {
    RunOptions options;
    options.fail_on = raft::Gravity::hazard;
    return play(text, options);
}

TEST(Qualities, TheWordChangesNoRun) {
    EXPECT_EQ(play(led_by_n1 + "ideally c1 put x 1 -> ok\nideally elect follower\n").fingerprint,
              play(led_by_n1 + "c1 put x 1 -> ok\nelect follower\n").fingerprint);
}

TEST(Qualities, AMissHasTheSameFindingAndTheStepsGoOn) {
    const std::string before = "clients 2\n" + led_by_n1 + "crash n3\nc2 get y as read\n";
    for (const std::string step :
         {"expect n2 is leader\n", "await n2 is leader within 1s\n", "always n2 is leader\n",
          "never n1 is leader for 1s\n", "elect n3\n", "c1 put x 1 -> refused\n",
          "c1 put x 1 -> ok within 1us\n", "await read -> timeout within 1s\n"}) {
        SCOPED_TRACE(step);
        const Finding promise = advise(before + step).findings.at(0);
        const std::string steps = "ideally " + step + "c1 get z -> none\nexpect leaders = 2\n";
        const RunResult result = advise(before + steps);
        ASSERT_EQ(result.advice().size(), 1U);
        EXPECT_EQ(result.advice()[0].id, promise.id);
        EXPECT_EQ(result.advice()[0].verdict, promise.verdict);
        EXPECT_EQ(result.advice()[0].at, promise.at);
        EXPECT_TRUE(complaint(result).starts_with("'expect leaders = 2'")) << complaint(result);
    }
}

TEST(Qualities, AMissFailsOnlyWhereAdviceDoes) {
    const std::string text = led_by_n1 + "ideally expect n2 is leader\n";
    EXPECT_EQ(advise(text).verdict, Verdict::passed);
    EXPECT_EQ(play(text).verdict, Verdict::expectation);
}

TEST(Qualities, AViolatedWatchTakesItsTimeAndHidesNoOther) {
    const RunResult alone = advise("ideally never leader for 3s\nexpect leaders = 2\n");
    EXPECT_EQ(alone.findings.at(0).at, Time{} + seconds(3));
    const RunResult both = advise("ideally never leader\nalways leaders = 0 for 3s\n");
    EXPECT_EQ(both.findings.at(0).event, both.advice().at(0).event);
}

TEST(Qualities, EachStepIsReportedOnceEvenIfLenient) {
    const RunResult result = advise(
        "lenient on\nrepeat 3 times\n  ideally await leaders = 2 within 1s\n"
        "  ideally expect leaders = 2\n");
    EXPECT_EQ(result.verdict, Verdict::passed);
    EXPECT_EQ(result.advice().size(), 2U);
}

TEST(Qualities, ASelectorThatMatchesNobodyStillEndsTheSteps) {
    EXPECT_EQ(advise("ideally elect leader\n").findings.at(0).name(), "selector");
}

TEST(Qualities, AMisplacedWordGetsOneErrorWithAHint) {
    const std::pair<const char*, const char*> cases[] = {
        {"ideally", "can only come before"},
        {"ideally crash n1", "can only come before"},
        {"ideally nodes 3", "can only come before"},
        {"ideally ideally expect leader", "can only come before"},
        {"expect leader ideally", "can only come before"},
        {"c1 ideally put x 1 -> ok", "can only come before"},
        {"ideally chaos for 1s\n  crash 1 nodes every 1s for 1s", "can only come before"},
        {"chaos for 1s\n  ideally crash 1 nodes every 1s for 1s", "can only come before"},
        {"ideally await leader as boss within 1s\ncrash boss", "a second 'await'"},
        {"ideally c1 put x 1", "add an outcome"},
        {"ideally c1 put x 1 as first", "the step that checks it"},
        {"idealy expect leader", "did you mean 'ideally'"}};
    for (const auto& [text, hint] : cases) {
        const Result<Scenario> parsed = parse(text, "test");
        ASSERT_FALSE(parsed.has_value()) << text;
        EXPECT_EQ(parsed.errors().size(), 1U) << text;
        EXPECT_TRUE(parsed.errors()[0].message.contains(hint)) << to_text(parsed.errors()[0]);
    }
}

TEST(Qualities, TheWordCanStillBeAName) {
    EXPECT_EQ(play(led_by_n1 + "let ideally = n1\nideally expect ideally is leader\n").verdict,
              Verdict::passed);
}

TEST(Qualities, ThePrinterKeepsTheWordWhereItIsAllowed) {
    Scenario scenario = scenario_of("ideally await leader within 1s\n");
    EXPECT_EQ(print(scenario), "ideally    await leader               within 1s\n");
    scenario.steps[0].action = Wait{seconds(1)};
    label(scenario);
    EXPECT_EQ(print(scenario), "wait       1s\n");
}

TEST(Qualities, TheShrinkerKeepsTheWord) {
    const TracedRun run("ideally elect n1\nideally expect n2 is leader\n");
    EXPECT_EQ(print(scenario_of(draft_of(run.scenario))), print(run.scenario));
    const auto plain = plain_steps(run.scenario, run.trace, run.result.findings.at(0), Loads::kept);
    ASSERT_TRUE(plain);
    EXPECT_TRUE(plain->steps.front().is_quality);
    EXPECT_TRUE(plain->steps.back().is_quality);
}

}  // namespace
}  // namespace whitewater::scenarios::qualities_test
