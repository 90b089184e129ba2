// Explanations of the recorded runs: their text, and that false statements are refuted.
#include "scenarios/explain/explanation.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <gtest/gtest.h>

#include <set>

#include "kv/cluster/observers/offline.hpp"
#include "kv/cluster/observers/phrases.hpp"
#include "sim/trace/files/file.hpp"
#include "tests/support/project_file.hpp"
#include "tests/support/transcript.hpp"

namespace whitewater::explain::recorded_runs_test {
namespace {

using sim::Trace;

// Returns a trace of tests/tools/page/runs. `whitewater show --brief` prints what happens in it.
Trace recorded(const std::string& name) {
    const std::string file =
        testing::project_file(fmt::format("tests/tools/page/runs/{}.trace", name));
    const std::string text = testing::read_file(file);
    const auto* bytes = reinterpret_cast<const std::uint8_t*>(text.data());
    Result<Trace> trace = sim::read_trace(ByteView(bytes, text.size()), file);
    EXPECT_TRUE(bool(trace)) << file;
    return std::move(trace.value());
}

// A trace with the violations that the checkers find in it.
struct CheckedRun {
    explicit CheckedRun(Trace recorded)
        : trace(std::move(recorded)),
          offline(kv::judge_offline(trace)),
          verdict(linearizability::check(offline.history)) {}

    DetectedViolations detected() const { return {offline.findings, verdict}; }
    std::vector<Step> steps() const {
        TraceIndex index(trace);
        return ExplanationBuilder(index, detected()).build();
    }

    Trace trace;
    kv::OfflineJudgement offline;
    linearizability::Verdict verdict;
};

Trace failed_with(const std::string& verdict, const std::string& name,
                  const std::string& sentence) {
    Trace trace = recorded("crashed_leader");
    trace.verdict = fmt::format("{}: {}: {}", verdict, name, sentence);
    trace.findings = {{verdict, name, name, sentence}};
    return trace;
}

constexpr const char* last_states =
    "n1 follower in term 2 (log 5, committed 5, applied 5); n2 follower in term 2 (log 5, "
    "committed 5, applied 5); n3 leader in term 2 (log 5, committed 5, applied 5)";

std::vector<CheckedRun> runs() {
    std::vector<CheckedRun> made;
    for (const char* name : {"two_leaders", "lost_write", "stale_read", "stranded_leader"})
        made.emplace_back(recorded(name));
    made.emplace_back(failed_with("undecided", "limit", "the run had too many events"));
    made.emplace_back(failed_with(
        "liveness", "await",
        fmt::format("'await n2 leads within 1s' did not come true by 2.000s: {}", last_states)));
    return made;
}

TEST(Explanation, MatchesTheTranscript) {
    std::string text;
    for (const CheckedRun& run : runs()) {
        text += fmt::format("{}\n", run.trace.scenario_file);
        const Explanation explanation = explain(run.trace, run.detected());
        EXPECT_TRUE(explanation.refuted.empty()) << explanation.refuted.front();
        for (const Sentence& sentence : explanation.sentences)
            text += fmt::format("  {}: {}\n", fmt::join(sentence.events, ", "), sentence.text);
    }
    testing::expect_transcript("tests/kv/transcripts/explanations.txt", text);
}

TEST(Explanation, HasFiveToThirtyStepsForAViolation) {
    for (const CheckedRun& run : runs()) {
        const bool is_violated = !run.offline.findings.is_empty() || run.verdict.violation;
        if (!is_violated) continue;
        const std::size_t count = explain(run.trace, run.detected()).sentences.size();
        EXPECT_GE(count, 5U) << run.trace.scenario_file;
        EXPECT_LE(count, 30U) << run.trace.scenario_file;
    }
}

TEST(Explanation, FollowsTheOrderOfTime) {
    for (const CheckedRun& run : runs()) {
        sim::Seq before = 0;
        for (const Sentence& sentence : explain(run.trace, run.detected()).sentences) {
            EXPECT_GE(sentence.events.front(), before) << sentence.text;
            before = sentence.events.front();
        }
    }
}

TEST(Explanation, IsEmptyIfEveryOperationWasAnswered) {
    const CheckedRun run(recorded("healthy_election"));
    EXPECT_TRUE(explain(run.trace, run.detected()).sentences.empty());
}

TEST(Explanation, LeavesOutAndReportsStepsThatTheTraceRefutes) {
    const CheckedRun run(recorded("two_leaders"));
    std::vector<Step> steps = run.steps();
    for (Step& step : steps)
        if (Statement& first = step.statements.front();
            first.text.contains("became leader of term") && first.topic == Topic::action)
            first.cite(some(does(node(5), TraceKind::snapshot_loaded), 0, first.seq));
    const std::size_t all = steps.size();
    const Explanation explanation = checked(steps, run.trace);
    ASSERT_EQ(explanation.refuted.size(), 2U);
    EXPECT_TRUE(explanation.refuted.front().contains("became leader"));
    EXPECT_EQ(explanation.sentences.size(), all - 2);
}

// Returns everything about the steps but their words.
std::string outline_of(const CheckedRun& run) {
    std::string outline;
    for (const Step& step : run.steps()) {
        for (const Statement& statement : step.statements)
            outline += fmt::format("{}: {}; ", static_cast<int>(statement.topic),
                                   fmt::join(statement.events(), " "));
        outline += "\n";
    }
    return outline;
}

TEST(Explanation, HasTheSameStepsIfEveryDescriptionIsReworded) {
    for (CheckedRun& run : runs()) {
        const std::string before = outline_of(run);
        for (Trace::TextOf& each : run.trace.texts) {
            const auto kind = static_cast<TraceKind>(run.trace.records[each.seq - 1].kind);
            if (kind != TraceKind::invoke && kind != TraceKind::result) each.text = "reworded";
        }
        run.trace.verdict = "reworded";
        for (sim::TraceFinding& finding : run.trace.findings) finding.sentence = "reworded";
        if (run.verdict.violation) run.verdict.violation->sentence = "reworded";
        EXPECT_EQ(outline_of(run), before) << run.trace.scenario_file;
        EXPECT_TRUE(explain(run.trace, run.detected()).refuted.empty());
    }
}

TEST(Explanation, NamesTheChecksEntriesAndServersOfItsSteps) {
    const auto summary_of = [](const std::string& name) {
        const CheckedRun run(recorded(name));
        std::set<std::string> words;
        for (const Sentence& step : explain(run.trace, run.detected()).sentences) {
            for (const raft::EntryId entry : step.entries)
                words.insert(fmt::format("{} {}", step.check, kv::name(entry)));
            for (const Remark& remark : step.remarks)
                words.insert(fmt::format("{} {}", name_of(remark.server), remark.words));
        }
        return words;
    };
    EXPECT_TRUE(summary_of("two_leaders").contains("n3 voted twice"));
    EXPECT_TRUE(summary_of("stale_read").contains("n4 outdated leader"));
    EXPECT_TRUE(summary_of("lost_write").contains("durability entry 2 (term 1)"));
}

}  // namespace
}  // namespace whitewater::explain::recorded_runs_test
