// The canonical form of a scenario: aligned columns and preserved comments.
#include <gtest/gtest.h>

#include "scenarios/language/chaos.hpp"
#include "tests/scenarios/language/reading.hpp"
#include "tests/scenarios/language/samples.hpp"
#include "tests/support/project_file.hpp"

namespace whitewater::scenarios::format_test {
namespace {

std::string formatted(std::string_view text) {
    return print(parsed(text));
}

TEST(Format, AlignsStatementsTailsAndComments) {
    EXPECT_EQ(formatted("nodes 3 # few\n"
                        "await leader as old within 2s\n"
                        "c1 put x 1 via old -> ok\n"
                        "heal # all\n"
                        "await leader among all except old as new within 2s # long\n"
                        "always leaders=1 for 5s\n"),
              "nodes      3                          # few\n"
              "\n"
              "await      leader as old              within 2s\n"
              "c1         put x 1 via old            -> ok\n"
              "heal                                  # all\n"
              "await      leader among all except old as new  within 2s   # long\n"
              "always     leaders = 1                for 5s\n");
}

TEST(Format, EscapesCharactersThatControlTerminals) {
    const std::string text = "c1         put x \"\\x1B[2J \\xE2\\x80\\xAE\"\n";
    EXPECT_EQ(formatted("c1 put x \"\\x1b[2J \xE2\x80\xAE\"\n"), text);
    EXPECT_EQ(formatted(text), text);
}

TEST(Format, AlignsTheClausesOfABlock) {
    EXPECT_EQ(formatted("chaos for 20s\n"
                        " crash 1..2 nodes every 2s..5s for 500ms..3s\n"
                        " # gentle\n"
                        " partition isolate leader every 3s for 1s..4s # alone\n"
                        " clock 1 nodes drift 0%..2% every 5s..9s\n"
                        "wait 1s\n"),
              "chaos      for 20s\n"
              "    crash      1..2 nodes       every 2s..5s   for 500ms..3s\n"
              "    # gentle\n"
              "    partition  isolate leader   every 3s       for 1s..4s   # alone\n"
              "    clock      drift 0..2%      every 5s..9s\n"
              "wait       1s\n");
}

TEST(Format, KeepsEveryCommentAndBlankLine) {
    const std::string_view text =
        "# A title.\n"
        "# And more.\n"
        "\n"
        "# About nodes:\n"
        "nodes      3                          #few\n"
        "\n"
        "# First a leader,\n"
        "\n"
        "# then the rest.\n"
        "await      leader                     within 2s\n"
        "\n"
        "chaos      for 20s                    # block\n"
        "    # clause\n"
        "    crash      1 nodes   every 2s..5s   # end\n"
        "\n"
        "# Then:\n"
        "heal\n"
        "\n"
        "# The end.\n";
    EXPECT_EQ(formatted(text), text);
}

TEST(Format, JoinsBlankLinesAndRemovesThemAtBothEnds) {
    EXPECT_EQ(formatted("\n\n# a\n\n\n\nwait 1s\n\n\nwait 2s\n\n\n# z\n\n\n"),
              "# a\n\nwait       1s\n\nwait       2s\n\n# z\n");
    EXPECT_EQ(formatted("nodes 3\nwait 1s"), "nodes      3\n\nwait       1s\n");
}

TEST(Format, AcceptsCarriageReturnsTabsAndByteOrderMarks) {
    EXPECT_EQ(formatted("\xEF\xBB\xBFnodes\t3\r\n\r\nwait 1s # x \r\n"),
              "nodes      3\n\nwait       1s                         # x\n");
}

TEST(Format, NeverMakesAScenarioTooLarge) {
    std::string text = "nodes 3\nc1 put x " + std::string(500, 'y') + "\n";
    while (text.size() < 1'000'000) text += "c1 put x 1 -> ok\n";
    EXPECT_GT(formatted(text).size(), 2'000'000U);
    EXPECT_EQ(formatted(formatted(text)), formatted(text));
}

TEST(Format, AlignsClausesOnlyUpToALimit) {
    std::string long_clause = "    crash n1";
    for (int i = 0; i < 1'000; ++i) long_clause += " n1";
    const std::string text =
        formatted("chaos for 1s\n" + long_clause + " every 1s\n    crash n1 every 1s for 1s\n");
    EXPECT_TRUE(text.contains("\n    crash      n1   every 1s   for 1s\n")) << text;
}

TEST(Format, QuotesValuesOnlyWhereNecessary) {
    const Scenario scenario = parsed(
        "c1 append \"x\" \"two words\"\nc1 put \"\" \"#\"\nc1 get x -> \"ok\" or \"refused\" or "
        "\"fine\"\nc1 put \"a\\tb\\x01\" \"über\"\n");
    EXPECT_EQ(scenario.steps[0].text, "c1 append x \"two words\"");
    EXPECT_EQ(scenario.steps[1].text, "c1 put \"\" \"#\"");
    EXPECT_EQ(scenario.steps[2].text, "c1 get x -> \"ok\" or \"refused\" or fine");
    EXPECT_EQ(scenario.steps[3].text, "c1 put \"a\\tb\\x01\" \"über\"");
}

TEST(Chaos, EveryFormOfAClauseIsPrintedAsItWasWritten) {
    for (const std::string_view clause : sample_clauses()) {
        const Scenario scenario = parsed("chaos for 20s\n  " + std::string(clause) + "\n");
        ASSERT_EQ(scenario.steps.size(), 1u) << clause;
        const auto& chaos = std::get<scenarios::Chaos>(scenario.steps[0].action);
        ASSERT_EQ(chaos.clauses.size(), 1u) << clause;
        EXPECT_EQ(print(chaos.clauses[0]), clause);
        EXPECT_EQ(parsed(print(scenario)), scenario) << clause;
    }
}

TEST(Chaos, ClausesAreParsedIntoTheirValues) {
    const auto clauses = action<scenarios::Chaos>(
                             "chaos for 20s\n"
                             "    crash 1..2 nodes losing every 2s..5s for 500ms..3s\n"
                             "    partition isolate leader every 3s\n"
                             "    clock drift 0..2% every 5s\n"
                             "    drop any 5% every 1s\n")
                             .clauses;
    ASSERT_EQ(clauses.size(), 4u);
    EXPECT_EQ(std::get<ChaosOnMachines>(clauses[0].action),
              (ChaosOnMachines{Range<std::uint32_t>{1, 2}, Crash{CrashStyle::losing}}));
    EXPECT_EQ(clauses[0].every, (Range<Duration>{seconds(2), seconds(5)}));
    EXPECT_EQ(clauses[0].lasting, (Range<Duration>{milliseconds(500), seconds(3)}));
    EXPECT_EQ(std::get<ChaosPartition>(clauses[1].action).shape, PartitionShape::isolate);
    EXPECT_EQ(std::get<ChaosPartition>(clauses[1].action).who->items.at(0).pick, Pick::leader);
    EXPECT_EQ(clauses[1].lasting, std::nullopt);
    const Range<Ratio> drift{Ratio{}, Ratio::percent(2)};
    EXPECT_EQ(std::get<ChaosOnMachines>(clauses[2].action),
              (ChaosOnMachines{Range<std::uint32_t>(1), ClockDrift{drift}}));
    EXPECT_EQ(std::get<ChaosOnLinks>(clauses[3].action),
              (ChaosOnLinks{AllLinks{}, MessageRule{.share = Ratio::percent(5)}}));
}

TEST(Chaos, EqualClausesAreNumberedAcrossBlocks) {
    const Scenario scenario = parsed(
        "chaos for 1s\n crash 1 nodes every 2s\n crash 1 nodes every 2s\n"
        "chaos for 1s\n crash 1 nodes every 2s\n");
    const auto& first = std::get<scenarios::Chaos>(scenario.steps[0].action).clauses;
    const auto& second = std::get<scenarios::Chaos>(scenario.steps[1].action).clauses;
    EXPECT_EQ(first[0].ordinal, 0u);
    EXPECT_EQ(first[1].ordinal, 1u);
    EXPECT_EQ(second[0].ordinal, 2u);
    EXPECT_EQ(scenario.steps[1].ordinal, 1u);
}

TEST(Chaos, ABlockEndsWhereTheIndentationDoes) {
    const Scenario scenario = parsed("  chaos for 1s\n     crash 1 nodes every 2s\n\n  crash n1\n");
    ASSERT_EQ(scenario.steps.size(), 2u);
    EXPECT_EQ(scenario.steps[1].text, "crash n1");
}

TEST(Profiles, ContainOnlyFaultsThatACorrectRaftSurvives) {
    EXPECT_EQ(profile_names(), (std::vector<std::string_view>{"calm", "rough", "brutal"}));
    EXPECT_EQ(profile_text("ruff"), "");
    for (const std::string_view name : profile_names()) {
        const auto clauses = profile_clauses(name);
        EXPECT_GE(clauses.size(), 3u) << name;
        for (const ChaosClause& clause : clauses) {
            const auto* on = std::get_if<ChaosOnMachines>(&clause.action);
            EXPECT_TRUE(std::holds_alternative<ChaosPartition>(clause.action) ||
                        (on != nullptr && (std::holds_alternative<Crash>(on->fault) ||
                                           std::holds_alternative<ClockDrift>(on->fault))))
                << clause.text;
        }
    }
}

TEST(Library, IsInCanonicalForm) {
    const auto files = files_below(testing::project_file("scenarios/library"), ".scenario");
    EXPECT_FALSE(files.empty());
    for (const std::string& file : files) {
        const auto result = parse(testing::read_file(file), file);
        ASSERT_TRUE(result.has_value()) << to_text(result.errors()[0]);
        EXPECT_EQ(print(result.value()), testing::read_file(file)) << file;
    }
}

}  // namespace
}  // namespace whitewater::scenarios::format_test
