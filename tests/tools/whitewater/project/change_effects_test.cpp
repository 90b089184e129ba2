// The search for fixes, with more runs than its budget can repeat.
#include "scenarios/triage/change_effects.hpp"

#include <gtest/gtest.h>

#include "scenarios/verdict/findings/findings.hpp"

namespace whitewater::scenarios::change_effects_test {
namespace {

constexpr std::uint64_t events_of_run = 1'000;

// A Raft that fails all runs of some scenarios.
class ScriptedVersion final : public RaftVersion {
  public:
    explicit ScriptedVersion(std::set<std::size_t> failing) : failing_(std::move(failing)) {}

    std::vector<RunResult> run(const std::vector<Trial>& trials) override {
        std::vector<RunResult> results;
        for (const Trial& trial : trials) {
            RunResult& result = results.emplace_back();
            result.figures.records = events_of_run;
            if (failing_.contains(trial.run.scenario))
                result.findings.push_back(make_finding(Verdict::safety, "failure.mended", ""));
        }
        return results;
    }
    std::string lack_in(const RunId& /*run*/) const override { return {}; }

  private:
    std::set<std::size_t> failing_;
};

TEST(ChangeEffects, ASmallSampleFindsTheFixOfOneWrittenScenario) {
    constexpr std::size_t search = 0;
    constexpr std::size_t written = 1;
    ScriptedVersion change(std::set<std::size_t>{});
    ScriptedVersion base(std::set{written});
    ChangeEffects effects(change, base);
    effects.add({.run = {1, written}, .events = events_of_run, .fingerprint = 1});
    for (std::uint64_t seed = 1; seed <= 9'000; ++seed)
        effects.add({.run = {seed, search}, .events = events_of_run, .fingerprint = 1});

    effects.repeat_passed_runs(100 * events_of_run);
    effects.confirm_fixes(1'000 * events_of_run);

    EXPECT_TRUE(effects.has_repeated_only_sample());
    ASSERT_EQ(effects.fixes().size(), 1U);
    EXPECT_EQ(effects.fixes().front().suspect.run.scenario, written);
}

}  // namespace
}  // namespace whitewater::scenarios::change_effects_test
