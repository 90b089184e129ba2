// Each classification of a failure, crossed with each kind of failure and each limit of ours.
#include <gtest/gtest.h>

#include "tests/tools/whitewater/project/fake_campaign.hpp"

namespace whitewater::scenarios::classification_test {
namespace {

constexpr FakeEnd healthy;
// It is healthy, too, but has more events than a trial gets at first.
constexpr FakeEnd busy{.events_per_second = 100'000};

constexpr FakeEnd crash{"crash.sigsegv_in_tick", Verdict::safety, 3};
constexpr FakeEnd rare_crash{"crash.sigsegv_in_tick", Verdict::safety, 3, 1'000, 12};
constexpr FakeEnd hang{"hang.in_tick", Verdict::safety, 3};
constexpr FakeEnd stall{"recovery.no_leader", Verdict::liveness, 240};
constexpr FakeEnd rare_stall{"recovery.no_leader", Verdict::liveness, 240, 1'000, 12};
constexpr FakeEnd quiet_stall{"recovery.no_leader", Verdict::liveness, 240, 1};
constexpr FakeEnd noisy_stall{"recovery.no_leader", Verdict::liveness, 240, 20'000};
constexpr FakeEnd stale_read{"linearizability.stale_read", Verdict::not_linearizable, 5};

// Our limits
constexpr FakeEnd event_limit{.events_per_second = FakeRaft::own_limit / 2};
constexpr FakeEnd storm{"storm.ended_run", Verdict::undecided, 300};
constexpr FakeEnd message_limit{"flood.messages", Verdict::undecided, 2};
constexpr FakeEnd instant_limit{"time.stands_still", Verdict::undecided, 2};
constexpr FakeEnd checker_limit{"linearizability.undecided", Verdict::undecided, 10};
constexpr FakeEnd memory_limit{"lost.killed", Verdict::internal_error, 2};

// Tests a project that has kept this failure as known.
std::string if_kept(FakeEnd kept_end, FakeEnd end) {
    FakeCampaign campaign({.tested = end});
    campaign.keep_as_known(kept_end);
    return campaign.classify_first_run();
}

// Tests a change against its base.
std::string with_base(FakeEnd base_end, FakeEnd change_end) {
    return FakeCampaign({.tested = change_end, .base = base_end}).classify_first_run();
}

// Returns whose failure it is, if a cluster with both versions has it.
std::string in_upgrade(FakeEnd old_end, FakeEnd new_end, FakeEnd mixed_end) {
    FakeCampaign campaign({.tested = mixed_end, .old_alone = old_end, .new_alone = new_end});
    const auto verdict = campaign.classifier().classify_upgrade(campaign.first_failure());
    return verdict ? name_of(verdict->owner) : "no verdict";
}

TEST(Classification, EachKindOfFailureBelongsToTheVersionsThatHaveIt) {
    struct Row {
        const char* name;
        FakeEnd end;
        // The classification if the failure is in:
        const char* both = "pre-existing";
        const char* change = "new";
        const char* base = "fixed";
        const char* mixed_cluster = "upgrade";
        const char* old_version = "old_version";
    };
    const std::vector<Row> rows{
        {"crash", crash},
        {"rare crash", rare_crash},
        {"hang", hang},
        {"stall", stall},
        {"rare stall", rare_stall},
        {"quiet stall", quiet_stall},
        {"noisy stall", noisy_stall},
        {"stale read", stale_read},
        {"storm", storm},
        {"message limit", message_limit},
        {"instant limit", instant_limit},
        // These limits say nothing about the Raft, so it is no evidence if the base reaches them.
        {"event limit", event_limit, "new"},
        {"checker limit", checker_limit, "new"},
        // A run without a result can't be compared, so nothing excuses it.
        {"memory limit", memory_limit, "new", "new", "nothing", "no verdict", "no verdict"},
    };
    const FakeEnd other_bug{"election_safety.two_leaders", Verdict::safety};
    for (const Row& row : rows) {
        SCOPED_TRACE(row.name);
        EXPECT_EQ(if_kept(row.end, row.end), "known");
        EXPECT_EQ(if_kept(other_bug, row.end), "new");
        EXPECT_EQ(with_base(row.end, row.end), row.both);
        EXPECT_EQ(with_base(healthy, row.end), row.change);
        EXPECT_EQ(with_base(row.end, healthy), row.base);
        EXPECT_EQ(in_upgrade(healthy, healthy, row.end), row.mixed_cluster);
        EXPECT_EQ(in_upgrade(row.end, healthy, row.end), row.old_version);
    }
}

TEST(Classification, TheOtherVersionMayReachALimit) {
    struct Row {
        const char* name;
        FakeEnd other;  // the base, or each version alone
        FakeEnd end;
        const char* with_base;
        const char* in_upgrade;
    };
    const std::vector<Row> rows{
        {"crash, busy", busy, crash, "new", "upgrade"},
        {"rare crash, busy", busy, rare_crash, "inconclusive", "undecided"},
        {"stall, busy", busy, stall, "new", "upgrade"},
        {"quiet stall, busy", busy, quiet_stall, "new", "upgrade"},
        {"crash, event limit", event_limit, crash, "inconclusive", "undecided"},
        {"stall, event limit", event_limit, stall, "inconclusive", "undecided"},
        {"crash, message limit", message_limit, crash, "inconclusive", "undecided"},
        {"stall, message limit", message_limit, stall, "inconclusive", "undecided"},
        {"stall, late storm", storm, stall, "inconclusive", "undecided"},
        {"crash, instant limit", instant_limit, crash, "inconclusive", "undecided"},
        {"stall, instant limit", instant_limit, stall, "inconclusive", "undecided"},
        {"crash, memory limit", memory_limit, crash, "inconclusive", "undecided"},
        {"stall, memory limit", memory_limit, stall, "inconclusive", "undecided"},
        // The other version gets past the time of the crash.
        {"crash, checker limit", checker_limit, crash, "new", "upgrade"},
        {"stale read, checker limit", checker_limit, stale_read, "inconclusive", "undecided"},
    };
    for (const Row& row : rows) {
        SCOPED_TRACE(row.name);
        EXPECT_EQ(with_base(row.other, row.end), row.with_base);
        EXPECT_EQ(in_upgrade(row.other, row.other, row.end), row.in_upgrade);
    }
    EXPECT_EQ(with_base(busy, healthy), "nothing");
    EXPECT_EQ(with_base(healthy, busy), "nothing");
}

TEST(Classification, AKnownBugOfOneVersionHidesNoFailureOfTheUpgrade) {
    for (const bool is_in_old_version : {true, false}) {
        FakeCampaign campaign({.tested = crash, .old_alone = is_in_old_version ? crash : healthy});
        campaign.keep_as_known(crash);
        EXPECT_EQ(campaign.classify_first_run(), is_in_old_version ? "known" : "new");
    }
}

// A version whose runs end differently in each scenario.
struct RaftByScenario final : RaftVersion {
    explicit RaftByScenario(std::vector<FakeEnd> ends_by_scenario)
        : ends(std::move(ends_by_scenario)) {}

    std::vector<RunResult> run(const std::vector<Trial>& trials) override {
        std::vector<RunResult> results;
        for (const Trial& trial : trials) {
            FakeRaft raft(ends.at(trial.run.scenario), FakeRaft::Luck::lucky);
            results.push_back(raft.run({trial}).at(0));
        }
        return results;
    }
    std::string lack_in(const RunId& /*run*/) const override { return {}; }

    std::vector<FakeEnd> ends;
};

TEST(Classification, ALongProbeWithoutAVerdictLeavesABudgetForOtherFailures) {
    constexpr FakeEnd long_hang{"hang.in_tick", Verdict::safety, 1'000};
    constexpr FakeEnd occasional_long_hang{"hang.in_tick", Verdict::safety, 1'000, 1'000, 3};
    RaftByScenario change({long_hang, crash});
    RaftByScenario base({occasional_long_hang, healthy});
    Suspect costly{.run = {1, 0}, .id = long_hang.id, .events = 1'000'000};
    Suspect blatant{.run = {1, 1}, .id = crash.id, .events = 3'000};
    VersionComparison comparison(change, base, 4'000'000);
    comparison.add({&costly, &blatant});
    comparison.decide_blatant();
    ASSERT_EQ(blatant.attribution, Attribution::unattributed);
    comparison.decide_rest();
    EXPECT_EQ(blatant.attribution, Attribution::is_new);
    EXPECT_NE(costly.attribution, Attribution::is_new);
}

}  // namespace
}  // namespace whitewater::scenarios::classification_test
