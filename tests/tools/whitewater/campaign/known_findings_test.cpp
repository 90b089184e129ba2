// Findings that --known ignores, in the run and in its trace.
#include "kv/cluster/observers/offline.hpp"
#include "scenarios/language/scenario.hpp"
#include "tests/tools/whitewater/support.hpp"

namespace whitewater::tools::known_findings_test {
namespace {

const char* const bug = "scenarios/library/bugs/half_is_a_quorum.scenario";

scenarios::RunResult run_ignoring(const std::set<std::string>& known, sim::Trace& trace) {
    const auto scenario = scenarios::parse(testing::read_project_file(bug), bug);
    scenarios::RunOptions options;
    options.known = known;
    options.trace = &trace;
    return scenarios::run(scenario.value(), options);
}

TEST(KnownFindings, DoNotHideOthers) {
    sim::Trace trace;
    const scenarios::RunResult all = run_ignoring({}, trace);
    ASSERT_FALSE(all.findings.empty());
    const std::string first = all.findings.front().aliases.signature;

    sim::Trace again;
    const scenarios::RunResult rest = run_ignoring({first}, again);
    EXPECT_EQ(rest.known_words(), std::set<std::string>{first});
    ASSERT_FALSE(rest.findings.empty());
    const kv::OfflineJudgement judged = kv::judge_offline(again);
    ASSERT_FALSE(judged.findings.is_empty());
    for (const raft::Violation& violation : judged.findings.all())
        EXPECT_NE(violation.signature, first);
}

TEST(KnownFindings, AreNamedIfNoRunHadThem) {
    const CommandResult result =
        result_of(run_command, {"@election/a_leader_emerges", "--known", "a finding with a typo"});
    EXPECT_EQ(result.code, 0);
    EXPECT_TRUE(result.err.contains("no run had the known failure 'a finding with a typo'"))
        << result.err;
}

TEST(Junit, ListsFailures) {
    const std::string file = temporary_file("xml");
    const CommandResult result =
        result_of(run_command, {testing::project_file(bug), "--seed", "1", "--junit", file});
    EXPECT_EQ(result.code, 1);
    const std::string text = testing::read_file(file);
    EXPECT_TRUE(text.contains("tests=\"2\" failures=\"2\"")) << text;
    EXPECT_TRUE(text.contains("<failure type=\"safety\"")) << text;
}

}  // namespace
}  // namespace whitewater::tools::known_findings_test
