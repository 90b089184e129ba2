// Fairness isn't blindness: each planted bug is found in each dialect in which it can occur.
#include <gtest/gtest.h>

#include <algorithm>
#include <optional>
#include <string>
#include <string_view>

#include "scenarios/bugs/planted.hpp"
#include "tests/dialects/exceptions.hpp"
#include "tests/dialects/runs.hpp"
#include "tests/support/project_file.hpp"

namespace whitewater::dialects {
namespace {

using scenarios::Finding;
using scenarios::RunResult;
using scenarios::Scenario;
using scenarios::Verdict;

std::string scenario_of(const std::string& bug) {
    return testing::read_project_file("scenarios/library/bugs/" + bug + ".scenario");
}

// Returns false for a guard of our own Raft, and for a failed step, unless the scenario expects the
// cluster to stop. Neither shows that the checks see the bug.
bool is_harm_or_hazard(const Finding& finding, const std::string& check) {
    if (finding.name.starts_with("invariant")) return false;
    if (finding.verdict == Verdict::liveness)
        return finding.name == "recovery" || check == "liveness";
    return finding.verdict == Verdict::safety || finding.verdict == Verdict::not_linearizable;
}

// Returns the worst that the scenario shows, about `check` if it is advice. The search ends when
// that is what is expected, but it tries a few seeds to find something worse.
Seen search(Scenario scenario, const std::string& check, Seen expected = Seen::failure) {
    Seen seen = Seen::nothing;
    std::uint64_t& seed = scenario.setup.seed;
    for (seed = 1; seed <= 2 || (seen != expected && seed <= 300); ++seed) {
        const RunResult result = run(scenario);
        for (const Finding& finding : result.findings)
            if (is_harm_or_hazard(finding, check)) return Seen::failure;
        for (const Finding& advice : result.advice)
            if (advice.name == check) seen = Seen::advice;
    }
    return seen;
}

class PlantedBugs : public ::testing::TestWithParam<std::string_view> {};

TEST_P(PlantedBugs, AreFoundInEachDialect) {
    const std::string bug(GetParam());
    const std::string text = scenario_of(bug);
    const std::string check = scenarios::parse(text, bug).value().setup.must->property;
    int mistakes = 0;
    for (const Dialect dialect : all_dialects()) {
        speak(dialect);
        const Exception* exception = exception_for(bug, dialect);
        const Seen expected = exception != nullptr ? exception->seen : Seen::failure;
        std::optional<Scenario> scenario = adapted(text, bug);
        if (scenario) scenario->setup.mutation = bug;
        const Seen seen = scenario ? search(*scenario, check, expected) : Seen::nothing;
        if (seen == expected) continue;
        ADD_FAILURE() << bug << (seen < expected ? " is missed in " : " needs no exception in ")
                      << name_of(dialect) << (scenario ? "" : ", which skips its scenario");
        if (++mistakes == 2) return;  // a search in vain takes long
    }
}

INSTANTIATE_TEST_SUITE_P(Each, PlantedBugs,
                         ::testing::ValuesIn(bugs::names().begin(), bugs::names().end()),
                         [](const auto& test) { return std::string(test.param); });

TEST(Exceptions, EachAppliesSomewhere) {
    const std::vector<Dialect> all = all_dialects();
    for (const Exception& exception : exceptions()) {
        EXPECT_TRUE(bugs::is_known(exception.bug)) << exception.bug;
        EXPECT_TRUE(std::any_of(
            all.begin(), all.end(),
            [&](Dialect dialect) { return exception_for(exception.bug, dialect) == &exception; }))
            << exception.bug << ": " << exception.reason;
    }
}

// The third condition, of idle_leader, is broken by conf_without_noop and
// readindex_before_own_term.
TEST(Conditions, ALoneLeaderWithoutANewTermMustNotAddServers) {
    speak({leads_alone, changes_members_anyway});
    const auto scenario = adapted(R"(nodes 1
spares 2
clients 1
disk sync 20ms..60ms crash losing
load c1 put 100% on 1 keys every 5ms..20ms for 10s
chaos for 10s
  members by one every 100ms..400ms just in case
  crash leader every 200ms..600ms for 10ms
)",
                                  "alone");
    ASSERT_TRUE(scenario);
    EXPECT_EQ(search(*scenario, ""), Seen::failure);
}

TEST(Conditions, SmallCommitsMustNotMeetAChangeOfMembers) {
    speak({small_commits, changes_members_anyway});
    const auto scenario = adapted(scenario_of("half_commits_a_change"), "changes");
    ASSERT_TRUE(scenario);
    EXPECT_EQ(search(*scenario, ""), Seen::failure);
}

}  // namespace
}  // namespace whitewater::dialects
