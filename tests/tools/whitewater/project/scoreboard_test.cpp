// The rule that says whose failure it is, with runs that would be slow or rare to simulate.
#include <gtest/gtest.h>

#include "scenarios/triage/suspect.hpp"
#include "scenarios/verdict/findings/findings.hpp"

namespace whitewater::scenarios::scoreboard_test {
namespace {

constexpr const char* stall = "recovery.no_service";

// Without an ID, the run has passed.
RunResult run_until(std::int64_t second, const char* id = nullptr) {
    RunResult run;
    run.figures.ended = Time{second * 1'000'000};
    if (id == nullptr) return run;
    run.findings.push_back(make_finding(Verdict::safety, id, ""));
    run.findings.back().at = run.figures.ended;
    return run;
}

TEST(Scoreboard, TheEventOfAnotherFindingDoesNotAlterARun) {
    Suspect suspect{.id = stall, .event = 7};
    RunResult base = run_until(60, stall);
    base.findings.back().event = 8;
    Scoreboard({&suspect}).add_original(suspect, base);
    EXPECT_TRUE(suspect.base_fails_at_other_event);
    base.findings.push_back(make_finding(Verdict::safety, "read_is_confirmed.no_quorum", ""));
    Scoreboard({&suspect}).add_original(suspect, base);
    EXPECT_FALSE(suspect.base_fails_at_other_event);
}

// The base has a stall of its own, and passes the runs of two others.
class ThreeStalls : public ::testing::Test {
  protected:
    ThreeStalls() {
        board.add_original(old, run_until(60, stall));
        for (Suspect* suspect : {&first, &second}) board.add_original(*suspect, run_until(5));
    }

    void add_pairs(Suspect& suspect, int count, const RunResult& change) {
        for (int i = 0; i < count; ++i) board.add(suspect, SeedChoice::fresh, change, run_until(5));
    }

    Suspect old{.id = stall};
    Suspect first{.id = stall};
    Suspect second{.id = stall};
    Scoreboard board{{&old, &first, &second}};
};

TEST_F(ThreeStalls, TheScoresOfTwoScenariosAddUp) {
    add_pairs(first, 7, run_until(60, stall));
    EXPECT_TRUE(board.looks_new(second));
    add_pairs(second, 5, run_until(60, stall));
    EXPECT_EQ(second.attribution, Attribution::unattributed);
    add_pairs(second, 1, run_until(60, stall));
    EXPECT_EQ(second.attribution, Attribution::is_new);
    board.close();
    EXPECT_EQ(old.attribution, Attribution::old);
}

TEST_F(ThreeStalls, ARunAtTheEventLimitCountsOnlyOnceItHasStalled) {
    add_pairs(first, 20, run_until(4, too_many_events));
    EXPECT_EQ(first.pairs.with_change, 0);
    add_pairs(first, 20, run_until(15, too_many_events));
    EXPECT_EQ(first.pairs.with_change, 0);
    add_pairs(first, 20, run_until(60, stall));
    EXPECT_EQ(first.attribution, Attribution::is_new);
}

TEST_F(ThreeStalls, ARareFailureKeepsFreshSeedsWhileOnlyTheChangeHasIt) {
    add_pairs(first, 40, run_until(5));
    EXPECT_EQ(board.seed_choice_for(first, 1), SeedChoice::close);
    add_pairs(first, 2, run_until(60, stall));
    EXPECT_EQ(board.seed_choice_for(first, 1), SeedChoice::fresh);
}

}  // namespace
}  // namespace whitewater::scenarios::scoreboard_test
