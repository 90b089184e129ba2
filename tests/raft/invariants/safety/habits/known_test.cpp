// One known word is enough for a bug that several checks notice.
#include <gtest/gtest.h>

#include "tests/raft/invariants/safety/checker_harness.hpp"

namespace whitewater::raft::habits_known_test {
namespace {

constexpr const char* vote_request = "persisted_before_sent.vote_request";
constexpr const char* replication = "persisted_before_sent.replication";

struct Knowing : CheckerHarness {
    explicit Knowing(const char* word) { safety.findings().ignore({word}); }
    // n2 reports an entry of term 1, and then that it leads that term.
    void append_and_lead(Duration pause) {
        elect(n1, 1, n3);
        append(n1, 1, 'a');
        term(n2, 1);
        const Time call = now;
        append(n2, 1, 'b');
        now = call + pause;
        role(n2, Role::leader);
    }
};

TEST(OneKnownWord, AnEarlyRequestForVotesExplainsTheLeadersMessageOfItsTerm) {
    Knowing h(vote_request);
    h.hide(Evidence::roles);  // nobody is elected here
    h.term(n1, 1);
    h.request(n1, MessageKind::request_vote, 1);
    h.request(n1, MessageKind::append_entries, 1);
    EXPECT_EQ(h.failures(), "");
    h.sync(n1);
    h.term(n1, 2);
    h.request(n1, MessageKind::append_entries, 2);
    EXPECT_EQ(h.failures(), "persisted_before_sent.replication ");
}

TEST(OneKnownWord, AnEarlyMessageOfALeaderCoversEarlyRequestsForVotes) {
    Knowing h(replication);
    h.term(n1, 1);
    h.append(n1, 1);
    h.request(n1, MessageKind::request_vote, 1);
    EXPECT_EQ(h.failures(), "");
}

TEST(OneKnownWord, OfAnEarlierVersionExcusesWhatIsReportedInItsPlace) {
    const std::pair<const char*, const char*> cases[] = {
        {"impossible_log.gap", "contiguous_log.gap"},
        {"impossible_log.term", "contiguous_log.falling_term"},
        {"impossible_log.snapshot", "state_machine_safety.snapshot_not_committed"},
        {"impossible_log.before_snapshot", "keeps_committed.removed"},
        {"impossible_log", "keeps_committed.removed"},
        {"impossible log", "keeps_committed.removed"},
        {"recovery.no_leader", "recovery.no_leader_in_change"}};
    for (const auto& [word, id] : cases) {
        EXPECT_EQ(excuses_for(id, "", {word}), std::set<std::string>{word});
        EXPECT_TRUE(excuses_for("state_machine_safety.snapshot_differs", "", {word}).empty());
    }
    EXPECT_TRUE(excuses_for("contiguous_log.gap", "", {"impossible_log.term"}).empty());
}

TEST(OneKnownWord, AHazardExplainsHarmFromTheStartOfItsCall) {
    Knowing h("quorum_recount.votes");
    h.append_and_lead({});
    EXPECT_EQ(h.failures(), "");
}

TEST(OneKnownWord, AHazardExplainsNoHarmOfAnEarlierCall) {
    Knowing h("quorum_recount.votes");
    h.append_and_lead(milliseconds(5));
    EXPECT_NE(h.first(Check::log_matching), nullptr);
}

TEST(OneKnownWord, VotesDoNotCountAfterTheCandidateHasFollowedTheWinner) {
    CheckerHarness h;
    h.term(n2, 1);
    h.role(n2, Role::candidate);
    h.voted(n2, n2);
    h.sync(n2);
    h.vote_for(n2, n3);
    h.elect(n1, 1, n3);
    h.role(n2, Role::follower);
    h.replicate(n1, n2);
    h.role(n2, Role::leader);
    EXPECT_TRUE(h.reports(Check::quorum_recount, {"n2", "followed n1"}));
}

}  // namespace
}  // namespace whitewater::raft::habits_known_test
