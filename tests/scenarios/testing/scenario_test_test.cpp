// Tests of other projects share the seeds in CI, and get failures that are shrunk.
#include "scenarios/testing/scenario_test.hpp"

#include <cstdlib>
#include <filesystem>

#include "scenarios/testing/googletest.hpp"
#include "scenarios/testing/rapidcheck.hpp"
#include "sim/trace/file.hpp"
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

scenarios::Scenario scenario_of(const std::string& text) {
    return parts_of(text, __FILE__, __LINE__).front().scenario;
}

TEST(ScenarioParts, ShareTheSeeds) {
    ::setenv("WHITEWATER_SEEDS", "60", 1);
    const std::vector<ScenarioPart> parts =
        parts_of("nodes 3\nawait leader within 5s\n", "some/raft_test.cpp", 7);
    ::unsetenv("WHITEWATER_SEEDS");
    ASSERT_EQ(parts.size(), 3U);
    EXPECT_EQ(parts[0].name, "raft_test_7_seeds_1_to_25");
    EXPECT_EQ(parts[2].name, "raft_test_7_seeds_51_to_60");
    EXPECT_EQ(parts[2].first, 51U);
    EXPECT_EQ(parts[2].last, 60U);
}

TEST(ScenarioParts, NameMistakes) {
    const auto mistake = [](const std::string& source) {
        return parts_of(source, __FILE__, 12).front().mistake;
    };
    EXPECT_EQ(mistake("missing.scenario"),
              std::string("there is no file missing.scenario here or next to ") + __FILE__);
    EXPECT_NE(mistake("nodes 3\nawait lieder within 5s\n").find(":2:"), std::string::npos);
    EXPECT_NE(mistake("nodes 3\nmutation nope\nwait 1s\n").find("no mutation"), std::string::npos);
}

TEST(ScenarioFailures, AreShrunkAndSaved) {
    const std::filesystem::path folder = ::testing::TempDir() + "whitewater.counterexamples";
    ::setenv("WHITEWATER_COUNTEREXAMPLES", folder.c_str(), 1);
    const std::string failure = first_failure(scenario_of(forgetful), 1, 100, "retries");
    ::unsetenv("WHITEWATER_COUNTEREXAMPLES");
    EXPECT_NE(failure.find("\n  id: exactly_once."), std::string::npos) << failure;
    const std::string text = testing::read_file(folder / "failure_of_retries.scenario");
    EXPECT_EQ(text.find("load"), std::string::npos) << "the load is not written out:\n" << text;
    const std::string trace = testing::read_file(folder / "failure_of_retries.trace");
    const Result<sim::Trace> recorded = sim::read_trace(as_bytes(trace), "the trace");
    ASSERT_TRUE(recorded);
    EXPECT_TRUE(recorded.value().verdict.starts_with("safety: exactly_once"));
    const std::string report = testing::read_file(folder / "failure_of_retries/REPORT.md");
    for (const std::string& part : {text.substr(text.find("\n\n") + 2), std::string("```mermaid")})
        EXPECT_NE(report.find(part), std::string::npos) << part << "\nis not in\n" << report;
    EXPECT_NE(testing::read_file(folder / "failure_of_retries/calls.txt").find("   <== "),
              std::string::npos);
    EXPECT_EQ(testing::read_file(folder / "failure_of_retries/shrunk.trace"), trace);
}

TEST(ScenarioFailures, DontExistIfTheBugIsExpected) {
    const std::string must = "\nmust violate exactly_once within 50 seeds\n";
    std::string text = forgetful;
    text.insert(text.find("\nload"), must);
    const std::vector<ScenarioPart> parts = parts_of(text, __FILE__, 1);
    ASSERT_EQ(parts.size(), 1U);
    EXPECT_EQ(parts[0].last, 50U);
    EXPECT_EQ(first_failure(parts[0].scenario, 1, 50, "expected"), "");
    text.erase(text.find("mutation"), std::string("mutation no_dedup\n").size());
    EXPECT_NE(first_failure(scenario_of(text), 1, 3, "expected").find("none of 3 seeds violates"),
              std::string::npos);
}

TEST(Exemptions, AreCountedUntilTheyAreTaken) {
    take_exemptions();
    const scenarios::Scenario scenario = scenario_of("nodes 1\nliveness off\nwait 1s\n");
    EXPECT_EQ(first_failure(scenario, 4, 6, "unchecked"), "");
    const std::string lines = take_exemptions();
    EXPECT_TRUE(lines.starts_with("exempt in 3 of 3 runs: ")) << lines;
    EXPECT_NE(lines.find("first with seed 4: "), std::string::npos) << lines;
    EXPECT_EQ(take_exemptions(), "");
}

// Makes a word known until the test ends.
struct Knowing {
    explicit Knowing(const std::string& word) {
        run_options().known = {word};
        take_exemptions();
    }
    ~Knowing() { run_options() = {}; }
};

TEST(KnownFindings, ExcuseTheirConsequences) {
    const Knowing knowing("persisted_before_sent");
    scenarios::Scenario scenario =
        scenario_of(read_project_file("scenarios/library/bug_demos/ack_before_fsync.scenario"));
    scenario.setup.must.reset();
    const std::uint64_t seed = scenario.setup.seed;
    EXPECT_EQ(first_real_failure(scenario, seed, seed, "known"), "");
    EXPECT_NE(take_exemptions().find("durability.at_election in 1 run"), std::string::npos);
}

TEST(KnownFindings, ThatEndEveryRunAreNoPass) {
    const Knowing knowing("expect");
    const scenarios::Scenario scenario = scenario_of("nodes 1\nexpect leaders = 2\n");
    EXPECT_NE(first_failure(scenario, 1, 2, "ended").find("no run passed"), std::string::npos);
    EXPECT_TRUE(have_all_ended());
    EXPECT_EQ(first_failure(scenario_of("nodes 1\nwait 1s\n"), 1, 1, "fine"), "");
    EXPECT_FALSE(have_all_ended());
    EXPECT_EQ(vacuity(), "");
}

TEST(Properties, FailIfKnownFindingsEndEveryRun) {
    const Knowing knowing("events");
    run_options().max_events = 1;
    EXPECT_FALSE(holds_for_random_scenarios());
}

TEST(Properties, HoldForRandomScenarios) {
    std::uint64_t runs = 0;
    EXPECT_TRUE(holds_for_random_scenarios([&runs](const scenarios::RunResult&) {
        ++runs;
        return "";
    }));
    EXPECT_GE(runs, 50U);
}

TEST(Properties, AreShrunkWithTheirScenario) {
    const std::filesystem::path folder = ::testing::TempDir() + "whitewater.properties";
    ::setenv("WHITEWATER_COUNTEREXAMPLES", folder.c_str(), 1);
    const auto few_elections = [](const scenarios::RunResult& run) {
        return run.figures.elections < 3 ? "" : "there are too many elections";
    };
    const Result<scenarios::Scenario> elections = scenarios::parse(
        "nodes 3\nrepeat 4 times\n  await leader within 5s\n  crash leader for 1s\n  wait 2s\n",
        "elections.scenario");
    const std::string failure =
        first_failure(elections.value(), 1, 100, "elections", few_elections);
    ::unsetenv("WHITEWATER_COUNTEREXAMPLES");
    EXPECT_NE(failure.find("doesn't hold: there are too many elections"), std::string::npos)
        << failure;
    const std::string saved = folder / "failure_of_elections";
    EXPECT_NE(failure.find("WHITEWATER_REPLAY=" + saved + " "), std::string::npos) << failure;
    EXPECT_NE(failure.find(" --gtest_filter=Properties.AreShrunkWithTheirScenario\n"),
              std::string::npos);

    ::setenv("WHITEWATER_REPLAY", saved.c_str(), 1);
    std::uint64_t runs = 0;
    const auto counted = [&](const scenarios::RunResult& run) {
        ++runs;
        return few_elections(run);
    };
    EXPECT_FALSE(holds_for_random_scenarios(counted, "elections"));
    EXPECT_EQ(runs, 1U);
    EXPECT_TRUE(holds_for_random_scenarios({}, "elections"));
    EXPECT_EQ(replayed_failure("another_test"), std::nullopt);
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

TEST(Generators, MayHaveFaultsWithoutAnEffect) {
    const auto texts = rc::gen::just<std::string>(
        "nodes 3\ndrop timeout_now from n1 to n2 for 1ms\nc1 put x 1 -> ok\n");
    std::uint64_t runs = 0;
    EXPECT_TRUE(holds_for_generated_scenarios(texts, [&runs](const scenarios::RunResult&) {
        ++runs;
        return "";
    }));
    EXPECT_GT(runs, 0U) << "the property must see these runs";
}

TEST(Generators, GetThePlaceOfAMistake) {
    const auto texts = rc::gen::just<std::string>("wait 1s\ncrash leeder\n");
    EXPECT_NE(failure_with(texts, {}, "typo").find("typo:2:7: no node called 'leeder'"),
              std::string::npos);
}

TEST(Generators, HaveFailedChecksShrunkByWhitewater) {
    const std::string output = failure_with(rc::gen::just<std::string>(forgetful), {}, "dedup");
    EXPECT_NE(output.find("\n  id: exactly_once."), std::string::npos) << output;
    EXPECT_NE(output.find("WHITEWATER_REPLAY=" + ::testing::TempDir() + "failure_of_dedup "),
              std::string::npos);
    EXPECT_EQ(saved_scenario("dedup").find("load"), std::string::npos);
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
    const auto is_short = [](const scenarios::RunResult& run) {
        return run.figures.ended.us < 3'000'000 ? "" : "it is too long";
    };
    EXPECT_NE(failure_with(texts, is_short, "long").find("doesn't hold: it is too long"),
              std::string::npos);
    const scenarios::Scenario saved = scenario_of(saved_scenario("long"));
    EXPECT_EQ(saved.setup.nodes, 4U);
    EXPECT_EQ(saved.steps, scenario_of("wait 3s\n").steps);
}

}  // namespace
}  // namespace whitewater::testing::scenario_test_test
