// A scenario is skipped only for what it requires, and the rest is obeyed or named.
#include <gtest/gtest.h>

#include <filesystem>

#include "scenarios/language/applicability.hpp"
#include "scenarios/swarm/random_scenario.hpp"
#include "tests/scenarios/adapters/declared.hpp"
#include "tests/scenarios/run/play.hpp"

namespace whitewater::scenarios::requirements_test {
namespace {

bool runs(const ww_raft& raft, const std::string& text) {
    return GuestRaft(raft).obstacle(scenario_of(text + "\nwait 1s\n")).empty();
}

Setup fitted_setup(const ww_raft& raft, const std::string& text) {
    Scenario scenario = scenario_of(text + "\nwait 1s\n");
    GuestRaft(raft).fit(scenario);
    return scenario.setup;
}

TEST(Requirements, ASettingAloneSkipsNothing) {
    for (const char* line : {"raft pre-vote off check-quorum on", "raft audit on chunk 1B",
                             "raft snapshot-every 5 reads lease", "mutation no_dedup"})
        EXPECT_TRUE(runs(declaring(0), line)) << line;
}

TEST(Requirements, SkipARaftThatLacksOne) {
    EXPECT_FALSE(runs(declaring(0), "requires pre-vote"));
    EXPECT_FALSE(runs(declaring(0), "requires no-pre-vote"));
    EXPECT_TRUE(runs(declaring(WW_SUPPORTS_PRE_VOTE), "requires pre-vote no-pre-vote"));
    EXPECT_TRUE(runs(declaring(WW_ALWAYS_PRE_VOTE), "requires pre-vote"));
    EXPECT_FALSE(runs(declaring(WW_ALWAYS_PRE_VOTE), "requires pre-vote no-pre-vote"));
    EXPECT_TRUE(runs(declaring(WW_NEVER_CHECK_QUORUM), "requires no-check-quorum"));
    EXPECT_FALSE(runs(declaring(WW_NEVER_CHECK_QUORUM), "requires check-quorum"));
    EXPECT_FALSE(runs(declaring(WW_APPLIES_MEMBERS), "requires members-on-append"));
    EXPECT_TRUE(runs(declaring(0), "requires members-on-append majorities"));
    EXPECT_FALSE(runs(declaring(1023), "requires own-raft"));
    EXPECT_FALSE(runs(declaring(1023), "log n1 terms 1"));
}

TEST(Requirements, FollowFromTheSteps) {
    const ww_raft voters_only = declaring(WW_SUPPORTS_MEMBERSHIP);
    EXPECT_TRUE(runs(voters_only, "chaos for 1s\n  members by one every 100ms"));
    EXPECT_FALSE(runs(voters_only, "spares 1\nadd n6 as learner"));
    const std::pair<std::uint64_t, const char*> violations[] = {
        {WW_NEEDS_NEW_IDS, "remove n2\nadd n2"},
        {WW_NEEDS_NEW_IDS, "spares 1\nwipe n6\nadd n6"},
        {WW_NEEDS_NEW_IDS, "members n1..n3\nmembers n2..n4"},
        {WW_NEEDS_NO_DEMOTION, "spares 1\nadd n6\nadd n6 as learner"},
        {WW_NEEDS_TWO_VOTERS, "nodes 1"},
        {WW_NEEDS_TWO_VOTERS, "nodes 3\nremove n1\nremove n2"}};
    const std::uint64_t all = WW_NEEDS_NEW_IDS | WW_NEEDS_NO_DEMOTION | WW_NEEDS_TWO_VOTERS;
    for (const auto& [need, text] : violations) {
        EXPECT_FALSE(runs(declaring(all_changes, need), text)) << text;
        EXPECT_TRUE(runs(declaring(all_changes, all - need), text)) << text;
    }
}

TEST(Requirements, ThreeVotersRuleOutOneAndTwo) {
    const ww_raft raft = declaring(all_changes, WW_NEEDS_THREE_VOTERS);
    for (const char* text : {"nodes 1", "nodes 2", "nodes 3\nremove n1"})
        EXPECT_FALSE(runs(raft, text)) << text;
    EXPECT_TRUE(runs(raft, "nodes 4\nremove n1"));

    const GuestRaft guest(raft);
    Swarm swarm;
    fit_to_guest(swarm, guest);
    swarm.applies_late = true;
    for (std::uint64_t seed = 1; seed <= 2'000; ++seed)
        ASSERT_EQ(guest.obstacle(random_scenario(seed, swarm)), "") << seed;
}

TEST(Requirements, AHiddenLogGetsNoNewMachineWithAnOldId) {
    ww_raft raft = declaring(all_changes | WW_SUPPORTS_PRE_VOTE | WW_SUPPORTS_CHECK_QUORUM);
    const std::string replaces = "wipe n2\nremove n2\nadd n2";
    // Here, only the run shows that the wiped server comes back.
    const Scenario hidden =
        scenario_of("nodes 3\nelect n1\nwipe n2\nremove n2\nlet back = n2\nadd back\nwait 3s\n");
    const auto is_refused = [&] {
        return exempt(run_as(raft, hidden)).contains("needs.replacement");
    };
    EXPECT_TRUE(runs(raft, replaces));
    EXPECT_FALSE(is_refused());
    raft.supports |= WW_HIDDEN_LOG;
    EXPECT_FALSE(runs(raft, replaces));
    EXPECT_TRUE(is_refused());
    EXPECT_TRUE(runs(raft, "remove n2\nadd n2"));
}

TEST(Settings, AreObeyedOrNamed) {
    const Scenario scenario = scenario_of(
        "nodes 3\nraft batch 1 inflight 1 pre-vote on audit off\nawait leader within 5s\n");
    ww_raft raft = declaring(0);
    EXPECT_EQ(exempt(run_as(raft, scenario)), "setting.pre-vote setting.batch setting.inflight ");
    raft.supports = WW_ALWAYS_PRE_VOTE;
    raft.obeys = WW_OBEYS_BATCH;
    EXPECT_EQ(exempt(run_as(raft, scenario)), "setting.inflight ");
    EXPECT_TRUE(GuestRaft(raft).fixed_settings().contains(Setting::raft_inflight));
    EXPECT_FALSE(GuestRaft(raft).fixed_settings().contains(Setting::raft_batch));
    EXPECT_TRUE(GuestRaft(raft).fixed_settings().contains(Setting::raft_keep));
}

TEST(Settings, TellWhatTheRaftDoesOrElseWhatDemandsLess) {
    const char* off = "raft pre-vote off check-quorum off";
    EXPECT_TRUE(fitted_setup(declaring(WW_ALWAYS_PRE_VOTE), off).raft.pre_vote);
    EXPECT_TRUE(fitted_setup(declaring(WW_ALWAYS_CHECK_QUORUM), off).raft.check_quorum);
    EXPECT_FALSE(fitted_setup(declaring(WW_SUPPORTS_PRE_VOTE), off).raft.pre_vote);
    EXPECT_TRUE(fitted_setup(declaring(WW_SUPPORTS_PRE_VOTE), "").raft.pre_vote);
    EXPECT_FALSE(fitted_setup(declaring(WW_NEVER_PRE_VOTE), "").raft.pre_vote);
    EXPECT_FALSE(fitted_setup(declaring(0), "").raft.pre_vote);
    EXPECT_FALSE(fitted_setup(declaring(0), "").raft.check_quorum);
}

TEST(Settings, GiveASlowRaftLongerTimeoutsAndDeadlines) {
    ww_raft raft = declaring(0);
    raft.min_heartbeat_interval_ms = 500;
    EXPECT_EQ(fitted_setup(raft, "").raft.heartbeat, milliseconds(500));
    const RunResult result = run_as(raft, scenario_of("nodes 3\nawait leader within 1s\n"));
    EXPECT_EQ(result.verdict, Verdict::passed) << complaint(result);
    EXPECT_GT(result.figures.ended, Time{} + milliseconds(1'500));
    EXPECT_EQ(exempt(result), "setting.election setting.heartbeat ");
}

// Only a Raft with CheckQuorum passes.
const std::string steps_down = "elect n1\nisolate n1\nawait n1 is follower within 2s\n";

TEST(AFailedStep, FailsAndNamesTheSettingsThatTheRaftDidNotGet) {
    const RunResult result = run_as(declaring(WW_NEVER_CHECK_QUORUM),
                                    scenario_of("raft check-quorum on batch 1\n" + steps_down));
    EXPECT_EQ(result.verdict, Verdict::liveness) << complaint(result);
    EXPECT_TRUE(complaint(result).starts_with(
        "this Raft ignores 'raft check-quorum' and 'raft batch', and 'await n1 is follower"))
        << complaint(result);
    EXPECT_EQ(exempt(result), "setting.check-quorum setting.batch ");
}

TEST(AFailedStep, CountsWhateverTheSettings) {
    for (const char* setup : {"", "raft batch 1\n", "raft check-quorum off\n",
                              "raft check-quorum on\nrequires nothing\n"})
        EXPECT_EQ(run_as(declaring(WW_NEVER_CHECK_QUORUM), scenario_of(setup + steps_down)).verdict,
                  Verdict::liveness)
            << setup;
}

TEST(JustWith, LeavesAStepOutOnlyForARaftThatLacksTheFeature) {
    const Scenario scenario = scenario_of(
        "elect n1\nalways leaders = 0 for 3s just with pre-vote\ncrash all just with pre-vote\n"
        "expect leaders = 1\n");
    EXPECT_EQ(run(scenario, {}).verdict, Verdict::expectation);
    EXPECT_EQ(run_as(declaring(WW_ALWAYS_PRE_VOTE), scenario).verdict, Verdict::expectation);
    const RunResult result = run_as(declaring(0), scenario);
    EXPECT_EQ(result.verdict, Verdict::passed) << complaint(result);
    EXPECT_GT(result.figures.ended, Time{} + seconds(3));
    EXPECT_EQ(exempt(result), "just_with.pre-vote ");
}

TEST(Rot, MayFindNothingOnTheDiskOfAnotherRaft) {
    const Scenario scenario = scenario_of("disk n1 rots log\nawait leader within 5s\n");
    EXPECT_EQ(run(scenario, {}).verdict, Verdict::vacuous);
    const RunResult result = run_as(declaring(0), scenario);
    EXPECT_EQ(result.verdict, Verdict::passed);
    ASSERT_EQ(result.warnings.size(), 1U);
    EXPECT_TRUE(
        result.warnings[0].text.starts_with("line 1: 'disk n1 rots log' never took effect"));
}

TEST(AFaultThatTheRaftCannotMeet, IsNoObstacleIfItMayDoNothing) {
    const ww_raft raft = declaring(WW_SUPPORTS_FILES);
    const GuestRaft guest(raft);
    Scenario scenario = scenario_of("nodes 3\ndisk n1 rots log\nwait 1s\n");
    EXPECT_EQ(guest.obstacle(scenario),
              "line 2, 'disk n1 rots log': this Raft's adapter declares no checked files, in "
              "which its store detects a flipped bit; to lose a disk, write 'wipe A'");
    scenario.source.is_of_failure = true;
    EXPECT_EQ(guest.obstacle(scenario), "");
    for (const char* text : {"disk n1 rots log just in case", "disk n1 rots log just with rot",
                             "lenient on\ndisk n1 rots log"})
        EXPECT_TRUE(runs(raft, text)) << text;
    EXPECT_FALSE(runs(declaring(WW_HIDDEN_LOG), "lenient on\ndrop request_vote from n1 to n2"));
}

TEST(AWholeServer, CannotTakeAWipedServerBack) {
    const ww_raft raft = declaring(WW_HIDDEN_LOG | WW_SUPPORTS_MEMBERSHIP);
    const std::string steps = "nodes 3\nwipe n3\nremove n3\nadd n3\n";
    EXPECT_TRUE(GuestRaft(raft)
                    .obstacle(scenario_of(steps))
                    .starts_with("line 4, 'add n3': this is an end-to-end test"));
    EXPECT_TRUE(runs(raft, "nodes 3\nremove n3\nadd n3\n"));
}

TEST(AFaultThatNeedsFiles, NamesTheOptionThatGivesThem) {
    ww_raft raft = declaring(WW_SUPPORTS_FILES);
    const ww_option store{"store", "memory wal"};
    raft.options = &store;
    raft.option_count = 1;
    raft.files_option = "store";
    const std::string reason = GuestRaft(raft).obstacle(scenario_of("disk n1 fails read\n"));
    EXPECT_TRUE(reason.contains("unless you set its option 'store'")) << reason;
}

TEST(OurRaft, LeavesOutAStepThatIsJustWithFiles) {
    const RunResult result = play("nodes 3\ndisk n1 fails read just with files\nwait 1s\n");
    EXPECT_EQ(result.verdict, Verdict::passed) << complaint(result);
    EXPECT_EQ(exempt(result), "just_with.files ");
}

TEST(TheSwarm, DrawsNoLineThatTheRaftCannotMeet) {
    constexpr std::uint64_t whole = WW_OWN_STATE | WW_HIDDEN_LOG | WW_SUPPORTS_FILES;
    constexpr std::uint64_t optional = WW_SUPPORTS_SNAPSHOTS | WW_SUPPORTS_TRANSFER | all_changes;
    for (const std::uint64_t supports :
         {std::uint64_t{0}, optional, optional | WW_SUPPORTS_FILES, whole,
          whole | optional | WW_SUPPORTS_LEASES | WW_SUPPORTS_READS | WW_SUPPORTS_THREADS}) {
        const ww_raft raft = declaring(supports);
        Swarm swarm;
        fit_to_guest(swarm, GuestRaft(raft));
        for (std::uint64_t seed = 1; seed <= 300; ++seed) {
            const Scenario scenario = random_scenario(seed, swarm);
            for (const RowUse& use : needs_of_lines(scenario))
                ASSERT_TRUE(can_meet(*use.row, swarm.missing)) << use.text << print(scenario);
            ASSERT_TRUE(unmet_clauses(scenario, swarm.missing).empty()) << print(scenario);
        }
    }
}

TEST(APlantedBug, TakesItsMustWithIt) {
    Scenario planted = in_library("bugs/no_dedup");
    EXPECT_TRUE(drop_mutation(planted));
    EXPECT_FALSE(planted.setup.mutation || planted.setup.must);
    Scenario own_bug = scenario_of("must violate durability within 5 seeds\nwait 1s\n");
    EXPECT_FALSE(drop_mutation(own_bug));
    EXPECT_TRUE(own_bug.setup.must);
}

TEST(APlantedBug, HasScenariosThatPassWithoutIt) {
    int files = 0;
    for (const std::string folder : {"bugs/", "bug_demos/", "bug_variants/"})
        for (const auto& entry : std::filesystem::directory_iterator(
                 testing::project_file("scenarios/library/" + folder))) {
            if (entry.path().extension() != ".scenario") continue;
            ++files;
            Scenario scenario = in_library(folder + entry.path().stem().string());
            ASSERT_TRUE(drop_mutation(scenario)) << entry.path();
            RunOptions options;
            options.seed = scenario.setup.seed;
            const RunResult result = run(scenario, options);
            EXPECT_EQ(result.verdict, Verdict::passed) << entry.path() << complaint(result);
        }
    EXPECT_GT(files, 100);
}

}  // namespace
}  // namespace whitewater::scenarios::requirements_test
