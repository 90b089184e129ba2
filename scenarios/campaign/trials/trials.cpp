// Varies the seed and the Raft of a run, and passes these trials to workers.
#include "scenarios/campaign/trials/trials.hpp"

#include <algorithm>
#include <string>
#include <utility>

#include "scenarios/campaign/options/saved_verdict.hpp"
#include "scenarios/campaign/runs/pool_executor.hpp"
#include "scenarios/campaign/runs/result_bytes.hpp"
#include "scenarios/campaign/runs/scenario_task.hpp"
#include "scenarios/language/applicability.hpp"
#include "scenarios/language/step_queries.hpp"
#include "scenarios/run/setup/guest_raft.hpp"
#include "scenarios/run/setup/options.hpp"
#include "sim/base/hash.hpp"

namespace whitewater::campaign {

using scenarios::GuestRaft;
using scenarios::RunResult;
using scenarios::Scenario;
using scenarios::SeedChoice;
using scenarios::Trial;

namespace {

// The drop_ functions fit a scenario of a changed Raft to the version before it, which may lack
// options and features.
//
// A change adds learners, and a run with a learner loses a write. The base runs that scenario
// without learners. If it loses writes, too, the bug is old. If not, it came with the feature.

void drop_unknown_operations(const GuestRaft& raft, scenarios::Chaos& chaos) {
    const std::vector<std::string> known = raft.adapter().operations();
    std::erase_if(chaos.clauses, [&known](const scenarios::ChaosClause& clause) {
        const auto* request = std::get_if<scenarios::ChaosRequest>(&clause.action);
        return request != nullptr && !request->operation.empty() &&
               !std::ranges::contains(known, request->operation);
    });
}

// Returns why this Raft can't run the scenario as it is, such as a missing feature or option.
// Returns an empty string if it can.
std::string why_cannot_run(const GuestRaft& raft, const Scenario& scenario) {
    constexpr auto remedy = scenarios::Remedy::omitted;
    const std::string reason = raft.obstacle(scenario, remedy);
    const std::vector<Diagnostic> mistakes = option_mistakes(&raft.adapter(), scenario, remedy);
    return reason.empty() && !mistakes.empty() ? mistakes.front().message : reason;
}

void drop_unknown_options(const GuestRaft& raft, Scenario& scenario) {
    std::erase_if(scenario.setup.options, [&raft](const auto& option) {
        return !scenarios::option_mistake(&raft.adapter(), option.first, option.second).empty();
    });
}

// Turns each step that the Raft can't take into an empty wait. Servers that it can't have as
// learners or spares become voters, because other steps may name them. Any other obstacle in the
// setup stays, so the scenario then still can't run.
//
// A wait takes the place of a step, so that no `repeat` block becomes empty.
void drop_lacking_features(const GuestRaft& raft, Scenario& scenario) {
    scenarios::Setup& setup = scenario.setup;
    const std::set<scenarios::Feature> lacking = raft.unsupported_features(setup);
    // The `requires` line would rule out this Raft even without the steps that need the features.
    setup.requirements.reset();
    if (!can_meet(scenarios::step_row("learners"), lacking))
        setup.nodes += std::exchange(setup.learners, 0);
    if (!can_meet(scenarios::step_row("spares"), lacking))
        setup.nodes += std::exchange(setup.spares, 0);
    remove_unmet_clauses(scenario, lacking);
    // The needs of a step depend on the members that the earlier ones leave, so add one at a time.
    for (scenarios::Step& step : std::exchange(scenario.steps, {})) {
        if (auto* chaos = std::get_if<scenarios::Chaos>(&step.action))
            drop_unknown_operations(raft, *chaos);
        scenario.steps.push_back(std::move(step));
        if (!why_cannot_run(raft, scenario).empty())
            scenario.steps.back().action = scenarios::Wait{};
    }
    label(scenario);  // the steps' texts and numbers must follow the edits
}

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

Trials::Trials(std::shared_ptr<rafts::Guest> version, OriginalRunLookup original_of,
               SimulationOptions options, std::function<void()> show_progress)
    : version_(std::move(version)),
      original_of_(std::move(original_of)),
      options_(std::move(options)),
      show_progress_(std::move(show_progress)),
      task_([this](const workers::Assignment& assignment) { return answer(assignment); }) {
    persistent_.set_task(task_);
}

void Trials::count_statements_in(const std::string& folder, host::Notifier& notifier) {
    task_ = saving_coverage(task_, version_, folder, notifier);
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

Bytes Trials::answer(const workers::Assignment& assignment) const {
    Reader reader(assignment.input);
    const auto [scenario, options, lacks_steps] = prepare(read_value<Trial>(reader));
    if (!why_cannot_run(version_->raft(), scenario).empty()) return to_bytes(ScenarioAnswer());
    ScenarioAnswer answer = simulate(
        scenario, {options}, {.seed = scenario.setup.seed, .should_stop = assignment.should_stop});
    // Without `add n4`, the base waits for n4 in vain. That doesn't excuse a change that does so.
    if (lacks_steps) std::erase_if(answer.result.findings, scenarios::is_about_steps);
    return to_bytes(answer);
}

// Runs the trials in workers, and returns their results in the same order. After Ctrl-C, it returns
// only those that have ended. Each trial travels as an input, because persistent workers were
// forked before it was chosen. The pool's "seeds" are indices into `trials`.
std::vector<RunResult> Trials::run(const std::vector<Trial>& trials) {
    if (trials.empty() || options_.is_interrupted()) return {};
    const std::vector<workers::SeedRange> work{{.first = 0, .last = trials.size() - 1}};
    const workers::PoolOptions pool_options{
        .jobs = options_.jobs,
        .is_interrupted = options_.is_interrupted,
        .report = [this](const Activity&) { show_progress_(); },
        .input_of = [&trials](std::uint64_t i) { return serialized(trials[i]); }};
    workers::Pool pool = version_->is_program() ? workers::Pool(work, persistent_, pool_options)
                                                : workers::Pool(work, task_, pool_options);
    std::vector<RunResult> results;
    while (const std::optional<workers::Outcome> outcome = pool.next()) {
        RunResult result = answer_of(*outcome).result;
        if (was_interrupted(result) || options_.is_interrupted()) break;
        // The findings before the crash were lost with the worker, and the trial may be about one
        // of them. So repeat the run up to the crash.
        if (outcome->death) {
            has_lost_worker_ = true;
            const auto [scenario, options, lacks_steps] = prepare(trials[outcome->seed]);
            recover_lost_findings(
                scenario, options,
                {.seed = scenario.setup.seed, .should_stop = options_.is_interrupted}, result);
            ignore_known(result, options.known);
        }
        result.standard_error.clear();
        results.push_back(std::move(result));
        show_progress_();
    }
    return results;
}

WorkerVariants::WorkerVariants(Setup setup, Listener& listener)
    : setup_(std::move(setup)), listener_(listener) {}

std::optional<scenarios::BaseVariants> WorkerVariants::for_base() {
    return compare_with(setup_.options.base);
}

std::optional<scenarios::BaseVariants> WorkerVariants::for_release() {
    return setup_.open_release ? compare_with(setup_.open_release()) : std::nullopt;
}

std::optional<scenarios::BaseVariants> WorkerVariants::compare_with(
    const std::shared_ptr<rafts::Guest>& base) {
    if (base == nullptr) return std::nullopt;
    const SimulationOptions& options = setup_.options;
    change_.emplace(options.guest, setup_.original_of, options, setup_.show_comparison);
    base_.emplace(base, setup_.original_of, options, setup_.show_comparison);
    return scenarios::BaseVariants{*change_, *base_, events_to_compare(*options.guest)};
}

std::optional<scenarios::UpgradeVariants> WorkerVariants::for_upgrade(
    const scenarios::FailedRun& failed) {
    const OriginalRun original = setup_.original_of(failed.run);
    if (!mixes_versions(original.scenario)) return std::nullopt;

    const std::string progress = "trying each version alone: " + failed.finding.id;
    // With a whole server, that can take minutes.
    if (setup_.effort == Effort::thorough &&
        announced_.emplace(failed.run, failed.finding.id).second)
        listener_.on_slow_task(progress);
    const rafts::Guest& guest = *original.options.guest;
    const auto trials_with = [&](rafts::Guest::Versions versions) {
        return std::make_unique<Trials>(
            guest.running(versions), [original](const RunId&) { return OriginalRun(original); },
            original.options, [this, progress] { listener_.on_task({progress}); });
    };
    return scenarios::UpgradeVariants{trials_with(rafts::Guest::Versions::both),
                                      trials_with(rafts::Guest::Versions::only_old),
                                      trials_with(rafts::Guest::Versions::only_new),
                                      events_to_compare(guest), setup_.effort == Effort::brief};
}

void WorkerVariants::end_workers() {
    if (!base_) return;
    change_->end_workers();
    base_->end_workers();
}

// Gives a single failure a classifier of its own.

std::optional<scenarios::Shrunk> shrink_alone(
    const FailureToShrink& failure, Listener& listener,
    const scenarios::FailureClassifier::Shrink& shrink_with) {
    if (!mixes_versions(failure.scenario)) return shrink_with({});
    const std::vector<scenarios::FailedRun> failures =
        failures_in({result_in_new_process(failure.scenario, failure.options)}, nullptr,
                    scenarios::SeparationScope::as_run);
    if (failures.empty()) return shrink_with({});

    const auto original_of = [&](const RunId&) {
        return OriginalRun{failure.scenario, failure.options};
    };
    WorkerVariants variants({original_of, failure.options}, listener);
    scenarios::FailureClassifier classifier(variants);
    if (!failure.folder.empty())
        if (const auto saved = upgrade_verdict_in(FailureFolder(failure.folder)))
            classifier.recall(failures.front(), *saved);
    classifier.classify_upgrade(failures.front());
    return classifier.shrink(failures.front(), shrink_with);
}

}  // namespace whitewater::campaign
