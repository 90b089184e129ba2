// Finds the scenarios for a dialect, and runs them.
#include "tests/dialects/runs.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <set>
#include <stdexcept>
#include <utility>

#include "scenarios/advice/run_meter.hpp"
#include "scenarios/run/setup/guest_raft.hpp"
#include "scenarios/shrink/local_executor.hpp"
#include "scenarios/testing/raft_under_test.hpp"
#include "scenarios/verdict/judge.hpp"
#include "scenarios/verdict/tally.hpp"
#include "tests/dialects/adapter.hpp"
#include "tests/dialects/spoken.hpp"
#include "tests/support/project_file.hpp"

namespace whitewater::dialects {

using scenarios::RunResult;
using scenarios::Scenario;

void speak(Dialect dialect) {
    testing::use_raft(adapter_for(dialect));
}

std::optional<Scenario> adapted(const std::string& text, const std::string& name) {
    Result<Scenario> scenario = scenarios::parse(text, name);
    if (!scenario) throw std::runtime_error(to_text(scenario.errors().front()));
    if (!testing::run_options().raft.obstacle(scenario.value()).empty()) return std::nullopt;
    drop_mutation(scenario.value());
    return std::move(scenario.value());
}

std::vector<Scenario> library() {
    namespace fs = std::filesystem;
    const fs::path folder = testing::project_file("scenarios/library");
    std::set<std::string> files;
    for (const auto& entry : fs::recursive_directory_iterator(folder))
        if (entry.path().extension() == ".scenario")
            files.insert(entry.path().lexically_relative(folder).generic_string());
    std::vector<Scenario> all;
    for (const std::string& file : files) {
        auto scenario = adapted(testing::read_project_file("scenarios/library/" + file), file);
        if (scenario && !std::ranges::contains(all, *scenario)) all.push_back(std::move(*scenario));
    }
    return all;
}

Scenario swarm_scenario(std::uint64_t seed) {
    Scenario scenario = random_scenario(seed, testing::swarm());
    scenario.setup.seed = seed;
    scenario.source.file = "swarm";
    if (const std::string obstacle = testing::run_options().raft.obstacle(scenario);
        !obstacle.empty())
        throw std::runtime_error(
            fmt::format("the swarm's seed {} doesn't fit {}: {}", seed, name_of(spoken), obstacle));
    return scenario;
}

RunResult run(const Scenario& scenario) {
    RunResult result = run_here(scenario, testing::run_options());
    if (scenario.source.is_random) excuse_vacuous(result);
    return result;
}

RunResult DutySums::run(const Scenario& scenario) {
    scenarios::RunOptions options = testing::run_options();
    Scenario fitted = scenario;
    options.raft.guest->fit(fitted);
    scenarios::RunMeter meter(fitted.setup, options.raft.guest->unsupported_features(),
                              judge_for(options).traits);
    options.recording = &meter;
    options.consensus = meter.watching(options.consensus);
    RunResult result = run_here(scenario, options);
    if (scenario.source.is_random) excuse_vacuous(result);
    const scenarios::BudgetCounts counts = meter.counts();
    for (std::size_t i = scenarios::budgets.size(); i < counts.size(); ++i) {
        if (sums_[i].add(counts[i])) worst_seeds_[i] = result.seed;
    }
    return result;
}

std::vector<std::string> DutySums::alarms() const {
    std::vector<std::string> lines;
    for (std::size_t i = 0; i < sums_.size(); ++i)
        if (const scenarios::Budget& budget = scenarios::all_budgets()[i]; sums_[i].is_over(budget))
            lines.push_back(fmt::format("budget.{}  seed {}, {} at {}: {}\n", budget.name,
                                        worst_seeds_[i], name_of(sums_[i].worst.server),
                                        to_text(sums_[i].worst.first_bad_time),
                                        to_text(sums_[i].total, budget)));
    return lines;
}

std::string alarm_of(const Scenario& scenario, const RunResult& result) {
    if (result.verdict == scenarios::Verdict::passed || is_inconclusive(result)) return {};
    return fmt::format("{}  {}  {}  seed {}: {}\n", result.findings.front().id, name_of(spoken),
                       scenario.source.file, result.seed, result.findings.front().sentence);
}

}  // namespace whitewater::dialects
