// Varies the seed of a run, and passes trials to workers.
#include "tools/whitewater/campaign/base/trials.hpp"

#include <algorithm>

#include "scenarios/runner/adapters/options.hpp"
#include "scenarios/runner/judge/judge.hpp"
#include "sim/base/hash.hpp"
#include "tools/whitewater/campaign/workers/result_bytes.hpp"
#include "tools/whitewater/campaign/workers/scenario_task.hpp"

namespace whitewater::tools {

using scenarios::RunResult;
using scenarios::Scenario;

inline auto fields_of(Trial& of) {
    return std::tie(of.run, of.known, of.most_events, of.seeding, of.number);
}

namespace {

// Raises the upper end of the delays by up to a quarter, which moves nearly every event. For half
// of the values of `draw`, it adds less than 2%, so the run stays similar for longer.
void lengthen_delays(Range<Duration>& delays, std::uint64_t draw) {
    const auto share = static_cast<std::int64_t>(draw % 256) >> (draw / 256 % 2 * 4);
    delays.max.us += 1 + delays.max.us * share / 1'024;
}

// Removes the options that the Raft lacks.
void drop_unknown_options(Scenario& scenario, const Guest& guest) {
    std::erase_if(scenario.setup.options, [&guest](const auto& option) {
        return !scenarios::option_mistake(&guest.raft().adapter(), option.first, option.second)
                    .empty();
    });
}

}  // namespace

std::string why_cannot_run(const Guest& guest, const Scenario& scenario) {
    if (std::string obstacle = guest.raft().obstacle(scenario); !obstacle.empty()) return obstacle;
    const std::vector<Diagnostic> mistakes = option_mistakes(&guest.raft().adapter(), scenario);
    return mistakes.empty() ? "" : mistakes[0].message.substr(0, mistakes[0].message.find(';'));
}

Trials::Trials(std::shared_ptr<Guest> version, OriginalRunLookup original_of,
               const SimulationOptions& options)
    : version_(std::move(version)), original_of_(std::move(original_of)), options_(options) {
    persistent_.set_task(task());
}

Trials::Prepared Trials::prepare(const Trial& trial) const {
    auto [scenario, options] = original_of_(trial.run);
    options.guest = version_;
    drop_unknown_options(scenario, *version_);
    scenarios::RunOptions how = scenarios::with_known_ids(run_options(options), trial.known);
    how.max_events = std::min(how.max_events, trial.most_events);
    const std::uint64_t draw = combine(scenario.setup.seed, trial.number);
    if (trial.seeding == SeedChoice::fresh) scenario.setup.seed = draw;
    if (trial.seeding == SeedChoice::related || trial.seeding == SeedChoice::close) {
        lengthen_delays(scenario.setup.network.latency, draw);
        lengthen_delays(scenario.setup.disk.sync, draw >> 16U);
    }
    if (trial.seeding == SeedChoice::related)
        how.consensus = [create = how.consensus, draw](raft::Settings settings) {
            settings.seed = draw;
            return create(settings);
        };
    return {std::move(scenario), std::move(how)};
}

Task Trials::task() const {
    return [this](const Assignment& assignment) {
        Reader from(assignment.input);
        const auto [scenario, options] = prepare(read_value<Trial>(from));
        if (!why_cannot_run(*version_, scenario).empty()) return to_bytes(ScenarioAnswer());
        return to_bytes(
            simulate(scenario, {options}, {0, scenario.setup.seed, assignment.should_stop}));
    };
}

std::vector<RunResult> Trials::run(const std::vector<Trial>& trials,
                                   const std::function<void()>& report) {
    if (trials.empty()) return {};
    const std::vector<SeedRange> work{{0, 0, trials.size() - 1}};
    const PoolOptions how{.jobs = options_.jobs,
                          .is_interrupted = options_.is_interrupted,
                          .report = [&report](const Activity&) { report(); },
                          .input_of = [&trials](std::uint64_t i) { return serialized(trials[i]); }};
    Pool pool = version_->is_program() ? Pool(work, persistent_, how) : Pool(work, task(), how);
    std::vector<RunResult> results;
    while (const std::optional<Outcome> outcome = pool.next()) {
        RunResult result = answer_of(*outcome).result;
        if (was_interrupted(result) || options_.is_interrupted()) break;
        if (outcome->death) {
            const auto [scenario, options] = prepare(trials[outcome->seed]);
            recover_lost_findings(scenario, options,
                                  {0, scenario.setup.seed, options_.is_interrupted}, result);
            judge_for(options).conclude(result);
        }
        result.standard_error.clear();
        results.push_back(std::move(result));
        report();
    }
    return results;
}

}  // namespace whitewater::tools
