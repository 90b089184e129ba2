// Tests that the checks find the planted bugs, beyond what each bug's scenario demands.
#include <gtest/gtest.h>

#include <algorithm>
#include <set>
#include <sstream>
#include <string>

#include "raft/invariants/safety/names.hpp"
#include "scenarios/bugs/planted.hpp"
#include "tests/scenarios/run/play.hpp"
#include "tests/support/project_file.hpp"

namespace whitewater::scenarios::planted_bugs_test {
namespace {

using Names = std::set<std::string>;

// Returns the checks in the field "also violates" of a bug's file.
Names also_violated_by(const std::string& bug) {
    constexpr std::string_view field = "\n# also violates:";
    const std::string text = testing::read_project_file("scenarios/library/bugs/" + bug + ".bug");
    const std::size_t field_start = text.find(field);
    if (field_start == std::string::npos) return {};
    const std::size_t begin = field_start + field.size();
    std::istringstream words(text.substr(begin, text.find('\n', begin) - begin));
    Names checks;
    for (std::string check; words >> check;) checks.insert(check);
    return checks;
}

// The result of a search with the scenario of a bug.
struct Search {
    bool is_violated = false;
    Names first_rules;  // the first rule that each run broke
};

// Runs the seeds that the scenario names until one violates `check`, whatever else it violates.
Search search_for(const std::string& check, const std::string& bug) {
    const Scenario scenario = in_library("bugs/" + bug);
    Search search;
    RunOptions options;
    options.watch = [&search](const kv::Cluster& cluster) {
        if (const raft::Violation* rule = cluster.safety().findings().first_rule())
            search.first_rules.emplace(name_of(rule->check));
    };
    for (; options.seed <= scenario.setup.must->seeds && !search.is_violated; ++options.seed) {
        const std::vector<Finding> found = run(scenario, options).findings;
        search.is_violated = std::ranges::contains(found, check, &Finding::name);
    }
    return search;
}

TEST(PlantedBugs, ViolateEachCheck) {
    Names violated;
    for (const std::string_view name : bugs::names()) {
        const std::string bug(name);
        violated.insert(in_library("bugs/" + bug).setup.must.value().property);
        violated.merge(also_violated_by(bug));
    }
    EXPECT_EQ(violated.erase("liveness"), 1U);
    // Only a guest observes, so the bugs for that check are planted in the Python example.
    EXPECT_TRUE(violated.insert("agreed_observations").second);
    // Two of its three bugs need a Raft that switches when it applies, so tests/dialects has them.
    EXPECT_TRUE(violated.insert("committed_configuration").second);
    EXPECT_EQ(violated, Names(raft::check_names().begin(), raft::check_names().end()));
}

TEST(PlantedBugs, AlsoViolateWhatTheirFilesSay) {
    std::size_t claims = 0;
    for (const std::string_view name : bugs::names()) {
        const std::string bug(name);
        for (const std::string& check : also_violated_by(bug)) {
            ++claims;
            EXPECT_TRUE(search_for(check, bug).is_violated) << bug << " doesn't violate " << check;
        }
    }
    EXPECT_GE(claims, 10U);
}

void expect_rule_then_property(const std::string& bug, const std::string& rule,
                               const std::string& property) {
    const Search search = search_for(property, bug);
    EXPECT_TRUE(search.is_violated) << bug;
    EXPECT_EQ(search.first_rules, Names{rule}) << bug;
}

TEST(PlantedBugs, BreakTheirOwnRuleFirstAndThenAProperty) {
    expect_rule_then_property("vote_before_persist", "persisted_before_sent", "election_safety");
    expect_rule_then_property("ack_before_fsync", "persisted_before_sent", "durability");
    expect_rule_then_property("count_stale_votes", "counts_votes_sent", "election_safety");
    expect_rule_then_property("fig8_commit_old_term", "commits_own_term_only",
                              "leader_completeness");
}

}  // namespace
}  // namespace whitewater::scenarios::planted_bugs_test
