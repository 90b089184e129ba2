// Runs scenarios in workers with a consensus that crashes, hangs, or keeps state.
#include "scenarios/campaign/runs/scenario_task.hpp"

#include <gtest/gtest.h>
#include <unistd.h>

#include <csignal>
#include <functional>

#include "sim/trace/files/file.hpp"
#include "tests/scenarios/run/play.hpp"

namespace whitewater::tools::scenario_task_test {
namespace {

using scenarios::RunResult;
using scenarios::Verdict;

const char* const peaceful = R"(nodes 3
clients 1

await leader within 5s
c1 put x one -> ok
)";

// Our Raft, which also calls `fault` before each step. The argument counts the steps.
class Faulty : public raft::Consensus {
  public:
    using Fault = std::function<void(std::uint64_t step)>;

    Faulty(const raft::Settings& settings, Fault fault)
        : self_(settings.self), raft_(kv::our_raft(settings)), fault_(std::move(fault)) {}

    void start(LocalTime now, const raft::DiskImage& disk, raft::Effects& effects) override {
        raft_->start(now, disk, effects);
    }
    void step(LocalTime now, const raft::Input& input, raft::Effects& effects) override {
        const ServerCall call(self_, "input");
        fault_(++steps_);
        raft_->step(now, input, effects);
    }
    raft::Committed committed(raft::Index index) const override { return raft_->committed(index); }

  private:
    NodeId self_;
    std::unique_ptr<raft::Consensus> raft_;
    Fault fault_;
    std::uint64_t steps_ = 0;
};

scenarios::RunOptions with(const Faulty::Fault& fault) {
    scenarios::RunOptions options;
    options.consensus = [fault](const raft::Settings& settings) {
        return std::make_unique<Faulty>(settings, fault);
    };
    return options;
}

std::vector<RunResult> results(const std::vector<scenarios::Scenario>& scenarios,
                               const scenarios::RunOptions& options, unsigned jobs) {
    std::vector<RunResult> results;
    workers::Pool pool({{0, 1, 64}}, campaign::task_of(scenarios, {options}), {.jobs = jobs});
    while (const std::optional<workers::Outcome> outcome = pool.next())
        results.push_back(campaign::answer_of(*outcome).result);
    return results;
}

void crash_in_seed_2(std::uint64_t step) {
    std::signal(SIGSEGV, SIG_DFL);  // a sanitizer would exit instead
    if (activity().seed == 2 && step == 5) std::raise(SIGSEGV);
}

TEST(ScenarioTask, GivesTheSameResultsAsRunsInThisProcess) {
    const std::vector<scenarios::Scenario> scenarios = {scenarios::scenario_of(peaceful)};
    const auto in_workers = results(scenarios, {}, 2);
    ASSERT_EQ(in_workers.size(), 64U);
    for (const RunResult& result : in_workers) {
        scenarios::RunOptions options;
        options.seed = result.seed;
        const RunResult expected = scenarios::play(peaceful, options);
        EXPECT_EQ(result.verdict, Verdict::passed);
        EXPECT_EQ(result.fingerprint, expected.fingerprint);
        EXPECT_EQ(result.figures.ended, expected.figures.ended);
        EXPECT_EQ(result.figures.recovery, expected.figures.recovery);
        EXPECT_EQ(result.figures.linearizability, expected.figures.linearizability);
    }
}

TEST(ScenarioTask, ReportsACrashWithItsSeedTimeAndServer) {
    const std::vector<scenarios::Scenario> scenarios = {scenarios::scenario_of(peaceful)};
    for (const unsigned jobs : {1U, 2U, 5U}) {
        const auto all = results(scenarios, with(crash_in_seed_2), jobs);
        ASSERT_EQ(all.size(), 64U);
        for (const RunResult& result : all)
            EXPECT_EQ(result.verdict, result.seed == 2 ? Verdict::safety : Verdict::passed);
        const scenarios::Finding& finding = all[1].findings.at(0);
        EXPECT_EQ(finding.name(), "crash");
        EXPECT_EQ(finding.id, "crash.sigsegv_in_input");
        EXPECT_EQ(finding.servers.size(), 1U);
        EXPECT_EQ(finding.aliases.signature,
                  "crash while a server handled an input: Segmentation fault");
        EXPECT_TRUE(finding.sentence.contains("while n")) << finding.sentence;
        EXPECT_GT(finding.event, 0U);
        EXPECT_GT(finding.at, Time{});
    }
}

TEST(ScenarioTask, RecordsACrashingRunUpToTheCrash) {
    const std::vector<scenarios::Scenario> scenarios = {scenarios::scenario_of(peaceful)};
    const workers::Assignment second{0, 2, nullptr};
    const RunResult crashed =
        campaign::run_alone(scenarios, {with(crash_in_seed_2)}, second).result;
    const Bytes file = campaign::trace_of(scenarios, with(crash_in_seed_2), second);
    const Result<sim::Trace> trace = sim::read_trace(file, "test.trace");
    ASSERT_TRUE(bool(trace));
    EXPECT_EQ(trace.value().records.size(), crashed.findings.at(0).event);
    EXPECT_EQ(trace.value().verdict.substr(0, 14), "safety: crash:");
    EXPECT_EQ(trace.value().findings.at(0).id, crashed.findings.at(0).id);
}

TEST(ScenarioTask, ReportsAnExceptionAsAnInternalError) {
    const std::vector<scenarios::Scenario> scenarios = {scenarios::scenario_of(peaceful)};
    const auto options = with([](std::uint64_t) { throw std::runtime_error("no such vote"); });
    const RunResult result = campaign::run_alone(scenarios, {options}, {0, 1, nullptr}).result;
    EXPECT_EQ(result.verdict, Verdict::internal_error);
    EXPECT_EQ(scenarios::complaint(result), "no such vote");
}

TEST(Confirm, FindsStateThatARunKeepsForTheNext) {
    const std::vector<scenarios::Scenario> scenarios = {scenarios::scenario_of(peaceful)};
    static int servers_of_all_runs = 0;
    const campaign::ScenarioTask task{with([](std::uint64_t step) {
        if (step == 1 && ++servers_of_all_runs == 10) ::_exit(1);  // in the fourth run
    })};
    workers::Pool pool({{0, 1, 640}}, campaign::task_of(scenarios, task), {.jobs = 2});
    std::optional<workers::Outcome> outcome = pool.next();
    while (outcome.has_value() && !outcome->death.has_value()) outcome = pool.next();
    ASSERT_TRUE(outcome.has_value());
    RunResult result = campaign::answer_of(*outcome).result;
    EXPECT_EQ(result.verdict, Verdict::safety);
    RunResult excused = result;
    campaign::ScenarioTask knowing = task;
    knowing.options.known = {"determinism: keeps state from one run to the next"};
    campaign::confirm_in_new_process(scenarios, knowing, {0, outcome->seed, nullptr}, excused);
    EXPECT_EQ(excused.known_words(), knowing.options.known);
    EXPECT_EQ(excused.findings.at(0).id, "exit.in_input");

    campaign::confirm_in_new_process(scenarios, task, {0, outcome->seed, nullptr}, result);
    EXPECT_EQ(result.verdict, Verdict::nondeterministic);
    EXPECT_TRUE(scenarios::complaint(result).contains("keeps state from one run to the next"));
}

TEST(Confirm, AcceptsAFailureThatAlwaysHappens) {
    const std::vector<scenarios::Scenario> scenarios = {scenarios::scenario_of(peaceful)};
    const campaign::ScenarioTask task{with(crash_in_seed_2)};
    RunResult result = results(scenarios, task.options, 1).at(1);
    campaign::confirm_in_new_process(scenarios, task, {0, 2, nullptr}, result);
    EXPECT_EQ(result.verdict, Verdict::safety);
}

}  // namespace
}  // namespace whitewater::tools::scenario_task_test
