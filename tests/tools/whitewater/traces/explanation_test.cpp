// Explanations as text, and the verdict in the header of a trace.
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <gtest/gtest.h>

#include <algorithm>

#include "kv/store/trace_schema.hpp"
#include "scenarios/host/load.hpp"
#include "scenarios/report/result/trace_judgement.hpp"
#include "scenarios/run/run.hpp"
#include "scenarios/verdict/findings/findings.hpp"
#include "sim/base/text.hpp"
#include "sim/trace/names.hpp"
#include "sim/trace/upgrade/upgrade.hpp"
#include "tests/support/project_file.hpp"
#include "tools/whitewater/support/output/print.hpp"
#include "tools/whitewater/traces/explanation_text.hpp"

namespace whitewater::tools::explanation_test {
namespace {

sim::Trace trace_of(std::size_t events) {
    sim::Trace trace;
    for (std::size_t i = 1; i <= events; ++i) {
        sim::Record record;
        record.seq = i;
        record.time = Time{static_cast<std::int64_t>(1'500 * i)};
        trace.records.push_back(record);
    }
    return trace;
}

TEST(ExplanationText, NumbersTheStepsWithTheirTimesAndEvents) {
    const explain::Explanation explanation{{{"n1 crashed.", {2}}, {"n2 led.", {3, 1}}}, {}};
    EXPECT_EQ(to_text(explanation, trace_of(3), "title"),
              "title\n"
              "   1  at 0.003s, event 2\n"
              "      n1 crashed.\n"
              "   2  at 0.004500s, event 3\n"
              "      n2 led.\n");
    EXPECT_EQ(to_text({}, trace_of(3), "title"), "");
}

TEST(ExplanationText, WrapsLinesAtAHundredColumns) {
    std::string words;
    for (int i = 0; i < 60; ++i) words += i % 2 == 0 ? "promise " : "größe ";
    const std::string text = to_text({{{words, {1}}}, {}}, trace_of(1), "title");
    std::size_t begin = 0;
    for (std::size_t end = text.find('\n'); end != std::string::npos;
         begin = end + 1, end = text.find('\n', begin)) {
        const std::string line = text.substr(begin, end - begin);
        EXPECT_LE(count_characters(line), 100U) << line;
    }
    EXPECT_GT(std::ranges::count(text, '\n'), 5);
    EXPECT_TRUE(text.contains("\n      größe promise"));
}

TEST(ExplanationText, EscapesControlCharacters) {
    const std::string text = to_text({{{"put \x1b[31m x\n", {1}}}, {}}, trace_of(1), "title");
    EXPECT_FALSE(text.contains('\x1b'));
    EXPECT_TRUE(text.contains("\\x1b[31m")) << text;
}

TEST(FindingOfHeader, FollowsFromTheVerdictOfAnOldTrace) {
    sim::Trace trace = trace_of(4);
    trace.verdict = "expectation: expect: leaders = 2, but there is 1: n3";
    sim::upgrade(trace);
    const auto findings = scenarios::findings_to_show({}, trace);
    ASSERT_EQ(findings.size(), 1U);
    const auto finding = findings.begin();
    EXPECT_EQ(finding->verdict, scenarios::Verdict::expectation);
    EXPECT_EQ(finding->name(), "expect");
    EXPECT_EQ(finding->sentence, "leaders = 2, but there is 1: n3");
    EXPECT_EQ(finding->event, 4U);
    EXPECT_EQ(finding->at, Time{6'000});
}

TEST(FindingOfHeader, IsEmptyIfTheRunPassedOrTheVerdictIsUnknown) {
    sim::Trace trace = trace_of(1);
    for (const char* verdict : {"", "passed", "bad luck: it: rained", "safety: alone"}) {
        trace.verdict = verdict;
        trace.findings.clear();
        sim::upgrade(trace);
        EXPECT_TRUE(scenarios::findings_to_show({}, trace).empty()) << verdict;
    }
}

TEST(FindingsToShow, BeginWithAPanicEvenIfAnInvariantWasViolatedBefore) {
    scenarios::Judgement judgement;
    judgement.result.findings = {
        scenarios::make_finding(scenarios::Verdict::safety, "read_is_confirmed.no_quorum", "")};
    sim::Trace trace = trace_of(1);
    trace.findings = {{.verdict = "safety", .name = "exit", .id = "exit.panic"}};
    EXPECT_EQ(scenarios::findings_to_show(judgement, trace).size(), 2U);
    EXPECT_EQ(scenarios::findings_to_show(judgement, trace).front().id, "exit.panic");
    trace.findings.front().name = "read_is_confirmed";
    EXPECT_EQ(scenarios::findings_to_show(judgement, trace).size(), 1U);
}

// Both verdicts point to the wrong answer, not to the end of the run.
TEST(Judge, FindsTheSameWrongAnswerAsTheRun) {
    const std::string file =
        testing::project_file("tests/tools/page/scenarios/stale_read.scenario");
    const auto loaded = host::load_scenarios({host::ScenarioFile{file, file}}, {}, console());
    ASSERT_TRUE(bool(loaded));
    sim::Trace trace;
    scenarios::RunOptions options;
    options.trace = &trace;
    const scenarios::RunResult run = scenarios::run(loaded.value().front(), options);
    const Result<scenarios::Judgement> judged =
        scenarios::judge(trace, file, scenarios::ExplainMode::with_explanation);
    ASSERT_TRUE(bool(judged));
    ASSERT_FALSE(judged.value().result.findings.empty());
    const scenarios::Finding& offline = judged.value().result.findings.front();
    const scenarios::Finding& live = run.findings.front();
    EXPECT_EQ(live.verdict, scenarios::Verdict::not_linearizable);
    EXPECT_EQ(offline.event, live.event);
    EXPECT_EQ(offline.at, live.at);
    EXPECT_LT(live.event, trace.records.size());
    EXPECT_EQ(trace.records[live.event - 1].kind, static_cast<sim::Kind>(kv::TraceKind::result));
    EXPECT_TRUE(judged.value().explanation.refuted.empty());
    EXPECT_GE(judged.value().explanation.sentences.size(), 5U);
}

// An explanation, as the kinds of events that its steps refer to and its text.
struct Explained {
    std::vector<std::string> kinds;
    std::string text;
};

// Explains the first run that shows the bug.
Explained explanation_of(const std::string& bug) {
    const std::string file =
        testing::project_file(fmt::format("scenarios/library/bugs/{}.scenario", bug));
    const auto loaded = host::load_scenarios({host::ScenarioFile{file, file}}, {}, console());
    EXPECT_TRUE(bool(loaded)) << file;
    const scenarios::Scenario& scenario = loaded.value().front();
    for (std::uint64_t seed = 1; seed <= scenario.setup.must->seeds; ++seed) {
        sim::Trace trace;
        scenarios::RunOptions options;
        options.seed = seed;
        options.trace = &trace;
        const scenarios::RunResult run = scenarios::run(scenario, options);
        if (judge_must(scenario, run) != scenarios::MustResult::expected) continue;
        const Result<scenarios::Judgement> judged =
            scenarios::judge(trace, file, scenarios::ExplainMode::with_explanation);
        EXPECT_TRUE(judged.value().explanation.refuted.empty()) << bug;
        const sim::Names names(trace.schema);
        Explained explained;
        for (const explain::Sentence& each : judged.value().explanation.sentences) {
            const sim::Record& event = trace.records[each.events.front() - 1];
            explained.kinds.emplace_back(
                names.kinds().word(static_cast<std::uint64_t>(event.kind)));
            explained.text += each.text + "\n";
        }
        return explained;
    }
    return {};
}

struct BugToExplain {
    const char* name;
    std::vector<std::string> kinds;  // steps that the explanation must have, in this order
    const char* property;            // the violated property or rule, which it must name
};

TEST(Judge, ExplainsTheCausesOfEachKindOfBug) {
    const std::vector<BugToExplain> bugs = {
        {"vote_before_persist", {"vote", "crash", "recovered", "role"}, "election safety"},
        {"ack_before_fsync", {"ack_sent", "crash"}, "durability"},
        {"half_is_a_quorum", {"role"}, "quorum recount"},
        {"no_dedup", {"proposed", "apply", "apply"}, "exactly once"},
        {"truncate_on_stale_ae", {"truncate"}, "only conflicts"},
        {"prev_term_unchecked", {"role"}, "log matching"},
        {"read_local_leader", {"read_served", "result"}, ""},
        {"torn_tail_accepted", {"crash", "recovered"}, "log matching"},
        {"forget_vote_on_stepdown", {"vote_sent"}, "vote once per term"},
    };
    for (const BugToExplain& bug : bugs) {
        const Explained explained = explanation_of(bug.name);
        const std::string steps =
            fmt::format("{}: {}\n{}", bug.name, fmt::join(explained.kinds, ", "), explained.text);
        EXPECT_TRUE(explained.text.contains(bug.property)) << steps;
        auto step = explained.kinds.begin();
        for (const std::string& kind : bug.kinds) {
            step = std::find(step, explained.kinds.end(), kind);
            EXPECT_NE(step, explained.kinds.end()) << "no step is about " << kind << "\n" << steps;
            if (step != explained.kinds.end()) ++step;
        }
    }
}

}  // namespace
}  // namespace whitewater::tools::explanation_test
