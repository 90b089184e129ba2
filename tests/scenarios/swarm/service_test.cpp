// Lenient steps, service under a lasting fault, and service by each voter.
#include <fmt/format.h>
#include <gtest/gtest.h>

#include <set>
#include <string>

#include "scenarios/shrink/local_executor.hpp"

namespace whitewater::scenarios::service_test {
namespace {

using Ids = std::set<std::string>;

// Returns the findings, advice, and exemptions of 30 seeds, as another Raft would get them.
Ids outcomes_of(const std::string& text) {
    Scenario scenario = parse(text, "test").value();
    RunOptions options;
    options.fail_on = raft::Gravity::hazard;
    Ids ids;
    for (scenario.setup.seed = 1; scenario.setup.seed <= 30; ++scenario.setup.seed) {
        const RunResult result = run_here(scenario, options);
        for (const Finding& finding : result.findings)
            ids.insert(finding.where.line == 0 ? finding.id : finding.name());
        for (const Finding& advice : result.advice()) ids.insert("advice " + advice.id);
        for (const Exemption& exemption : result.exemptions) ids.insert("exempt " + exemption.id);
    }
    return ids;
}

TEST(Lenient, SkipsAStepThatFailsAndSaysSo) {
    const std::string steps = "crash leader\nawait n1 is down within 1s\ncrash n2\nelect n2\n";
    EXPECT_EQ(outcomes_of(steps), Ids{"selector"});
    EXPECT_EQ(outcomes_of("lenient on\n" + steps + "expect n2 is down\n"),
              Ids{"exempt step.skipped"});
}

TEST(Lenient, StillChecksWhatMustHold) {
    EXPECT_EQ(outcomes_of("lenient on\nexpect n1 is down\n"), Ids{"expect"});
    EXPECT_EQ(outcomes_of("lenient on\nnever leader for 2s\n"), Ids{"never"});
    EXPECT_EQ(outcomes_of("lenient on\nlet t = term of leader\nwait 1s\nexpect term of all > t\n"),
              (Ids{"expect", "exempt step.skipped"}));
}

TEST(Lenient, ForgivesAMissingAnswerButNoWrongOne) {
    const std::string write = "lenient on\nc1 put x 1 -> ok\n";
    for (const char* wrong : {"c1 get x -> 2\n", "c1 get x -> none\n", "c1 cas x 2 3 -> ok\n",
                              "c1 get x as read\nawait read -> 2 within 1s\n"})
        EXPECT_EQ(outcomes_of(write + wrong), Ids{"outcome"}) << wrong;
    for (const char* missing : {"c1 get x via follower -> 1\n", "crash all\nc1 get x -> 1\n"})
        EXPECT_EQ(outcomes_of(write + missing), Ids{"exempt step.skipped"}) << missing;
}

TEST(Lenient, TakesNoLateAnswerForThatOfTheNextOperation) {
    EXPECT_EQ(outcomes_of("lenient on\nc1 put x 1 -> ok within 1ms\nc1 put x 2 -> ok\n"
                          "expect committed 2\n"),
              Ids{"exempt step.skipped"});
}

TEST(IdleRecovery, ShowsAStallThatTheFinalWriteWouldEnd) {
    const std::string steps =
        "nodes 3\nspares 1\nraft keep 0\nelect n1\nc1 put x 1 -> ok\nisolate n4\n"
        "add n4 as learner for 100ms\nwait 200ms\nsnapshot n1\nwait 1s\nheal\n";
    const std::string bug = "mutation empty_log_sends_nothing\n";
    EXPECT_EQ(outcomes_of(bug + steps), Ids{});
    EXPECT_EQ(outcomes_of("liveness idle\n" + steps), Ids{});
    EXPECT_EQ(outcomes_of("liveness idle\n" + bug + steps), Ids{"recovery.idle_stall"});
}

TEST(IdleRecovery, WaitsForAMemberThatIsStillToBeAdded) {
    const std::string steps =
        "nodes 3\nspares 1\nliveness idle\nelect n1\nc1 put x 1 -> ok\n"
        "await converged within 1s\nadd n4 as learner\n";
    RunOptions options;
    raft::Index log_of_n4_at_write;
    options.watch = [&](const kv::Cluster& cluster) {
        if (cluster.operations().history().size() == 1)
            log_of_n4_at_write = cluster.view(node(4)).last;
    };
    EXPECT_EQ(run(parse(steps, "test").value(), options).verdict, Verdict::passed);
    EXPECT_EQ(log_of_n4_at_write, raft::Index{3});
}

TEST(IdleRecovery, LeavesAStallThatWritesDontEndItsID) {
    const std::string steps =
        "nodes 3\nmutation pre_candidate_never_stands\nelect n1\nwait 1s\nisolate n2 for 500ms\n"
        "wait 700ms\nisolate n3 for 500ms\nwait 700ms\nwipe n1\n";
    EXPECT_EQ(outcomes_of("liveness idle\n" + steps), outcomes_of(steps));
    EXPECT_TRUE(outcomes_of(steps).contains("recovery.no_leader"));
}

TEST(Service, GoesOnUnderEachLastingFault) {
    for (const char* fault :
         {"cut-off", "one-way", "partial", "flapping", "stalled-disk", "each-voter"})
        EXPECT_EQ(outcomes_of(fmt::format("liveness {}\nwait 1s\n", fault)), Ids{}) << fault;
}

TEST(Service, IsOwedByEveryRaftIfTheOthersAreCutOff) {
    EXPECT_EQ(outcomes_of("raft pre-vote off check-quorum off\nliveness cut-off\nwait 1s\n"),
              Ids{});
}

TEST(Service, UnderBadLinksIsAdviceWithoutCheckQuorum) {
    for (const char* fault : {"one-way", "partial"})
        EXPECT_EQ(outcomes_of(
                      fmt::format("nodes 4\nraft check-quorum off\nliveness {}\nwait 1s\n", fault)),
                  Ids{"advice recovery.needs_check_quorum"})
            << fault;
}

TEST(Service, UnderBadLinksIsOwedWithPreVoteAndCheckQuorum) {
    EXPECT_EQ(outcomes_of("nodes 3\nmutation pre_candidate_never_stands\nliveness one-way\n"
                          "elect n1\nwait 1s\nisolate n2 for 400ms\nwait 1s\n"
                          "isolate n3 for 400ms\nwait 1s\n"),
              Ids{"recovery.outage_bad_links"});
}

TEST(Service, UnderAStalledDiskIsAdvice) {
    EXPECT_EQ(outcomes_of("mutation commit_needs_own_disk\nliveness stalled-disk\nwait 1s\n"),
              Ids{"advice recovery.outage_stalled_disk"});
}

TEST(Service, IsNotCheckedIfAMajorityNeedsEverybody) {
    EXPECT_EQ(outcomes_of("nodes 2\nliveness cut-off\nwait 1s\n"),
              Ids{"exempt recovery.lasting_fault"});
}

TEST(Service, ByEachVoterFindsOneThatNeverStands) {
    const std::string text =
        "nodes 3\nmutation pre_candidate_never_stands\nelect n1\nwait 1s\nisolate n2 for "
        "400ms\nwait 1s\n";
    EXPECT_EQ(outcomes_of(text), Ids{});
    EXPECT_EQ(outcomes_of("liveness each-voter\n" + text), Ids{"recovery.cannot_lead"});
}

TEST(Service, ByEachVoterFindsOneThatRefusesCommands) {
    const std::string text =
        "nodes 3\nmutation transfer_never_ends\nelect n1\nwait 1s\nisolate n1\nc1 put x 1 via n1\n"
        "wait 200ms\ntransfer leadership to n2 for 1ms\nwait 1s\n";
    EXPECT_EQ(outcomes_of(text), Ids{});
    EXPECT_EQ(outcomes_of("liveness each-voter\n" + text), Ids{"recovery.cannot_serve"});
}

}  // namespace
}  // namespace whitewater::scenarios::service_test
