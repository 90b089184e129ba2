// All files of the scenario library parse, and the examples in the language reference run.
#include <fmt/format.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <filesystem>
#include <set>
#include <sstream>

#include "scenarios/bugs/planted.hpp"
#include "scenarios/run/missing_features.hpp"
#include "scenarios/run/setup/overrides.hpp"
#include "tests/scenarios/run/play.hpp"
#include "tests/support/project_file.hpp"

namespace whitewater::scenarios::library_test {
namespace {

const std::filesystem::path source_dir = testing::project_file("");

// Returns the code blocks in the language reference that are marked `fence`, with their line
// numbers.
std::vector<std::pair<int, std::string>> examples(const std::string& fence) {
    std::vector<std::pair<int, std::string>> blocks;
    std::istringstream lines(testing::read_file(source_dir / "tools/docs/language.md"));
    bool is_inside = false;
    int number = 0;
    for (std::string line; std::getline(lines, line);) {
        ++number;
        if (is_inside && line == "```") {
            is_inside = false;
        } else if (is_inside) {
            blocks.back().second += line + "\n";
        } else if (line == "```" + fence) {
            is_inside = true;
            blocks.emplace_back(number, "");
        }
    }
    return blocks;
}

TEST(Reference, EveryExampleRunsAndPasses) {
    const auto blocks = examples("scenario");
    EXPECT_GE(blocks.size(), 5U);
    for (const auto& [line, text] : blocks) {
        const Scenario scenario = scenario_of(text);
        ASSERT_TRUE(missing_features(scenario).empty()) << "language.md:" << line;
        for (std::uint64_t seed = 1; seed <= 3; ++seed) {
            RunOptions options;
            options.seed = seed;
            const RunResult result = run(scenario, options);
            EXPECT_EQ(result.verdict, Verdict::passed)
                << "language.md:" << line << " seed " << seed << ": " << complaint(result);
        }
    }
}

TEST(Reference, EveryExampleOfABugViolatesTheExpectedProperty) {
    const auto blocks = examples("scenario-bug");
    EXPECT_FALSE(blocks.empty());
    for (const auto& [line, text] : blocks) {
        const Scenario scenario = scenario_of(text);
        ASSERT_TRUE(scenario.setup.must.has_value()) << "language.md:" << line;
        MustResult shown = MustResult::inconclusive;
        for (RunOptions options; shown == MustResult::inconclusive; ++options.seed) {
            ASSERT_LE(options.seed, scenario.setup.must->seeds) << "language.md:" << line;
            shown = judge_must(scenario, run(scenario, options));
        }
        EXPECT_EQ(shown, MustResult::expected) << "language.md:" << line;
    }
}

TEST(Library, EveryFileKeepsItsMeaningWhenPrinted) {
    int files = 0;
    for (const auto& entry :
         std::filesystem::recursive_directory_iterator(source_dir / "scenarios/library")) {
        if (entry.path().extension() != ".scenario") continue;
        ++files;
        const Scenario scenario = scenario_of(testing::read_file(entry.path()));
        const Result<Scenario> again = parse(print(scenario), "printed");
        ASSERT_TRUE(again.has_value()) << entry.path();
        EXPECT_EQ(again.value(), scenario) << entry.path();
    }
    EXPECT_GE(files, 12);
}

// Without a scenario, nobody would know whether the checks detect a mutation.
TEST(Library, EveryMutationHasAScenarioWithItsName) {
    std::set<std::string> shown;
    for (const auto& entry :
         std::filesystem::directory_iterator(source_dir / "scenarios/library/bugs")) {
        if (entry.path().extension() != ".scenario") continue;
        const std::string name = entry.path().stem().string();
        const Scenario scenario = scenario_of(testing::read_file(entry.path()));
        EXPECT_EQ(scenario.setup.mutation, name) << entry.path();
        EXPECT_TRUE(scenario.setup.must.has_value()) << entry.path();
        EXPECT_TRUE(missing_features(scenario).empty()) << entry.path();
        shown.insert(name);
    }
    const auto names = bugs::names();
    EXPECT_EQ(shown, std::set<std::string>(names.begin(), names.end()));
}

TEST(Library, AnUnknownMutationOrPropertyIsRefused) {
    const auto unknown = missing_features(scenario_of("mutation no_such_thing\nwait 1s\n"));
    ASSERT_EQ(unknown.size(), 1U);
    EXPECT_TRUE(unknown[0].message.contains("'no_such_thing'"));
    const auto property = missing_features(
        scenario_of("mutation ack_before_fsync\nmust violate honesty within 10 seeds\nwait 1s\n"));
    ASSERT_EQ(property.size(), 1U);
    EXPECT_TRUE(property[0].message.contains("'honesty'"));
    const auto alternative = missing_features(
        scenario_of("must violate durability or honesty within 10 seeds\nwait 1s\n"));
    ASSERT_EQ(alternative.size(), 1U);
    EXPECT_TRUE(alternative[0].message.contains("'honesty'"));
    EXPECT_TRUE(
        missing_features(scenario_of("must violate durability or liveness within 9 seeds\nheal\n"))
            .empty());
}

TEST(Library, MustViolateTakesLivenessAndTheIdsOfItsPhase) {
    const auto errors_for = [](const std::string& word) {
        return missing_features(scenario_of("must violate " + word + " within 9 seeds\nheal\n"));
    };
    EXPECT_TRUE(errors_for("liveness").empty());
    EXPECT_TRUE(errors_for("recovery.no_leader or liveness").empty());
    EXPECT_EQ(errors_for("recovery.no_luck").size(), 1U);
}

TEST(Overrides, ChangeOnlyTheNamedSettings) {
    Scenario scenario = scenario_of("nodes 3\nclients 2\nnetwork loss 1%\nwait 1s\n");
    ASSERT_TRUE(
        override_setup(scenario, {"nodes=7", "network duplicate=2%", "liveness=core"}).empty());
    EXPECT_EQ(scenario.setup.nodes, 7U);
    EXPECT_EQ(scenario.setup.clients, 2U);
    EXPECT_EQ(scenario.setup.network.loss, Ratio::percent(1));
    EXPECT_EQ(scenario.setup.network.duplicate, Ratio::percent(2));
    EXPECT_EQ(scenario.setup.liveness, LivenessScope::core);
}

TEST(Overrides, MeanTheSameAsSetupLines) {
    for (const std::string setting :
         {"raft session-expiry=7", "raft chunk=1KiB", "network latency=1ms..9ms exponential",
          "client transactions=on", "clock drift=-1%..1%", "mutation=no_dedup"}) {
        Scenario scenario = scenario_of("wait 1s\n");
        ASSERT_TRUE(override_setup(scenario, {setting}).empty()) << setting;
        std::string line = setting;
        line[line.find('=')] = ' ';
        EXPECT_EQ(scenario.setup, scenario_of(line + "\nwait 1s\n").setup) << setting;
    }
}

TEST(Overrides, RefuseStepsUnknownSettingsAndValuesThatMakeAStepInvalid) {
    Scenario scenario = scenario_of("nodes 5\nwait 1s\ncrash n5\n");
    EXPECT_FALSE(override_setup(scenario, {"wait=5s"}).empty());
    EXPECT_FALSE(override_setup(scenario, {"nodez=5"}).empty());
    EXPECT_FALSE(override_setup(scenario, {"nodes"}).empty());
    EXPECT_FALSE(override_setup(scenario, {"log n1 terms=1 1"}).empty());
    Scenario smaller = scenario_of("nodes 5\nwait 1s\ncrash n5\n");
    const auto errors = override_setup(smaller, {"nodes=3"});  // the scenario crashes n5
    ASSERT_EQ(errors.size(), 1U);
    EXPECT_EQ(errors.front().place.line, 3);
    EXPECT_EQ(errors.front().source_line, "crash n5");
}

}  // namespace
}  // namespace whitewater::scenarios::library_test
