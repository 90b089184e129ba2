// Whole runs with time limits, answers of replies, rates, and servers that forget their disks.
#include <fmt/format.h>

#include "kv/cluster/observers/offline.hpp"
#include "scenarios/language/lint/warnings.hpp"
#include "scenarios/run/observers/forgetful_starts.hpp"
#include "scenarios/verdict/exemption.hpp"
#include "scenarios/verdict/void_checks.hpp"
#include "tests/scenarios/explain/explained_run.hpp"
#include "tests/scenarios/run/play.hpp"

namespace whitewater::scenarios::world_words_test {
namespace {

void expect_complaint_with(const RunResult& result, const std::string& words) {
    EXPECT_TRUE(complaint(result).contains(words)) << complaint(result);
}

TEST(NetworkRates, FireOnlyIfTheyHadAnEffect) {
    for (const auto& [rate, word] : {std::pair{"loss 10%", "loss"},
                                     {"duplicate 10%", "duplication"},
                                     {"latency 1ms..90ms reorder 50%", "reorder"},
                                     {"latency 1ms", "latency"}}) {
        const std::string steps = fmt::format("\nwait 3s\nexpect fired {}\n", word);
        EXPECT_EQ(complaint(play("network " + (rate + steps))), "");
        EXPECT_EQ(play("network latency 0s reorder 50%" + steps).verdict, Verdict::expectation);
    }
}

TEST(OwnElection, ChangesTheTimeoutOfOnlyThatServer) {
    const std::string start = "nodes 3\nraft election 1s..2s own-election n3 ";
    EXPECT_EQ(complaint(play(start + "150ms..300ms\nawait n3 is leader within 400ms\n"
                                     "crash n3\nnever leader for 900ms\nawait leader within 5s\n")),
              "");
    EXPECT_EQ(complaint(play(start + "20s..21s\ncrash n1\ndrop request_vote from n2 to n3\n"
                                     "never leader for 19s\nawait n3 is leader within 3s\n")),
              "");
}

TEST(OwnElection, GetsAWarningIfItIsShorterThanAHeartbeat) {
    const auto warnings = [](const std::string& timeout) {
        return warnings_about(parse("raft own-election n3 " + timeout + "\nwait 1s\n", "").value());
    };
    EXPECT_EQ(warnings("20ms..40ms").size(), 1U);
    EXPECT_EQ(warnings("1s..2s").size(), 0U);
}

TEST(OwnElection, NamesAServerThatExists) {
    for (const auto& [line, error] :
         {std::pair{"raft own-election n4 1s..2s\nnodes 3", "there is no n4"},
          {"raft own-election c1 1s..2s", "expected a server"},
          {"raft own-election 1s..2s", "expected a server"},
          {"raft own-election n1 0s..2s", "longer than 0s"}}) {
        const Result<Scenario> scenario = parse(line + std::string("\nwait 1s\n"), "test");
        ASSERT_FALSE(scenario) << line;
        EXPECT_TRUE(scenario.errors().front().message.contains(error)) << line;
    }
}

TEST(TimeLimit, IncludesItsLastMicrosecond) {
    const std::string start = "nodes 1\nnetwork latency 5ms\nwait 1s\nc1 get x -> none within ";
    EXPECT_EQ(complaint(play(start + "10ms\n")), "");
    const RunResult late = play(start + "9999us\n");
    ASSERT_EQ(late.verdict, Verdict::liveness);
    EXPECT_EQ(late.findings.front().at.us, 1'009'999);
}

TEST(JointCondition, HoldsOnlyDuringTheChange) {
    EXPECT_EQ(
        complaint(play("nodes 3\nelect n1\nnever n1 is in joint configuration for 200ms\n"
                       "members n1 learners n2\nawait n1 is in joint configuration within 1s\n"
                       "await members = n1 within 1s\nawait n2 is learner within 1s\n"
                       "never n1 is in joint configuration for 200ms\n")),
        "");
    expect_complaint_with(play("members n1 n2 learners n2\n"), "both as voter and as learner");
}

TEST(JointChanges, OfChaosCanDemote) {
    EXPECT_EQ(complaint(play("chaos for 5s\n  members any learners n1 every 300ms\n"
                             "await n1 is learner within 5s\n")),
              "");
}

TEST(ReplyAnswers, SelectInStepsChaosAndCounts) {
    for (const std::string fault :
         {"drop append_entries_reply rejected from all to all\n",
          "chaos for 2s\n  drop append_entries_reply rejected every 10ms for 20ms\n"})
        EXPECT_EQ(complaint(play(
                      "nodes 3\nelect n1\nawait converged within 1s\nlet t = now\n" + fault +
                      "c1 put x 1 -> ok within 100ms\n"
                      "expect messages append_entries_reply rejected = 0 since t\n"
                      "drop append_entries from n1 to n2 for 30ms\nc1 put x 2 -> ok\n"
                      "let u = now\nnever log of n2 holds 2 for 200ms\n"
                      "expect messages append_entries_reply rejected > 1 since u\n"
                      "expect messages append_entries_reply accepted from n2 to n1 = 0 since u\n"
                      "expect messages reply accepted = 2 since t\n")),
                  "");
}

TEST(FollowerReads, NeedTheSetting) {
    const std::string steps = "elect n1\nc1 put x 1 -> ok\nc1 get x via n2 -> ";
    EXPECT_EQ(complaint(play(steps + "refused\n")), "");
    EXPECT_EQ(complaint(play("raft follower-reads on audit on\n" + steps + "1\n")), "");
}

// Under a lease, no round of messages brings the commit index.
TEST(FollowerReads, WaitForNoHeartbeat) {
    EXPECT_EQ(
        complaint(play("raft follower-reads on reads lease election 1s..2s heartbeat 300ms\n"
                       "elect n1\nwait 1s\nc1 put x 1 -> ok\nc1 get x via n2 -> 1 within 30ms\n")),
        "");
}

// Both reads have the same ID, because n2 counts from 1 again.
TEST(FollowerReads, IgnoreAnAnswerForAnEarlierLife) {
    EXPECT_EQ(
        complaint(play("nodes 3\nclients 2\nclient attempt 5s\nraft follower-reads on\nelect n1\n"
                       "c1 put x 1 -> ok\nhold read_index_reply from n1 to n2\nc2 get x via n2\n"
                       "wait 50ms\ncrash n2\nrestart n2\nawait converged within 1s\n"
                       "drop append_entries from n1 to n2 for 80ms\nc1 put x 2 -> ok\n"
                       "c1 get x via n2 as read\nwait 30ms\nrelease\nawait read -> 2 within 1s\n")),
        "");
}

TEST(ForgetfulStarts, LoseAWriteAndAreNamedAsTheCause) {
    for (const auto& [fault, cause] :
         {std::pair{"wipe", "with an empty disk"}, {"restore", "with its disk of"}}) {
        const TracedRun run(
            fmt::format("nodes 3\nelect n1\nawait converged within 1s\nbackup n2\nisolate n3\n"
                        "c1 put x 1 -> ok\n{} n2\ncrash n1\nrestart n2\nheal\nc1 get x -> 1\n",
                        fault));
        ASSERT_EQ(run.result.verdict, Verdict::safety);
        EXPECT_EQ(run.result.findings.front().name(), "durability");
        expect_complaint_with(run.result, cause);
        for (const Finding& finding : run.result.findings)
            EXPECT_EQ(finding.gravity, raft::Gravity::harm) << finding.id;
        EXPECT_EQ(kv::judge_offline(run.trace).findings.verdict()->id,
                  run.result.findings.front().id);
    }
}

TEST(ForgetfulStarts, DoNoHarmIfTheBackupsAreCurrent) {
    const TracedRun run(
        "nodes 3\nc1 put x 1 -> ok\nwait 1s\nsnapshot all\nwait 1s\nbackup all\nwipe all\n"
        "restore all\nrestart all\nc1 get x -> 1\n");
    EXPECT_EQ(complaint(run.result), "");
    EXPECT_EQ(find_exemption(run.result.exemptions, scenarios::ExemptionKind::lost_disks), nullptr);
    EXPECT_FALSE(scenarios::void_exemption(run.trace));
    EXPECT_TRUE(has_forgetful_start(run.result));
}

TEST(ForgetfulStarts, HappenOnlyOnRequest) {
    EXPECT_FALSE(has_forgetful_start(play("wipe n1\nrestart n1 just in case\nwait 1s\n")));
    expect_complaint_with(play("wipe all\nrestart all\n"), "only a step that names it");
    expect_complaint_with(play("restore n1\n"), "has no backup");
}

TEST(WordsOfTheWorld, CanBeNames) {
    for (const char* name : {"garbling", "sector", "backup", "restore", "read_index", "rejected",
                             "in", "joint", "apply"})
        EXPECT_TRUE(parse(
            fmt::format("let {0} = n1\ndisk {0} full\ncrash n2 {0}\nexpect {0} is down\n", name),
            ""))
            << name;
}

TEST(WordsOfTheWorld, AreRefusedWhereTheyMeanNothing) {
    for (const char* text :
         {"disk sector 1KiB\nwait 1s\n", "c1 get x within 1s\n", "members learners n1\n",
          "drop append_entries rejected from n1 to n2\n",
          "chaos for 1s\n  restore n1 every 10ms\n"})
        EXPECT_FALSE(parse(text, "")) << text;
}

}  // namespace
}  // namespace whitewater::scenarios::world_words_test
