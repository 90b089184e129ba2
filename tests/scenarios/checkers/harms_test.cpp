// Shows for each rule that is a hazard that a planted bug breaks it, and then does the harm that
// the table of checks names.
#include <gtest/gtest.h>

#include <algorithm>
#include <set>
#include <string>
#include <vector>

#include "raft/invariants/safety/names.hpp"
#include "tests/scenarios/run/play.hpp"

namespace whitewater::scenarios::harms_test {
namespace {

using raft::Check;
using raft::Gravity;
using enum Check;

struct Story {
    const char* bug;
    std::vector<Check> rules;
    Check harm;
};

std::vector<Story> stories() {
    return {
        {"vote_before_persist", {persisted_before_sent, quorum_recount}, election_safety},
        {"ack_before_fsync", {persisted_before_sent, quorum_recount}, leader_completeness},
        {"prevote_reply_as_vote", {counts_votes_sent}, election_safety},
        {"match_from_own_log", {match_is_acknowledged}, leader_completeness},
        {"prev_term_unchecked", {contiguous_log}, log_matching},
        {"fig8_commit_old_term", {commits_own_term_only}, leader_completeness},
        {"restart_commits_log", {leader_commits_first}, state_machine_safety},
        {"single_node_commit_before_persist", {acknowledged_before_durable}, durability},
        {"stale_snapshot_installed",
         {removes_only_conflicts, keeps_committed},
         leader_completeness},
        {"forget_vote_on_restart", {durable_state_recovered, vote_once_per_term}, election_safety},
        {"failed_sync_ignored", {durable_state_recovered}, leader_completeness},
        {"forget_term_on_restart", {monotonic_term}, election_safety},
        {"joint_skipped", {overlapping_quorums}, election_safety},
        {"conf_without_noop", {one_change_at_a_time}, election_safety},
        {"snapshot_without_config", {snapshot_members, latest_configuration}, leader_completeness},
        {"sole_voter_keeps_term", {quorum_recount}, election_safety},
        {"half_commits_a_change", {quorum_recount}, leader_completeness},
        {"lease_clock_drift", {exclusive_lease, read_covers_writes}, Check::linearizability},
        {"heartbeat_erases_vote", {keeps_saved_vote}, election_safety},
        {"read_local_leader", {read_is_confirmed}, Check::linearizability},
        {"retry_in_new_term", {entries_from_winner}, leader_completeness},
    };
}

// In the bug's own scenario, the clients leave the old leader too soon to read anything stale.
constexpr const char* stale_lease = R"(
nodes      3
clients    2
raft       reads lease drift-bound 50%
mutation   lease_clock_drift

elect      n1
await      converged within 2s
clock      n1 drift -50%
load       c1 put 100% on 1 keys every 2ms via n2 for 2s   just in case
load       c2 get 100% on 1 keys every 2ms via n1 for 2s   just in case
wait       220ms
partition  n1 | rest
wait       900ms
)";

// n3 votes for n1, and rejects its entries. Then the request of n2 arrives.
constexpr const char* erased_vote = R"(
nodes      3
raft       pre-vote off check-quorum off election 150ms..160ms
log        n1 terms 1
log        n2 terms 1
mutation   heartbeat_erases_vote

cut        n1 -> n2
cut        n2 -> n1
slow       n2 -> n3 by 60ms
drop       append_entries_reply from n3 to n1
wait       1s
)";

bool tells(const Story& story, const std::vector<Finding>& found) {
    const auto has = [&found](Check check, Gravity gravity) {
        return std::ranges::any_of(found, [&](const Finding& finding) {
            return finding.name() == name_of(check) && finding.gravity == gravity;
        });
    };
    return has(story.harm, Gravity::harm) && std::ranges::all_of(story.rules, [&has](Check rule) {
               return has(rule, Gravity::hazard);
           });
}

TEST(Hazards, LeadToTheirHarm) {
    for (const Story& story : stories()) {
        Scenario scenario = story.rules.front() == exclusive_lease
                                ? scenario_of(stale_lease)
                                : in_library(std::string("bugs/") + story.bug);
        if (story.rules.front() == keeps_saved_vote) scenario = scenario_of(erased_vote);
        scenario.setup.must.reset();
        RunOptions options;
        options.fail_on = Gravity::hazard;
        while (options.seed <= 500 && !tells(story, run(scenario, options).findings))
            ++options.seed;
        EXPECT_LE(options.seed, 500U) << story.bug;
    }
}

TEST(Hazards, OfAnUnwantedRemovalLeavesAServerBehind) {
    const RunResult result = play(
        "mutation demotion_removes\nc1 put x 1 -> ok\nmembers n1 n2 n3 learners n4 for 1ms\nwait "
        "1s\nc1 put x 2 -> ok\nawait log of n4 holds 2 within 5s\n");
    EXPECT_EQ(result.findings.at(0).id, "members_as_requested.removed");
    EXPECT_EQ(result.findings.back().verdict, Verdict::liveness);
}

TEST(Hazards, OfARaisedTermDeposesAHealthyLeader) {
    const std::string steps =
        "nodes 3\nelect n1\nc1 put x 1 -> ok\nisolate n3 for 2s\nalways n1 is leader for 4s\n";
    EXPECT_EQ(play(steps).verdict, Verdict::passed);
    const RunResult result = play("mutation pre_vote_raises_term\n" + steps);
    const auto has = [&result](std::string_view name) {
        return std::ranges::contains(result.findings, name, &Finding::name);
    };
    EXPECT_TRUE(has("pre_vote_first"));
    EXPECT_TRUE(has("always"));
}

TEST(Hazards, EachHaveAStory) {
    // The first two are above, because their harm is no property. The third needs a Raft that
    // switches when it applies, so its story is
    // Conditions.AServerMustApplyItsChangesBeforeItStands.
    std::set<Check> told{members_as_requested, pre_vote_first, committed_configuration};
    for (const Story& story : stories())
        for (const Check rule : story.rules) {
            EXPECT_TRUE(check_row(rule).leads_to.contains(story.harm)) << name_of(rule);
            told.insert(rule);
        }
    for (std::size_t i = 0; i < raft::check_count; ++i) {
        const auto check = static_cast<Check>(i);
        EXPECT_EQ(told.contains(check), check_row(check).gravity == Gravity::hazard)
            << name_of(check);
    }
}

}  // namespace
}  // namespace whitewater::scenarios::harms_test
