// The safety checkers find planted bugs without a simulator.
#include <gtest/gtest.h>

#include <set>
#include <string>

#include "scenarios/bugs/planted.hpp"
#include "tests/raft/safety/random_schedule.hpp"

namespace whitewater::raft {
namespace {

// Collects what random schedules find in a Raft with this bug, up to the first violation of
// `property`.
struct Found {
    std::set<std::string> first_rules;
    std::set<std::string> properties;
};
Found found_until(Check property, std::string_view bug) {
    const bugs::Planted planted(bug);
    Found found;
    for (std::uint64_t seed = 1; seed <= 300; ++seed) {
        RandomSchedule schedule({.servers = 3, .seed = seed});
        schedule.run(6'000);
        const Findings& findings = schedule.safety.findings();
        if (findings.first_rule() != nullptr) {
            found.first_rules.insert(findings.first_rule()->property);
        }
        if (findings.first_property() == nullptr) continue;
        found.properties.insert(findings.first_property()->property);
        if (findings.first_property()->property == name_of(property)) break;
    }
    return found;
}

TEST(PlantedBug, VoteBeforePersistBreaksElectionSafety) {
    const Found found = found_until(Check::election_safety, "vote_before_persist");
    EXPECT_EQ(found.first_rules, std::set<std::string>{"persisted_before_sent"});
    EXPECT_EQ(found.properties, std::set<std::string>{"election_safety"});
}

TEST(PlantedBug, AckBeforeFsyncBreaksDurability) {
    const Found found = found_until(Check::durability, "ack_before_fsync");
    EXPECT_EQ(found.first_rules, std::set<std::string>{"persisted_before_sent"});
    EXPECT_TRUE(found.properties.contains("durability"));
}

TEST(PlantedBug, CountStaleVotesBreaksElectionSafety) {
    const Found found = found_until(Check::election_safety, "count_stale_votes");
    EXPECT_EQ(found.first_rules, std::set<std::string>{"counts_votes_sent"});
    EXPECT_TRUE(found.properties.contains("election_safety"));
}

TEST(PlantedBug, Fig8CommitOldTermBreaksLeaderCompleteness) {
    const Found found = found_until(Check::leader_completeness, "fig8_commit_old_term");
    EXPECT_EQ(found.first_rules, std::set<std::string>{"commits_own_term_only"});
    EXPECT_TRUE(found.properties.contains("leader_completeness"));
}

}  // namespace
}  // namespace whitewater::raft
