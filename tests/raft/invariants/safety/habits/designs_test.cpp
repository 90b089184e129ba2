// Designs of other families of Rafts, and the rules about votes, reads, and members. Each correct
// run stands beside the bug that looks like it.
#include <gtest/gtest.h>

#include "tests/raft/invariants/safety/checker_harness.hpp"

namespace whitewater::raft::designs_test {
namespace {

void restart_and_lead(CheckerHarness& h) {
    h.crash(n1);
    h.recover(n1);
    h.role(n1, Role::leader);
}

void send_entries(CheckerHarness& h) {
    h.safety.sent({n1, n2, MessageKind::append_entries, {1}, false, {h.memory(n1).log.size()}},
                  h.now, 0);
}

TEST(Designs, ALeaderMayResumeItsTermIfDeclaredAndWithAllThatItSent) {
    for (const bool is_declared : {true, false})
        for (const bool is_saved : {true, false}) {
            CheckerHarness h;
            h.safety.declare_traits({.resumes_term = is_declared});
            h.elect(n1, 1, n2);
            h.replicate(n1, n2);
            h.append(n1, 1);
            if (is_saved) h.sync(n1);
            send_entries(h);
            restart_and_lead(h);
            h.match(n1, n2, 1);  // the acknowledgement was still on its way
            h.commit(n1, 1);
            EXPECT_EQ(h.broken(), is_declared && is_saved ? "" : "election_safety ");
        }
}

TEST(Designs, TheOnlyVoterMayResumeTowardsALearner) {
    CheckerHarness h(1);
    h.safety.declare_traits({.resumes_term = true});
    h.elect(n1, 1, n2);
    restart_and_lead(h);
    h.append(n1, 1);
    send_entries(h);
    EXPECT_EQ(h.broken(), "");
    restart_and_lead(h);
    send_entries(h);
    EXPECT_EQ(h.failures(), "quorum_recount.votes election_safety.elected_twice ");
}

// n1 has entry 1 of term 1. n3 lacks it, and asks for votes in term 2.
struct Overtaken : CheckerHarness {
    Overtaken() {
        elect(n1, 1, n2);
        append(n1, 1);
        sync(n1);
        term(n3, 2);
        role(n3, Role::candidate);
        sync(n3);
        request(n3, MessageKind::request_vote, 2);
    }
};

TEST(Designs, AReplyMayFollowALaterTermButNoVoteForAWorseLog) {
    for (const bool votes : {true, false})
        for (const bool is_one_write : {true, false}) {
            Overtaken h;
            h.term(n2, 2);
            if (votes) h.voted(n2, n3);
            if (!is_one_write) h.sync(n2);
            h.append(n2, 1);
            h.sync(n2);
            if (votes) h.send_vote(n2, n3);
            h.ack(n2, n1, 1, 1);
            h.commit(n1, 1);
            EXPECT_EQ(h.broken(),
                      is_one_write && !votes ? "" : "persisted_before_sent quorum_recount ");
        }
}

TEST(Designs, AReplyMayConfirmEntriesThatALaterLeaderHasReplaced) {
    for (const bool has_won : {true, false}) {
        CheckerHarness h;
        h.elect(n1, 1, n2);
        h.append(n1, 1);
        h.append(n1, 1);
        h.crash(n1);
        h.recover(n1);
        if (has_won) h.elect(n3, 2, n1);
        h.term(n2, 2);
        h.append(n2, 2);
        h.sync(n2);
        h.ack(n2, n1, 2, 1);
        EXPECT_EQ(h.broken(), has_won ? "" : "persisted_before_sent ");
    }
}

Observation about_entry_1(NodeId n, ObservationKind kind, Term term) {
    Observation o{};
    o.kind = kind;
    o.node = n;
    o.entry = {term, {1}};
    return o;
}

TEST(Designs, FirstEntriesAreCommittedButMustBeTheSame) {
    for (const Term term : {Term{0}, Term{1}}) {
        CheckerHarness h;
        const auto begin = [&](NodeId n, std::uint64_t contents) {
            Observation o = about_entry_1(n, ObservationKind::appended, term);
            o.peer = n;
            o.hash = contents;
            h.observe(o);
            o.kind = ObservationKind::commit_advanced;
            h.observe(o);
        };
        begin(n1, 7);
        EXPECT_EQ(h.broken(), "");
        begin(n2, 8);
        h.elect(n3, 2, n1);
        EXPECT_EQ(h.broken(), "log_matching leader_completeness ");
    }
}

TEST(Designs, AFetchPromisesOnlyWhatTheLeaderHasToo) {
    for (const std::uint64_t term : {1U, 2U}) {
        CheckerHarness h;
        h.elect(n1, 2, n2);
        h.append(n1, 2);
        h.append(n2, term);
        Observation fetch = about_entry_1(n2, ObservationKind::ack_sent, {});
        fetch.peer = n1;
        fetch.term = {2};
        fetch.detail = 2;
        h.observe(fetch);
        h.match(n1, n2, 1);
        EXPECT_EQ(h.broken(), term == 2 ? "persisted_before_sent " : "match_is_acknowledged ");
    }
}

TEST(Designs, AFetchMayLeaveBeforeItsLeaderHasWon) {
    for (const std::uint64_t match : {1U, 2U}) {
        CheckerHarness h;
        h.elect(n1, 1, n2);
        h.append(n1, 1);
        h.sync(n1);
        h.catch_up(n1, n2);
        Observation fetch = about_entry_1(n2, ObservationKind::ack_sent, {});
        fetch.peer = n1;
        fetch.term = {2};
        fetch.detail = 2;
        h.observe(fetch);
        h.elect(n1, 2, n2);
        h.append(n1, 2);
        h.match(n1, n2, match);
        EXPECT_EQ(h.broken(), match == 1 ? "" : "match_is_acknowledged ");
        EXPECT_EQ(h.advice(), "");
    }
}

TEST(Designs, ALeaderMayRelyOnTheOldPartOfItsCommit) {
    for (const bool is_committed : {true, false}) {
        CheckerHarness h;
        h.elect(n1, 1, n2);
        h.append(n1, 1);
        h.sync(n1);
        if (is_committed) h.catch_up(n1, n2);
        h.elect(n1, 2, n2);
        Observation part = about_entry_1(n1, ObservationKind::commit_advanced, {1});
        part.hash = h.memory(n1).hash.front();
        part.detail = 1;
        h.observe(part);
        EXPECT_EQ(h.broken(), is_committed ? "" : "quorum_recount commits_own_term_only ");
    }
}

TEST(Designs, ACommitMayPrecedeTheReportOfItsMembers) {
    CheckerHarness h(2);
    h.hide(Evidence::configurations);
    h.elect(n1, 1, n2);
    h.append(n1, 1);
    h.sync(n1);
    h.commit(n1, 1);
    EXPECT_EQ(h.broken(), "");
}

TEST(Designs, ALeaderMayTakeLaterEntriesBeforeItsRoleChanges) {
    CheckerHarness h;
    h.elect(n1, 1, n2);
    for (const NodeId n : {n1, n2}) h.append(n, 1);
    h.term(n1, 2);
    h.truncate(n1, 1);
    EXPECT_EQ(h.advice(), "leader_append_only.removed_own_entries ");
}

TEST(Designs, ALeaderMayTakeLaterEntriesBeforeItsTermChanges) {
    for (const bool has_successor : {true, false}) {
        CheckerHarness h(5);
        h.elect(n1, 1, n2);
        for (const NodeId n : {n1, n2}) h.append(n, 1);
        if (has_successor) h.elect(n3, 2, n4);
        h.truncate(n1, 1);
        EXPECT_EQ(h.first(Check::leader_append_only)->gravity,
                  has_successor ? Gravity::advice : Gravity::harm);
    }
}

TEST(Designs, TwoLeasesMayOverlapUntilTheLaterLeaderCommits) {
    CheckerHarness h;
    for (const NodeId n : {n1, n2}) {
        h.elect(n, n.value, n3);
        Observation lease = about_entry_1(n, ObservationKind::leased, {});
        lease.hash = 1'000'000;
        h.observe(lease);
    }
    h.replicate(n2, n3);
    h.commit(n2, 1);
    EXPECT_EQ(h.advice(), "exclusive_lease.two_leases ");
    EXPECT_EQ(h.failures(), "exclusive_lease.commit ");
}

TEST(Designs, ACandidateMayOverlookANewLearner) {
    CheckerHarness h;
    h.elect(n1, 1, n2);
    h.configure(n1, Configuration(NodeSet::first(3), NodeSet::of(n4)));
    h.catch_up(n1, n2);
    h.elect(n2, 2, n3);
    EXPECT_EQ(h.failures(), "");
    EXPECT_EQ(h.advice(), "latest_configuration.not_in_use ");
}

TEST(Designs, ASnapshotBringsItsMembersOnlyWhenItIsRestored) {
    for (const bool is_restored : {true, false}) {
        CheckerHarness h;
        h.elect(n1, 1, n2);
        h.configure(n1, Configuration(NodeSet::first(2)));
        h.replicate(n1, n2);
        h.commit(n1, 2);
        h.snapshot(n3, ObservationKind::snapshot_loaded, n1, 2);
        if (is_restored) h.snapshot(n3, ObservationKind::restored, n1, 2);
        h.term(n3, 2);
        h.sync(n3);
        h.role(n3, Role::candidate);
        h.vote_for(n3, n2);
        EXPECT_EQ(h.failures(), is_restored ? "latest_configuration.not_in_use " : "");
    }
}

TEST(MissingEvidence, LeavesOnlyAdviceAboutCommits) {
    CheckerHarness h;
    h.hide(Evidence::disk);
    h.elect(n1, 1, n2);
    for (const NodeId n : {n1, n2}) h.append(n, 1);
    h.match(n1, n3, 1);
    h.commit(n2, 1);
    EXPECT_TRUE(h.reports(Check::match_is_acknowledged, {"harmless if these entries"}));
    EXPECT_TRUE(h.reports(Check::leader_commits_first, {"harmless if no later leader"}));
}

TEST(SavedVote, MayGiveWayToTheWinnerButNotToNobody) {
    for (const NodeId next : {n1, n3, nobody}) {
        CheckerHarness h;
        h.term(n2, 1);
        h.vote_for(n2, n4);
        h.elect(n1, 1, n3);
        h.memory(n4).vote = next;
        h.begin_write(n4);
        const char* loss = next == n3 ? "keeps_saved_vote.changed " : "keeps_saved_vote.erased ";
        EXPECT_EQ(h.failures(), next == n1 ? "" : loss);
    }
}

TEST(SavedVote, MayLeaveAfterTheWinnerHasReplacedIt) {
    for (const NodeId saved : {n1, n3}) {
        CheckerHarness h;
        h.elect(n1, 1, n3);
        h.term(n4, 1);
        h.voted(n4, saved);
        h.sync(n4);
        h.send_vote(n4, n2);
        EXPECT_EQ(h.failures(), saved == n1 ? "" : "persisted_before_sent.vote ");
    }
}

TEST(ServedRead, MustCoverWhatWasAcknowledgedWhenItArrived) {
    CheckerHarness h;
    h.safety.read_served({.by = n1, .index = {4}, .acknowledged = {4}}, h.now, 1);
    EXPECT_EQ(h.broken(), "");
    h.safety.read_served({.by = n1, .index = {3}, .acknowledged = {4}}, h.now, 2);
    EXPECT_TRUE(
        h.reports(Check::read_covers_writes, {"n1", "read at index 3", "write at index 4"}));
}

TEST(CommittedMembers, AreWhatARequestWantedOrAStepTowardsIt) {
    const NodeSet two = NodeSet::first(2);
    const auto failures = [](const MemberRequest& request, const Configuration& committed) {
        CheckerHarness h;
        h.safety.requested(request);
        h.safety.requested({.voters = NodeSet::first(3)});  // a later one replaces it
        h.safety.members_committed({{{1}, {1}}, committed}, h.now, 1);
        return h.failures();
    };
    EXPECT_EQ(
        failures({.voters = NodeSet::of(n4)}, Configuration(NodeSet::first(3), NodeSet::of(n4))),
        "");
    EXPECT_EQ(failures({.absent = NodeSet::of(n3)}, Configuration(two, NodeSet::of(n3))), "");
    EXPECT_EQ(failures({.learners = NodeSet::of(n3)}, Configuration(two)),
              "members_as_requested.removed ");
    EXPECT_EQ(failures({.learners = NodeSet::of(n4)}, Configuration(NodeSet::first(4))),
              "members_as_requested.voter ");
    EXPECT_EQ(failures({}, Configuration(two, NodeSet::of(n3))), "members_as_requested.learner ");
}

TEST(PairedTerms, ArePrintedAsPairs) {
    EXPECT_EQ(term_text(Term{194}), "194");
    const TermNotation notation({.has_paired_terms = true});
    EXPECT_EQ(term_text(Term{194}), "(3, n2)");
    EXPECT_EQ(term_text(Term{192}), "3");
}

}  // namespace
}  // namespace whitewater::raft::designs_test
