// Whole runs with failing disks, lost disks, and damaged messages.
#include <fmt/format.h>

#include <filesystem>

#include "kv/cluster/observers/offline.hpp"
#include "kv/store/trace_schema.hpp"
#include "scenarios/report/result/run_report.hpp"
#include "scenarios/verdict/exemption.hpp"
#include "scenarios/verdict/void_checks.hpp"
#include "tests/scenarios/explain/explained_run.hpp"
#include "tests/scenarios/run/play.hpp"
#include "tests/support/project_file.hpp"

namespace whitewater::scenarios::damage_test {
namespace {

std::string void_reason(const RunResult& result) {
    const Exemption* lost_disks = find_exemption(result.exemptions, ExemptionKind::lost_disks);
    return lost_disks == nullptr ? "" : lost_disks->reason;
}

const std::string two_writes = "c1 put x 1 -> ok\nwait 100ms\nc1 put x 2 -> ok\nwait 100ms\n";

TEST(DamagedMessages, ReachOurRaftWhichIgnoresEachOne) {
    const TracedRun run(
        "nodes 3\nliveness off\ndamage any from all to all\nnever leader for 20s\n");
    EXPECT_EQ(complaint(run.result), "");
    const auto delivered = run.count(sim::Kind::deliver, raft::MessageKind::pre_vote);
    EXPECT_GT(delivered, 300);
    EXPECT_EQ(run.count(kv::TraceKind::ignored, raft::DropReason::malformed), delivered);
}

TEST(DamagedMessages, OfClientsAreDroppedOnArrival) {
    const TracedRun run(
        "nodes 1\nwait 1s\ndamage request #1 from c1 to n1\n"
        "damage reply #1 from n1 to c1\nc1 append x a -> ok\nc1 get x -> a\n");
    EXPECT_EQ(complaint(run.result), "");
    EXPECT_EQ(run.count(sim::Kind::drop, raft::MessageKind::request), 1);
    EXPECT_EQ(run.count(sim::Kind::drop, raft::MessageKind::reply), 1);
}

TEST(DiskErrors, KeepAServerDownUntilTheLivenessPhase) {
    for (const char* fault :
         {"fails sync", "fails sync once", "fails write", "fails write once", "full"}) {
        const RunResult result =
            play(fmt::format("disk n1 {}\n{}always n1 is down for 1s\n", fault, two_writes));
        EXPECT_EQ(complaint(result), "") << fault;
        EXPECT_TRUE(result.figures.recovery.has_value()) << fault;
    }
}

TEST(DiskErrors, AreNamedWhenAStepFails) {
    const std::string said =
        complaint(play("disk n1 n2 full\ndisk n2 mends\nwipe n3\nexpect leader\n"));
    EXPECT_TRUE(said.contains("full' (line 1, since 0.000s) and 'wipe n3'")) << said;
}

TEST(SlowDisks, AreWaitedForInTheLivenessPhase) {
    EXPECT_EQ(complaint(play("nodes 1\ndisk n1 slow by 30s\nwait 1s\n")), "");
}

TEST(Rot, InTheLogIsAlwaysNoticed) {
    for (std::uint64_t seed = 1; seed <= 50; ++seed) {
        const TracedRun run(
            two_writes + "disk all rots log\ncrash all\nrestart all\nexpect all is down\n", seed);
        EXPECT_EQ(complaint(run.result), "") << seed;
    }
}

TEST(Rot, SparesTheLastRecordAndTheLastCopyOfTheVote) {
    for (const char* steps :
         {"disk n1 rots meta\ndisk all rots log\n", "disk n1 rots meta\ndisk all rots meta\n"}) {
        const RunResult result = play(fmt::format("nodes 1\nwait 1s\n{}", steps));
        EXPECT_EQ(result.verdict, Verdict::vacuous) << steps;
        EXPECT_TRUE(complaint(result).starts_with("'disk all rots")) << complaint(result);
    }
}

TEST(LostDisks, OfAMajorityMakeChecksVoid) {
    const TracedRun run("nodes 4\ndisk n2 rots log just in case\n" + two_writes +
                        "wipe n1\ndisk n1 n3 rots log\n");
    const std::string reason = "no majority has intact disks (wiped: n1; corrupt log: n3)";
    EXPECT_EQ(void_reason(run.result), reason);
    EXPECT_EQ(void_exemption(run.trace).value().reason, reason);
    EXPECT_FALSE(run.result.figures.recovery.has_value());
    EXPECT_TRUE(
        headline(run.scenario, run.result).starts_with("passed (durability and recovery void)"));
    EXPECT_TRUE(details(run.result).contains(reason));
    EXPECT_TRUE(to_json(run.scenario, run.result, "", nullptr)
                    .contains(R"({"check":"recovery","reason":")" + reason));
}

// Only n3 has the promotion. It needs the vote of n4, whose log is better. n1 needs that of n3.
TEST(LostDisks, LeaveChecksInForceIfTheRestNeedALearnerThatMissedItsPromotion) {
    const TracedRun run(
        "nodes 3\nlearners 1\nelect n3\nawait converged within 2s\nisolate n3\n"
        "promote n4 for 10ms\nwait 20ms\ndrop append_entries from n2 to n1\n"
        "elect n2\nwait 50ms\nwipe n2\n");
    EXPECT_EQ(complaint(run.result), "");
    EXPECT_EQ(void_reason(run.result), "");
    EXPECT_FALSE(void_exemption(run.trace));
    EXPECT_TRUE(run.result.figures.recovery.has_value());
}

// The message that takes the promotion from n4 is still on its way when the steps end.
TEST(LostDisks, LeaveChecksInForceIfALearnerForgetsItsPromotionInTheLivenessPhase) {
    const RunResult result = play(
        "nodes 3\nlearners 1\nelect n3\nawait converged within 2s\nisolate n3 from n1 n2\n"
        "promote n4 for 10ms\nwait 20ms\nisolate n3\n"
        "drop append_entries from n2 to n1 just in case\nelect n2\nwipe n2\n");
    EXPECT_EQ(complaint(result), "");
    EXPECT_TRUE(result.figures.recovery.has_value());
}

TEST(LostDisks, LeaveChecksInForceIfAPromotionCanBeCompleted) {
    const RunResult result =
        play("nodes 3\nlearners 1\nelect n1\n" + two_writes + "wipe n3\npromote n4\n");
    EXPECT_EQ(complaint(result), "");
    EXPECT_EQ(void_reason(result), "");
    EXPECT_TRUE(result.figures.recovery.has_value());
}

TEST(LostDisks, AreAMinorityUnderChaosAndNeverInTheCore) {
    for (std::uint32_t nodes = 1; nodes <= 7; ++nodes) {
        sim::Trace trace;
        NodeSet lost;
        RunOptions options;
        options.seed = nodes;
        options.trace = &trace;
        options.watch = [&](const kv::Cluster& run) { lost = run.world().lost_disks().all(); };
        const RunResult result =
            play(fmt::format("nodes {}\nliveness core\n{}chaos for 2s\n"
                             "  wipe 1..2 nodes every 100ms..300ms just in case\n"
                             "  disk 1..7 nodes rots log every 100ms..300ms just in case\n"
                             "  crash all every 500ms for 10ms\n",
                             nodes, two_writes),
                 options);
        EXPECT_EQ(complaint(result), "") << nodes;
        EXPECT_EQ(lost.size(), (nodes - 1) / 2);
        EXPECT_TRUE(result.figures.recovery.has_value()) << nodes;
        EXPECT_TRUE(kv::judge_offline(trace).findings.is_empty()) << nodes;
    }
}

TEST(LostDisks, AreNotRestartedByAccident) {
    EXPECT_TRUE(complaint(play("wipe all\nrestart all\n")).contains("n1 was wiped"));
}

TEST(LostDisks, AreTheOnlyExcuseForNotStarting) {
    const RunResult result =
        play("mutation failed_sync_ignored\nwait 1s\ndisk n1 fails sync once\n" + two_writes +
             "crash n1\n");
    ASSERT_EQ(result.verdict, Verdict::liveness);
    EXPECT_EQ(result.findings.front().aliases.signature,
              "recovery: a server refused its own files");
}

TEST(LostEntries, AreExplainedByTheFaultOfTheDisk) {
    for (const char* bug : {"failed_sync_ignored", "rotten_log_truncated"}) {
        const std::string text = explained(in_library(std::string("bug_demos/") + bug), 1).text();
        EXPECT_TRUE(text.contains("\"disk ")) << text;
    }
}

TEST(Library, ScenariosAboutDamageAreVacuousWithoutIt) {
    RunOptions options;
    options.inert = {FaultKind::disk, FaultKind::wipe, FaultKind::damage};
    std::vector<std::string> names{"network/damaged_messages_are_ignored.scenario",
                                   "chaos/failing_hardware.scenario"};
    for (const auto& entry :
         std::filesystem::directory_iterator(testing::project_file("scenarios/library/disk")))
        names.push_back("disk/" + entry.path().filename().string());
    for (const std::string& name : names) {
        const RunResult result =
            play(testing::read_project_file("scenarios/library/" + name), options);
        EXPECT_EQ(result.verdict, Verdict::vacuous) << name << ": " << complaint(result);
    }
}

}  // namespace
}  // namespace whitewater::scenarios::damage_test
