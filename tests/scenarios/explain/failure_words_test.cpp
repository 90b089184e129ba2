// Every failed step says what it saw and which faults were in force.
#include "tests/scenarios/run/play.hpp"

namespace whitewater::scenarios::failure_words_test {
namespace {

// The scenario must fail with a sentence that contains `part`.
void expect_failure(const std::string& text, const std::string& part) {
    const RunResult result = play(text);
    EXPECT_NE(result.verdict, Verdict::passed) << text;
    EXPECT_TRUE(complaint(result).contains(part)) << text << complaint(result);
}

const std::string start =
    "nodes 3\nawait converged within 5s\nc1 put x 1 -> ok\nawait converged within 5s\n";

TEST(Failures, SayWhatAConditionSaw) {
    expect_failure(start + "expect leaders = 2\n", " believes that it leads: n1 ");
    expect_failure("nodes 3\nexpect leader\n", " because no running node believes that it leads: ");
    expect_failure(start + "expect messages append_entries <= 3 since 0s\n",
                   " such messages were sent: ");
    expect_failure(start + "expect messages timeout_now = 1 since 0s\n",
                   " because 0 such messages were sent: ");
    expect_failure(start + "expect term of all > 7\n", " because n1 n2 n3 have term 1: ");
    expect_failure(start + "expect store of all lacks x\n", " because n1 n2 n3 have x = 1: ");
    expect_failure(start + "c1 put x 2\nexpect store of n1 holds x = 2\n",
                   " because n1 has x = 1: ");
    expect_failure(start + "expect log of n1 n2 lacks 1\n", " because n1 n2 have it: ");
    expect_failure(start + "expect log of n1 terms 1 1 7\n", " because n1 has terms 1 1: ");
    expect_failure(start + "c1 put x 2\nexpect committed 2\n",
                   " because n1 n2 n3 have not committed it: ");
    expect_failure(start + "expect fired crash\n", " because 'crash' took effect 0 times: ");
    expect_failure(start + "c1 put x 2\nexpect c1 idle\n", " because c1 is still waiting");
    expect_failure(start + "load c1 put 100% on 1 keys every 5ms\nexpect load done\n",
                   " because 1 of 1 loads has not ended yet: ");
    expect_failure(start + "crash all\nexpect follower is follower\n",
                   " because there was no follower, with 'crash n1 n2 n3' ");
    expect_failure(start + "never leader for 1s\n", " believes that it leads: ");
    expect_failure(start + "isolate n1\nc1 put x 2 -> ok\nawait converged within 50ms\n",
                   " because n1 has ");
}

// Links keep the order of messages, so a delay has consequences even after `heal`.
TEST(Failures, NameADelayThatStillHoldsUpMessages) {
    expect_failure(start +
                       "let f = follower\ndelay append_entries #1 from leader to f by 2s\n"
                       "wait 100ms\nheal\nc1 put x 2\nawait store of f holds x = 2 within 500ms\n",
                   "later messages on these links wait, too");
}

TEST(Failures, NameTheFaultsThatChaosHasDrawn) {
    expect_failure(
        "nodes 2\nchaos for 9s\n    partition isolate n1 every 100ms for 5s\nwait 2s\n"
        "expect leader\n",
        "(chaos, since ");
}

TEST(Failures, SayWhatTheRunWaitedForAtTheLimit) {
    expect_failure("nodes 3\nlimit 1s\nwait 5s\n",
                   " because 'wait 5s' (line 3) lasts until 5.000s: ");
    expect_failure("nodes 3\nlimit 1s\ncrash n1 n2\nawait leader within 5s\n",
                   "(line 4) still waits because no running node believes that it leads, with ");
}

TEST(Failures, NameTheFaultsInForceWithTheirLines) {
    const std::string awaited = "await leader within 2s\n";
    // A partition replaces another one, but not an isolation.
    expect_failure(
        "nodes 3\nisolate n1\npartition n3 | rest\npartition n1 n2 | rest\n"
        "pause n2 for 3s\n" +
            awaited,
        ", with 'isolate n1' (line 2, since 0.000s), 'partition n1 n2 | rest' (line 4, "
        "since 0.000s) and 'pause n2 for 3s' (line 5, since 0.000s) in force: n1 ");
    expect_failure(
        "nodes 3\ncut n1 -> n2\nheal\ncrash n1\nwait 1s\nrestart n1\ncrash n2 n3\n" + awaited,
        " leads, with 'crash n2 n3' (line 7, since 1.000s) in force: ");
    expect_failure(
        "nodes 3\ncrash n1\nrestart n1\nclock n3 drift 2%\nclock n3 mends\ncrash n1 n2\n" + awaited,
        " leads, with 'crash n1 n2' (line 6, since 0.000s) in force: ");
    expect_failure("nodes 3\nisolate n1\nisolate n2\nisolate n3\nheal n2\n" + awaited,
                   " leads, with 'isolate n1' (line 2, since 0.000s) and 'isolate n3' (line 4, "
                   "since 0.000s) in force: ");
    expect_failure(
        "nodes 3\nhold any from all to all\nrelease\nhold any from all to all\n" + awaited,
        " leads, with 'hold any from all to all' (line 4, since 0.000s) in force: ");
    expect_failure(start + "crash n1 n2\nc1 put x 2 -> ok\n", " in force");
}

TEST(Failures, NameOnlyWhatRemainsOfAFault) {
    const std::string failing = "expect fired cut\n";
    expect_failure("nodes 3\nisolate n1 n2\nheal n1\n" + failing, ", with 'isolate n2' (line 2, ");
    expect_failure("nodes 3\ncrash n1 n2\nrestart n1\n" + failing, ", with 'crash n2' (line 2, ");
    expect_failure("nodes 3\nwipe n1\nwait 1s\n" + failing, ", with 'wipe n1' (line 2, ");
    const std::string once = "nodes 3\ndisk n1 fails sync once\nwait 1s\n";
    expect_failure(once + failing, ", with 'disk n1 fails sync once' (line 2, ");
    expect_failure(once + "restart n1\n" + failing, " took effect 0 times: ");
    expect_failure("nodes 3\nhold any from n1 to n2\nrelease any from n1 to n2\n" + failing,
                   " took effect 0 times: ");
}

TEST(Failures, SayThatADelayAlsoHoldsUpLaterMessages) {
    expect_failure("nodes 3\ndelay request_vote #1 from all to all by 9s\nawait leader within 2s\n",
                   "later messages on these links wait, too) in force: ");
}

}  // namespace
}  // namespace whitewater::scenarios::failure_words_test
