// Tests the names of the checks and which violations are kept.
#include "raft/invariants/safety/findings.hpp"

#include <gtest/gtest.h>

#include <string>

namespace whitewater::raft::findings_test {
namespace {

Violation violation_of(Check check, std::uint64_t event = 0) {
    Violation violation;
    violation.check = check;
    violation.event = event;
    return violation;
}

TEST(CheckNames, ConvertToChecksAndBack) {
    EXPECT_EQ(check_names().size(), check_count);
    for (std::size_t i = 0; i < check_count; ++i) {
        const auto check = static_cast<Check>(i);
        EXPECT_EQ(check_names()[i], name_of(check));
        EXPECT_EQ(check_named(name_of(check)), check);
    }
    EXPECT_EQ(check_named("no_such_check"), std::nullopt);
}

// Users have scenario files with these names, so they must not change.
TEST(CheckNames, EqualTheirEnumerators) {
    EXPECT_EQ(name_of(Check::election_safety), "election_safety");
    EXPECT_EQ(name_of(Check::leader_append_only), "leader_append_only");
    EXPECT_EQ(name_of(Check::log_matching), "log_matching");
    EXPECT_EQ(name_of(Check::leader_completeness), "leader_completeness");
    EXPECT_EQ(name_of(Check::state_machine_safety), "state_machine_safety");
    EXPECT_EQ(name_of(Check::durability), "durability");
    EXPECT_EQ(name_of(Check::exactly_once), "exactly_once");
    EXPECT_EQ(name_of(Check::linearizability), "linearizability");
    EXPECT_EQ(name_of(Check::persisted_before_sent), "persisted_before_sent");
    EXPECT_EQ(name_of(Check::quorum_recount), "quorum_recount");
    EXPECT_EQ(name_of(Check::counts_votes_sent), "counts_votes_sent");
    EXPECT_EQ(name_of(Check::match_is_acknowledged), "match_is_acknowledged");
    EXPECT_EQ(name_of(Check::commits_own_term_only), "commits_own_term_only");
    EXPECT_EQ(name_of(Check::leader_commits_first), "leader_commits_first");
    EXPECT_EQ(name_of(Check::commit_within_log), "commit_within_log");
    EXPECT_EQ(name_of(Check::apply_within_commit), "apply_within_commit");
    EXPECT_EQ(name_of(Check::acknowledged_before_durable), "acknowledged_before_durable");
    EXPECT_EQ(name_of(Check::contiguous_log), "contiguous_log");
    EXPECT_EQ(name_of(Check::removes_only_conflicts), "removes_only_conflicts");
    EXPECT_EQ(name_of(Check::keeps_committed), "keeps_committed");
    EXPECT_EQ(name_of(Check::durable_state_recovered), "durable_state_recovered");
    EXPECT_EQ(name_of(Check::monotonic_term), "monotonic_term");
    EXPECT_EQ(name_of(Check::monotonic_commit), "monotonic_commit");
    EXPECT_EQ(name_of(Check::monotonic_match), "monotonic_match");
    EXPECT_EQ(name_of(Check::vote_once_per_term), "vote_once_per_term");
}

TEST(CheckNames, TellPropertiesFromRules) {
    EXPECT_TRUE(is_property(Check::linearizability));
    EXPECT_FALSE(is_property(Check::persisted_before_sent));
}

TEST(Findings, AreEmptyAtFirst) {
    const Findings findings;
    EXPECT_TRUE(findings.is_empty());
    EXPECT_EQ(findings.first_property(), nullptr);
    EXPECT_EQ(findings.first_rule(), nullptr);
    EXPECT_EQ(findings.verdict(), nullptr);
}

TEST(Findings, NameTheVerdictAfterTheFirstPropertyEvenIfARuleBrokeEarlier) {
    Findings findings;
    findings.add(violation_of(Check::quorum_recount, 1));
    EXPECT_EQ(findings.verdict()->check, Check::quorum_recount);
    findings.add(violation_of(Check::monotonic_term, 2));
    findings.add(violation_of(Check::durability, 3));
    findings.add(violation_of(Check::election_safety, 4));
    EXPECT_EQ(findings.verdict()->check, Check::durability);
    EXPECT_EQ(findings.first_property()->check, Check::durability);
    EXPECT_EQ(findings.first_rule()->check, Check::quorum_recount);
}

TEST(Findings, KeepTheFirstFewOfEachCheckAndCountAll) {
    Findings findings;
    for (std::uint64_t i = 0; i < 100; ++i) {
        EXPECT_EQ(findings.has_room(Check::log_matching), i < Findings::kept_per_check);
        findings.add(violation_of(Check::log_matching, i));
    }
    findings.count_only(Check::log_matching);
    findings.add(violation_of(Check::durability, 100));
    EXPECT_EQ(findings.count(Check::log_matching), 101U);
    EXPECT_EQ(findings.count(Check::durability), 1U);
    ASSERT_EQ(findings.all().size(), Findings::kept_per_check + 1);
    EXPECT_EQ(findings.first_property()->event, 0U);
    EXPECT_EQ(findings.all().back().event, 100U);
}

TEST(CheckNames, GiveEachHazardAHarmAndAdviceNone) {
    for (std::size_t i = 0; i < check_count; ++i) {
        const auto check = static_cast<Check>(i);
        const CheckRow& row = check_row(check);
        EXPECT_EQ(row.gravity == Gravity::harm, is_property(check)) << row.name;
        if (is_property(check)) continue;
        EXPECT_EQ(harms_of(check).is_empty(), row.gravity == Gravity::advice) << row.name;
    }
    EXPECT_TRUE(harms_of(Check::vote_once_per_term).contains(Check::durability));
    EXPECT_TRUE(harms_of(Check::vote_once_per_term).has_liveness());
    EXPECT_EQ(harms_of(Check::exclusive_lease), Harms{Check::linearizability});
}

TEST(Findings, FailOnAdviceAtFirst) {
    Findings findings;
    findings.add(violation_of(Check::monotonic_match));
    EXPECT_EQ(findings.first_rule()->gravity, Gravity::advice);
    EXPECT_TRUE(findings.advice().empty());
}

TEST(Findings, KeepWhatIsTooLightApartAndOnceForEachId) {
    Findings findings;
    findings.fail_on(Gravity::hazard);
    for (const char* variant : {"a", "a", "b", "a", "b", "a"}) {
        Violation light = raft::violation_of(Check::quorum_recount, variant, "");
        light.gravity = Gravity::advice;
        findings.add(light);
    }
    EXPECT_TRUE(findings.is_empty());
    EXPECT_EQ(findings.verdict(), nullptr);
    ASSERT_EQ(findings.advice().size(), 2U);
    EXPECT_EQ(findings.advice()[1].id, "quorum_recount.b");
    findings.add(violation_of(Check::quorum_recount));
    EXPECT_EQ(findings.first_rule()->gravity, Gravity::hazard);
}

TEST(Findings, LetAHazardPassTheAdviceOfItsCheck) {
    Findings findings;
    Violation light = violation_of(Check::quorum_recount, 1);
    light.gravity = Gravity::advice;
    for (int i = 0; i < 9; ++i) findings.add(light);
    findings.add(violation_of(Check::monotonic_term, 2));
    EXPECT_EQ(findings.first_rule()->event, 1U);
    for (int i = 0; i < 9; ++i) findings.add(violation_of(Check::quorum_recount, 3));
    EXPECT_EQ(findings.first_rule()->event, 3U);
    EXPECT_EQ(findings.all().size(), 2 * Findings::kept_per_check + 1);
}

}  // namespace
}  // namespace whitewater::raft::findings_test
