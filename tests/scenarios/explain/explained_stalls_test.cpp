// Each stall has a cause from before its deadline, whichever step or check has noticed it.
#include <gtest/gtest.h>

#include "tests/scenarios/explain/explained_run.hpp"
#include "tests/scenarios/run/play.hpp"

namespace whitewater::scenarios::explained_stalls_test {
namespace {

using ::testing::IsSubstring;

// Returns the gist of a stall and what had changed, and checks the events that it cites.
std::string cause_of(const Scenario& scenario) {
    const ExplainedRun run = explained(scenario, 1);
    const explain::Explanation& told = run.explanation;
    const sim::TraceFinding& stall = run.trace.findings.at(0);
    EXPECT_EQ(stall.verdict, "liveness");
    EXPECT_EQ(told.refuted, std::vector<std::string>{});
    EXPECT_FALSE(told.is_decision) << "a step may be too short for any Raft: " << told.gist;
    EXPECT_TRUE(std::ranges::contains(told.evidence, told.cause));
    std::vector<sim::Seq> cited = told.evidence;
    for (const explain::Sentence& sentence : told.sentences) cited.append_range(sentence.events);
    EXPECT_LE(std::ranges::max(cited), stall.event) << run.text();
    return told.gist + " " + told.unusual;
}

void expect_cause(const Scenario& scenario, std::initializer_list<const char*> parts) {
    const std::string cause = cause_of(scenario);
    for (const char* part : parts) EXPECT_PRED_FORMAT2(IsSubstring, part, cause);
}

void expect_exhibit(const std::string& bug, std::initializer_list<const char*> parts) {
    SCOPED_TRACE(bug);
    expect_cause(in_library("bug_demos/" + bug), parts);
}

Scenario calm(const std::string& setup, const std::string& steps) {
    return scenario_of(setup +
                       "\nclients 2\nliveness calm\nclient attempt 5s timeout 5s\n"
                       "raft election 50s..100s heartbeat 10s\nelect n1\nwait 100ms\n" +
                       steps);
}

TEST(CauseOfStall, SaysWhatALeaderOwedAFollower) {
    expect_exhibit("empty_log_sends_nothing",
                   {"n1 sent n4 neither entries nor a heartbeat", "n1 saved a snapshot"});
    expect_exhibit("lost_append_not_resent", {"n1 never sent n2 the entries", "a fault ended"});
    expect_exhibit("ack_of_earlier_life",
                   {"n3 stayed behind", "n1 had noted that n3 has entry 2", "because of \"hold"});
    expect_exhibit("commit_needs_own_disk",
                   {"did not commit entry 2", "Its own disk held the log up to entry 1"});
}

TEST(CauseOfStall, SaysWhyNobodyWasElected) {
    expect_exhibit("learner_never_stands", {"n4 kept refusing its vote"});
    expect_exhibit("learners_raise_the_bar", {"although a majority had voted for it"});
    expect_exhibit("pre_candidate_never_stands",
                   {"n3 did not ask for a vote", "n3 became a pre-candidate", "n1 crashed"});
    expect_exhibit("rejection_keeps_timer", {"n3 asked for a vote only", "a rejection"});
}

TEST(CauseOfStall, SaysWhoHeldARequest) {
    expect_exhibit("sole_voter_ignores_reads",
                   {"It asked n1 for a read index", "received that request, and sent none"});
    expect_exhibit("read_without_demoted_voters",
                   {"held c1's request for", "It sent its next append only after 6"});
    expect_exhibit("transfer_never_ends", {"did not serve a request", "began to transfer"});
}

TEST(CauseOfStall, IsTheFaultThatACorrectRaftCannotOvercome) {
    expect_cause(scenario_of("nodes 3\ncrash n2 n3\nawait leader within 5s\n"),
                 {"n1 asked for pre-votes", "n2 and n3 were down", "n3 crashed"});
    expect_cause(scenario_of("nodes 3\nelect n1\ncut n1 -> n3\nc1 put x 1 -> ok\n"
                             "await store of n3 holds x = 1 within 2s\n"),
                 {"times to reach n3, in vain", "a fault began: cut n1 -> n3"});
}

TEST(CauseOfStall, IsAboutTheServersThatTheStepAwaits) {
    const std::string isolated = "nodes 5\nelect n1\nisolate n2\nc1 put x 1 -> ok\nawait ";
    expect_cause(scenario_of(isolated + "n4 is leader within 1s\n"),
                 {"n1 was the leader of term 1, and appended nothing"});
    expect_cause(scenario_of(isolated + "store of n2 holds x = 1 within 1s\n"),
                 {"n2 stayed behind the leader n1"});
}

TEST(CauseOfStall, SaysIfTheDeadlineWasShorterThanTheTimers) {
    expect_cause(
        scenario_of("nodes 3\nelect n1\npause n1\nawait leader among n2 n3 within 100ms\n"),
        {"did not ask for a vote", "a correct Raft may need longer than the 100", "n1 paused"});
    EXPECT_FALSE(cause_of(in_library("bug_demos/pre_candidate_never_stands")).contains("longer"));
}

TEST(CauseOfStall, OfACalmRunCountsTheSilenceUpToTheDeadline) {
    expect_cause(calm("nodes 3", "drop request from c1 to n1\n"), {"No request of c1 reached"});
    expect_cause(calm("nodes 3", "crash n1\n"), {"heard from no leader for 1.", "n1 crashed"});
    expect_cause(calm("nodes 3", "drop append_entries from n1 to n3 for 50ms\nc2 put x 1 via n1\n"),
                 {"n3 stayed behind the leader n1", "n1 tried once to reach n3, in vain"});
    expect_cause(
        calm("nodes 1\nlearners 1\nmutation sole_voter_ignores_reads", "c2 get x via n2\n"),
        {"It asked n1 for a read index, but got no reply"});
}

TEST(CauseOfStall, OfACalmRunIsAboutTheOperationThatTheFindingNames) {
    expect_cause(
        calm("nodes 3", "drop reply from n1 to c1 c2\nc1 put x 1 via n1\nc2 get x via n1\n"),
        {"n1 responded to c1, but the response was lost"});
}

}  // namespace
}  // namespace whitewater::scenarios::explained_stalls_test
