// If a Raft doesn't report everything, all outputs say what could not be checked.
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "kv/cluster/observers/offline.hpp"
#include "raft/server/server.hpp"
#include "scenarios/report/result/run_report.hpp"
#include "sim/trace/files/binary.hpp"
#include "tests/tools/whitewater/support.hpp"

namespace whitewater::tools::skipped_checks_test {
namespace {

using raft::ObservationKind;

// Our own Raft, but nobody learns which votes a candidate counts.
class SecretiveRaft final : public raft::Consensus {
  public:
    explicit SecretiveRaft(const raft::Settings& settings)
        : self_(settings.self), server_(settings) {}

    void start(LocalTime now, const raft::DiskImage& disk, raft::Effects& effects) override {
        server_.start(now, disk, effects);
        raft::Observation hidden;
        hidden.kind = ObservationKind::unreported;
        hidden.node = self_;
        hidden.detail = static_cast<std::uint8_t>(raft::Evidence::votes_received);
        effects.observations.insert(effects.observations.begin(), hidden);
    }
    void step(LocalTime now, const raft::Input& input, raft::Effects& effects) override {
        server_.step(now, input, effects);
        std::erase_if(effects.observations, [](const raft::Observation& o) {
            return o.kind == ObservationKind::vote_received;
        });
    }
    raft::Committed committed(raft::Index index) const override { return server_.committed(index); }

  private:
    NodeId self_;
    raft::Server server_;
};

constexpr const char* one_write = "nodes 3\nawait leader within 2s\nc1 put x 1 -> ok\n";
constexpr const char* skipped_line =
    "  exempt: counts_votes_sent, because counted votes are unknown\n";

struct SecretiveRun {
    SecretiveRun() {
        scenarios::RunOptions options;
        options.trace = &trace;
        options.consensus = [](const raft::Settings& settings) {
            return std::make_unique<SecretiveRaft>(settings);
        };
        result = scenarios::play(one_write, options);
    }
    sim::Trace trace;
    scenarios::RunResult result;
};

TEST(SkippedChecks, AreListedWithTheResultOfARun) {
    const SecretiveRun run;
    EXPECT_EQ(run.result.verdict, scenarios::Verdict::passed) << complaint(run.result);
    EXPECT_TRUE(details(run.result).contains(skipped_line)) << details(run.result);
    const std::string json = to_json(scenarios::scenario_of(one_write), run.result, "1", nullptr);
    const auto skipped = nlohmann::json::parse(json)["not_checked"];
    ASSERT_EQ(skipped.size(), 1U);
    EXPECT_EQ(skipped[0]["check"], "counts_votes_sent");
    EXPECT_EQ(skipped[0]["reason"], "counted votes are unknown");
}

TEST(SkippedChecks, AreNotMentionedIfThereAreNone) {
    const scenarios::RunResult result = scenarios::play(one_write);
    EXPECT_FALSE(details(result).contains("exempt")) << details(result);
}

TEST(SkippedChecks, AreTheSameInTheTrace) {
    const SecretiveRun run;
    std::vector<scenarios::Exemption> skipped = run.result.exemptions;
    std::erase_if(skipped, std::not_fn(&scenarios::Exemption::is_skipped_check));
    EXPECT_EQ(scenarios::exemptions_for(kv::judge_offline(run.trace).findings.skipped()), skipped);
    const std::string file = temporary_file("trace");
    write_bytes(file, sim::to_binary(run.trace));
    const CommandResult text = result_of(check_command, {file});
    EXPECT_EQ(text.code, 0);
    EXPECT_TRUE(text.out.contains(skipped_line)) << text.out;
    const CommandResult json = result_of(check_command, {file, "--json"});
    EXPECT_EQ(nlohmann::json::parse(json.out)["not_checked"][0]["check"], "counts_votes_sent");
    const CommandResult shown = result_of(show_command, {file});
    EXPECT_TRUE(shown.out.contains("does not report: votes_received")) << shown.out;
}

}  // namespace
}  // namespace whitewater::tools::skipped_checks_test
