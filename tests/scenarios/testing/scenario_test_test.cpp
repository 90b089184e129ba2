// Tests of other projects share the seeds in CI, and get failures that are shrunk.
#include <cstdlib>
#include <filesystem>

#include "scenarios/testing/googletest.hpp"
#include "scenarios/testing/rapidcheck.hpp"
#include "sim/trace/files/file.hpp"
#include "tests/scenarios/testing/reports.hpp"
#include "tests/support/project_file.hpp"

namespace whitewater::testing::scenario_test_test {
namespace {

// These two register themselves. The first can't use the macro, because our build makes __FILE__
// relative. tests/outside has that case.
const std::string this_file = project_file("tests/scenarios/testing/scenario_test_test.cpp");
[[maybe_unused]] const bool is_registered = register_scenario(
    "../../../scenarios/library/election/a_leader_emerges.scenario", this_file.c_str(), __LINE__);
WHITEWATER_SCENARIO(R"(
    nodes 3
    await leader as old within 5s
    crash old
    await leader within 5s
)");

const char* const forgetful =
    "nodes 3\nclients 2\nmutation no_dedup\nnetwork loss 2%\n"
    "load c1 c2 append 100% on 2 keys every 5ms..20ms for 5s\n";

using Kind = test::detail::Objection::Kind;

scenarios::Scenario scenario_of(const std::string& text) {
    return scenarios::parse(text, "").value();
}

TEST(ScenarioParts, KeepTheirNamesWhateverTheSeedsAndTheFile) {
    ::setenv("WHITEWATER_SEEDS", "30", 1);
    const std::vector<ScenarioTest> parts =
        tests_of("nodes 3\nawait leader within 5s\n", {"some/raft_test.cpp", 7});
    ASSERT_EQ(parts.size(), 4U);
    EXPECT_EQ(parts[0].name, "raft_test_7_seeds_1_to_25");
    EXPECT_EQ(parts[3].name, "raft_test_7_seeds_76_to_100");
    EXPECT_EQ(parts[1].body().kind, Kind::none);
    EXPECT_EQ(parts[2].body().kind, Kind::skip);
    ::setenv("WHITEWATER_SEEDS", "many", 1);
    EXPECT_EQ(parts[2].body().kind, Kind::mistake);
    ::unsetenv("WHITEWATER_SEEDS");
    EXPECT_EQ(tests_of("no/such-file.v2.scenario", {}).at(1).name, "such_file_v2_seeds_26_to_50");
}

TEST(ScenarioParts, GetANumberIfTheirNameIsTaken) {
    EXPECT_EQ(tests_of("a-b.scenario", {}).back().name, "a_b_seeds_76_to_100");
    EXPECT_EQ(tests_of("a_b_2.scenario", {}).back().name, "a_b_2_seeds_76_to_100");
    EXPECT_EQ(tests_of("a_b.scenario", {}).back().name, "a_b_3_seeds_76_to_100");
}

TEST(ScenarioParts, TakeTheirShareOfEveryHundredSeeds) {
    ::setenv("WHITEWATER_SEEDS", "130", 1);
    ::setenv("WHITEWATER_VERBOSE", "1", 1);
    ::testing::internal::CaptureStdout();
    tests_of("nodes 1\nliveness off\nwait 1s\n", {}).at(1).body();
    const std::string lines = ::testing::internal::GetCapturedStdout();
    ::unsetenv("WHITEWATER_SEEDS");
    ::unsetenv("WHITEWATER_VERBOSE");
    EXPECT_TRUE(lines.starts_with("  tested: Whitewater's own Raft\nexempt in 30 of 30 runs: "))
        << lines;
    EXPECT_TRUE(lines.contains("first with seed 26: ")) << lines;
}

TEST(ScenarioParts, NameMistakes) {
    const auto mistake = [](const std::string& source) {
        return tests_of(source, {}).front().body().message;
    };
    EXPECT_TRUE(mistake("missing.scenario").contains("no file missing.scenario"));
    EXPECT_TRUE(mistake("nodes 3\nawait lieder within 5s\n").contains(":2:"));
    EXPECT_TRUE(mistake("nodes 3\nmutation nope\nwait 1s\n").contains("no mutation"));
}

TEST(ScenarioFailures, AreShrunkAndSaved) {
    const std::filesystem::path folder = ::testing::TempDir() + "whitewater.counterexamples";
    ::setenv("WHITEWATER_COUNTEREXAMPLES", folder.c_str(), 1);
    const std::string failure = report_of(forgetful, "retries", 100).message;
    ::unsetenv("WHITEWATER_COUNTEREXAMPLES");
    EXPECT_TRUE(failure.contains("\n  id: exactly_once.")) << failure;
    const std::string text = testing::read_file(folder / "failure_of_retries/shrunk.scenario");
    EXPECT_FALSE(text.contains("load")) << "the load is not written out:\n" << text;
    const std::string trace = testing::read_file(folder / "failure_of_retries/shrunk.trace");
    const Result<sim::Trace> recorded = sim::read_trace(as_bytes(trace), "the trace");
    ASSERT_TRUE(recorded);
    EXPECT_TRUE(recorded.value().verdict.starts_with("safety: exactly_once"));
    const std::string report = testing::read_file(folder / "failure_of_retries/REPORT.md");
    for (const std::string& part : {text.substr(text.find("\n\n") + 2), std::string("```mermaid")})
        EXPECT_TRUE(report.contains(part)) << part << "\nis not in\n" << report;
    EXPECT_TRUE(testing::read_file(folder / "failure_of_retries/calls.txt").contains("   <== "));
}

TEST(ScenarioFailures, DontExistIfTheBugIsExpected) {
    const std::string must = "\nmust violate exactly_once within 50 seeds\n";
    std::string text = forgetful;
    text.insert(text.find("\nload"), must);
    EXPECT_EQ(tests_of(text, {}).front().body().kind, Kind::none);
    text.erase(text.find("mutation"), std::string("mutation no_dedup\n").size());
    EXPECT_TRUE(report_of(text, "expected", 3).message.contains("none of 3 seeds violates"));
}

TEST(ScenarioFailures, IncludeAFaultWithoutAnEffect) {
    EXPECT_EQ(report_of("drop timeout_now from n1 to n2 for 1ms\nwait 1s\n", "idle").kind,
              Kind::failure);
}

// Makes a word known until the test ends.
struct Knowing {
    explicit Knowing(const std::string& word) { run_options().known = {word}; }
    ~Knowing() { run_options() = {}; }
};

TEST(KnownFindings, ExcuseTheirConsequences) {
    const Knowing knowing("persisted_before_sent");
    scenarios::Scenario scenario =
        scenario_of(read_project_file("scenarios/library/bug_demos/ack_before_fsync.scenario"));
    scenario.setup.must.reset();
    ::testing::internal::CaptureStdout();
    EXPECT_NE(test_scenario(scenario, {scenario.setup.seed}, {{}, "known"}).kind, Kind::failure);
    EXPECT_TRUE(
        ::testing::internal::GetCapturedStdout().contains("durability.at_election in 1 run"));
}

TEST(KnownFindings, ThatEndEveryRunAreNoPass) {
    const Knowing knowing("expect");
    EXPECT_EQ(report_of("nodes 1\nexpect leaders = 2\n", "ended", 2).kind, Kind::skip);
    EXPECT_EQ(report_of("nodes 1\nwait 1s\n", "fine").kind, Kind::none);
}

TEST(Properties, FailIfKnownFindingsEndEveryRun) {
    const Knowing knowing("events");
    run_options().max_events = 1;
    EXPECT_FALSE(holds_for_random_scenarios());
}

TEST(Properties, HoldForRandomScenarios) {
    std::uint64_t runs = 0;
    EXPECT_TRUE(holds_for_random_scenarios([&runs](const EndedRun&) {
        ++runs;
        return "";
    }));
    EXPECT_GE(runs, 50U);
}

TEST(Properties, AreShrunkWithTheirScenario) {
    const std::filesystem::path folder = ::testing::TempDir() + "whitewater.properties";
    ::setenv("WHITEWATER_COUNTEREXAMPLES", folder.c_str(), 1);
    const auto few_elections = [](const EndedRun& run) {
        return run.figures.elections < 3 ? "" : "there are too many elections";
    };
    ::testing::internal::CaptureStdout();
    EXPECT_FALSE(holds_for_random_scenarios(few_elections, "elections"));
    const std::string failure = ::testing::internal::GetCapturedStdout();
    ::unsetenv("WHITEWATER_COUNTEREXAMPLES");
    EXPECT_TRUE(failure.contains("doesn't hold: there are too many elections")) << failure;
    const std::string saved = folder / "failure_of_elections";
    EXPECT_TRUE(failure.contains("WHITEWATER_REPLAY=" + saved + " ")) << failure;
    EXPECT_TRUE(failure.contains(" --gtest_filter=Properties.AreShrunkWithTheirScenario\n"));

    ::setenv("WHITEWATER_REPLAY", saved.c_str(), 1);
    std::uint64_t runs = 0;
    const auto counted = [&](const EndedRun& run) {
        ++runs;
        return few_elections(run);
    };
    EXPECT_FALSE(holds_for_random_scenarios(counted, "elections"));
    EXPECT_EQ(runs, 1U);
    EXPECT_TRUE(holds_for_random_scenarios({}, "elections"));
    ::unsetenv("WHITEWATER_REPLAY");
}

// Returns the output of a generated test that must fail. Its folder is in TempDir().
std::string failure_with(const rc::Gen<std::string>& texts, const Property& property,
                         const std::string& name) {
    ::setenv("WHITEWATER_COUNTEREXAMPLES", ::testing::TempDir().c_str(), 1);
    ::testing::internal::CaptureStdout();
    EXPECT_FALSE(holds_for_generated_scenarios(texts, property, name));
    ::unsetenv("WHITEWATER_COUNTEREXAMPLES");
    return ::testing::internal::GetCapturedStdout();
}

std::string saved_scenario(const std::string& name) {
    return testing::read_file(::testing::TempDir() + "failure_of_" + name + "/shrunk.scenario");
}

TEST(Generators, MayHaveFaultsWithoutAnEffectButNotOnlySuch) {
    const std::string idle = "drop timeout_now from n1 to n2 for 1ms\nc1 put x 1 -> ok\n";
    const auto is_never_idle = [](const EndedRun& run) { return run.seed == 0 ? "" : "seen"; };
    EXPECT_TRUE(holds_for_generated_scenarios(rc::gen::element(idle, std::string("wait 1s\n"))));
    EXPECT_TRUE(failure_with(rc::gen::just(idle), is_never_idle, "idle").contains("seen"));
    EXPECT_TRUE(failure_with(rc::gen::just(idle), {}, "idle").contains("vacuous"));
}

TEST(Generators, GetThePlaceOfAMistake) {
    const auto texts = rc::gen::just<std::string>("wait 1s\ncrash leeder\n");
    EXPECT_TRUE(failure_with(texts, {}, "typo").contains("typo:2:7: no node called 'leeder'"));
}

TEST(Generators, HaveFailedChecksShrunkByWhitewater) {
    const std::string output = failure_with(rc::gen::just<std::string>(forgetful), {}, "dedup");
    EXPECT_TRUE(output.contains("\n  id: exactly_once.")) << output;
    EXPECT_TRUE(output.contains("WHITEWATER_REPLAY=" + ::testing::TempDir() + "failure_of_dedup "));
    EXPECT_FALSE(saved_scenario("dedup").contains("load"));
}

TEST(Generators, ShrinkFailedPropertiesThemselvesAndKeepTheFailure) {
    // Each value shrinks to 0 first, which fails in another way.
    const auto seconds = rc::gen::shrink(rc::gen::just(9), [](int value) {
        return rc::seq::filter(rc::seq::just(0, value - 1), [value](int to) { return to < value; });
    });
    const auto texts = rc::gen::map(seconds, [](int value) {
        return "nodes 4\nliveness off\n" +
               (value == 0 ? "restart n1\n" : "wait " + std::to_string(value) + "s\n");
    });
    const auto is_short = [](const EndedRun& run) {
        return run.figures.ended.us < 3'000'000 ? "" : "it is too long";
    };
    EXPECT_TRUE(failure_with(texts, is_short, "long").contains("doesn't hold: it is too long"));
    const scenarios::Scenario saved = scenario_of(saved_scenario("long"));
    EXPECT_EQ(saved.setup.nodes, 4U);
    EXPECT_EQ(saved.steps, scenario_of("wait 3s\n").steps);
}

}  // namespace
}  // namespace whitewater::testing::scenario_test_test
