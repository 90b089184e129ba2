// Explanations of runs with planted bugs: their text, and the claims that matter for each bug.
#include <fmt/format.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <regex>
#include <vector>

#include "kv/store/trace_schema.hpp"
#include "scenarios/explain/claims/words.hpp"
#include "scenarios/explain/verify/claim_checker.hpp"
#include "tests/scenarios/explain/changed_claims.hpp"
#include "tests/scenarios/explain/explained_run.hpp"
#include "tests/scenarios/run/play.hpp"
#include "tests/support/transcript.hpp"

namespace whitewater::scenarios::explanation_test {
namespace {

using kv::TraceKind;
using sim::Record;
using sim::Trace;

// Returns the servers of "n1, n2 and n5".
std::vector<NodeId> servers_in(const std::string& list) {
    std::vector<NodeId> servers;
    const std::regex name("n([0-9]+)");
    for (std::sregex_iterator at(list.begin(), list.end(), name), end; at != end; ++at)
        servers.push_back(node(static_cast<std::uint32_t>(std::stoul((*at)[1]))));
    return servers;
}

bool has_voted(const Trace& trace, NodeId voter, NodeId candidate, std::uint64_t term,
               sim::Seq before) {
    return std::any_of(trace.records.begin(), trace.records.end(), [&](const Record& each) {
        const bool is_own = voter == candidate;
        const auto kind = static_cast<sim::Kind>(is_own ? TraceKind::voted : TraceKind::vote_sent);
        return each.kind == kind && each.seq < before && each.node == voter &&
               each.peer == candidate && each.term == term;
    });
}

// Returns true if the explanation mentions such an event, with this index.
bool has_event(const ExplainedRun& run, TraceKind kind, std::uint64_t index) {
    return has_claim<kv::EventClaim>(run, [&](const kv::EventClaim& claim) {
        return claim.record.kind == static_cast<sim::Kind>(kind) && claim.record.a == index;
    });
}

TEST(ExplanationsOfBugs, MatchTheTranscript) {
    EXPECT_GE(all_runs().size(), 35U);
    std::string text;
    for (const ExplainedRun& run : all_runs()) {
        text += run.name + "\n";
        for (const kv::Sentence& each : run.explanation.sentences)
            text += fmt::format("  {}: {}\n", each.events.front(), each.text);
    }
    testing::expect_transcript("tests/scenarios/transcripts/explanations_of_bugs.txt", text);
}

TEST(ExplanationsOfBugs, AreConfirmedByTheirTraces) {
    for (const ExplainedRun& run : all_runs()) {
        EXPECT_FALSE(run.explanation.sentences.empty()) << run.name;
        for (const std::string& refuted : run.explanation.refuted)
            ADD_FAILURE() << run.name << ": " << refuted;
    }
}

// These two tests compare the text itself with the trace, because a sentence may say more than its
// claim.
TEST(ExplanationsOfBugs, NameOnlyServersThatVotedForTheLeader) {
    const std::string list = "((?:n[0-9]+(?:, | and )?)+)";
    const std::regex elected(
        "(n[0-9]+) became leader of term ([0-9]+) with (?:only )?the votes? of " + list);
    std::size_t found = 0;
    for (const ExplainedRun& run : all_runs()) {
        for (const kv::Sentence& step : run.explanation.sentences) {
            std::sregex_iterator at(step.text.begin(), step.text.end(), elected);
            for (; at != std::sregex_iterator(); ++at, ++found) {
                const NodeId leader = servers_in((*at)[1]).front();
                for (const NodeId voter : servers_in((*at)[3]))
                    EXPECT_TRUE(has_voted(run.trace, voter, leader, std::stoull((*at)[2]),
                                          step.events.front()))
                        << run.name << ": " << step.text;
            }
        }
    }
    EXPECT_GE(found, 20U);
}

TEST(ExplanationsOfBugs, SayThatAServerVotedTwiceOnlyIfItDid) {
    const std::string list = "((?:n[0-9]+(?:, | and )?)+)";
    const std::regex both(list + " voted in both elections");
    std::size_t found = 0;
    for (const ExplainedRun& run : all_runs()) {
        for (const kv::Sentence& step : run.explanation.sentences) {
            std::smatch match;
            if (!std::regex_search(step.text, match, both)) continue;
            ++found;
            const Record& later = run.trace.records[step.events.at(0) - 1];
            const Record& earlier = run.trace.records[step.events.at(1) - 1];
            for (const NodeId voter : servers_in(match[1])) {
                EXPECT_TRUE(has_voted(run.trace, voter, later.node, later.term, later.seq))
                    << run.name << ": " << step.text;
                EXPECT_TRUE(has_voted(run.trace, voter, earlier.node, later.term, earlier.seq))
                    << run.name << ": " << step.text;
            }
        }
    }
    EXPECT_GE(found, 1U);
}

void expect_in(const std::string& text, const std::string& words) {
    EXPECT_NE(text.find(words), std::string::npos) << "missing: " << words << "\n" << text;
}

TEST(ExplanationsOfBugs, BlameTheCandidateThatMiscountedAMessage) {
    const auto counted = [](raft::MessageKind kind, NodeId leader) {
        return [=](const kv::ElectedClaim& claim) {
            const std::vector<kv::Miscount>& miscounts = claim.ballots.miscounts;
            return claim.leader == leader && miscounts.size() == 1 && miscounts[0].kind == kind;
        };
    };
    const ExplainedRun& stale = run_of("count_stale_votes");
    EXPECT_TRUE(has_claim<kv::ElectedClaim>(
        stale, counted(raft::MessageKind::request_vote_reply, node(3))));
    expect_in(stale.text(), "The mistake is n3's.");
    const ExplainedRun& pre_vote = run_of("prevote_reply_as_vote");
    EXPECT_TRUE(
        has_claim<kv::ElectedClaim>(pre_vote, counted(raft::MessageKind::pre_vote_reply, node(1))));
    expect_in(pre_vote.text(), "The mistake is n1's.");
}

TEST(ExplanationsOfBugs, SayThatAVoteWasCountedTwice) {
    EXPECT_TRUE(has_claim<kv::ElectedClaim>(run_of("double_count_votes"), [](const auto& claim) {
        return claim.ballots.repeated == NodeSet::of(node(5));
    }));
}

// A miscounted message doesn't make its sender a voter.
TEST(ExplanationsOfBugs, AreRefutedIfTheyCallTheSenderOfAMiscountedMessageAVoter) {
    std::size_t found = 0;
    for (const ExplainedRun& run : all_runs()) {
        for (kv::ElectedClaim claim : claims_in<kv::ElectedClaim>(run)) {
            if (claim.ballots.miscounts.empty()) continue;
            ++found;
            for (const kv::Miscount& miscount : claim.ballots.miscounts)
                claim.ballots.votes.insert(miscount.voter);
            EXPECT_TRUE(kv::ClaimChecker(run.trace).problem(kv::Claim{claim}).has_value());
            claim.ballots.miscounts.clear();
            EXPECT_TRUE(kv::ClaimChecker(run.trace).problem(kv::Claim{claim}).has_value());
        }
    }
    EXPECT_GE(found, 2U);
}

// Changes each field of each claim of this kind in turn. Returns the number of such claims.
template <class C>
std::size_t expect_refuted_if_changed(const ExplainedRun& run) {
    kv::ClaimChecker checker(run.trace);
    const std::vector<C> claims = claims_in<C>(run);
    for (const C& claim : claims)
        for (const kv::Claim& altered : kv::changed(claim))
            EXPECT_TRUE(checker.problem(altered).has_value())
                << run.name << ": " << kv::words_of(altered);
    return claims.size();
}

TEST(ExplanationsOfBugs, AreRefutedIfOneFieldChanges) {
    std::size_t forgotten = 0;
    std::size_t torn = 0;
    std::size_t triggers = 0;
    std::size_t missing = 0;
    for (const ExplainedRun& run : all_runs()) {
        forgotten += expect_refuted_if_changed<kv::ForgottenStateClaim>(run);
        torn += expect_refuted_if_changed<kv::TornRecordClaim>(run);
        triggers += expect_refuted_if_changed<kv::TriggerClaim>(run);
        missing += expect_refuted_if_changed<kv::MissingEntryClaim>(run);
    }
    EXPECT_GE(forgotten, 2U);
    EXPECT_GE(torn, 1U);
    EXPECT_GE(triggers, 5U);
    EXPECT_GE(missing, 1U);
}

TEST(ExplanationsOfBugs, SayWhatARestartedServerForgot) {
    EXPECT_TRUE(has_claim<kv::ForgottenStateClaim>(
        run_of("forget_vote_on_restart"),
        [](const auto& claim) { return claim.term == claim.durable_term; }));
    EXPECT_TRUE(has_claim<kv::ForgottenStateClaim>(
        run_of("forget_term_on_restart"),
        [](const auto& claim) { return claim.term < claim.durable_term; }));
    EXPECT_TRUE(claims_in<kv::ForgottenStateClaim>(run_of("vote_before_persist")).empty());
    EXPECT_EQ(claims_in<kv::TornRecordClaim>(run_of("torn_tail_accepted")).size(), 1U);
}

TEST(ExplanationsOfBugs, SayWhichTermASteppingDownLeaderHadLed) {
    EXPECT_TRUE(has_claim<kv::BeliefClaim>(run_of("rollback_on_stepdown"), [](const auto& claim) {
        return claim.led == raft::Term{1} && claim.term == raft::Term{3};
    }));
}

TEST(ExplanationsOfBugs, CountAcknowledgedWritesThatNoServerKept) {
    const auto lost = [](const ExplainedRun& run) {
        return claims_in<kv::UnnoticedClaim>(run).at(0).lost_writes;
    };
    EXPECT_GT(lost(run_of("vote_term_and_index")), 1U);
    EXPECT_EQ(lost(run_of("forget_vote_on_restart")), 0U);
}

TEST(ExplanationsOfBugs, NameTheActionThatViolatedARule) {
    const auto triggered_by = [](raft::MessageKind kind) {
        return [kind](const kv::TriggerClaim& claim) { return claim.kind == kind; };
    };
    const ExplainedRun& regress = run_of("commit_regress");
    EXPECT_TRUE(has_event(regress, TraceKind::committed, 111));
    EXPECT_TRUE(
        has_claim<kv::TriggerClaim>(regress, triggered_by(raft::MessageKind::append_entries)));
    EXPECT_TRUE(has_claim<kv::TriggerClaim>(
        run_of("match_not_monotonic"), [](const auto& claim) { return claim.overtaken_by != 0; }));
    const ExplainedRun& aba = run_of("async_append_aba");
    EXPECT_TRUE(has_event(aba, TraceKind::truncated, 93));
    EXPECT_TRUE(has_claim<kv::CopiesClaim>(
        aba, [](const auto& claim) { return claim.unsynced == NodeSet::of(node(1)); }));
    EXPECT_TRUE(has_claim<kv::EventClaim>(run_of("session_outside_state"), [](const auto& claim) {
        return claim.record.kind == static_cast<sim::Kind>(TraceKind::applied) &&
               claim.record.label == static_cast<std::uint8_t>(kv::Effect::duplicate);
    }));
}

TEST(ExplanationsOfBugs, FollowOneEntry) {
    EXPECT_EQ(claims_in<kv::MissingEntryClaim>(run_of("single_node_commit_before_persist")).size(),
              1U);
    EXPECT_EQ(run_of("apply_before_commit").text().find("entry 71 (term 1)"), std::string::npos);
}

// A put that is executed again restores an overwritten value, which explains the wrong answer.
TEST(ExplanationsOfBugs, SayThatARetryWasExecutedAgain) {
    std::size_t repeated = 0;
    for (const std::uint64_t seed : {std::uint64_t{4}, std::uint64_t{1}}) {
        const ExplainedRun run = explained("no_dedup", seed);
        EXPECT_TRUE(run.explanation.refuted.empty());
        EXPECT_TRUE(has_claim<kv::RepeatedExecutionClaim>(
            run, [](const auto& claim) { return claim.between != 0; }));
        repeated += expect_refuted_if_changed<kv::RepeatedExecutionClaim>(run);
    }
    EXPECT_GE(repeated, 2U);
}

// The retry explains the second execution: the client never got the answer to the first request.
TEST(ExplanationsOfBugs, SayWhyTheClientSentItsRequestAgain) {
    const ExplainedRun& run = run_of("no_dedup");
    EXPECT_TRUE(has_claim<kv::RetryClaim>(run, [](const auto& claim) { return claim.lost != 0; }));
    EXPECT_GE(expect_refuted_if_changed<kv::RetryClaim>(run), 1U);
    expect_in(run.text(), "had not answered");
}

// Figure 8 of the Raft paper.
TEST(ExplanationsOfBugs, SayWhoCouldOverwriteACommittedEntryOfAnEarlierTerm) {
    const ExplainedRun& run = run_of("fig8_commit_old_term");
    EXPECT_TRUE(has_claim<kv::OldTermCommitClaim>(run, [&](const auto& claim) {
        return has_claim<kv::ElectedClaim>(
            run, [&](const auto& elected) { return elected.leader == claim.rival; });
    }));
    EXPECT_GE(expect_refuted_if_changed<kv::OldTermCommitClaim>(run), 1U);
    expect_in(run.text(), "could still win an election and overwrite entry");
}

TEST(ExplanationsOfBugs, SayThatANewLeaderHadCommittedNothingYet) {
    const ExplainedRun run = explained("readindex_before_own_term", 2);
    EXPECT_EQ(expect_refuted_if_changed<kv::NoCommitInTermClaim>(run), 1U);
}

TEST(ExplanationsOfBugs, NameMiscountedAndDuplicateMessages) {
    const ExplainedRun stale = explained("count_stale_votes", 1);
    EXPECT_TRUE(has_claim<kv::TriggerClaim>(stale, [](const auto& claim) {
        return claim.kind == raft::MessageKind::request_vote_reply &&
               claim.term == raft::Term{16} && claim.from == node(2);
    }));
    const ExplainedRun duplicate = explained("truncate_on_stale_ae", 1);
    EXPECT_TRUE(has_claim<kv::TriggerClaim>(
        duplicate, [](const auto& claim) { return claim.first_arrival != 0; }));
    EXPECT_GE(expect_refuted_if_changed<kv::TriggerClaim>(duplicate), 1U);
}

TEST(ExplanationsOfBugs, SayWhoReliedOnTheEntryThatAViolationNames) {
    const ExplainedRun run = explained("ack_before_fsync", 2);
    const auto entry = [](std::uint64_t index, std::uint64_t term) {
        return raft::EntryId{raft::Term{term}, raft::Index{index}};
    };
    EXPECT_TRUE(has_claim<kv::CopiesClaim>(
        run, [&](const auto& claim) { return claim.entry == entry(266, 8); }));
    for (const NodeId server : {node(2), node(3)})
        EXPECT_TRUE(has_claim<kv::LostEntryClaim>(run, [&](const auto& claim) {
            return claim.node == server && claim.entry == entry(403, 18);
        }));
}

TEST(ExplanationsOfBugs, DoNotCallAnEntryLostThatMayBeOnTheDiskOfAStoppedServer) {
    const auto text_after = [](const std::string& crash) {
        const std::string start =
            "nodes 1\nlearners 1\nmutation ack_before_fsync\nelect n1\nwait 100ms\n"
            "disk n1 n2 slow by 3s for 1s\nc1 put x 1 -> ok\nwait 1s\ncrash n1 losing\n";
        return explained(scenario_of(start + crash + "\nrestart n1\nwait 1s\n"), 1).text();
    };
    const std::string kept = text_after("crash n2 keeping");
    EXPECT_NE(kept.find("n2 had not synced entry 2 (term 1), and never"), std::string::npos)
        << kept;
    EXPECT_EQ(kept.find("no server had"), std::string::npos) << kept;
    EXPECT_NE(text_after("crash n2 losing").find("n2 lost entry 2"), std::string::npos);
}

// The other votes were in flight, so the recount of votes found a majority.
TEST(ExplanationsOfBugs, SayWhyAnEarlierElectionWithoutAMajorityWasNotReported) {
    const ExplainedRun run = explained("half_is_a_quorum", 1);
    EXPECT_TRUE(has_claim<kv::ElectedClaim>(run, [](const kv::ElectedClaim& claim) {
        return claim.is_before_all_findings && claim.ballots.votes.size() == 2 &&
               claim.ballots.uncounted.size() == 2;
    }));
    expect_in(run.text(), "no check reported this election");
    EXPECT_TRUE(run.explanation.refuted.empty());
}

TEST(ExplanationsOfFailures, SayThatTheLoadWasScheduledToRunLongerThanTheWait) {
    const Scenario scenario = scenario_of(
        "nodes 3\nclients 2\nload c1 c2 put 50% get 50% on 2 keys every 5ms..25ms for 6s\n"
        "await leader within 2s\ncrash n1\nwait 300ms\nrestart n1\n"
        "await load done within 4s\n");
    const ExplainedRun made = explained(scenario, 1);
    ASSERT_EQ(made.explanation.sentences.size(), 1U) << made.text();
    EXPECT_TRUE(made.explanation.refuted.empty());
    expect_in(made.text(), "The load was scheduled to run until 6.000s");
    EXPECT_EQ(expect_refuted_if_changed<kv::UnfinishedLoadClaim>(made), 1U);
    EXPECT_EQ(expect_refuted_if_changed<kv::VerdictClaim>(made), 1U);
}

// The roles of servers matter only for violations about leaders.
TEST(ExplanationsOfBugs, OmitRolesIfTheLogsDiffer) {
    for (const char* name : {"torn_tail_accepted", "session_outside_state", "prev_term_unchecked"})
        EXPECT_TRUE(claims_in<kv::BeliefClaim>(run_of(name)).empty()) << name;
    EXPECT_TRUE(claims_in<kv::FateClaim>(run_of("torn_tail_accepted")).empty());
}

}  // namespace
}  // namespace whitewater::scenarios::explanation_test
