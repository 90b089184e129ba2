// Varies the seed of a run, and passes trials to workers.
#include "tools/whitewater/campaign/classify/trials.hpp"

#include <algorithm>

#include "scenarios/verdict/judge.hpp"
#include "sim/base/hash.hpp"
#include "tools/whitewater/campaign/classify/lacking.hpp"
#include "tools/whitewater/campaign/workers/result_bytes.hpp"
#include "tools/whitewater/campaign/runs/scenario_task.hpp"

namespace whitewater::tools {

using scenarios::RunResult;
using scenarios::SeedChoice;
using scenarios::Trial;

namespace {

// Raises the upper end of the delays by up to a quarter, which moves nearly every event. For half
// of the values of `draw`, it adds less than 2%, so the run stays similar for longer.
void lengthen_delays(Range<Duration>& delays, std::uint64_t draw) {
    constexpr std::int64_t whole = 1'024;  // `share` is in these parts
    const bool is_slight = draw / 256 % 2 == 1;
    auto share = static_cast<std::int64_t>(draw % 256);
    if (is_slight) share /= 16;
    delays.max.us += 1 + delays.max.us * share / whole;
}

}  // namespace

Trials::Trials(std::shared_ptr<Guest> version, OriginalRunLookup original_of,
               SimulationOptions options, std::function<void()> show_progress)
    : version_(std::move(version)),
      original_of_(std::move(original_of)),
      options_(std::move(options)),
      show_progress_(std::move(show_progress)),
      task_([this](const Assignment& assignment) { return answer(assignment); }) {
    persistent_.set_task(task_);
}

void Trials::count_statements_in(const std::string& folder) {
    task_ = saving_coverage(task_, version_, folder);
    persistent_.set_task(task_);
}

std::string Trials::lack_in(const RunId& run) const {
    return why_cannot_run(version_->raft(), original_of_(run).scenario);
}

// Returns the scenario and options for a trial: the original run, without what this version of the
// Raft lacks, and varied as `trial.seeding` says. `fresh` takes another seed. `close` keeps the
// seed, and so the faults, but lengthens the delays. `related` also gives the Raft another seed.
// The variation depends only on the seed and the trial's number, so both versions get the same.
Trials::Prepared Trials::prepare(const Trial& trial) const {
    auto [scenario, options] = original_of_(trial.run);
    if (!trial.scenario.empty())
        scenario = scenarios::parse(trial.scenario, scenario.source.file).value();
    options.guest = version_;
    drop_unknown_options(version_->raft(), scenario);
    const bool lacks_steps = !why_cannot_run(version_->raft(), scenario).empty();
    if (lacks_steps) drop_lacking_features(version_->raft(), scenario);
    scenarios::RunOptions trial_options =
        scenarios::with_known_ids(run_options(options), trial.known);
    trial_options.max_events = std::min(trial_options.max_events, trial.most_events);
    const std::uint64_t draw = combine(scenario.setup.seed, trial.number);
    if (trial.seeding == SeedChoice::fresh) scenario.setup.seed = draw;
    if (trial.seeding == SeedChoice::related || trial.seeding == SeedChoice::close) {
        lengthen_delays(scenario.setup.network.latency, draw);
        // lengthen_delays() uses only the lowest bits, so the disk gets other ones.
        lengthen_delays(scenario.setup.disk.sync, draw >> 16U);
    }
    if (trial.seeding == SeedChoice::related)
        trial_options.consensus = [create = trial_options.consensus,
                                   draw](raft::Settings settings) {
            settings.seed = draw;
            return create(settings);
        };
    return {std::move(scenario), std::move(trial_options), lacks_steps};
}

Bytes Trials::answer(const Assignment& assignment) const {
    Reader reader(assignment.input);
    const auto [scenario, options, lacks_steps] = prepare(read_value<Trial>(reader));
    if (!why_cannot_run(version_->raft(), scenario).empty()) return to_bytes(ScenarioAnswer());
    ScenarioAnswer answer =
        simulate(scenario, {options}, {0, scenario.setup.seed, assignment.should_stop});
    // Without `add n4`, the base waits for n4 in vain. That doesn't excuse a change that does so.
    if (lacks_steps) std::erase_if(answer.result.findings, scenarios::is_about_steps);
    return to_bytes(answer);
}

// Runs the trials in workers, and returns their results in the same order. After Ctrl-C, it returns
// only those that have ended. Each trial travels as an input, because persistent workers were
// forked before it was chosen. The pool's "seeds" are indices into `trials`.
std::vector<RunResult> Trials::run(const std::vector<Trial>& trials) {
    if (trials.empty() || options_.is_interrupted()) return {};
    const std::vector<SeedRange> work{{0, 0, trials.size() - 1}};
    const PoolOptions pool_options{
        .jobs = options_.jobs,
        .is_interrupted = options_.is_interrupted,
        .report = [this](const Activity&) { show_progress_(); },
        .input_of = [&trials](std::uint64_t i) { return serialized(trials[i]); }};
    Pool pool = version_->is_program() ? Pool(work, persistent_, pool_options)
                                       : Pool(work, task_, pool_options);
    std::vector<RunResult> results;
    while (const std::optional<Outcome> outcome = pool.next()) {
        RunResult result = answer_of(*outcome).result;
        if (was_interrupted(result) || options_.is_interrupted()) break;
        // The findings before the crash were lost with the worker, and the trial may be about one
        // of them. So repeat the run up to the crash.
        if (outcome->death) {
            has_lost_worker_ = true;
            const auto [scenario, options, lacks_steps] = prepare(trials[outcome->seed]);
            recover_lost_findings(scenario, options,
                                  {0, scenario.setup.seed, options_.is_interrupted}, result);
            judge_for(options).conclude(result);
        }
        result.standard_error.clear();
        results.push_back(std::move(result));
        show_progress_();
    }
    return results;
}

}  // namespace whitewater::tools
