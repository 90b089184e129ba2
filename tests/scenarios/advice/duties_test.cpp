// Our Raft neglects no duty, and one that ignores a setting, an input, or a message does.
#include <gtest/gtest.h>

#include <algorithm>
#include <variant>

#include "scenarios/advice/run_meter.hpp"
#include "scenarios/swarm/random_scenario.hpp"
#include "tests/scenarios/verdict/altered_raft.hpp"

namespace whitewater::scenarios::duties_test {
namespace {

struct Neglect {
    std::string duty;
    std::string scenario;
    Alteration alteration{};
    void (*misreads)(raft::Settings&) = [](raft::Settings&) {};
};

BudgetCounts counts_of(const Scenario& scenario, const Neglect& neglect,
                       std::set<Feature> lacking = {}) {
    RunMeter meter(scenario.setup, std::move(lacking));
    RunOptions options;
    options.seed = scenario.setup.seed;
    options.recording = &meter;
    options.consensus = meter.watching([&neglect](raft::Settings settings) {
        neglect.misreads(settings);
        return std::make_unique<AlteredRaft>(settings, neglect.alteration);
    });
    run(scenario, options);
    return meter.counts();
}

Count count_of(const Neglect& neglect, std::set<Feature> lacking = {}) {
    const Scenario scenario =
        parse("nodes 3\nclients 5\nliveness off\n" + neglect.scenario + "wait 1s\n", "test")
            .value();
    const auto all = all_budgets();
    const auto row = std::ranges::find(all, neglect.duty, &Budget::name);
    return counts_of(scenario, neglect, std::move(lacking))
        .at(static_cast<std::size_t>(row - all.begin()));
}

void expect_noticed(const Neglect& neglect) {
    const Cost correct = count_of({neglect.duty, neglect.scenario}).cost;
    EXPECT_GT(correct.all, 0U) << neglect.duty;
    EXPECT_EQ(correct.needless, 0U) << neglect.duty;
    const Count wrong = count_of(neglect);
    EXPECT_GT(wrong.cost.needless, 0U) << neglect.duty;
    EXPECT_NE(wrong.server, nobody) << neglect.duty;
}

template <class Input>
Alteration deaf_to() {
    return {.ignores = [](const raft::Input& in) { return std::holds_alternative<Input>(in); }};
}

Alteration never_sending(raft::MessageKind kind) {
    return {.change = [kind](raft::Effects& effects) {
        std::erase_if(effects.messages,
                      [kind](const auto& message) { return message.kind == kind; });
    }};
}

const std::string writes =
    "load c1..c5 put 100% on 3 keys every 1ms for 150 operations\nawait load done within 9s\n";
const std::string backlog = "elect n1\nwait 100ms\ncrash n3\n" + writes + "restart n3\n";
const std::string reads = "elect n1\nload c1 get 100% on 1 keys every 70ms for 1s\n";

TEST(Duties, NoticeAStaleCommitIndexButNotAnAppendWithoutOne) {
    const auto showing = [](std::uint64_t index) {
        return Alteration{.change = [index](raft::Effects& effects) {
            for (raft::Outgoing& message : effects.messages)
                if (message.content) message.content->commit = {index};
        }};
    };
    expect_noticed({"stale_commits", writes, showing(1)});
    EXPECT_EQ(count_of({"stale_commits", writes, showing(0)}).cost.needless, 0U);
}

TEST(Duties, NoticeAWrongLabelButNotAnOmittedOne) {
    using Content = raft::MessageContent;
    const auto labeling = [](void (*relabel)(Content&)) {
        const Alteration alteration{.change = [relabel](raft::Effects& effects) {
            for (raft::Outgoing& message : effects.messages)
                if (message.content) relabel(*message.content);
        }};
        const std::string snapshots = "raft snapshot-every 20 keep 0 chunk 40B\n";
        return Neglect{"wrong_labels", snapshots + backlog, alteration};
    };
    expect_noticed(labeling([](Content& content) { content.last_term = {99}; }));
    void (*const omissions[])(Content&) = {
        [](Content& content) { content.last_term = {}; },
        [](Content& content) { content.entry.term = {}; },
        [](Content& content) { content.entry.index = {}; },
        [](Content& content) { content.offset = 0; },
        [](Content& content) { content.end = 0; },
        [](Content& content) { content.size = 0; },
    };
    for (const auto& omit : omissions)
        EXPECT_EQ(count_of(labeling(omit)).cost.needless, 0U) << &omit - omissions;
}

TEST(Duties, NoticeAnAppendThatRepeatsAcknowledgedEntries) {
    const Alteration repeats_the_log{.change = [](raft::Effects& effects) {
        for (raft::Outgoing& message : effects.messages)
            if (message.kind == raft::MessageKind::append_entries && message.content)
                message.content->entry.index = {1};
    }};
    EXPECT_EQ(count_of({"needless_resends", writes}).cost.needless, 0U);
    EXPECT_GT(count_of({"needless_resends", writes, repeats_the_log}).cost.needless, 0U);
}

TEST(Duties, NoticeASettingWithoutItsEffect) {
    using S = raft::Settings;
    const std::string compacts = "raft snapshot-every 20 keep 0 chunk 40B\n" + backlog;
    const Neglect all[] = {
        {"ignored_batch", "raft batch 2\n" + backlog, {}, [](S& s) { s.batch = 3; }},
        {"small_batches", backlog, {}, [](S& s) { s.batch = 1; }},
        {"ignored_inflight", "raft inflight 2\n" + writes, {}, [](S& s) { s.inflight = 3; }},
        {"late_entries",
         "network latency 20ms\nload c1..c5 put 100% on 1 keys every 1ms..90ms for 1s\n",
         {},
         [](S& s) { s.inflight = 1; }},
        {"ignored_chunk", compacts, {}, [](S& s) { s.chunk = 41; }},
        {"uncompacted_logs", compacts, {}, [](S& s) { s.keep = 1000; }},
        {"early_snapshots", compacts, {}, [](S& s) { s.snapshot_every = 2; }},
        {"late_snapshots", compacts, deaf_to<raft::Compact>()},
        {"ignored_pre_vote",
         "raft pre-vote off\n",
         {},
         [](S& s) { s.pre_vote = raft::Switch::on; }},
        {"late_step_downs",
         "elect n1\nisolate n1\n",
         {},
         [](S& s) { s.check_quorum = raft::Switch::off; }},
        {"late_heartbeats", "", {}, [](S& s) { s.heartbeat = milliseconds(140); }},
        {"late_elections",
         "",
         {},
         [](S& s) { s.election_min = s.election_max = milliseconds(400); }},
        {"same_timeouts", "isolate all\n", {}, [](S& s) { s.election_max = s.election_min; }},
        {"unused_leases",
         "raft reads lease\nnetwork latency 9ms\n" + reads,
         {},
         [](S& s) { s.reads = raft::ReadMode::index; }},
        {"unused_follower_reads",
         "raft follower-reads on\nload c2 get 100% on 1 keys every 70ms via n2 for 1s just in "
         "case\nload c1 get 100% on 1 keys every 70ms via n3 for 1s just in case\n",
         {},
         [](S& s) { s.follower_reads = raft::Switch::off; }},
        {"refused_requests", writes, {}, [](S& s) { s.uncommitted = 1; }},
        {"ignored_overload", "raft uncommitted 2\n" + writes, {}, [](S& s) { s.uncommitted = 3; }},
    };
    for (const Neglect& neglect : all) expect_noticed(neglect);
}

TEST(Duties, ExcuseOnlyTheServerThatAppliesSlowly) {
    const std::string write = "c2 put x 1 via n1\n";
    for (const char* fault : {"apply n2 slow by 300ms\n", "apply n1 slow by 300ms for 200ms\n"})
        expect_noticed(
            {"late_heartbeats", "elect n1\n" + (fault + write), {}, [](raft::Settings& s) {
                 s.heartbeat = milliseconds(140);
             }});
    const std::string slow = reads + "apply n1 slow by 300ms for 200ms\nwait 150ms\n" + write;
    EXPECT_EQ(count_of({"late_reads", slow}).cost.needless, 0U);
}

TEST(Duties, NoticeAFeatureWithoutItsEffect) {
    using enum raft::MessageKind;
    const std::string leads = "elect n1\nwait 100ms\n";
    const Neglect all[] = {
        {"late_transfers", leads + "transfer leadership to n2 for 300ms\n",
         deaf_to<raft::TransferLeadership>()},
        {"ignored_changes", leads + "remove n3 for 300ms\n", deaf_to<raft::ChangeMembers>()},
        {"missed_handovers", leads + "remove n1\n", never_sending(timeout_now)},
        {"late_reads", reads, deaf_to<raft::ReadRequest>()},
        {"abandoned_reads",
         "raft follower-reads on\n" + leads + "crash n1\nc1 get x via n2\n",
         {.change = [](raft::Effects& effects) { effects.reads.clear(); }}},
        {"unanswered_votes", "raft pre-vote off check-quorum off\n",
         never_sending(request_vote_reply)},
        {"unanswered_appends", "", never_sending(append_entries_reply)},
        {"silent_leaders", "", never_sending(append_entries)},
    };
    for (const Neglect& neglect : all) expect_noticed(neglect);
}

TEST(Duties, DemandNoSettingThatARaftDoesNotDeclare) {
    const Neglect large{
        "ignored_batch", "raft batch 2\n" + backlog, {}, [](raft::Settings& s) { s.batch = 3; }};
    EXPECT_EQ(count_of(large, {Feature::batch}).cost.all, 0U);
}

TEST(Duties, TrustTheCallsOfThreadsOnlyOnALinkWithoutLosses) {
    const auto cases = [&](const char* more, std::set<Feature> lacking) {
        return count_of({"late_commits", more + writes}, std::move(lacking)).cost.all;
    };
    const char* lossy = "network loss 10%\n";
    EXPECT_EQ(cases("", {Feature::own_raft}), cases("", {}));
    EXPECT_EQ(cases(lossy, {Feature::own_raft, Feature::threads}), cases(lossy, {}));
    EXPECT_LT(cases(lossy, {Feature::own_raft}), cases(lossy, {}) / 2);
}

TEST(Duties, LetALeaderLeaveItsOwnRemovalToASuccessor) {
    const Neglect waits{"ignored_changes", "elect n1\nwait 100ms\nremove n1 for 300ms\n",
                        deaf_to<raft::ChangeMembers>()};
    EXPECT_EQ(count_of(waits).cost.needless, 0U);
}

TEST(Duties, AreDoneByOurRaftUnderRandomFaults) {
    for (std::uint64_t seed = 1; seed <= 100; ++seed) {
        const BudgetCounts counts = counts_of(random_scenario(seed, {}), {});
        for (std::size_t i = budgets.size(); i < counts.size(); ++i)
            EXPECT_TRUE(counts[i].cost.needless == 0 || all_budgets()[i].percent > 0)
                << all_budgets()[i].name << ", seed " << seed;
    }
}

TEST(BudgetSums, AllowAFewBadRunsAndMoreInALongCampaign) {
    const Budget none{"none", 0, ""};
    BudgetSum sum;
    for (int bad = 1; bad <= 8; ++bad) {
        sum.add({{1, 1}});
        EXPECT_EQ(sum.is_over(none), bad >= 4);
        EXPECT_EQ(sum.is_far_over(none), bad == 8);
    }
    while (sum.runs < 5'000) sum.add({});
    EXPECT_FALSE(sum.is_over(none));
}

}  // namespace
}  // namespace whitewater::scenarios::duties_test
