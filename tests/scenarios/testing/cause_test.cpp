// The findings of a run are separated into failures, and these are sorted by their causes.
#include <fmt/ranges.h>
#include <gtest/gtest.h>

#include <deque>

#include "scenarios/shrink/local_executor.hpp"
#include "scenarios/triage/causes/grouping.hpp"
#include "scenarios/triage/causes/ingredients.hpp"
#include "scenarios/triage/causes/separation.hpp"
#include "scenarios/verdict/findings/findings.hpp"

namespace whitewater::scenarios::cause_test {
namespace {

const std::string stall = "recovery.no_service";
const std::string unsaved = "persisted_before_sent.vote";

const std::string lost = "durability.at_election";
const std::string stale = "linearizability.no_order";

Finding finding(const std::string& id, std::int64_t second) {
    Finding made = make_finding(Verdict::safety, id, "");
    made.at = Time{} + seconds(second);
    return made;
}

RunResult result_with(std::vector<Finding> findings, std::vector<RuledFinding> excused = {}) {
    RunResult result;
    result.verdict = findings.empty() ? Verdict::passed : Verdict::safety;
    result.findings = std::move(findings);
    result.set_aside = std::move(excused);
    return result;
}

using Ids = std::set<std::string>;

// Returns a line for each failure. `runs` has the result for each set of known IDs; a repetition
// with any other set fails the test.
std::string separated(const std::map<Ids, RunResult>& runs, SeparationScope reach) {
    const auto repeat = [&runs](const Ids& known, std::uint64_t) {
        return ObservedRun{runs.at(known)};
    };
    std::string text;
    for (const FailedRun& failure : failures_in(repeat({}, 0), repeat, reach))
        text += fmt::format("{} from {} behind [{}]\n", failure.finding.id, failure.pattern.symptom,
                            fmt::join(failure.behind, " "));
    return text;
}

Ingredients ingredients_in(const std::string& steps) {
    EventKeeper keeper(nullptr);
    RunOptions options;
    options.recording = &keeper;
    run_here(parse("nodes 3\nliveness off\nraft keep 0\nelect n1\n" + steps, "").value(), options);
    return ingredients_of(keeper.trace(), Finding());
}

TEST(Ingredients, AreWhatRaftWentThrough) {
    const std::string catch_up = "c1 put x 1 -> ok\nsnapshot n1\nwait 1s\n";
    for (const auto& [steps, name] : std::map<std::string, std::string>{
             {"crash n3 for 500ms\n" + catch_up, "sent_snapshot"},
             {"isolate n3 for 900ms\n" + catch_up, "sent_snapshot"},
             {"crash n2 for 1ms\nwait 1s\n", "restart"},
             {"disk n2 slow by 1s\nc1 put x 1 -> ok\ncrash n2\n", "crash_during_save"},
             {"remove n3\nwait 1s\n", "members"},
             {"elect n2\n", "second_leader"}}) {
        EXPECT_TRUE(ingredients_in(steps).contains(name)) << steps;
        EXPECT_FALSE(ingredients_in("c1 put x 1 -> ok\nwait 1s\ncrash n3\n").contains(name))
            << name;
    }
}

TEST(Ingredients, AreToldWithoutWhatOthersImply) {
    const std::vector<std::string> words{"'votes atomic'", "a joint configuration"};
    EXPECT_EQ(main_ingredient_phrases({"members", "joint", "by_leader", "option votes atomic"}),
              words);
}

TEST(Symptom, IsTheEarliestFindingAndWithinAnInstantTheReasonOfTheOthers) {
    const auto earliest = [](std::vector<Finding> findings) {
        return earliest_finding(result_with(std::move(findings))).id;
    };
    EXPECT_EQ(earliest({finding(lost, 9), finding(stale, 5)}), stale);
    EXPECT_EQ(earliest({finding(lost, 9), finding(unsaved, 9)}), unsaved);
    EXPECT_EQ(earliest({finding("quorum_recount.votes", 9), finding(unsaved, 9)}), unsaved);
    EXPECT_EQ(
        earliest({finding("durable_state_recovered.entries", 9), finding("storage.lost_entry", 9)}),
        "storage.lost_entry");
}

TEST(Symptom, LosesOnlyTheStepsOfItsScenarioAsAnId) {
    EXPECT_EQ(id_without_hash("expect.leaders in 00c0ffee00c0ffee"), "expect.leaders");
    EXPECT_EQ(id_without_hash("failure: panic in step"), "failure: panic in step");
}

TEST(Separation, JoinsTwoFindingsOnlyIfTheJudgeExcusesTheSecond) {
    const RunResult both = result_with({finding(lost, 9), finding(unsaved, 5)});
    const RunResult follows = result_with({}, {{finding(lost, 9), Ruling::consequence, unsaved}});
    EXPECT_EQ(separated({{{}, both}, {{unsaved}, follows}}, SeparationScope::as_run),
              lost + " from " + unsaved + " behind []\n");
    EXPECT_EQ(separated({{{}, both}, {{unsaved}, result_with({finding(lost, 9)})}},
                        SeparationScope::as_run),
              unsaved + " from " + unsaved + " behind [" + lost + "]\n" +  //
                  lost + " from " + lost + " behind []\n");
}

TEST(Separation, KeepsAFindingThatARepetitionLacksWithoutAnExcuse) {
    const RunResult both = result_with({finding(lost, 9), finding(unsaved, 5)});
    EXPECT_EQ(separated({{{}, both}, {{unsaved}, result_with({})}}, SeparationScope::as_run),
              unsaved + " from " + unsaved + " behind []\n" +  //
                  lost + " from " + lost + " behind []\n");
}

TEST(Separation, ListsNoViolationUnderAStepThatDidNotApply) {
    Finding skipped = finding("not_applicable.step", 1);
    skipped.verdict = Verdict::vacuous;
    const RunResult both = result_with({finding(lost, 9), skipped});
    EXPECT_EQ(separated({{{}, both}, {{skipped.id}, result_with({finding(lost, 9)})}},
                        SeparationScope::as_run),
              lost + " from " + lost + " behind []\n");
}

TEST(Separation, LimitsTheEventsAfterLogsHaveDivergedAndListsNoFailureForThat) {
    const auto endless = [](const Ids&, std::uint64_t events) {
        EXPECT_LT(events, 100'000U);
        RunResult cut = result_with({make_finding(Verdict::undecided, "limit.events", "")});
        cut.figures.records = events;
        return ObservedRun{cut};
    };
    const ObservedRun run{result_with({finding("log_matching.different_contents", 5)})};
    EXPECT_EQ(failures_in(run, endless, SeparationScope::whole_run).size(), 1U);
}

TEST(Separation, LooksBehindAFailureOnlyOnRequestAndNotBehindACrash) {
    const std::string crash = "failure.panic";
    const RunResult first = result_with({finding(stale, 5)});
    EXPECT_EQ(separated({{{}, first}}, SeparationScope::as_run),
              stale + " from " + stale + " behind []\n");
    EXPECT_EQ(separated({{{}, first}, {{stale}, result_with({finding(crash, 9)})}},
                        SeparationScope::whole_run),
              stale + " from " + stale + " behind []\n" +  //
                  crash + " from " + crash + " behind [" + stale + "]\n");
}

TEST(Rate, RisesOnlyBeyondChanceAndByTheFactor) {
    // All ten hits fall into one of two equal samples with a chance just below 1 in 1,024.
    EXPECT_TRUE(has_risen({0, 1'000}, {10, 1'000}, {1, 1e-3}));
    EXPECT_FALSE(has_risen({0, 1'000}, {9, 1'000}, {1, 1e-3}));
    EXPECT_FALSE(has_risen({10'000, 100'000}, {19'000, 100'000}, {2, 1e-3}));
    EXPECT_FALSE(has_risen({0, 0}, {500, 1'000}, {1, 1e-3}));
}

class Causes : public ::testing::Test {
  protected:
    void add(int count, const FailurePattern& pattern) {
        for (int i = 0; i < count; ++i)
            runs.push_back(&kept.emplace_back(FailedRun{{runs.size()}, {}, pattern}));
    }
    // Shrinking removes the learner, which no bug here needs.
    std::vector<CauseGroup> groups() {
        return group_by_cause(runs, [this](const FailedRun& run) {
            ++shrunk;
            Ingredients rest = run.pattern.ingredients;
            rest.erase("learner");
            return rest;
        });
    }

    std::deque<FailedRun> kept;
    RunList runs;
    int shrunk = 0;
};

TEST_F(Causes, WithOneSymptomAreSplitByTheirFeatures) {
    add(2, {stall, {}, {"snapshot", "learner", "restart"}});
    add(3, {stall, {}, {"transfer", "learner"}});
    add(4, {stall, {}, {"snapshot", "learner"}});
    const std::vector<CauseGroup> found = groups();
    ASSERT_EQ(found.size(), 2U);
    EXPECT_EQ(found[0].cause,
              (FailureCause{{stall}, {"snapshot"}, {6}, {}, {"snapshot", "learner"}}));
    EXPECT_EQ(found[1].cause,
              (FailureCause{{stall}, {"transfer"}, {3}, {}, {"transfer", "learner"}}));
    EXPECT_EQ(shrunk, 2);
}

TEST_F(Causes, OfARuleAreOneIfItAlsoBreaksWithoutAFeature) {
    add(3, {unsaved, {}, {"transfer"}});
    add(3, {unsaved, {}, {"option store-errors on"}});
    EXPECT_EQ(groups().size(), 1U);
    EXPECT_EQ(shrunk, 1);
}

TEST_F(Causes, NeverHaveTwoSymptoms) {
    add(20, {"monotonic_term.decreased", {unsaved}, {"snapshot", "option store wal"}});
    add(1, {unsaved, {}, {"snapshot", "option store wal"}});
    EXPECT_EQ(groups().size(), 2U);
}

TEST(Cause, CoversOnlyItsSymptomWithItsFeaturesButInAnyCircumstances) {
    const FailureCause cause = without_circumstances({{stall}, {"snapshot", "restart"}});
    EXPECT_TRUE(has_cause({stall, {}, {"snapshot", "transfer"}}, cause));
    EXPECT_FALSE(has_cause({stall, {}, {"restart"}}, cause));
    EXPECT_FALSE(has_cause({"recovery.no_convergence", {}, {"snapshot", "restart"}}, cause));
}

TEST(Cause, ThatAPersonWroteHasPrefixesAlternativesAndCircumstances) {
    const FailureCause cause{{"recovery.*"}, {"snapshot", "restart or disk_error"}};
    EXPECT_TRUE(has_cause({stall, {}, {"snapshot", "disk_error"}}, cause));
    EXPECT_FALSE(has_cause({stall, {}, {"snapshot"}}, cause));
    EXPECT_FALSE(has_cause({lost, {}, {"snapshot", "restart"}}, cause));
}

TEST(Cause, CoversALaterBrokenRuleOnlyWithTheHarmThatItLists) {
    const FailureCause cause{.symptoms = {stall}, .later = {unsaved, lost}};
    EXPECT_TRUE(may_come_later({unsaved, {lost}}, cause));
    EXPECT_FALSE(may_come_later({unsaved, {stale}}, cause));
    EXPECT_TRUE(may_come_later({lost, {stale}}, cause));
    EXPECT_FALSE(may_come_later({stale}, cause));
}

TEST(FailedRuns, AreAllCountedButOnlyTheFirstOfEachSortAreKept) {
    FailedRuns failed;
    for (std::uint64_t seed = 5'000; seed > 0; --seed) failed.add({{seed}, {}, {stall}});
    failed.add({{6'000}, {}, {stall, {}, {"joint"}}});
    failed.add({{6'001}, {}, {stall, {}, {"restart"}}});
    EXPECT_EQ(count_of(failed.all()), 5'002U);
    EXPECT_EQ(failed.all().size(), 201U);
    EXPECT_EQ(failed.all().front()->run.seed, 1U);
}

}  // namespace
}  // namespace whitewater::scenarios::cause_test
