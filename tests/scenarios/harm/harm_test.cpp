// The futures of a broken rule keep its past, and reach its harm.
#include <gtest/gtest.h>

#include <algorithm>
#include <string>

#include "scenarios/harm/past.hpp"
#include "scenarios/harm/search.hpp"
#include "scenarios/shrink/local_executor.hpp"

namespace whitewater::scenarios::harm_test {
namespace {

Scenario calm_run_with(const std::string& bug) {
    return parse("mutation " + bug + "\nelect n2\nc1 put x 1 -> ok\n", "calm").value();
}

LocalExecutor executor_that_knows(const std::string& word) {
    RunOptions options;
    options.known = {word};
    return LocalExecutor(options);
}

TEST(Futures, BreakTheSameRuleAtTheSameTime) {
    for (const char* bug : {"vote_before_persist", "ack_before_fsync"}) {
        const Scenario calm = calm_run_with(bug);
        const Finding hazard = run_here(calm, {}).findings.at(0);
        const std::optional<RunPrefix> past =
            prefix_up_to(calm, LocalExecutor().record(calm), hazard);
        ASSERT_TRUE(past);
        EXPECT_EQ(past->culprit, hazard.servers.at(0));
        EXPECT_EQ(run_here(past->scenario, {}).findings.at(0).at, hazard.at);
        for (std::uint64_t i = 0; i < 20; ++i) {
            const Scenario future = continuation_of(*past, Draws(Key(i)), {});
            const std::vector<Finding> all = run_here(future, {}).findings;
            EXPECT_TRUE(std::ranges::any_of(all, [&](const Finding& finding) {
                return finding.at == hazard.at && finding.sentence == hazard.sentence;
            })) << print(future);
        }
    }
}

TEST(HarmSearch, GetsFromAnEarlyAcknowledgementToALostWrite) {
    const Scenario calm = calm_run_with("ack_before_fsync");
    const Finding hazard = run_here(calm, {}).findings.at(0);
    ASSERT_EQ(hazard.gravity, raft::Gravity::hazard);
    LocalExecutor executor = executor_that_knows(hazard.id);
    const HarmSearchResult answer = search_harm({hazard.id, {calm}}, executor);
    ASSERT_TRUE(answer.harm);
    EXPECT_LT(answer.runs, 500U);
    Shrunk shrunk = shrink_harm(*answer.harm, hazard.id, executor);
    EXPECT_EQ(shrunk.finding.name(), "durability");
    EXPECT_LT(shrunk.scenario.steps.size(), answer.harm->scenario.steps.size());
    EXPECT_EQ(run_here(shrunk.scenario, {}).findings.at(0).gravity, raft::Gravity::harm);
    shrunk.scenario.setup.mutation.reset();
    EXPECT_NE(run_here(shrunk.scenario, {}).verdict, Verdict::safety);
}

TEST(HarmSearch, DoesNotBlameARuleForTheHarmOfAnotherBug) {
    LocalExecutor executor = executor_that_knows("exclusive_lease");
    const HarmSearchResult answer =
        search_harm({"exclusive_lease", {calm_run_with("vote_len_only")}, {}, 200}, executor);
    EXPECT_FALSE(answer.harm);
    EXPECT_EQ(answer.runs, 200U);
}

TEST(HarmSearch, DoesNotBlameALearnerForWhatItsLeaderLoses) {
    const Scenario both =
        parse(
            "nodes 1\nlearners 1\nmutation ack_before_fsync\nelect n1\nwait 100ms\n"
            "disk n1 n2 slow by 3s for 1s\nc1 put x 1 -> ok\nwait 1s\ncrash n1 n2 losing\nrestart "
            "n1\nwait 1s\n",
            "both")
            .value();
    const std::string word = "persisted_before_sent.acknowledgement";
    LocalExecutor executor = executor_that_knows(word);
    EXPECT_EQ(run_here(both, {}).findings.at(0).name(), "durability");
    EXPECT_FALSE(search_harm({word, {both}, {}, 1}, executor).harm);
}

TEST(HarmSearch, IsOnlyForRulesThatCanLeadToHarm) {
    EXPECT_TRUE(may_lead_to_harm("persisted_before_sent.vote"));
    for (const char* id :
         {"monotonic_commit.decreased", "durability.at_election", "recovery.no_leader"})
        EXPECT_FALSE(may_lead_to_harm(id)) << id;
}

}  // namespace
}  // namespace whitewater::scenarios::harm_test
