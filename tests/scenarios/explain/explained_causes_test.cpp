// An explanation names the first wrong decision with what the server knew, or what each one awaits.
#include <gtest/gtest.h>

#include "scenarios/explain/builder/builder.hpp"
#include "scenarios/explain/guest_log.hpp"
#include "scenarios/explain/stalls/decisions.hpp"
#include "scenarios/explain/statements/stall_end.hpp"
#include "scenarios/explain/statements/verification.hpp"
#include "tests/scenarios/explain/explained_run.hpp"
#include "tests/scenarios/run/play.hpp"

namespace whitewater::scenarios::explained_causes_test {
namespace {

using ::testing::IsSubstring;

ExplainedRun explained_text(const std::string& text) {
    const Scenario scenario = scenario_of(text);
    ExplainedRun run = explained(scenario, scenario.setup.seed);
    EXPECT_EQ(run.explanation.refuted, std::vector<std::string>{});
    return run;
}

std::string cause_of(const ExplainedRun& run) {
    for (const explain::Sentence& sentence : run.explanation.sentences)
        if (sentence.events.front() == run.explanation.cause) return sentence.text;
    return {};
}

ExplainedRun ignored_sync() {
    return explained_text(
        "nodes 3\nseed 18\nraft election 330ms..590ms\nmutation failed_sync_ignored\n"
        "wait 300ms\ndisk n3 fails sync for 100ms\nwait 1s\ncrash n3\n");
}

TEST(ExplainedCause, IsAVoteForAWorseLogWithBothLogs) {
    const ExplainedRun run = explained_text(
        "nodes 3\nseed 8\nraft snapshot-every 1\nmutation last_term_zero_after_snapshot\n"
        "remove n1\nc1 put x 1\nwait 1s\ncrash n2\n");
    EXPECT_TRUE(run.explanation.is_decision);
    EXPECT_PRED_FORMAT2(IsSubstring,
                        "n2 voted for n1 in term 2. n1's log ended with entry 1 (term 1), and n2's "
                        "own ended with entry 3 (term 1), which was also the end of its snapshot.",
                        cause_of(run));
}

TEST(ExplainedCause, IsNoVoteThatArrivedOnlyAfterTheElection) {
    // n3 casts the first wrong vote, but n1 wins with those of n4 and n5.
    const ExplainedRun run = explained_text(
        "nodes 5\nclients 3\nraft pre-vote off check-quorum off election 1s..2s\n"
        "mutation vote_len_only\nelect n1\nisolate n1\nc1 put a 1 via n1\nc2 put b 1 via n1\n"
        "c3 put c 1 via n1\nwait 50ms\nelect n2\nwait 100ms\ncrash n2\n"
        "drop append_entries from all to all\nheal n1\nslow n3 -> n1 by 100ms\n"
        "slow n1 -> n4 by 20ms\nslow n1 -> n5 by 20ms\nclock n3 n4 n5 freezes\ncrash n1\n"
        "restart n1\nwait 5s\n");
    EXPECT_PRED_FORMAT2(IsSubstring, "n4 voted for n1 in term 3", run.explanation.gist);
}

TEST(ExplainedInput, OfAnAcknowledgmentIsNoMessageOfALaterTerm) {
    sim::Trace trace = explained_text("nodes 3\nelect n1\n").trace;
    const auto input_of_acknowledgment = [&](std::uint64_t term) {
        const sim::Seq arrival = trace.records.size() + 1;
        trace.records.push_back({.seq = arrival,
                                 .kind = sim::Kind::deliver,
                                 .node = node(2),
                                 .peer = node(1),
                                 .term = 5});
        trace.records.push_back({.seq = arrival + 1,
                                 .cause = arrival,
                                 .kind = static_cast<sim::Kind>(kv::TraceKind::ack_sent),
                                 .node = node(2),
                                 .peer = node(1),
                                 .term = term});
        explain::TraceIndex index(trace);
        const raft::Findings findings;
        return explain::decisions::TraceQueries(index, findings).triggering_input(arrival + 1);
    };
    EXPECT_NE(input_of_acknowledgment(5), 0U);
    EXPECT_EQ(input_of_acknowledgment(3), 0U);
}

TEST(ExplainedCause, IsAFailedSyncLongBeforeTheServerRefusesToStart) {
    const ExplainedRun run = ignored_sync();
    EXPECT_PRED_FORMAT2(IsSubstring, "The sync of n3's term and vote failed", cause_of(run));
    EXPECT_PRED_FORMAT2(IsSubstring, "n3 refused to start: ", run.text());
}

TEST(ExplainedCause, IsACommitWithTheAcknowledgmentsThatTheLeaderHad) {
    const ExplainedRun& run = run_of("progress_sort_broken");
    EXPECT_PRED_FORMAT2(IsSubstring, "had received acknowledgments up to entry", cause_of(run));
}

TEST(ExplainedCause, IsNoDecisionIfEitherOfTwoServersMayHaveBrokenALease) {
    const ExplainedRun run = explained_text(
        "nodes 3\nraft reads lease\nawait leader as old within 5s\nwait 200ms\nclock old freezes\n"
        "isolate old\nwait 2s\n");
    EXPECT_FALSE(run.explanation.is_decision);
    EXPECT_PRED_FORMAT2(IsSubstring, "now had no end", cause_of(run));
}

TEST(ExplainedStep, HasItsOwnCrashIfAnotherFollowsAtOnce) {
    const ExplainedRun run =
        explained_text("nodes 3\nwait 1s\ncrash n2\nrestart n2\ncrash n1\nexpect n1 is leader\n");
    EXPECT_PRED_FORMAT2(IsSubstring, "\"crash n2\": n2 crashed", run.text());
    EXPECT_PRED_FORMAT2(IsSubstring, "\"crash n1\": n1 crashed", run.text());
}

TEST(ExplainedWait, SaysWhoRefusesACandidateAndWhoNeverStands) {
    const ExplainedRun& run = run_of("learner_never_stands");
    EXPECT_PRED_FORMAT2(IsSubstring, "refused in the end, because the candidate's log was behind",
                        run.text());
    EXPECT_PRED_FORMAT2(IsSubstring, "n4, a learner in term 2, refused its vote", cause_of(run));
    EXPECT_PRED_FORMAT2(IsSubstring, "n4 never asked for votes", cause_of(run));
    EXPECT_TRUE(run.explanation.is_decision);
}

TEST(ExplainedWait, EndsBeforeTheLaterWritesThatGotTheClusterGoing) {
    const ExplainedRun& run = run_of("lost_append_not_resent");
    EXPECT_TRUE(run.explanation.is_decision);
    EXPECT_PRED_FORMAT2(IsSubstring,
                        "which was lost. In this term, it had no acknowledgment from n2 of entry 3",
                        cause_of(run));
}

TEST(ExplainedCause, IsNotCalledHarmlessIfSomethingGraverFollows) {
    std::size_t both = 0;
    for (const ExplainedRun& run : all_runs()) {
        const auto& all = run.trace.findings;
        if (std::ranges::all_of(all, [](const auto& f) { return f.gravity == "advice"; })) continue;
        if (run.text().contains("harmless")) ++both;
        if (!run.explanation.is_decision) continue;
        const std::string decision = run.explanation.gist + run.explanation.rule;
        EXPECT_FALSE(decision.contains("harmless")) << run.name;
    }
    EXPECT_GE(both, 1U);
}

TEST(ExplainedDecision, BlamesNobodyInAHealthyRunThatIsCalledAStall) {
    const Scenario scenario = scenario_of(
        "nodes 5\n"
        "clients 2\n"
        "liveness off\n"
        "network loss 3%\n"
        "raft snapshot-every 10\n"
        "load c1 c2 put 50% get 50% on 2 keys every 100ms for 12s\n"
        "chaos for 2s\n"
        "    partition any every 300ms for 200ms\n"
        "    crash majority every 500ms for 200ms\n"
        "wait 10s\n");
    for (std::uint64_t seed = 1; seed <= 10; ++seed) {
        sim::Trace trace = TracedRun(scenario, seed).trace;
        trace.verdict = "a stall";
        trace.findings = {
            {.verdict = "liveness", .name = "recovery", .at = trace.records.back().time}};
        const explain::Explanation explanation =
            explain::explain(trace, {raft::Findings{}, linearizability::Verdict{}});
        EXPECT_FALSE(explanation.is_decision) << seed;
        EXPECT_EQ(explanation.refuted, std::vector<std::string>{}) << seed;
    }
}

TEST(ExplainedDecision, IsRefutedIfOneGroundChanges) {
    const sim::Trace trace =
        explain::cut_off_at_stall(run_of("lost_append_not_resent").trace).value();
    explain::TraceIndex index(trace);
    const raft::Findings findings;
    const explain::decisions::TraceQueries run(index, findings);
    const explain::Statement decision = explain::decisions::missing_action(run).value();
    EXPECT_TRUE(is_confirmed(decision, trace));
    for (std::size_t i = 0; i < decision.facts.size(); ++i) {
        explain::Statement altered = decision;
        explain::CitedFact* ground = &altered.facts[i];
        if (auto* cited = std::get_if<explain::CitedEvent>(ground)) ++cited->details.at(0).value;
        if (auto* state = std::get_if<explain::CitedState>(ground)) ++state->term.value;
        if (auto* counted = std::get_if<explain::EventCount>(ground)) ++counted->count;
        EXPECT_FALSE(is_confirmed(altered, trace)) << i;
    }
    const auto appends = explain::sends(run[decision.seq].node, raft::MessageKind::append_entries);
    for (const explain::CitedFact& wrong :
         {run.never(appends, 1), run.majority(appends, decision.seq, decision.seq),
          explain::CitedFact{explain::ExitMessage{"panic"}}})
        EXPECT_FALSE(is_confirmed(explain::Statement(1).cite(wrong), trace));
}

TEST(ExplainedWait, ShowsTheRoundTripThatRepeatsAndTheBeliefBehindIt) {
    const ExplainedRun& run = run_of("ack_of_earlier_life");
    EXPECT_PRED_FORMAT2(IsSubstring, "n3 refused in the end, because the log ended before",
                        run.text());
    EXPECT_PRED_FORMAT2(IsSubstring, "n3 had crashed since it sent it", run.text());
}

TEST(GuestLog, HasTheLinesOfOneCallAtEachOfItsEvents) {
    sim::Trace trace;
    const auto add = [&](sim::Kind kind, NodeId server, sim::Seq cause, std::string_view text) {
        const sim::Seq seq = trace.records.size() + 1;
        trace.records.push_back({.seq = seq, .cause = cause, .kind = kind, .node = server});
        trace.add_text(seq, text);
    };
    add(sim::Kind::timer_fired, node(1), 0, "timeout\nstanding");
    add(sim::Kind::send, node(1), 1, "the words of a message");
    add(sim::Kind::disk_write, node(1), 1, "saved");
    add(sim::Kind::timer_fired, node(2), 0, "another server");
    const std::vector<std::string> lines{"timeout", "standing", "saved"};
    EXPECT_EQ(explain::lines_logged_at(2, trace), lines);
    EXPECT_EQ(explain::lines_logged_at(3, trace), lines);
}

}  // namespace
}  // namespace whitewater::scenarios::explained_causes_test
