// The line `requires`, and steps that end with `just with`.
#include <gtest/gtest.h>

#include "scenarios/language/features.hpp"
#include "tests/scenarios/language/reading.hpp"

namespace whitewater::scenarios::requires_test {
namespace {

TEST(Requires, ListsFeaturesOrNothing) {
    EXPECT_EQ(parsed("requires pre-vote snapshots\nwait 1s\n").setup.requirements,
              (std::set{Feature::snapshots, Feature::pre_vote}));
    EXPECT_EQ(parsed("requires nothing\nwait 1s\n").setup.requirements, std::set<Feature>());
    EXPECT_EQ(parsed("wait 1s\n").setup.requirements, std::nullopt);
}

TEST(Requires, HasOneRowForEachFeatureInItsOrder) {
    int number = 0;
    for (const FeatureRow& row : feature_rows) EXPECT_EQ(static_cast<int>(row.feature), number++);
    EXPECT_EQ(number, static_cast<int>(Feature::frozen_clocks) + 1);
}

TEST(Requires, NamesAMistakeWithItsPlace) {
    const std::pair<const char*, const char*> mistakes[] = {
        {"requires prevote\nwait 1s\n", "1:10: expected a requirement, but found 'prevote'; did"},
        {"requires\nwait 1s\n", "1:9: expected a requirement"},
        {"expect leader just with\n", "1:24: expected a requirement"},
        {"await leader as boss within 1s just with noop\n", "1:32: later steps need this name"}};
    for (const auto& [text, start] : mistakes)
        EXPECT_TRUE(messages(text).at(0).starts_with(start)) << complaints(text);
}

TEST(Requires, ReservesNoWord) {
    EXPECT_EQ(complaints("let requires = n1\nlet noop = n2\ncrash requires noop just with noop\n"
                         "c1 cas just with noop\n"),
              "");
}

TEST(JustWith, ChangesNoRandomChoiceOfItsStep) {
    const Scenario scenario =
        parsed("crash follower just with handover\nexpect follower is follower just with noop\n");
    EXPECT_EQ(just_with(scenario.steps[0].action), Feature::handover);
    EXPECT_EQ(scenario.steps[0].cause, "crash follower");
    EXPECT_EQ(scenario.steps[1].text, "expect follower is follower just with noop");
    EXPECT_EQ(scenario.steps[1].cause, "expect follower is follower");
}

}  // namespace
}  // namespace whitewater::scenarios::requires_test
