// Loads and checks that had nothing to work with: the run is vacuous and says why.
#include <gtest/gtest.h>

#include "tests/scenarios/run/play.hpp"

namespace whitewater::scenarios::vacuity_test {
namespace {

// Checks that the run is vacuous and that its first sentence contains `part`.
void expect_vacuous(const std::string& text, const std::string& part) {
    const RunResult result = play(text);
    EXPECT_EQ(result.verdict, Verdict::vacuous) << text << complaint(result);
    EXPECT_TRUE(complaint(result).contains(part)) << text << complaint(result);
}
void expect_passed(const std::string& text) {
    const RunResult result = play(text);
    EXPECT_EQ(result.verdict, Verdict::passed) << text << complaint(result);
}

const std::string isolated_load =
    "nodes 3\nisolate all\nload c1 put 100% on 1 keys every 1ms..5ms for 8s";
const std::string end_of_load = "\nawait load done within 20s\nheal\n";

TEST(Vacuity, ALoadWithoutASingleAnswerAchievesNothing) {
    expect_vacuous(isolated_load + end_of_load, "there was no leader");
    expect_passed(isolated_load + " just in case" + end_of_load);
}

TEST(Vacuity, ALoadIsFineOnceOneOfItsOperationsWasAnswered) {
    expect_passed(
        "nodes 3\nisolate all\nload c1 get 100% on 1 keys every 1ms..5ms for 8s\nwait 6s\nheal\n"
        "await load done within 20s\n");
}

TEST(Vacuity, ALoadThatIssuesNothingSaysSo) {
    expect_vacuous("nodes 3\nload c1 get 100% on 1 keys every 5s for 1s\nwait 2s\n",
                   "no operation was due");
}

TEST(Vacuity, NeverLooksAtServersThatAreDown) {
    const std::string down = "nodes 3\nawait converged within 5s\ncrash n3\n";
    for (const std::string check : {"leader among n3", "n3 is leader", "n3 is candidate",
                                    "store of n3 holds x = 1", "store of n3 lacks x"})
        expect_vacuous(down + "c1 put x 1 -> ok\nnever " + check + " for 1s\n", "n3 was down");
    expect_vacuous(down + "never term of learners > 9 for 1s\n", "there was no learner");
    expect_passed(down + "always n3 is down for 1s\n");
}

TEST(Vacuity, NeverIsFineOnceItHadSomethingToLookAt) {
    expect_passed(
        "nodes 3\nawait converged within 5s\ncrash n3\nnever term of n3 > 99\n"
        "never leader among n3\nwait 100ms\nisolate n3\nrestart n3\nwait 1s\n");
}

TEST(Vacuity, NothingIsDoneIfNoLoadHasStarted) {
    expect_vacuous("nodes 3\nawait load done within 1s\n", "no load had started");
    expect_vacuous("nodes 3\nexpect load done\n", "no load had started");
    expect_vacuous("nodes 3\nalways load done for 1s\n", "no load had started");
    EXPECT_EQ(play("nodes 3\nstop load\nwait 1s\n").warnings.size(), 1U);
}

TEST(Vacuity, MessagesAreNotCountedBeforeTheirTime) {
    expect_vacuous("wait 1s\nalways messages any = 0 since 100s for 1s\n", "counts from 100.000s");
    expect_passed("wait 1s\nalways messages request = 0 since 1500ms for 1s\n");
}

TEST(Vacuity, AHugeTermDoesNotWrapAround) {
    const RunResult result = play(
        "await converged within 5s\nlet t = term of leader\n"
        "expect term of leader > t + 18446744073709551615\n");
    EXPECT_EQ(result.verdict, Verdict::expectation);
}

TEST(Vacuity, AClauseOfChaosMustHaveATurn) {
    const std::string chaos = "nodes 3\nchaos for 2s\n    crash 1 nodes every 2s..9s for 100ms";
    expect_vacuous(chaos + "\n", "the chaos ends before its first turn");
    expect_passed(chaos + " just in case\n");
}

// Runs that differ only in times have the same signature.
TEST(Vacuity, SignaturesContainNoTimes) {
    const std::string check = "crash n3\nnever leader among n3 for 1s\n";
    const RunResult early = play("nodes 3\nawait converged within 5s\n" + check);
    const RunResult late = play("nodes 3\nawait converged within 5s\nwait 2s\n" + check);
    ASSERT_EQ(early.verdict, Verdict::vacuous);
    EXPECT_NE(complaint(early), complaint(late));
    EXPECT_EQ(early.findings.front().aliases.signature, late.findings.front().aliases.signature);
}

TEST(Vacuity, AProfileOfChaosMustHaveATurn) {
    expect_vacuous("nodes 3\nchaos calm for 4s\n", "the chaos ends before its first turn");
    expect_passed("nodes 3\nchaos calm for 6s\n");
}

TEST(Vacuity, NeverLeaderNeedsARunningNode) {
    const std::string checks = "await converged within 5s\ncrash all\nnever leader for 1s\n";
    expect_vacuous("nodes 3\n" + checks, "every node was down");
}

// The step after `never` must not give it something to look at.
TEST(Vacuity, ACheckForAWhileEndsBeforeTheNextStep) {
    const std::string start = "nodes 3\nawait converged within 5s\n";
    expect_passed(start + "always leaders = 1 for 1s\ncrash leader\n");
    expect_passed(start + "never n1 is down for 1s\ncrash n1\n");
    expect_vacuous(start + "crash n1\nnever leader among n1 for 1s\nrestart n1\n", "n1 was down");
}

TEST(Vacuity, SomeOperationMustGetAnAnswer) {
    const std::string lost = "nodes 3\nclients 2\nisolate all\nc1 put x 1\nc2 get x\nwait 9s\n";
    expect_vacuous(lost, "no operation of the scenario got an answer");
    expect_passed(lost + "heal\nc1 put x 2\nwait 1s\n");
    expect_passed("nodes 3\nisolate all\nc1 put x 1 -> refused or timeout\n");
    expect_passed("nodes 3\nisolate all\nc1 put x 1\nnever committed 1 for 6s\n");
}

TEST(Vacuity, SomeOperationOfALoadMustSucceed) {
    expect_vacuous("nodes 3\nload c1 cas 100% on 1 keys every 5ms for 2s\n", "all failed");
}

TEST(Vacuity, FaultsThatChangeNothingHaveNoEffect) {
    for (const char* fault : {"isolate n1 from n1", "slow n1 -> n2 by 0s", "clock n1 +0s"})
        expect_vacuous(std::string("nodes 3\nwait 1s\n") + fault + "\n", "it changes nothing");
}

// Two followers exchange no message, and n2 hears nothing for a microsecond.
const std::string settled = "nodes 3\nelect n1\nawait converged within 5s\nwait 10ms\n";
const char* const faults_that_meet_nothing[] = {"cut n2 <-> n3 for 500ms",
                                                "slow n2 -> n3 by 1s for 500ms",
                                                "partition n1 n2 | n3 for 1us",
                                                "isolate n2 for 1us",
                                                "bridge n1 for 500ms",
                                                "pause n2 for 1us",
                                                "apply n2 slow by 1s for 500ms",
                                                "clock n2 drift 0%",
                                                "clock n2 mends"};

TEST(IdleFault, IsAWarningWithItsLineAndIsNotListed) {
    for (const std::string fault : faults_that_meet_nothing) {
        const RunResult result = play(settled + fault + "\nwait 1s\n");
        EXPECT_EQ(result.verdict, Verdict::passed) << fault << complaint(result);
        ASSERT_EQ(result.warnings.size(), 1U) << fault;
        EXPECT_TRUE(
            result.warnings[0].text.starts_with("line 5: '" + fault + "' never took effect: "))
            << result.warnings[0].text;
        EXPECT_TRUE(result.figures.faults.empty()) << fault;
    }
}

TEST(IdleFault, IsNotListedBecauseOfTheStepThatEndsIt) {
    for (const std::string steps : {"pause n2\nresume n2", "clock n2 drift 5%\nclock n2 mends",
                                    "apply n2 slow by 5ms\napply n2 mends"}) {
        const RunResult result = play(settled + steps + "\nwait 1s\n");
        EXPECT_EQ(result.verdict, Verdict::passed) << steps << complaint(result);
        EXPECT_TRUE(result.figures.faults.empty()) << steps;
    }
}

TEST(IdleFault, IsVacuousOnRequest) {
    RunOptions options;
    options.fail_idle = true;
    for (const std::string fault : faults_that_meet_nothing) {
        EXPECT_EQ(play(settled + fault + "\nwait 1s\n", options).verdict, Verdict::vacuous)
            << fault;
        EXPECT_EQ(play(settled + fault + " just in case\nwait 1s\n", options).verdict,
                  Verdict::passed)
            << fault;
    }
}

TEST(IdleFault, IsVacuousIfItSelectsWhatItWantsToHit) {
    for (const std::string fault : {"drop any from n2 to n3 for 500ms", "disk n2 full for 1ms",
                                    "crash n2 before sync #99", "disk n2 slow by 1s for 1ms"})
        expect_vacuous(settled + fault + "\nwait 1s\n", "never took effect");
}

TEST(IdleFault, OfChaosIsAWarningOnceItWasInjected) {
    const RunResult result =
        play(settled + "chaos for 1s\n    drop any from n2 to n3 every 10ms for 5ms\n");
    EXPECT_EQ(result.verdict, Verdict::passed) << complaint(result);
    ASSERT_EQ(result.warnings.size(), 1U);
    EXPECT_TRUE(result.warnings[0].text.starts_with("line 6: the chaos clause 'drop any"));
}

TEST(Vacuity, ARunWithoutEventsIsEmpty) {
    expect_vacuous("nodes 3\nliveness off\nexpect leaders = 0\n", "before anything happened");
    expect_passed("nodes 3\nliveness off\nwait 1s\n");
}

}  // namespace
}  // namespace whitewater::scenarios::vacuity_test
