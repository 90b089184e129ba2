// Failed runs are sorted by their causes, and a known cause hides no other one.
#include <gtest/gtest.h>

#include <deque>

#include "scenarios/cause/attribution.hpp"
#include "scenarios/cause/event_keeper.hpp"
#include "scenarios/cause/grouping.hpp"
#include "scenarios/cause/same_cause_executor.hpp"
#include "scenarios/runner/findings.hpp"
#include "scenarios/shrink/local_executor.hpp"

namespace whitewater::scenarios::cause_test {
namespace {

const std::string stall = "recovery.no_service";
const std::string unsaved = "persisted_before_sent.vote";

Finding finding(const std::string& id, sim::Seq event, std::uint32_t server = 1) {
    Finding made = make_finding(Verdict::safety, id, "");
    made.event = event;
    made.servers = {node(server)};
    return made;
}

Signs signs_with(std::vector<Finding> findings) {
    RunResult result;
    result.findings = std::move(findings);
    return signs_of(result, {});
}

Ingredients ingredients_in(const std::string& steps) {
    EventKeeper keeper(nullptr);
    RunOptions options;
    options.recording = &keeper;
    run_here(parse("nodes 3\nliveness off\nraft keep 0\nelect n1\n" + steps, "").value(), options);
    return ingredients_of(keeper.trace(), Finding());
}

TEST(Ingredients, AreWhatRaftWentThrough) {
    EXPECT_EQ(ingredients_in("c1 put x 1 -> ok\n").count("command"), 1U);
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
    EXPECT_EQ(telling_words({"members", "joint", "by_leader", "option votes atomic"}), words);
}

TEST(Symptom, IsTheEarliestFindingThatCanHaveLedToTheVerdict) {
    const Finding lost = finding("durability.at_election", 9);
    EXPECT_EQ(signs_with({lost, finding(unsaved, 5)}).symptom, unsaved);
    EXPECT_EQ(signs_with({lost, finding(unsaved, 10)}).symptom, unsaved) << "at the same time";
    EXPECT_EQ(signs_with({lost, finding("read_covers_writes.stale_index", 5)}).symptom, lost.id);
    EXPECT_EQ(signs_with({finding("monotonic_term.decreased", 9),
                          finding("read_covers_writes.stale_index", 4),
                          finding("linearizability.no_order", 5)})
                  .symptom,
              "monotonic_term.decreased");
    EXPECT_EQ(signs_with({finding("recovery.no_convergence", 9)}).symptom, stall);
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
    void add(int count, const Signs& signs) {
        for (int i = 0; i < count; ++i)
            runs.push_back(&kept.emplace_back(FailedRun{{runs.size()}, {}, signs}));
    }
    // Shrinking removes the learner, which no bug here needs.
    std::vector<CauseGroup> groups() {
        return group_by_cause(runs, [this](const FailedRun& run) {
            ++shrunk;
            Ingredients rest = run.signs.ingredients;
            rest.erase("learner");
            return rest;
        });
    }
    std::size_t new_runs(const std::vector<Cause>& known) const {
        return runs.size() - attribute(runs, known, 1'000).size();
    }

    std::deque<FailedRun> kept;
    RunList runs;
    int shrunk = 0;
    const Cause snapshot_stall{
        {stall}, {}, {"snapshot", "restart"}, {20, 1'000}, {{"transfer", 15}}};
};

TEST_F(Causes, WithOneSymptomAreSplitByTheirFeatures) {
    add(2, {stall, {}, {}, {"snapshot", "learner", "restart"}});
    add(3, {stall, {}, {}, {"transfer", "learner"}});
    add(4, {stall, {}, {}, {"snapshot", "learner"}});
    const std::vector<CauseGroup> found = groups();
    ASSERT_EQ(found.size(), 2U);
    EXPECT_EQ(found[0].cause,
              (Cause{{stall}, {}, {"snapshot"}, {6}, {{"learner", 6}, {"restart", 2}}}));
    EXPECT_EQ(found[1].cause, (Cause{{stall}, {}, {"transfer"}, {3}, {{"learner", 3}}}));
    EXPECT_EQ(shrunk, 2);
}

TEST_F(Causes, OfARuleAreOneIfItAlsoBreaksWithoutAFeature) {
    add(3, {unsaved, {}, {}, {"transfer"}});
    add(3, {unsaved, {}, {}, {"option store-errors on"}});
    EXPECT_EQ(groups().size(), 1U);
    EXPECT_EQ(shrunk, 1);
}

TEST_F(Causes, TakeInARareSymptomThatOftenFollowsThem) {
    add(20, {"monotonic_term.decreased"});
    add(2, {"monotonic_term.decreased", {}, {unsaved}});
    add(4, {unsaved});
    EXPECT_EQ(groups().size(), 1U);
    add(1, {unsaved});
    EXPECT_EQ(groups().size(), 2U);
}

TEST_F(Causes, OfTwoRulesAreOneIfTheyNeedTheSameFeatureWithTheSameOption) {
    add(2, {"keeps_committed.removed", {}, {}, {"snapshot", "option store wal"}});
    add(1, {"contiguous_log.gap", {}, {}, {"snapshot", "option store wal", "expiry"}});
    EXPECT_EQ(groups().size(), 1U);
    add(1, {unsaved, {}, {}, {"snapshot"}});
    EXPECT_EQ(groups().size(), 2U);
}

TEST_F(Causes, ThatAreKnownDoNotHideOneRunWithoutTheirFeature) {
    add(25, {stall, {}, {}, {"snapshot", "restart", "transfer"}});
    add(1, {stall, {}, {}, {"restart"}});
    add(1, {unsaved, {}, {}, {"snapshot", "restart"}});
    EXPECT_EQ(new_runs({snapshot_stall}), 2U);
}

TEST_F(Causes, ThatAreKnownExplainOnlyAFewRunsInOtherCircumstances) {
    add(20, {stall, {}, {}, {"snapshot", "restart"}});
    add(2, {stall, {}, {}, {"snapshot"}});
    EXPECT_EQ(new_runs({snapshot_stall}), 0U);
    add(10, {stall, {}, {}, {"snapshot"}});
    EXPECT_EQ(new_runs({snapshot_stall}), 12U);
}

TEST_F(Causes, ThatAreKnownDoNotExplainManyMoreRuns) {
    add(80, {stall, {}, {}, {"snapshot", "restart"}});
    EXPECT_EQ(new_runs({snapshot_stall}), 80U);
    EXPECT_EQ(
        new_runs({snapshot_stall, {{stall}, {}, {"snapshot"}, {80, 1'000}, {{"restart", 80}}}}),
        0U);
}

TEST_F(Causes, ThatAreKnownDoNotExplainManyRunsWithAFeatureThatTheyNeverHad) {
    add(15, {stall, {}, {}, {"snapshot", "restart", "transfer"}});
    add(3, {stall, {}, {}, {"snapshot", "restart", "joint"}});
    EXPECT_EQ(new_runs({snapshot_stall}), 0U);
    add(17, {stall, {}, {}, {"snapshot", "restart", "joint"}});
    EXPECT_EQ(new_runs({snapshot_stall}), 20U);
}

TEST(FailedRuns, AreAllCountedButOnlyTheFirstOfEachSortAreKept) {
    FailedRuns failed;
    for (std::uint64_t seed = 5'000; seed > 0; --seed) failed.add({{seed}, {}, {stall}});
    EXPECT_TRUE(failed.add({{6'000}, {}, {stall, {}, {}, {"joint"}}}));
    EXPECT_FALSE(failed.add({{6'001}, {}, {stall, {}, {}, {"restart"}}}));
    EXPECT_EQ(count_of(failed.all()), 5'002U);
    EXPECT_EQ(failed.all().size(), 201U);
    EXPECT_EQ(failed.all().front()->run.seed, 1U);
}

TEST(SameCauseExecutor, LetsOtherSymptomsAndKnownCausesPass) {
    const auto failing = [](const std::string& steps, const char* server = "n1") {
        return parse("nodes 3\nelect n1\n" + steps + "expect " + server + " is down\n", "").value();
    };
    LocalExecutor inner;
    const std::string id = run_here(failing(""), {}).findings.at(0).id;
    SameCauseExecutor executor(inner, nullptr, {{{id}, {}, {"command"}}});
    std::vector<bool> fails;
    executor.run(
        {failing(""), failing("", "n2"), failing("c1 put x 1 -> ok\n"), failing("wait 1s\n")}, {},
        [&fails](const RunResult& result) {
            fails.push_back(!result.findings.empty());
            return true;
        });
    EXPECT_EQ(fails, (std::vector<bool>{true, false, false, true}));
}

}  // namespace
}  // namespace whitewater::scenarios::cause_test
