// Explanations of runs with planted bugs: their text, and the statements that matter for each bug.
#include <fmt/format.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <regex>
#include <set>
#include <vector>

#include "kv/store/trace_schema.hpp"
#include "scenarios/explain/statements/verification.hpp"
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
    return std::ranges::any_of(trace.records, [&](const Record& each) {
        const bool is_own = voter == candidate;
        const auto kind = static_cast<sim::Kind>(is_own ? TraceKind::voted : TraceKind::vote_sent);
        return each.kind == kind && each.seq < before && each.node == voter &&
               each.peer == candidate && each.term == term;
    });
}

void expect_statement(const ExplainedRun& run, const std::string& pattern) {
    EXPECT_FALSE(statements_like(run, pattern).empty()) << pattern << "\n" << run.text();
}

void expect_no_statement(const ExplainedRun& run, const std::string& pattern) {
    EXPECT_TRUE(statements_like(run, pattern).empty()) << pattern << "\n" << run.text();
}

TEST(ExplanationsOfBugs, MatchTheTranscript) {
    EXPECT_GE(all_runs().size(), 35U);
    std::string text;
    for (const ExplainedRun& run : all_runs()) {
        text += run.name + "\n";
        for (const explain::Sentence& each : run.explanation.sentences)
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
// facts.
TEST(ExplanationsOfBugs, NameOnlyServersThatVotedForTheLeader) {
    const std::string list = "((?:n[0-9]+(?:, | and )?)+)";
    const std::regex elected(
        "(n[0-9]+) became leader of term ([0-9]+) with (?:only )?the votes? of " + list);
    std::size_t found = 0;
    for (const ExplainedRun& run : all_runs()) {
        for (const explain::Sentence& step : run.explanation.sentences) {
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
        for (const explain::Sentence& step : run.explanation.sentences) {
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

TEST(ExplanationsOfBugs, BlameTheCandidateThatMiscountedAMessage) {
    expect_statement(run_of("count_stale_votes"), "'s reply of term .* The mistake is n3's");
    expect_statement(run_of("prevote_reply_as_vote"), "'s pre-vote reply.* The mistake is n1's");
}

TEST(ExplanationsOfBugs, SayThatAVoteWasCountedTwice) {
    expect_statement(run_of("double_count_votes"), "counted the vote of n5 more than once");
}

// Returns copies of the fact, each of which is false in another way.
std::vector<explain::CitedFact> falsified(const explain::CitedEvent& cited) {
    std::vector<explain::CitedEvent> changed(4, cited);
    ++changed[0].record.term;
    changed[1].text += "?";
    changed[2].details.push_back({});
    changed[3].pattern = explain::EventPattern{cited.record.kind}.in_term(cited.record.term + 1);
    return {changed.begin(), changed.end()};
}

std::vector<explain::CitedFact> falsified(const explain::EventCount& counted) {
    std::vector<explain::EventCount> changed(2, counted);
    changed[0].count += counted.bound == explain::EventCount::Bound::at_least ? 1'000'000 : 1;
    changed[1].span = Duration{-1};
    return {changed.begin(), changed.end()};
}

std::vector<explain::CitedFact> falsified(const explain::CitedState& state) {
    std::vector<explain::CitedState> changed(6, state);
    changed[0].role = state.role == raft::Role::leader ? raft::Role::follower : raft::Role::leader;
    ++changed[1].term.value;
    ++changed[2].vote.value;
    ++changed[3].last.value;
    ++changed[4].durable.value;
    ++changed[5].committed.value;
    return {changed.begin(), changed.end()};
}

std::vector<explain::CitedFact> falsified(const explain::EntryCopy& copy) {
    using enum explain::EntryCopy::Presence;
    std::vector<explain::EntryCopy> changed(2, copy);
    changed[0].presence = copy.presence == absent ? in_log : absent;
    changed[1].presence = copy.presence == durable ? not_durable : durable;
    if (copy.presence == in_log) changed.pop_back();
    return {changed.begin(), changed.end()};
}

std::vector<explain::CitedFact> falsified(const explain::ExitMessage& words) {
    return {explain::ExitMessage{words.text + "?"}};
}

TEST(ExplanationsOfBugs, AreRefutedIfOneFactChanges) {
    std::set<std::size_t> kinds;
    const auto expect_refuted = [&](const ExplainedRun& run, const explain::Statement& statement) {
        for (const explain::CitedFact& fact : statement.facts) {
            kinds.insert(fact.index());
            for (const explain::CitedFact& wrong :
                 std::visit([](const auto& cited) { return falsified(cited); }, fact))
                EXPECT_FALSE(is_confirmed(explain::Statement(statement).cite(wrong), run.trace))
                    << run.name << ": " << statement.text;
        }
    };
    for (const char* bug : {"fig8_commit_old_term", "ack_before_fsync", "lease_from_answer",
                            "forget_vote_on_restart", "ack_of_earlier_life"})
        for (const explain::Statement& statement : statements_like(run_of(bug), "."))
            expect_refuted(run_of(bug), statement);
    EXPECT_EQ(kinds.size(), 4U);  // only a panic has an ExitMessage
}

TEST(ExplanationsOfBugs, AreRefutedByATraceWithoutTheVotesThatTheyName) {
    const ExplainedRun& run = run_of("forget_vote_on_restart");
    Trace without_votes = run.trace;
    for (Record& event : without_votes.records)
        if (has_kind(event, TraceKind::vote_sent)) ++event.term;
    expect_statement(run, "with the votes of");
    for (const explain::Statement& election : statements_like(run, "with the votes of"))
        EXPECT_FALSE(is_confirmed(election, without_votes)) << election.text;
}

TEST(ExplanationsOfBugs, SayWhatARestartedServerForgot) {
    expect_statement(run_of("forget_vote_on_restart"), "as durable, so n. forgot its vote");
    expect_statement(run_of("forget_term_on_restart"), "as durable, so n. forgot that term");
    expect_no_statement(run_of("vote_before_persist"), "as durable, so");
    expect_statement(run_of("torn_tail_accepted"), "accepted a torn record as complete");
}

TEST(ExplanationsOfBugs, SayWhichTermASteppingDownLeaderHadLed) {
    expect_statement(run_of("rollback_on_stepdown"), "leader of term 1, .* learned of term 3");
}

TEST(ExplanationsOfBugs, CountAcknowledgedWritesThatNoServerKept) {
    expect_statement(run_of("vote_term_and_index"), "The same is true of [0-9]+ write");
    expect_statement(run_of("forget_vote_on_restart"), "No client received a wrong answer");
}

TEST(ExplanationsOfBugs, NameTheActionThatViolatedARule) {
    expect_statement(run_of("commit_regress"), "advanced its commit index to 111");
    expect_statement(run_of("commit_regress"), "just received a message from n. .append entries,");
    expect_statement(run_of("match_not_monotonic"), "had overtaken it");
    expect_statement(run_of("async_append_aba"), "truncated its log from entry 93 on");
    expect_statement(run_of("async_append_aba"), " n1 had written it but not synced it");
    expect_statement(run_of("session_outside_state"), "skipped .* as a retry of an operation");
}

TEST(ExplanationsOfBugs, FollowOneEntry) {
    EXPECT_EQ(statements_like(run_of("single_node_commit_before_persist"), "also lacked").size(),
              1U);
    EXPECT_FALSE(run_of("apply_before_commit").text().contains("entry 71 (term 1)"));
}

// A put that is executed again restores an overwritten value, which explains the wrong answer.
TEST(ExplanationsOfBugs, SayThatARetryWasExecutedAgain) {
    for (const std::uint64_t seed : {std::uint64_t{4}, std::uint64_t{1}}) {
        const ExplainedRun run = explained("no_dedup", seed);
        EXPECT_TRUE(run.explanation.refuted.empty());
        expect_statement(run, "took effect again .*, followed by");
    }
}

// The retry explains the second execution: the client never got the answer to the first request.
TEST(ExplanationsOfBugs, SayWhyTheClientSentItsRequestAgain) {
    expect_statement(run_of("no_dedup"), "had not answered .*'s answer had been lost");
}

// Figure 8 of the Raft paper.
TEST(ExplanationsOfBugs, SayWhoCouldOverwriteACommittedEntryOfAnEarlierTerm) {
    const std::string text = run_of("fig8_commit_old_term").text();
    std::smatch rival;
    ASSERT_TRUE(std::regex_search(text, rival, std::regex("So (n.) could still win an election")));
    expect_statement(run_of("fig8_commit_old_term"), rival.str(1) + " became leader");
}

TEST(ExplanationsOfBugs, SayThatANewLeaderHadCommittedNothingYet) {
    expect_statement(explained("readindex_before_own_term", 2),
                     "not committed an entry of its own");
}

TEST(ExplanationsOfBugs, NameMiscountedAndDuplicateMessages) {
    expect_statement(explained("count_stale_votes", 1), "from n2 .request vote reply, term 16");
    expect_statement(explained("truncate_on_stale_ae", 1), "It was a duplicate");
}

TEST(ExplanationsOfBugs, SayWhoReliedOnTheEntryThatAViolationNames) {
    const ExplainedRun run = explained("ack_before_fsync", 2);
    expect_statement(run, "Entry 266 .term 8. was durable");
    expect_statement(run, "n2 lost entry 403 .term 18");
    expect_statement(run, "n3 lost entry 403 .term 18");
}

TEST(ExplanationsOfBugs, DoNotCallAnEntryLostThatMayBeOnTheDiskOfAStoppedServer) {
    const auto text_after = [](const std::string& crash) {
        const std::string start =
            "nodes 1\nlearners 1\nmutation ack_before_fsync\nelect n1\nwait 100ms\n"
            "disk n1 n2 slow by 3s for 1s\nc1 put x 1 -> ok\nwait 1s\ncrash n1 losing\n";
        return explained(scenario_of(start + crash + "\nrestart n1\nwait 1s\n"), 1).text();
    };
    const std::string kept = text_after("crash n2 keeping");
    EXPECT_TRUE(kept.contains("n2 had not synced entry 2 (term 1), and never")) << kept;
    EXPECT_FALSE(kept.contains("no server had")) << kept;
    EXPECT_TRUE(text_after("crash n2 losing").contains("n2 lost entry 2"));
}

// The other votes were in flight, so the recount of votes found a majority.
TEST(ExplanationsOfBugs, SayWhyAnEarlierElectionWithoutAMajorityWasNotReported) {
    const ExplainedRun run = explained("half_is_a_quorum", 1);
    expect_statement(run, "Including those votes, 4 servers .* no check reported this election");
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
    expect_statement(made, "The load was scheduled to run until 6.000s");
}

// The roles of servers matter only for violations about leaders.
TEST(ExplanationsOfBugs, OmitRolesIfTheLogsDiffer) {
    for (const char* name : {"torn_tail_accepted", "session_outside_state", "prev_term_unchecked"})
        expect_no_statement(run_of(name), "believed it was|was stepping down|was a .* in term");
    expect_no_statement(run_of("torn_tail_accepted"), "took effect|taken effect");
}

}  // namespace
}  // namespace whitewater::scenarios::explanation_test
