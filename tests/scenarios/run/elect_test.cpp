// The step `elect`: any node can be made the leader, and nothing else changes.
#include <fmt/format.h>
#include <gtest/gtest.h>

#include "kv/store/trace_schema.hpp"
#include "tests/scenarios/run/play.hpp"

namespace whitewater::scenarios::elect_test {
namespace {

constexpr std::uint64_t seeds = 30;

RunResult play_seed(const std::string& text, std::uint64_t seed) {
    RunOptions options;
    options.seed = seed;
    return play(text, options);
}

void expect_passes(const std::string& text) {
    for (std::uint64_t seed = 1; seed <= seeds; ++seed) {
        const RunResult result = play_seed(text, seed);
        ASSERT_EQ(result.verdict, Verdict::passed)
            << "seed " << seed << ": " << complaint(result) << "\n"
            << text;
    }
}

TEST(Elect, MakesAnyNodeTheLeaderWithinAboutAnElectionTimeout) {
    for (const char* raft : {"", "raft pre-vote off\n", "raft check-quorum off\n",
                             "raft pre-vote off check-quorum off\n"})
        for (const char* nodes : {"nodes 3\n", "nodes 5\n"})
            expect_passes(
                fmt::format("{}{}"
                            "await converged within 5s\n"
                            "let next = follower\n"
                            "elect next within 650ms\n"
                            "expect next is leader\n"
                            "await converged within 1s\n"
                            "expect next is leader\n",
                            nodes, raft));
}

TEST(Elect, IsNotContentWithALeaderThatWasReplaced) {
    const RunResult stale = play_seed(
        "nodes 5\nraft check-quorum off\nawait converged within 5s\nlet old = leader\n"
        "isolate old\nawait leader among all except old within 5s\nelect old\n",
        1);
    EXPECT_EQ(stale.verdict, Verdict::liveness);
    EXPECT_TRUE(complaint(stale).contains("can reach no other node")) << complaint(stale);
}

TEST(Elect, WaitsUntilALeaderWhoseVoteIsNeededStepsDown) {
    expect_passes(
        "nodes 3\nawait converged within 5s\nlet next = follower\ncrash follower except next\n"
        "elect next within 1s\nexpect next is leader\n");
}

TEST(Elect, DecidesTheFirstElection) {
    for (const char* raft : {"", "raft pre-vote off check-quorum off\n"})
        expect_passes(
            fmt::format("nodes 5\n{}elect n4 within 100ms\nexpect term of n4 = 1\n"
                        "always n4 is leader for 1s\n",
                        raft));
}

TEST(Elect, AcceptsTheLeader) {
    expect_passes(
        "nodes 3\nawait leader as old within 5s\nelect leader within 1ms\n"
        "expect old is leader\n");
}

// Each node may lack what the leader before it has sent to some others.
TEST(Elect, ElectsOneNodeAfterAnotherWhileClientsWrite) {
    for (const char* setup : {"", "network loss 5% reorder 5%\n", "raft pre-vote off\n",
                              "raft pre-vote off check-quorum off\nnetwork loss 5%\n"})
        expect_passes(std::string(setup) +
                      "nodes 3\nclients 3\nelect n1\n"
                      "load c1 c2 c3 put 100% on 3 keys every 1ms..3ms for 2s\n"
                      "wait 300ms\nelect n2\nelect n3\nelect n1\n");
}

TEST(Elect, KeepsOtherFaultsAndEndsItsOwn) {
    const auto [scenario, trace, result] = TracedRun(
        "nodes 5\nclients 0\nawait converged within 5s\nisolate n5\nlet next = follower of leader "
        "except n5\n"
        "elect next\nalways n5 is follower for 1ms\nalways n5 is candidate for 1ms\n");
    // The last condition fails, so the run ends with the faults that the steps have left.
    ASSERT_EQ(result.verdict, Verdict::expectation) << complaint(result);
    std::vector<std::string> active;
    for (const sim::Trace::TextOf& text : trace.texts) {
        const sim::Record& record = trace.records[text.seq - 1];
        if (record.kind == sim::Kind::fault_on) active.emplace_back(text.text);
        if (record.kind == sim::Kind::fault_off) std::erase(active, text.text);
    }
    ASSERT_EQ(active.size(), 1U);
    EXPECT_TRUE(active.front().starts_with("cut n5")) << active.front();
}

TEST(Elect, CountsAsNoFault) {
    const RunResult result = play("nodes 3\nawait converged within 5s\nelect n1\nelect n2\n");
    EXPECT_EQ(result.verdict, Verdict::passed) << complaint(result);
    EXPECT_TRUE(result.figures.faults.empty());
}

// Returns the sentence of a run that must fail because `elect` did, without the faults in force.
std::string failure_of(const std::string& text) {
    const RunResult result = play(text);
    EXPECT_EQ(result.verdict, Verdict::liveness) << complaint(result);
    EXPECT_EQ(result.findings.front().name(), "elect");
    const std::string sentence = complaint(result);
    return sentence.substr(0, sentence.find(", with '"));
}

TEST(Elect, SaysWhyANodeCannotWin) {
    EXPECT_EQ(failure_of("nodes 3\ncrash n2\nelect n2 within 1s\n"),
              "'elect n2 within 1s' failed at 1.000s: n2 can't win: it is down");
    EXPECT_EQ(failure_of("nodes 3\npause n2\nelect n2 within 1s\n"),
              "'elect n2 within 1s' failed at 1.000s: n2 can't win: it is paused");
    EXPECT_EQ(failure_of("nodes 5\ncrash n1 n2\npartition n3 n4 | n5\nelect n3\n"),
              "'elect n3' failed at 3.000s: n3 can't win: it can reach only n4, but a majority is "
              "3 of 5 nodes");
    EXPECT_EQ(failure_of("nodes 3\nisolate n3\nelect n3\n"),
              "'elect n3' failed at 3.000s: n3 can't win: it can reach no other node, but a "
              "majority is 2 of 3 nodes");
    const std::string needs_leader =
        failure_of("nodes 2\nraft check-quorum off\nelect n1\nelect n2 within 1s\n");
    EXPECT_TRUE(
        needs_leader.contains("n2 can't win: it needs the vote of n1, which leads and only steps "
                              "down with 'check-quorum on'"))
        << needs_leader;
    EXPECT_EQ(failure_of("nodes 3\nlog n1 n2 terms 1 1 1 1 1\nlog n3 terms 1 1 1\nelect n3\n"),
              "'elect n3' failed at 3.000s: n3 can't win: its log ends at entry 3 (term 1), n1's "
              "and n2's at entry 5 (term 1)");
    EXPECT_EQ(failure_of("nodes 3\nlog n1 terms 1 2\nlog n2 terms 1\nelect n3\n"),
              "'elect n3' failed at 3.000s: n3 can't win: its log is empty, n1's ends at entry 2 "
              "(term 2), n2's ends at entry 1 (term 1)");
}

// As with etcd's raft, no refusal tells n1 that the others are hundreds of terms ahead.
TEST(Elect, ACandidateLearnsTermsThatNoReplyTellsIt) {
    for (RunOptions options; options.seed <= 10; ++options.seed) {
        const RunResult result = play(R"(nodes 3
raft pre-vote off check-quorum off
crash n1
isolate n2 for 60s
wait 60001ms
restart n1
drop request_vote_reply rejected from all to n1
elect n1
)",
                                      options);
        EXPECT_EQ(complaint(result), "") << options.seed;
    }
}

TEST(Elect, NeedsOneNode) {
    const RunResult result = play("nodes 3\nelect n1 n2\n");
    EXPECT_EQ(result.verdict, Verdict::expectation);
    EXPECT_EQ(complaint(result),
              "only one node can be elected, but 'elect n1 n2' names n1 and n2 at 0.000s");
}

TEST(Elect, IsTheCauseOfItsFaults) {
    const sim::Trace trace =
        TracedRun("nodes 3\nawait converged within 5s\nelect follower\n").trace;
    std::size_t faults = 0;
    for (const sim::Record& record : trace.records) {
        if (record.kind != sim::Kind::fault_on) continue;
        ++faults;
        const sim::Record& cause = trace.records[record.cause - 1];
        EXPECT_EQ(cause.kind, static_cast<sim::Kind>(kv::TraceKind::step));
    }
    EXPECT_GE(faults, 5U);
}

}  // namespace
}  // namespace whitewater::scenarios::elect_test
