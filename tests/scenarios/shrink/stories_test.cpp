// The shrunk scenario of each planted bug tells the whole story: nothing hides in the liveness
// phase.
#include <gtest/gtest.h>

#include <algorithm>
#include <filesystem>
#include <set>
#include <tuple>

#include "kv/cluster/observers/offline.hpp"
#include "scenarios/explain/explanation.hpp"
#include "scenarios/shrink/convincing.hpp"
#include "scenarios/shrink/local_executor.hpp"
#include "scenarios/shrink/shrunk_text.hpp"
#include "sim/base/hash.hpp"
#include "tests/scenarios/run/play.hpp"
#include "tests/support/scale.hpp"

namespace whitewater::scenarios::stories_test {
namespace {

// A failure, and the file that the shrinker makes of it.
struct Story {
    explicit Story(const Scenario& failing) : original(run_here(failing, {}).findings.at(0)) {
        LocalExecutor executor;
        text = to_text(Shrinker(executor).shrink(failing).value());
        scenario = scenario_of(text);
    }

    // Returns the steps without the pauses.
    std::vector<std::string> actions() const {
        std::vector<std::string> texts;
        for (const Step& step : scenario.steps)
            if (!std::holds_alternative<Wait>(step.action)) texts.push_back(step.text);
        return texts;
    }

    Finding original;
    std::string text;
    Scenario scenario;  // as it is read from the text
};

std::string first_id(const Scenario& scenario) {
    const RunResult result = run_here(scenario, {});
    return result.findings.empty() ? "" : result.findings.front().id;
}

// Returns what the shrinker keeps: the ID, its gravity, the first hazard, and whether a client
// misses a lost write.
std::tuple<std::string, raft::Gravity, std::string, bool> failure_of(const Scenario& scenario) {
    const RunResult result = run_here(scenario, {});
    if (result.findings.empty()) return {};
    const Finding& finding = gravest_of_failure(result);
    return {finding.id, finding.gravity, first_hazard_in(result),
            finding.name() == "durability" && wrong_answer_in(result) != nullptr};
}

// Returns the scenario with the first seed for which `is_wanted` accepts the result.
template <class Condition>
Scenario with_first_seed(Scenario scenario, Condition is_wanted) {
    const std::uint64_t last = scenario.setup.must ? scenario.setup.must->seeds : 100;
    while (!is_wanted(run_here(scenario, {})) && scenario.setup.seed < last) ++scenario.setup.seed;
    return scenario;
}

std::set<std::string> planted_bugs() {
    std::set<std::string> bugs;
    const std::string folder = testing::project_file("scenarios/library/bugs");
    for (const auto& entry : std::filesystem::directory_iterator(folder))
        if (entry.path().extension() == ".scenario") bugs.insert(entry.path().stem().string());
    return bugs;
}

void expect_no_hidden_phase(const Story& story) {
    EXPECT_EQ(first_id(story.scenario), story.original.id);
    const bool is_off = story.scenario.setup.liveness == LivenessScope::off;
    EXPECT_EQ(is_off, story.original.verdict != Verdict::liveness);
}

// The phase of a finding of liveness would do the repairs without their steps.
void expect_only_necessary_steps(const Story& story) {
    if (story.original.verdict == Verdict::liveness) return;
    const Draft draft = draft_of(story.scenario);
    for (std::size_t i = 0; i < draft.steps.size(); ++i)
        EXPECT_NE(failure_of(scenario_of(without_steps(draft, i, i + 1))),
                  failure_of(story.scenario))
            << print(draft.steps[i].action);
}

void expect_explanation_of_each_step(const Story& story) {
    const sim::Trace trace = TracedRun(story.scenario, story.scenario.setup.seed).trace;
    const kv::OfflineJudgement offline = kv::judge_offline(trace);
    const linearizability::Verdict history = linearizability::check(offline.history);
    const explain::Explanation explanation = explain::explain(trace, {offline.findings, history});
    EXPECT_EQ(explanation.refuted, std::vector<std::string>{});
    std::string text;
    for (const explain::Sentence& sentence : explanation.sentences) text += sentence.text + "\n";
    std::size_t offset = 0;
    for (const Step& step : story.scenario.steps) {
        offset = text.find('"' + step.text + '"', offset);
        ASSERT_NE(offset++, std::string::npos) << step.text << " is missing in\n" << text;
    }
}

class StoryOfABug : public ::testing::TestWithParam<std::string> {};

// Shrinking is expensive, so this one test has all demands on its result.
TEST_P(StoryOfABug, IsComplete) {
    if (!testing::is_sampled(hash_text(GetParam()) % 1'000))
        GTEST_SKIP() << "only tools/test --all runs these";
    const Scenario search = in_library("bugs/" + GetParam());
    const Story story(with_first_seed(search, [&](const RunResult& result) {
        return judge_must(search, result) == MustResult::expected;
    }));
    SCOPED_TRACE(story.text);
    expect_no_hidden_phase(story);
    expect_only_necessary_steps(story);
    expect_explanation_of_each_step(story);
}

INSTANTIATE_TEST_SUITE_P(Shrinker, StoryOfABug, ::testing::ValuesIn(planted_bugs()),
                         [](const auto& bug) { return bug.param; });

Story story_of(const std::string& text) {
    return Story(with_first_seed(scenario_of(text),
                                 [](const RunResult& result) { return !result.findings.empty(); }));
}

TEST(Story, HasTheWriteOfAClientThatOnlyThePhaseHad) {
    const Story story = story_of(
        "nodes 1\nclients 0\nraft snapshot-every 2\nmutation session_not_in_snapshot\nwait 1ms\n");
    SCOPED_TRACE(story.text);
    expect_no_hidden_phase(story);
    EXPECT_EQ(story.actions(), std::vector<std::string>{"c1 put x 1"});
}

TEST(Story, HasTheRestartOfThePhase) {
    const Story story = story_of(
        "nodes 1\nmutation forget_term_on_restart\nawait leader within 5s\ncrash n1 losing\n");
    SCOPED_TRACE(story.text);
    expect_no_hidden_phase(story);
    EXPECT_TRUE(story.actions().back().starts_with("restart n"));
    EXPECT_FALSE(story.text.contains("just in case"));
}

TEST(Story, OfAFailedRecoveryEndsWithTheRepairs) {
    const Story story = story_of(
        "nodes 3\nseed 18\nraft election 330ms..590ms\nmutation failed_sync_ignored\n"
        "wait 300ms\ndisk n3 fails sync for 100ms\nwait 1s\ncrash n3\n");
    SCOPED_TRACE(story.text);
    EXPECT_EQ(story.original.id, "recovery.refused_files");
    expect_no_hidden_phase(story);
    EXPECT_TRUE(story.actions().back().starts_with("restart n"));
}

}  // namespace
}  // namespace whitewater::scenarios::stories_test
