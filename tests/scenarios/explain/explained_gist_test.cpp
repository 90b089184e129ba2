// A failure begins with its loss, one sentence about its cause, and a few events.
#include <gtest/gtest.h>

#include "kv/cluster/observers/phrases.hpp"
#include "scenarios/explain/guest_log.hpp"
#include "scenarios/report/markdown/sections.hpp"
#include "scenarios/report/result/short_explanation.hpp"
#include "scenarios/report/result/trace_judgement.hpp"
#include "scenarios/verdict/findings/findings.hpp"
#include "tests/scenarios/explain/explained_run.hpp"
#include "tests/scenarios/run/play.hpp"

namespace whitewater::scenarios::explained_gist_test {
namespace {

using ::testing::IsSubstring;

TEST(Gist, IsOneShortSentenceForEachPlantedBug) {
    for (const ExplainedRun& run : all_runs()) {
        const explain::Explanation& told = run.explanation;
        if (told.is_decision) {
            EXPECT_EQ(kv::first_sentence_of(told.gist), told.gist) << run.name;
        }
        EXPECT_LE(word_count(told.gist), 40U) << run.name << ": " << told.gist;
        const std::string loss = summary_headline(findings_of(run.trace).at(0), told);
        EXPECT_LE(word_count(kv::first_sentence_of(loss)), 40U) << run.name << ": " << loss;
        EXPECT_NE(loss, told.gist) << run.name;
    }
}

TEST(Gist, CallsAnEarlyChangeOfMembersNoRead) {
    EXPECT_PRED_FORMAT2(IsSubstring, "changed the members before it had committed",
                        run_of("conf_without_noop").explanation.gist);
}

void expect_no_blame_for_a_later_crash(const std::string& bug, const std::string& check) {
    TracedRun run("nodes 3\nmutation " + bug + "\nelect n1\nc1 get x -> none\nelect n2\n");
    const auto story = [&run] {
        return judge(run.trace, "a.trace", ExplainMode::with_explanation).value().explanation;
    };
    EXPECT_EQ(story().check, check);

    sim::TraceFinding crash{.verdict = "safety", .name = "exit", .id = "exit.panic"};
    crash.at = run.trace.records.back().time;
    crash.event = run.trace.records.size();
    run.trace.findings.insert(run.trace.findings.begin(), crash);
    EXPECT_EQ(story().check, "");
    EXPECT_EQ(story().refuted, std::vector<std::string>());
}

TEST(Gist, BlamesNoUnsafeReadForALaterCrash) {
    expect_no_blame_for_a_later_crash("read_local_leader", "read_is_confirmed");
}

TEST(Gist, BlamesNoEarlyVoteForALaterCrash) {
    expect_no_blame_for_a_later_crash("vote_before_persist", "persisted_before_sent");
}

TEST(Gist, NamesTheLearnersThatConfirmedARead) {
    const std::string& gist = run_of("learner_in_read_quorum").explanation.gist;
    EXPECT_PRED_FORMAT2(IsSubstring, "answered a read although no majority had confirmed", gist);
    EXPECT_PRED_FORMAT2(IsSubstring, "and a learner has no vote.", gist);
}

TEST(Gist, ClaimsNoWrongDecisionIfOnlyAPropertyIsBroken) {
    std::size_t properties = 0;
    for (const ExplainedRun& run : all_runs())
        for (const explain::Statement& violation : statements_like(run, "\"election safety\"")) {
            ++properties;
            const explain::Explanation told =
                explain::checked({explain::Step{{violation}}}, run.trace);
            EXPECT_FALSE(told.is_decision) << run.name;
            EXPECT_PRED_FORMAT2(IsSubstring, "\": " + told.gist, violation.text);
        }
    EXPECT_GE(properties, 1U);
}

TEST(Evidence, HasTheCauseAmongAFewEventsInTheirOrder) {
    for (const ExplainedRun& run : all_runs()) {
        const std::vector<sim::Seq>& evidence = run.explanation.evidence;
        if (run.explanation.gist.empty()) continue;
        EXPECT_LE(evidence.size(), 6U) << run.name;
        EXPECT_TRUE(std::ranges::is_sorted(evidence)) << run.name;
        EXPECT_EQ(std::ranges::count(evidence, run.explanation.cause), 1) << run.name;
    }
}

TEST(Complaint, IsTheErrorThatAServerStillRepeatsAtTheEnd) {
    sim::Trace trace;
    const auto log = [&](int times, std::string_view text) {
        for (int i = 0; i < times; ++i) {
            const sim::Seq seq = trace.records.size() + 1;
            trace.records.push_back({.seq = seq,
                                     .time = Time{static_cast<std::int64_t>(seq)},
                                     .kind = sim::Kind::timer_fired,
                                     .node = node(2)});
            trace.add_text(seq, std::string(text) + std::to_string(seq));
        }
    };
    log(20, "[ERROR] cannot reach n3, attempt ");
    log(18, "[INFO] heartbeat ");
    log(2, "[ERROR] log not found at ");
    EXPECT_EQ(explain::most_frequent_warning(trace), "");
    log(1, "[ERROR] log not found at ");
    EXPECT_EQ(explain::most_frequent_warning(trace),
              "n2 logged at least 3 lines like this: [ERROR] log not found at 41");
}

}  // namespace
}  // namespace whitewater::scenarios::explained_gist_test
