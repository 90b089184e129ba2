// Selectors at run time: which nodes they match, and how random choices are keyed.
#include <gtest/gtest.h>

#include <map>

#include "kv/store/trace_schema.hpp"
#include "tests/scenarios/run/play.hpp"

namespace whitewater::scenarios::selection_test {
namespace {

// Runs a scenario and returns the texts of the injected faults, in order.
std::vector<std::string> faults_of(const std::string& text, std::uint64_t seed = 1) {
    const auto [scenario, trace, result] = TracedRun(text, seed);
    EXPECT_EQ(result.verdict, Verdict::passed) << complaint(result);
    std::vector<std::string> faults;
    for (const sim::Trace::TextOf& words : trace.texts)
        if (trace.records[words.seq - 1].kind == sim::Kind::fault_on)
            faults.emplace_back(words.text);
    return faults;
}

TEST(Selection, EachWordForOneNodeMustMatch) {
    const RunResult result = play("nodes 3\ncrash n1 leader\n");
    EXPECT_EQ(result.verdict, Verdict::expectation);
    EXPECT_EQ(complaint(result), "no leader at 0.000s");
    EXPECT_EQ(faults_of("nodes 3\nwait 1s\ncrash n1 n2 followers except n2 n3\n").front(),
              "crash n1 any");
}

TEST(Selection, RestMatchesAllNodesThatTheLineDoesNotName) {
    EXPECT_EQ(faults_of("wait 1s\npartition n2 n4 | rest\nwait 1s\n").front(),
              "partition n2 n4 | n1 n3 n5");
    EXPECT_EQ(faults_of("wait 1s\npartition rest | n1\nwait 1s\n").front(),
              "partition n2 n3 n4 n5 | n1");
    EXPECT_EQ(faults_of("wait 1s\ncut n1 -> rest\nwait 1s\n").front(), "cut n1 -> n2 n3 n4 n5");
    EXPECT_EQ(faults_of("wait 1s\npause rest\nwait 1s\nresume all\n").front(),
              "pause n1 n2 n3 n4 n5");
}

TEST(Selection, ExceptRemovesNodes) {
    EXPECT_EQ(faults_of("wait 1s\ncrash all except n1 n2\nwait 1s\n").front(),
              "crash n3 n4 n5 any");
}

TEST(Selection, ExcludedNodesAreNeverChosenAtRandom) {
    for (std::uint64_t seed = 1; seed <= 20; ++seed) {
        const auto faults = faults_of(
            "await leader as old within 5s\nlet a = follower of old\n"
            "let b = follower of old except a\npause a\npause b\nwait 1s\nresume a b\n",
            seed);
        ASSERT_GE(faults.size(), 2U);
        EXPECT_NE(faults[0], faults[1]) << "seed " << seed;
    }
}

TEST(Selection, AMinorityWithANodeIncludesIt) {
    std::map<std::string, int> chosen;
    for (std::uint64_t seed = 1; seed <= 30; ++seed) {
        const auto faults = faults_of(
            "wait 1s\nlet few = minority with n3\npause few\nwait 1s\nresume few\n", seed);
        EXPECT_TRUE(faults.front().contains("n3")) << faults.front();
        EXPECT_EQ(faults.front().size(), std::string("pause n1 n3").size()) << faults.front();
        ++chosen[faults.front()];
    }
    EXPECT_GE(chosen.size(), 3U);  // the other node is random
}

TEST(Selection, ARandomChoiceDependsOnTheNameThatItDefines) {
    int differing = 0;
    for (std::uint64_t seed = 1; seed <= 10; ++seed) {
        const auto first =
            faults_of("wait 1s\nlet a = minority\npause a\nwait 1s\nresume a\n", seed);
        const auto moved = faults_of(
            "wait 1s\nlet b = majority\nclock n1 +1ms\nlet a = minority\npause a\nwait 1s\nresume "
            "a\n",
            seed);
        EXPECT_EQ(first[0], moved[1]) << "seed " << seed;
        const auto renamed =
            faults_of("wait 1s\nlet c = minority\npause c\nwait 1s\nresume c\n", seed);
        differing += first[0] != renamed[0] ? 1 : 0;
    }
    EXPECT_GE(differing, 3);
}

TEST(Selection, FollowersMatchesAllNodesButTheLeader) {
    const auto faults = faults_of(
        "await leader as old within 5s\nwait 1s\npause followers\nwait 1s\nresume all except "
        "old\n");
    EXPECT_EQ(faults.front().find("pause"), 0U);
    EXPECT_EQ(faults.front().size(), std::string("pause n1 n2 n3 n4").size());
}

TEST(Selection, ARangeMatchesAllNodesInBetween) {
    EXPECT_EQ(faults_of("wait 1s\npartition n2..n4 | rest\nwait 1s\n").front(),
              "partition n2 n3 n4 | n1 n5");
}

TEST(Selection, SomeOfASelectorAreChosenAtRandom) {
    std::map<std::string, int> chosen;
    for (std::uint64_t seed = 1; seed <= 30; ++seed) {
        const auto faults =
            faults_of("wait 1s\npause 2 of all except n1 n2 for 1s\nwait 2s\n", seed);
        ++chosen[faults.front()];
    }
    EXPECT_EQ(chosen.size(), 3U);
    // The other nodes include those that could have been chosen.
    const auto partition = faults_of("wait 1s\npartition one of n1 n2 | rest\nwait 1s\n").front();
    EXPECT_TRUE(partition == "partition n1 | n2 n3 n4 n5" ||
                partition == "partition n2 | n1 n3 n4 n5")
        << partition;
}

TEST(Selection, FailsIfThereAreTooFewToChooseFrom) {
    const RunResult result = play("nodes 3\nwait 1s\ncrash n1 n2\npause 2 of followers\n");
    EXPECT_EQ(result.verdict, Verdict::expectation);
    EXPECT_EQ(complaint(result),
              "no 2 of followers at 1.000s, with 'crash n1 n2' (line 3, since 1.000s) in force");
}

TEST(FaultsInForce, SayThatAHoldSparesEarlierMessages) {
    const RunResult result = play(
        "nodes 3\nnetwork latency 20ms\nelect n1\nawait converged within 5s\n"
        "c1 put door open via n1\nawait log of n1 holds open within 1s\n"
        "hold append_entries from n1 to n2\nwait 80ms\nexpect log of n2 lacks open\n");
    EXPECT_PRED_FORMAT2(::testing::IsSubstring, "it spares messages that were already sent",
                        complaint(result));
}

TEST(Conditions, SeeTheMembersThatOneServerUses) {
    const std::string start =
        "nodes 3\nspares 1\nelect n1\nisolate n3\nadd n4\nawait n4 is voter on n1 n2 within 5s\n";
    EXPECT_EQ(
        play(start + "expect members = n1..n3 on n3\nexpect any of n1 n4 is voter on n3\n").verdict,
        Verdict::passed);
    for (const char* wrong : {"expect n4 is voter on all\n", "expect members = n1..n4 on n3\n"})
        EXPECT_PRED_FORMAT2(::testing::IsSubstring, "n3 has the members",
                            complaint(play(start + wrong)));
}

TEST(Selection, ABridgeConnectsTwoHalves) {
    const auto faults = faults_of("wait 1s\nbridge n3\nwait 1s\n");
    ASSERT_EQ(faults.size(), 1U);
    // n3 is on both sides.
    const std::size_t bar = faults[0].find('|');
    ASSERT_NE(bar, std::string::npos) << faults[0];
    EXPECT_TRUE(faults[0].substr(0, bar).contains("n3")) << faults[0];
    EXPECT_TRUE(faults[0].substr(bar).contains("n3")) << faults[0];
}

TEST(Selection, ARestartOfRunningServersGetsAHint) {
    const std::string crashed = "nodes 3\nawait converged within 5s\ncrash leader\n";
    for (const std::string pause : {"", "wait 1s\n"})  // without a successor, and with one
        for (const std::string who :
             {"leader", "leader among all", "follower", "followers", "one of followers"}) {
            const std::string steps = pause + "restart " + who;
            const std::string said = complaint(play(crashed + steps));
            EXPECT_TRUE(said.contains("'let old = " + who + "' before the crash")) << said;
        }
    for (const char* step : {"restart all", "pause leader"}) {
        const std::string said = complaint(play(crashed + step));
        EXPECT_NE(said, "");
        EXPECT_FALSE(said.contains("let old")) << said;
    }
}

}  // namespace
}  // namespace whitewater::scenarios::selection_test
