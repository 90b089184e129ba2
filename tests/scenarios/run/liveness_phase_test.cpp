// Tests that the liveness phase accepts the habits of correct Rafts, and notices one that stops.
#include <gtest/gtest.h>

#include <functional>
#include <memory>
#include <string>
#include <utility>

#include "kv/cluster/convergence.hpp"
#include "tests/scenarios/adapters/declared.hpp"
#include "tests/scenarios/run/play.hpp"

namespace whitewater::scenarios::liveness_phase_test {
namespace {

// Our Raft with a habit.
class RaftWithAHabit final : public raft::Consensus {
  public:
    struct Habit {
        std::function<raft::Input(LocalTime, const raft::Input&)> replaces{};
        std::function<void(NodeId, raft::Effects&)> edits{};
    };

    RaftWithAHabit(const raft::Settings& settings, Habit habit)
        : self_(settings.self), server_(kv::our_raft(settings)), habit_(std::move(habit)) {}
    void start(LocalTime now, const raft::DiskImage& disk, raft::Effects& effects) override {
        server_->start(now, disk, effects);
        if (habit_.edits) habit_.edits(self_, effects);
    }
    void step(LocalTime now, const raft::Input& input, raft::Effects& effects) override {
        server_->step(now, habit_.replaces ? habit_.replaces(now, input) : input, effects);
        if (habit_.edits) habit_.edits(self_, effects);
    }
    raft::Committed committed(raft::Index index) const override {
        return server_->committed(index);
    }

  private:
    NodeId self_;
    std::unique_ptr<raft::Consensus> server_;
    Habit habit_;
};

RunOptions with_habit(const RaftWithAHabit::Habit& habit) {
    RunOptions options;
    options.raft.name = "another Raft";
    options.consensus = [habit](const raft::Settings& settings) {
        return std::make_unique<RaftWithAHabit>(settings, habit);
    };
    return options;
}

// Returns the ID of the first finding or else of the first exemption; "" if there is neither.
std::string first_id(const RunResult& result) {
    if (!result.findings.empty()) return result.findings.front().id;
    return result.exemptions.empty() ? "" : result.exemptions.front().id;
}

bool is_read(const raft::Input& input) {
    return std::holds_alternative<raft::ReadRequest>(input);
}

RunOptions ignoring_reads_until(Duration end) {
    return with_habit({.replaces = [end](LocalTime now, const raft::Input& input) {
        return is_read(input) && now < LocalTime{} + end ? raft::DeadlinePassed{} : input;
    }});
}

TEST(LivenessPhase, LetsEachClientWriteAndRead) {
    EXPECT_EQ(play("nodes 3\nclients 3\nwait 1s\n").figures.answered, 6U);
    EXPECT_EQ(play("nodes 3\nclients 3\nraft session-expiry 1\nwait 1s\n").figures.answered, 6U);
}

TEST(LivenessPhase, FailsARaftThatNeverAnswersARead) {
    EXPECT_EQ(first_id(play("nodes 1\nwait 1s\n", ignoring_reads_until(seconds(3'600)))),
              "recovery.no_reads");
}

// Each scenario demands less of the recovery, or gives it more time.
TEST(LivenessPhase, HasNoExemptionForARaftThatNeverRecovers) {
    const std::string slow = "elect n1\nslow n1 -> n2 by 15s\nwait 100ms\n";
    for (const std::string& text : std::vector<std::string>{
             "liveness core\nwait 1s\n", "elect n1\nwipe n2\n", slow,
             "raft pre-vote off\nelect n1\nisolate n3\nremove n3\nwait 1s\n",
             "spares 1\n" + slow + "add n4\n", "clients 2\nraft session-expiry 3\n" + slow,
             "network latency 10ms\nclient timeout 30ms\nwait 1s\n",
             "nodes 2\nliveness cut-off\nwait 1s\n"})
        EXPECT_EQ(play(text, ignoring_reads_until(seconds(360'000))).verdict, Verdict::liveness)
            << text;
}

TEST(LivenessPhase, WritesAgainAfterAReadHasFailed) {
    const RunResult result = play("nodes 1\nwait 1s\n", ignoring_reads_until(seconds(3)));
    EXPECT_EQ(first_id(result), "");
    EXPECT_EQ(result.figures.operations, 4U);
}

TEST(LivenessPhase, GivesAnotherRaftTimeToBackOffAndSaysSo) {
    RunOptions options = ignoring_reads_until(seconds(400));
    const RunResult result = play("nodes 1\nlimit 300s\nwait 200s\n", options);
    EXPECT_EQ(result.verdict, Verdict::passed);
    EXPECT_EQ(first_id(result), "recovery.backoff");
    options.fail_on = raft::Gravity::advice;
    EXPECT_EQ(play("nodes 1\nlimit 300s\nwait 200s\n", options).verdict, Verdict::liveness);
}

// The usual limit is 12 s.
RunResult with_writes_ignored_until(Duration end, std::uint64_t traits) {
    bool is_ignored = false;
    const auto ignore = [&](LocalTime now, const raft::Input& input) {
        is_ignored = std::holds_alternative<raft::Propose>(input) && now < LocalTime{} + end;
        return is_ignored ? raft::DeadlinePassed{} : input;
    };
    const auto put_off = [&](NodeId, raft::Effects& effects) {
        if (is_ignored) effects.proposed = {raft::Proposed::Answer::later, {}, nobody};
    };
    const Scenario scenario = scenario_of("nodes 1\nclient timeout 300ms\nwait 1s\n");
    return run_as(declaring(traits), scenario, with_habit({.replaces = ignore, .edits = put_off}));
}

TEST(AStandstill, EndsTheRecoveryOnlyOfARaftThatRetriesSoon) {
    EXPECT_EQ(complaint(with_writes_ignored_until(seconds(20), 0)), "");
    const RunResult result = with_writes_ignored_until(seconds(20), WW_RETRIES_SOON);
    ASSERT_EQ(first_id(result), "recovery.no_service");
    EXPECT_LT(result.findings.front().at, Time{} + seconds(14));
}

TEST(AStandstill, IsNotProlongedByClientsThatHaveSlowedDown) {
    for (const int end : {10'000, 11'000, 12'000, 12'500})
        EXPECT_EQ(complaint(with_writes_ignored_until(milliseconds(end), WW_RETRIES_SOON)), "");
}

TEST(AStandstill, DoesNotBeginWhileTheClusterCommits) {
    const RunResult result =
        run_as(declaring(WW_SUPPORTS_READS | WW_RETRIES_SOON), scenario_of("nodes 1\nwait 1s\n"),
               ignoring_reads_until(seconds(30)));
    EXPECT_EQ(complaint(result), "");
    EXPECT_GT(result.figures.recovery, seconds(25));
}

TEST(LivenessPhase, NeedsOnlyTheMembersToRun) {
    const RunOptions options = with_habit({.edits = [](NodeId self, raft::Effects& effects) {
        if (self == node(3)) effects.halted = true;
    }});
    EXPECT_EQ(first_id(play("nodes 3\nremove n3\nwait 2s\n", options)), "");
    EXPECT_EQ(first_id(play("nodes 3\nwait 2s\n", options)), "recovery.refused_files");
}

TEST(LivenessPhase, StopsARemovedServerIfTheRaftLacksPreVoteDespiteTheScenario) {
    RunOptions options;
    options.consensus = [](raft::Settings settings) {
        settings.pre_vote = raft::Switch::off;
        return kv::our_raft(settings);
    };
    const std::string text = "nodes 3\nwait 1s\nisolate n3\nremove n3\nwait 3s\n";
    EXPECT_EQ(play(text, options).findings.at(0).name(), "pre_vote_first");
    options.known = {"pre_vote_first"};
    const RunResult result = play(text, options);
    EXPECT_EQ(result.verdict, Verdict::passed);
    EXPECT_TRUE(
        std::ranges::contains(result.exemptions, "recovery.removed_server", &Exemption::id));
}

// Only n1 has the promotion of n4.
const std::string open_promotion =
    "nodes 3\nlearners 1\nliveness core\nelect n1\nawait converged within 2s\nisolate n1\n"
    "promote n4 for 1ms\nwait 10ms\n";

TEST(LivenessPhase, KeepsAMajorityOfEachConfigurationDuringAChange) {
    RunOptions options;
    NodeSet up;
    options.watch = [&up](const kv::Cluster& cluster) { up = cluster.up(); };
    for (; options.seed <= 5; ++options.seed) {
        EXPECT_EQ(complaint(play(open_promotion, options)), "");
        EXPECT_EQ(up.size(), 3U);
    }
}

// The leader removes n3 by itself, in place of its first read. Then it needs both n1 and n2.
TEST(LivenessPhase, RestartsTheServersThatALaterConfigurationNeeds) {
    bool has_asked = false;
    RunOptions options = with_habit({.replaces = [&](LocalTime, const raft::Input& input) {
        const bool is_due = is_read(input) && !std::exchange(has_asked, true);
        return is_due ? raft::ChangeMembers{raft::Configuration(NodeSet::first(2))} : input;
    }});
    NodeSet up;
    options.watch = [&up](const kv::Cluster& cluster) { up = cluster.up(); };
    int widened = 0;
    for (; options.seed <= 5; ++options.seed) {
        has_asked = false;
        EXPECT_EQ(complaint(play("nodes 3\nliveness core\nwait 1s\n", options)), "");
        widened += up.size() == 3 ? 1 : 0;
    }
    EXPECT_GT(widened, 0);
}

// Servers that only say what the test tells them to. n1 has won term 2, and appends nothing.
class IdleLeader : public ::testing::Test {
  protected:
    IdleLeader() {
        for (const NodeId id : cluster.servers()) say(id, raft::ObservationKind::recovered);
        for (const NodeId id : cluster.servers()) say(id, raft::ObservationKind::appended, {1});
        say(node(1), raft::ObservationKind::appended, {2});
        say(node(1), raft::ObservationKind::role_changed);
    }

    static kv::ClusterSettings silent_pair() {
        kv::ClusterSettings settings;
        settings.nodes = settings.learners = 1;
        settings.raft.election_min = settings.raft.election_max = seconds(10);
        settings.consensus = [](raft::Settings own) {
            own.election_min = own.election_max = seconds(100);
            return kv::our_raft(own);
        };
        return settings;
    }

    void say(NodeId id, raft::ObservationKind kind, raft::Index index = {}) {
        raft::Observation said;
        said.kind = kind;
        said.node = id;
        said.role = raft::Role::leader;
        said.term = {2};
        said.entry = {{1}, index};
        cluster.monitor().on_observation(said);
    }
    void wait_for_a_timeout() { cluster.world().advance_to(Time{} + seconds(10)); }

    kv::Cluster cluster{silent_pair()};
};

TEST_F(IdleLeader, MayStillAppendAnEntryDuringAnElectionTimeout) {
    say(node(2), raft::ObservationKind::appended, {2});
    EXPECT_FALSE(is_converged(cluster));
    wait_for_a_timeout();
    EXPECT_TRUE(is_converged(cluster));
    say(node(1), raft::ObservationKind::appended, {3});
    say(node(2), raft::ObservationKind::appended, {3});
    EXPECT_FALSE(is_converged(cluster));
}

TEST_F(IdleLeader, MustPassOnItsLogAndWhatItHasAppliedButCutsNoLongerLog) {
    wait_for_a_timeout();
    EXPECT_FALSE(is_converged(cluster));
    say(node(2), raft::ObservationKind::appended, {2});
    say(node(2), raft::ObservationKind::appended, {3});
    EXPECT_TRUE(is_converged(cluster));
    say(node(1), raft::ObservationKind::applied, {1});
    EXPECT_FALSE(is_converged(cluster));
    say(node(2), raft::ObservationKind::applied, {1});
    EXPECT_TRUE(is_converged(cluster));
}

TEST_F(IdleLeader, MayBeFollowedByALearnerThatNeverHandsOver) {
    say(node(1), raft::ObservationKind::recovered);
    say(node(2), raft::ObservationKind::role_changed);
    say(node(2), raft::ObservationKind::appended, {2});
    EXPECT_FALSE(lasting_leader(cluster).has_value());
    wait_for_a_timeout();
    EXPECT_FALSE(has_idle_leader(cluster));
    EXPECT_TRUE(lasting_leader(cluster) == node(2));
}

TEST(MustViolate, ExpectsAFailureOfLivenessByItsVerdictOrItsId) {
    const RunResult stuck = play("nodes 1\nwait 1s\n", ignoring_reads_until(seconds(3'600)));
    const auto judge = [](const std::string& what, const RunResult& result) {
        return judge_must(scenario_of("must violate " + what + " within 1 seeds\nheal\n"), result);
    };
    EXPECT_EQ(judge("liveness", stuck), MustResult::expected);
    EXPECT_EQ(judge("recovery.no_reads", stuck), MustResult::expected);
    EXPECT_EQ(judge("recovery.no_leader", stuck), MustResult::unexpected);
    EXPECT_EQ(judge("recovery.no_leader or liveness", stuck), MustResult::inconclusive);
    EXPECT_EQ(judge("liveness", play("wait 1s\n")), MustResult::inconclusive);
    EXPECT_EQ(judge("liveness", play("wait 1s\nexpect leaders = 2\n")), MustResult::unexpected);
}

// One entry per round trip is less than six hasty clients send.
TEST(LivenessPhase, ItsClientsDoNotOverloadASlowCluster) {
    const std::string scenario =
        "nodes 2\nclients 6\nclient timeout 45ms\nraft election 30ms..60ms batch 1 inflight 1\n"
        "isolate n2\nwait 100ms\nheal\n";
    for (std::uint64_t seed = 1; seed <= 20; ++seed)
        EXPECT_EQ(complaint(TracedRun(scenario, seed).result), "") << seed;
}

TEST(LivenessPhase, ServesManyClientsOneByOne) {
    const std::string slow = "nodes 3\nnetwork latency 30ms\nraft reads log batch 1 inflight 1\n";
    for (const char* clients : {"clients 20", "clients 63"})
        EXPECT_EQ(complaint(play(slow + clients + "\nwait 1s\n")), "") << clients;
}

// A read often goes to a server that is down, and the client must then ask another in time.
TEST(LivenessPhase, ServesHastyClientsWithABareMajority) {
    const std::string cluster =
        "liveness core\nraft election 33ms..66ms heartbeat 16ms follower-reads on batch 1 "
        "inflight 1\nnetwork latency 1ms..3ms\n";
    for (const char* clients : {"clients 30\nclient attempt 33ms timeout 50ms\nwait 1s\n",
                                "clients 6\nclient timeout 3ms\nwait 1s\n"})
        for (std::uint64_t seed = 1; seed <= 10; ++seed)
            EXPECT_EQ(complaint(TracedRun(cluster + clients, seed).result), "") << clients << seed;
}

}  // namespace
}  // namespace whitewater::scenarios::liveness_phase_test
