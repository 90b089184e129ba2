// The rows of the judge's table that are about steps, recovery, and whole runs.
#include <gtest/gtest.h>

#include <utility>

#include "kv/cluster/convergence.hpp"
#include "scenarios/run/liveness/liveness_phase.hpp"
#include "scenarios/run/liveness/service_check.hpp"
#include "scenarios/run/setup/cluster_settings.hpp"
#include "scenarios/verdict/findings/findings.hpp"
#include "scenarios/verdict/judge.hpp"
#include "scenarios/verdict/tally.hpp"
#include "tests/scenarios/adapters/declared.hpp"
#include "tests/scenarios/run/play.hpp"

namespace whitewater::scenarios::verdicts_test {
namespace {

RunResult as_a_guest(const std::string& text) {
    RunOptions options;
    options.fail_on = raft::Gravity::hazard;
    return play(text, options);
}

TEST(Verdicts, AMissedQualityFailsOnlyOurOwnRaftAndHidesNoPromise) {
    const std::string text = "ideally await leader within 1ms\nc1 put x 1 -> ok\n";
    EXPECT_EQ(play(text).verdict, Verdict::liveness);
    EXPECT_EQ(as_a_guest(text).verdict, Verdict::passed);
    EXPECT_EQ(as_a_guest(text).advice().at(0).name(), "await");
    EXPECT_EQ(as_a_guest(text + "c1 get x -> 99\n").verdict, Verdict::expectation);
}

TEST(Verdicts, AMistakeOfTheScenarioHasNoGravity) {
    for (const char* text :
         {"elect n1\ncrash leader\nrestart leader\n", "c1 put x 1 -> ok\nat 1ms\n"}) {
        const RunResult result = play(text);
        EXPECT_EQ(result.verdict, Verdict::expectation);
        EXPECT_EQ(gravity_of(result.findings.at(0)), "") << text;
    }
    EXPECT_EQ(gravity_of(play("expect leader\n").findings.at(0)), "harm");
}

TEST(Verdicts, MustViolateExcusesOnlyWhatItNames) {
    const auto exemptions_with = [](const std::string& checks) {
        const Scenario scenario =
            scenario_of("must violate " + checks + " within 1 seeds\nawait leader within 1ms\n");
        RunResult result = run(scenario, {});
        excuse_expected(scenario, result);
        return exempt(result);
    };
    EXPECT_EQ(exemptions_with("liveness"), "must.expected ");
    EXPECT_EQ(exemptions_with("durability or liveness"), "must.inconclusive ");
    EXPECT_EQ(exemptions_with("durability"), "");
}

TEST(Verdicts, AVacuousRunOfASearchIsNamed) {
    RunResult result = play("crash n1\npause n1\n");
    EXPECT_EQ(result.verdict, Verdict::vacuous);
    excuse_vacuous(result);
    EXPECT_EQ(exempt(result), "vacuous.run ");
}

TEST(Verdicts, AVoterNeedNotWinAgainstALeaderThatNeverStepsDown) {
    const RunResult result = play("nodes 2\nraft check-quorum off\nliveness each-voter\nwait 1s\n");
    EXPECT_EQ(result.verdict, Verdict::passed) << complaint(result);
    EXPECT_EQ(exempt(result), "recovery.each_voter ");
}

TEST(Verdicts, WithCheckQuorumOnlyALeaderThatStayedExcusesAVoter) {
    const std::string text = "nodes 2\nliveness each-voter\nelect n1\nwait 1s\n";
    RunOptions options;
    options.consensus = [](raft::Settings settings) {
        settings.check_quorum = raft::Switch::off;
        return kv::our_raft(settings);
    };
    EXPECT_EQ(exempt(play(text, options)), "recovery.each_voter ");
    const RunResult planted =
        play("mutation pre_candidate_never_stands\n" + text + "isolate n2 for 200ms\nwait 1s\n");
    EXPECT_EQ(planted.findings.at(0).id, "recovery.cannot_lead");
}

TEST(Verdicts, AnOutageWithoutPreVoteIsAdvice) {
    const RunResult result = Judge{.fail_on = raft::Gravity::hazard}.rule(
        {make_finding(Verdict::liveness, "recovery.needs_pre_vote", "no write was served")});
    EXPECT_TRUE(result.advice().at(0).sentence.contains("needs pre-vote"));
}

TEST(Verdicts, LearnersThatNeverStandAreALimitOnlyIfDeclared) {
    const Scenario scenario = in_library("bugs/learner_never_stands");
    const std::uint64_t usual = all_changes | WW_SUPPORTS_PRE_VOTE | WW_SUPPORTS_CHECK_QUORUM;
    RunOptions options;
    options.fail_on = raft::Gravity::hazard;
    while (options.seed < 100 &&
           run_as(declaring(usual), scenario, options).verdict != Verdict::liveness)
        ++options.seed;
    const RunResult result = run_as(declaring(usual | WW_LEARNERS_NEVER_STAND), scenario, options);
    EXPECT_EQ(result.verdict, Verdict::passed) << complaint(result);
    EXPECT_EQ(result.advice().at(0).name(), "recovery");
}

TEST(Verdicts, WhatFollowsFromAKnownFindingIsNamed) {
    const Scenario scenario = in_library("bug_demos/ack_before_fsync");
    RunOptions options;
    options.seed = scenario.setup.seed;
    options.known = {"persisted_before_sent"};
    EXPECT_TRUE(exempt(run(scenario, options)).contains("consequence.durability"));
}

TEST(Verdicts, NobodyNeedsToLeadOnceAMajorityHasLostItsDisks) {
    const scenarios::Setup setup = scenario_of("nodes 3\nwait 1s\n").setup;
    kv::Cluster cluster(cluster_settings(setup, 1));
    for (const NodeId lost : NodeSet::first(2)) {
        cluster.world().inject(sim::OnMachines{NodeSet::of(lost), Wipe{}});
        Finding stall = make_finding(Verdict::liveness, "recovery.no_leader", "");
        stall.facts = facts_of_stall(cluster);
        const RunResult result = Judge{}.rule({stall});
        EXPECT_EQ(exempt(result), lost == node(1) ? "" : "recovery.lost_majority ");
    }
}

TEST(Verdicts, EndlessElectionsAreAdviceOnlyInASlowSetup) {
    for (const std::string latency : {"1ms", "1ms..80ms"}) {
        const scenarios::Setup setup =
            scenario_of("network latency " + latency + "\nwait 1s\n").setup;
        kv::Cluster cluster(cluster_settings(setup, 1));
        Administrator administrator(cluster);
        LivenessPhase phase(setup, cluster, administrator, Patience::usual);
        phase.start_clients();
        const auto is_excused = [&phase] {
            const Finding failure = phase.failure();
            return raft::row_for(failure.id, failure.facts) != nullptr;
        };
        EXPECT_FALSE(is_excused());
        for (; cluster.elections() < 10; cluster.step())
            if (const auto leader = cluster.leader(cluster.servers())) {
                cluster.world().inject(sim::OnMachines{NodeSet::of(*leader), Crash{}});
                cluster.world().inject(sim::OnMachines{NodeSet::of(*leader), Restart{}});
            }
        EXPECT_EQ(is_excused(), latency != "1ms");
    }
}

TEST(Verdicts, WasteIsAdvice) {
    for (const char* id : {"audit_flow_control.window", "budget.traffic"}) {
        const RunResult result = Judge{}.rule({make_finding(Verdict::expectation, id, "")});
        EXPECT_EQ(gravity_of(result.findings.at(0)), "advice");
    }
}

// Probes a cluster with one paused follower, which `meanwhile` gets, and judges the outcome.
RunResult probed(const std::function<void(kv::Cluster&, NodeId)>& meanwhile) {
    const scenarios::Setup setup = scenario_of("nodes 5\nwait 1s\n").setup;
    kv::Cluster cluster(cluster_settings(setup, 1));
    while (!is_converged(cluster)) cluster.step();
    const NodeId silent = (cluster.servers() - NodeSet::of(*lasting_leader(cluster))).lowest();
    const auto check = check_each_member(setup, cluster);
    cluster.world().inject(sim::OnMachines{NodeSet::of(silent), Pause{}});
    meanwhile(cluster, silent);
    while (!check->advance()) cluster.step();
    return Judge{}.rule({check->failure.value()});
}

TEST(Verdicts, AProbeEndsWhenItsPremiseIsGone) {
    EXPECT_EQ(probed([](kv::Cluster&, NodeId) {}).findings.at(0).id, "recovery.unanswered_request");
    const auto depose = [](kv::Cluster& cluster, NodeId) {
        cluster.world().inject(sim::OnMachines{NodeSet::of(*lasting_leader(cluster)), Crash{}});
    };
    EXPECT_EQ(exempt(probed(depose)), "recovery.each_member ");
    const auto remove = [](kv::Cluster& cluster, NodeId silent) {
        cluster.ask(
            *lasting_leader(cluster),
            raft::ChangeMembers{raft::Configuration(cluster.servers() - NodeSet::of(silent))});
    };
    EXPECT_EQ(exempt(probed(remove)), "recovery.members_changed ");
}

// n4 and n5 answer nothing. `meanwhile` acts whenever the check begins to wait for one of them.
RunResult probed_to_the_end(const std::function<void(kv::Cluster&)>& meanwhile) {
    const scenarios::Setup setup = scenario_of("nodes 7\nwait 1s\n").setup;
    kv::Cluster cluster(cluster_settings(setup, 1));
    cluster.world().inject(sim::OnMachines{NodeSet::of(node(4)) | NodeSet::of(node(5)), Pause{}});
    while (!lasting_leader(cluster)) cluster.step();
    const auto check = check_each_member(setup, cluster);
    Reports reports;
    do {
        const Time moment = cluster.world().now() + seconds(1);
        for (bool has_acted = false; !check->advance(); cluster.step())
            if (cluster.world().now() >= moment && !std::exchange(has_acted, true))
                meanwhile(cluster);
        reports.emplace_back(std::exchange(check->failure, std::nullopt).value());
    } while (Judge{}.failures_in(reports).empty() && check->resume());
    return Judge{}.rule(reports);
}

TEST(Verdicts, NewLeadersExcuseASilentMemberOnlyTwice) {
    const RunResult result = probed_to_the_end([](kv::Cluster& cluster) {
        cluster.world().inject(sim::OnMachines{NodeSet::of(*lasting_leader(cluster)), Crash{}},
                               seconds(1));
    });
    EXPECT_EQ(exempt(result), "recovery.each_member recovery.each_member ");
    EXPECT_EQ(result.findings.at(0).servers.at(0), node(4));
}

TEST(Verdicts, AMemberThatLeavesExcusesNoOther) {
    const RunResult result = probed_to_the_end([](kv::Cluster& cluster) {
        const raft::Configuration rest(cluster.servers() - NodeSet::of(node(4)));
        cluster.ask(*lasting_leader(cluster), raft::ChangeMembers{rest});
    });
    EXPECT_EQ(exempt(result), "recovery.members_changed ");
    EXPECT_EQ(result.findings.at(0).servers.at(0), node(5));
}

TEST(Verdicts, LostDisksExcuseNoViolation) {
    Scenario scenario = in_library("bug_demos/ack_before_fsync");
    scenario.steps.push_back(scenario_of("wipe all\n").steps.at(0));
    RunOptions options;
    options.seed = scenario.setup.seed;
    const RunResult result = run(scenario, options);
    EXPECT_EQ(result.verdict, Verdict::safety);
    EXPECT_TRUE(exempt(result).contains("void.lost_disks"));
}

}  // namespace
}  // namespace whitewater::scenarios::verdicts_test
