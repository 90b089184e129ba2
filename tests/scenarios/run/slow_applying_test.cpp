// Whole runs of our Raft with a slow state machine.
#include "tests/scenarios/run/play.hpp"

namespace whitewater::scenarios::slow_applying_test {
namespace {

RunResult play_after_a_write(const std::string& steps) {
    return play("nodes 3\nelect n1\nc1 put x 1 -> ok\n" + steps);
}

TEST(SlowStateMachine, DelaysTheAnswerOfItsLeaderByThatLong) {
    const std::string write = "apply n1 slow by 200ms\nc1 put x 2 -> ok within ";
    EXPECT_EQ(play_after_a_write(write + "200ms\n").verdict, Verdict::liveness);
    EXPECT_EQ(complaint(play_after_a_write(write + "230ms\nexpect fired apply\n")), "");
}

TEST(SlowStateMachine, DoesNotKeepFollowersFromCommitting) {
    EXPECT_EQ(complaint(play_after_a_write(
                  "apply n2 n3 slow by 5s\nrepeat 5 times\n  c1 put x 2 -> ok within 50ms\n")),
              "");
}

TEST(SlowStateMachine, EndsWithItsTimeOrItsOwnRepair) {
    const std::string write = "c1 put x 2 -> ok within 50ms\n";
    EXPECT_EQ(complaint(play_after_a_write("apply n1 slow by 5s for 1s\nwait 1s\n" + write)), "");
    EXPECT_EQ(complaint(play_after_a_write("apply n1 slow by 5s\napply n1 mends\n" + write)), "");
    EXPECT_EQ(
        play_after_a_write("apply n1 slow by 5s\ndisk n1 mends just in case\n" + write).verdict,
        Verdict::liveness);
}

TEST(SlowStateMachine, IsSafeWithSnapshotsCrashesAndClocksThatJump) {
    for (RunOptions options; options.seed <= 10; ++options.seed)
        EXPECT_EQ(complaint(play("raft snapshot-every 10 keep 0 audit on\n"
                                 "load c1 put 50% get 50% on 1 keys every 5ms for 6s\n"
                                 "chaos for 6s\n"
                                 "  apply 1..3 nodes slow by 5ms..400ms every 300ms for 500ms\n"
                                 "  crash 1 nodes every 1s for 400ms\n"
                                 "  clock offset -60s..60s every 2s\n"
                                 "wait 6s\n",
                                 options)),
                  "")
            << options.seed;
}

}  // namespace
}  // namespace whitewater::scenarios::slow_applying_test
