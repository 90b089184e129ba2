// Fairness isn't blindness: each planted bug is found in each dialect in which it can occur.
#include <fmt/format.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <filesystem>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "scenarios/bugs/planted.hpp"
#include "scenarios/language/applicability.hpp"
#include "scenarios/run/setup/guest_raft.hpp"
#include "scenarios/testing/raft_under_test.hpp"
#include "sim/base/hash.hpp"
#include "tests/dialects/exceptions.hpp"
#include "tests/dialects/runs.hpp"
#include "tests/support/project_file.hpp"
#include "tests/support/scale.hpp"

namespace whitewater::dialects::bugs_test {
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
    if (finding.name().starts_with("invariant")) return false;
    if (finding.verdict == Verdict::liveness)
        return finding.name() == "recovery" || check == "liveness";
    return finding.verdict == Verdict::safety || finding.verdict == Verdict::not_linearizable;
}

// Returns the worst that the scenarios show, about `check` if it is advice. The search ends when
// that is what is expected, but it tries a few seeds to find something worse.
Seen search(std::vector<Scenario> all, const std::string& check, Seen expected = Seen::failure) {
    Seen seen = Seen::nothing;
    for (std::uint64_t seed = 1; seed <= 2 || (seen != expected && seed <= 300); ++seed) {
        for (Scenario& scenario : all) {
            scenario.setup.seed = seed;
            const RunResult result = run(scenario);
            for (const Finding& finding : result.findings)
                if (is_harm_or_hazard(finding, check)) return Seen::failure;
            for (const Finding& advice : result.advice())
                if (advice.name() == check || name_of(advice.verdict) == check) seen = Seen::advice;
        }
    }
    return seen;
}

// Returns the scenarios of the bug that the spoken dialect can run, with the bug planted.
std::vector<Scenario> planted(const std::string& bug) {
    std::vector<Scenario> all;
    for (const std::string folder : {"bug_variants/", "bug_demos/", "bugs/"}) {
        const std::string path =
            testing::project_file(fmt::format("scenarios/library/{}{}.scenario", folder, bug));
        if (!std::filesystem::exists(path)) continue;
        std::optional<Scenario> scenario = adapted(testing::read_file(path), bug);
        if (!scenario) continue;
        // Its chaos would run without the changes of members in which the bug shows.
        const auto lacking = testing::run_options().raft.guest->unsupported_features();
        if (!scenarios::unmet_clauses(*scenario, lacking).empty()) continue;
        scenario->setup.mutation = bug;
        all.push_back(std::move(*scenario));
    }
    return all;
}

class PlantedBugs : public ::testing::TestWithParam<std::string_view> {};

TEST_P(PlantedBugs, AreFoundInEachDialect) {
    const std::string bug(GetParam());
    const std::string check = scenarios::parse(scenario_of(bug), bug).value().setup.must->property;
    int mistakes = 0;
    std::uint64_t number = hash_text(bug) % 1'000;  // so that each bug samples other dialects
    for (const Dialect dialect : all_dialects()) {
        if (!testing::is_sampled(number++)) continue;
        speak(dialect);
        const std::vector<Scenario> all = planted(bug);
        if (all.empty() && lacks_a_feature(dialect)) continue;
        const Exception* exception = exception_for(bug, dialect);
        const Seen expected = exception != nullptr ? exception->seen : Seen::failure;
        const Seen seen = search(all, check, expected);
        if (seen == expected) continue;
        ADD_FAILURE() << bug << (seen < expected ? " is missed in " : " needs no exception in ")
                      << name_of(dialect) << (all.empty() ? ", which skips its scenarios" : "")
                      << (seen == Seen::advice ? ", where it gets advice" : "");
        if (++mistakes == 4) return;  // a search in vain takes long
    }
}

INSTANTIATE_TEST_SUITE_P(Each, PlantedBugs,
                         ::testing::ValuesIn(bugs::names().begin(), bugs::names().end()),
                         [](const auto& test) { return std::string(test.param); });

TEST(ALostDisk, ExcusesNoStallWhileTheVotersInUseHaveAMajority) {
    speak({switches_when_applied});
    auto scenario = adapted(R"(nodes 5
elect n1
wipe n5
hold append_entries_reply from n3 to n1
c1 put x 1 -> ok
wait 100ms
wipe n3
remove n3
await members = n1 n2 n4 n5 within 5s
add n3
wait 100ms
release
)",
                            "stall");
    ASSERT_TRUE(scenario);
    scenario->setup.mutation = "ack_of_earlier_life";
    EXPECT_EQ(search({*scenario}, ""), Seen::failure);
}

TEST(Exceptions, EachAppliesSomewhere) {
    const std::vector<Dialect> all = all_dialects();
    for (const Exception& exception : exceptions()) {
        EXPECT_TRUE(bugs::is_known(exception.bug)) << exception.bug;
        EXPECT_TRUE(std::ranges::any_of(
            all,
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
    EXPECT_EQ(search({*scenario}, ""), Seen::failure);
}

TEST(Conditions, SmallCommitsMustNotMeetAChangeOfMembers) {
    speak({small_commits, changes_members_anyway});
    const auto scenario = adapted(scenario_of("half_commits_a_change"), "changes");
    ASSERT_TRUE(scenario);
    EXPECT_EQ(search({*scenario}, ""), Seen::failure);
}

}  // namespace
}  // namespace whitewater::dialects::bugs_test
