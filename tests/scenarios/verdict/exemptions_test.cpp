// Tests that a result lists whatever didn't count, and nothing else.
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "scenarios/report/result/run_report.hpp"
#include "tests/scenarios/run/play.hpp"

namespace whitewater::scenarios::exemptions_test {
namespace {

std::string exemption_ids(const RunResult& result) {
    std::string ids;
    for (const Exemption& exemption : result.exemptions)
        ids += (ids.empty() ? "" : " ") + exemption.id;
    return ids;
}

std::string exemptions_of(const std::string& scenario) {
    const RunResult result = play(scenario);
    EXPECT_EQ(complaint(result), "") << scenario;
    return exemption_ids(result);
}

// Only n3 has the promotion of n4.
const std::string open_promotion =
    "nodes 3\nlearners 1\nelect n3\nawait converged within 2s\nisolate n3\n"
    "promote n4 for 10ms\nwait 20ms\n";

// Our Raft, but it says that it doesn't use a configuration as soon as it has it.
class LateRaft final : public raft::Consensus {
  public:
    LateRaft(const raft::Settings& settings, raft::Evidence hidden)
        : self_(settings.self), hidden_(hidden), server_(kv::our_raft(settings)) {}
    void start(LocalTime now, const raft::DiskImage& disk, raft::Effects& effects) override {
        server_->start(now, disk, effects);
        raft::Observation hidden;
        hidden.kind = raft::ObservationKind::unreported;
        hidden.node = self_;
        hidden.detail = static_cast<std::uint8_t>(hidden_);
        effects.observations.insert(effects.observations.begin(), hidden);
    }
    void step(LocalTime now, const raft::Input& input, raft::Effects& effects) override {
        server_->step(now, input, effects);
    }
    raft::Committed committed(raft::Index index) const override {
        return server_->committed(index);
    }

  private:
    NodeId self_;
    raft::Evidence hidden_;
    std::unique_ptr<raft::Consensus> server_;
};

TEST(Exemptions, AreAbsentIfEverythingCounts) {
    EXPECT_EQ(exemptions_of("nodes 3\nclients 3\nelect n1\ncrash n1\nwait 1s\n"), "");
}

TEST(Exemptions, NameLostDisks) {
    const std::string start = "nodes 3\nelect n1\nc1 put x 1 -> ok\n";
    EXPECT_EQ(exemptions_of(start + "wipe n2\n"), "recovery.lost_disk");
    EXPECT_EQ(exemptions_of(start + "wipe n2 n3\n"), "void.lost_disks");
    EXPECT_EQ(exemptions_of(open_promotion + "drop append_entries from n2 to n1\nelect n2\n"
                                             "wait 50ms\nwipe n2\nheal\nwait 1s\n"),
              "recovery.lost_disk");
}

TEST(Exemptions, NameWhatTheScenarioLeavesOut) {
    EXPECT_EQ(exemptions_of("nodes 3\nliveness off\nwait 1s\n"), "not_checked.recovery");
    EXPECT_EQ(exemptions_of("nodes 3\nliveness core\nwait 1s\n"), "recovery.outside_core");
}

TEST(Exemptions, SayWhenTheCoreIsEverybody) {
    EXPECT_EQ(exemptions_of("liveness core\n" + open_promotion), "recovery.outside_core");
    const auto ids_without = [](raft::Evidence hidden) {
        RunOptions options;
        options.consensus = [hidden](const raft::Settings& settings) {
            return std::make_unique<LateRaft>(settings, hidden);
        };
        return exemption_ids(play("nodes 3\nliveness core\nwait 1s\n", options));
    };
    EXPECT_TRUE(ids_without(raft::Evidence::configurations).starts_with("recovery.outside_core "));
    EXPECT_TRUE(ids_without(raft::Evidence::members).starts_with("recovery.late_configuration "));
}

TEST(Exemptions, NameRequestsThatWereGivenUp) {
    const std::string steps = "nodes 3\nspares 1\nelect n1\nadd n4\n";
    EXPECT_EQ(exemptions_of(steps), "");
    EXPECT_TRUE(
        exemption_ids(play("liveness core\n" + steps)).contains("recovery.requests_given_up"));
}

TEST(Exemptions, NameTheExtensionsOfTheTimeLimitIfTheyWereNeeded) {
    const std::string slow = "elect n1\nslow n1 -> n2 by 15s\nwait 100ms\n";
    EXPECT_EQ(exemptions_of("nodes 3\n" + slow), "recovery.delays");
    EXPECT_EQ(exemptions_of("nodes 3\nspares 1\n" + slow + "add n4\n"),
              "recovery.delays recovery.open_requests");
    EXPECT_EQ(exemptions_of("nodes 3\nclients 2\nraft session-expiry 3\n" + slow),
              "recovery.delays recovery.turns");
    const std::string snapshot = "elect n1\nc1 put x 1 -> ok\nsnapshot n1\n";
    EXPECT_EQ(exemptions_of("nodes 3\nraft chunk 16B\n" + snapshot + slow),
              "recovery.delays recovery.large_snapshot");
    EXPECT_EQ(exemptions_of("nodes 3\nraft chunk 16B\n" + snapshot), "");
    EXPECT_EQ(exemptions_of("nodes 3\nnetwork latency 10ms\nclient timeout 30ms\nwait 1s\n"),
              "recovery.overload");
}

TEST(Exemptions, NameABacklogThatANarrowWindowCannotClearInTime) {
    const std::string steps =
        "nodes 1\nlearners 1\nclients 8\nraft snapshot-every off\nelect n1\nisolate n2\n"
        "load c1..c8 put 100% on 3 keys every 0s for 8000 operations\nawait load done within 30s\n";
    EXPECT_EQ(exemptions_of(steps), "");
    for (const char* window : {"raft batch 1 inflight 1\n", "raft batch 1 inflight-bytes 1B\n"}) {
        const RunResult result = play(window + steps);
        EXPECT_EQ(result.verdict, Verdict::passed) << window;
        EXPECT_EQ(exemption_ids(result), "recovery.backlog") << window;
    }
}

TEST(Exemptions, NameARemovedServerThatWasStopped) {
    EXPECT_EQ(
        exemptions_of("nodes 3\nraft pre-vote off\nelect n1\nisolate n3\nremove n3\nwait 1s\n"),
        "recovery.removed_server");
}

TEST(Exemptions, NameKnownFindings) {
    RunOptions options;
    options.known = {"expect: expect leaders = 2", "limit"};
    const RunResult result = play("nodes 3\nwait 1s\nexpect leaders = 2\n", options);
    EXPECT_EQ(result.verdict, Verdict::vacuous);
    ASSERT_EQ(result.exemptions.size(), 2U);
    EXPECT_TRUE(result.exemptions[0].id.starts_with("known.expect"));
    EXPECT_EQ(result.exemptions[1].id, "ended.run");
    EXPECT_EQ(result.exemptions[1].under, result.exemptions[0].id);
}

TEST(Exemptions, AreInEveryFormOfTheResult) {
    const TracedRun run("nodes 3\nelect n1\nwipe n2\n");
    const std::string line =
        "  exempt: the recovery of n2, because a server that has lost its disk may stay down\n";
    EXPECT_TRUE(details(run.result).contains(line)) << details(run.result);
    const auto json = nlohmann::json::parse(to_json(run.scenario, run.result, "", nullptr));
    EXPECT_EQ(json["exemptions"][0]["id"], "recovery.lost_disk");
    const TracedRun failed("nodes 3\nliveness off\nwait 1s\nexpect leaders = 2\n");
    EXPECT_TRUE(failure_lines(failed.scenario, failed.result, {}, Wording::complete)
                    .contains("exempt: recovery, because"));
}

}  // namespace
}  // namespace whitewater::scenarios::exemptions_test
