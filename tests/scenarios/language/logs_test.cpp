// The setup line `log`: its meaning, its canonical form, and logs that no Raft can have.
#include <fmt/format.h>
#include <gtest/gtest.h>

#include "tests/scenarios/language/reading.hpp"

namespace whitewater::scenarios::logs_test {
namespace {

TEST(Logs, EachLineSetsTheLogsOfItsNodes) {
    const Scenario scenario = parsed("log n1 n3 terms 1 1 4\nlog n2 terms 1\nheal\n");
    const std::vector<std::uint64_t> longer{1, 1, 4};
    EXPECT_EQ(scenario.setup.logs, (decltype(scenario.setup.logs){
                                       {node(1), longer}, {node(2), {1}}, {node(3), longer}}));
}

TEST(Logs, ArePrintedWhereTheyWereWritten) {
    const std::string text =
        "# First.\n"
        "log        n2 n3 terms 1 2            # (a)\n"
        "nodes      3\n"
        "log        n1 terms 3\n"
        "\n"
        "heal\n";
    EXPECT_EQ(print(parsed(text)), text);
}

TEST(Logs, NodesCanBeARange) {
    const std::string text = "nodes      6\nlog        n1 n3..n6 terms 1 2\n\nheal\n";
    EXPECT_EQ(parsed(text).setup.logs.size(), 5U);
    EXPECT_EQ(print(parsed(text)), text);
}

TEST(Logs, ThatAProgramChangesGetLinesOfTheirOwn) {
    Scenario scenario = parsed("nodes 3\nlog n1 n2 terms 1 2\nheal\n");
    scenario.setup.logs[node(2)] = {1};
    scenario.setup.logs[node(3)] = {1};
    EXPECT_EQ(print(scenario),
              "nodes      3\nlog        n1 terms 1 2\nlog        n2 n3 terms 1\n\nheal\n");
    scenario.setup.logs.clear();
    EXPECT_EQ(print(scenario), "nodes      3\n\nheal\n");
}

void expect_error(std::string_view setup, std::string_view place, std::string_view part) {
    const std::vector<std::string> found = messages(std::string(setup) + "\nheal\n");
    ASSERT_EQ(found.size(), 1U) << setup;
    EXPECT_TRUE(found[0].starts_with(fmt::format("{}: ", place))) << found[0];
    EXPECT_TRUE(found[0].contains(part)) << found[0];
}

TEST(Logs, MistakesAreShownWhereTheyAre) {
    expect_error("log", "1:4", "expected a node, such as 'n1'");
    expect_error("log x terms 1", "1:5", "expected a node, such as 'n1', but found 'x'");
    expect_error("log of n1 holds 7", "1:5", "write 'expect log of n1 holds 7'");
    expect_error("log n1", "1:7", "expected 'terms'");
    expect_error("log n1 terms", "1:13", "the term of an entry");
    expect_error("log n1 terms 0", "1:14", "at least 1");
    expect_error("log n1 terms 1 x", "1:16", "unexpected 'x'");
    expect_error("log n64 terms 1", "1:5", "there is no n64");
    expect_error("log n1 n6 terms 1", "1:5", "there is no n6: the nodes are n1..n5");
    expect_error("log n1 n1 terms 1", "1:8", "named twice");
    expect_error("log n2 n1..n3 terms 1", "1:8", "n2 is named twice");
    expect_error("log n3..n1 terms 1", "1:5", "backwards");
    expect_error("log n1..c1 terms 1", "1:5", "expected a node");
    expect_error("log n1 terms 1\nlog n1 terms 1", "2:5", "already set on line 1");
}

TEST(Logs, NodesMayBeCountedLater) {
    EXPECT_TRUE(messages("log n7 terms 1\nnodes 7\nheal\n").empty());
    expect_error("log n4 terms 1\nnodes 3", "1:5", "there is no n4: the nodes are n1..n3");
}

TEST(Logs, TermsNeverDecrease) {
    expect_error("log n1 terms 1 3 2", "1:18", "terms never decrease along a log, but 2 follows 3");
}

TEST(Logs, MustMatch) {
    expect_error("log n1 terms 1 1 2 4\nlog n2 terms 1 1 3 4", "2:20",
                 "entry 4 has term 4 here and in the log of n1, so all earlier entries must be the "
                 "same, too, but entry 3 has term 3 here and 2 there");
    EXPECT_TRUE(messages("log n1 terms 1 1 2 4\nlog n2 terms 1 1 3 5\nheal\n").empty());
}

}  // namespace
}  // namespace whitewater::scenarios::logs_test
