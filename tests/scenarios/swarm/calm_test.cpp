// Calm scenarios, and what `liveness calm` demands of them.
#include <gtest/gtest.h>

#include <set>
#include <string>

#include "scenarios/language/applicability.hpp"
#include "scenarios/shrink/local_executor.hpp"
#include "scenarios/swarm/calm_scenario.hpp"

namespace whitewater::scenarios::calm_test {
namespace {

using Ids = std::set<std::string>;

// Returns the findings after these lines, and the IDs that were excused, with a minus sign.
Ids outcomes_of(const std::string& setup, const std::string& steps) {
    const std::string text = setup +
                             "\nclients 2\nliveness calm\nclient attempt 5s timeout 5s\n"
                             "raft election 50s..100s heartbeat 10s follower-reads on\n"
                             "elect n1\nwait 100ms\n" +
                             steps;
    const RunResult result = run_here(parse(text, "test").value(), {});
    Ids ids;
    for (const Finding& finding : result.findings) ids.insert(finding.id);
    for (const Exemption& excuse : result.exemptions)
        if (excuse.id == "not_checked.calm") ids.insert("-" + excuse.what);
    return ids;
}

TEST(Calm, ReleasesHeldMessages) {
    EXPECT_EQ(outcomes_of("nodes 3", "hold any from n1 to all\nc2 put x 1 via n1\nwait 20ms\n"),
              Ids{});
}

TEST(Calm, ARequestAtALastingLeaderMustBeAnswered) {
    const std::string read = "c2 get x via n2\n";
    EXPECT_EQ(outcomes_of("nodes 1\nlearners 1", read), Ids{});
    EXPECT_EQ(outcomes_of("nodes 1\nlearners 1\nmutation sole_voter_ignores_reads", read),
              Ids{"calm.unanswered_read"});
}

TEST(Calm, NoHeartbeatRepairsALostMessage) {
    const auto after_loss = [](const std::string& request) {
        return outcomes_of("nodes 3\nspares 1",
                           "drop append_entries from n1 to all for 50ms\n" + request);
    };
    const Ids of_write = after_loss("c2 put x 1 via n1\n");
    for (const char* id : {"calm.unanswered_write", "calm.lagging_log", "calm.uncommitted_entry"})
        EXPECT_TRUE(of_write.contains(id)) << id;
    const Ids of_change = after_loss("members n1 n2\n");
    for (const char* id : {"calm.open_request", "calm.joint_configuration"})
        EXPECT_TRUE(of_change.contains(id)) << id;
}

TEST(Calm, ALeaderMustStayAndServe) {
    EXPECT_TRUE(outcomes_of("nodes 3", "crash n1\n").contains("calm.no_leader"));
    EXPECT_EQ(outcomes_of("nodes 3", "drop request from c1 to n1\n"), Ids{"calm.no_service"});
}

TEST(Calm, ExcusesWhatNoRaftHasToFinish) {
    const std::string lost_read = "drop request from c2 to n1\nc2 get x via n1\n";
    const Ids excused{"-calm.unanswered_read"};
    EXPECT_EQ(outcomes_of("nodes 3", lost_read), Ids{"calm.unanswered_read"});
    EXPECT_EQ(outcomes_of("nodes 3", lost_read + "transfer leadership to n2\n"), excused);
    // Only the next heartbeat tells n3 that the leader's first entry is committed.
    EXPECT_EQ(outcomes_of("nodes 3", "drop request from c2 to n3\nc2 get x via n3\n"), excused);
    for (const std::string& id : outcomes_of("nodes 3", "isolate n1\nc2 put x 1 via n1\n"))
        EXPECT_TRUE(id.starts_with('-')) << id;
}

TEST(Calm, ScenariosUseOnlyWhatTheRaftHasAndTheUserAllows) {
    Swarm swarm;
    swarm.missing = {Feature::membership, Feature::learners, Feature::joint_consensus,
                     Feature::snapshots, Feature::single_voter};
    swarm.base.setup.raft.pre_vote = false;
    swarm.fixed = {Setting::raft_pre_vote};
    for (std::uint64_t seed = 1; seed <= 100; ++seed) {
        const Scenario scenario = calm_scenario(seed, swarm);
        EXPECT_FALSE(first_obstacle(scenario, swarm.missing)) << print(scenario);
        EXPECT_FALSE(scenario.setup.raft.pre_vote);
    }
    swarm.missing.insert(Feature::visible_log);
    EXPECT_FALSE(allows_calm_scenarios(swarm));
}

}  // namespace
}  // namespace whitewater::scenarios::calm_test
