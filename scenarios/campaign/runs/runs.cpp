// Draws and executes the runs of a campaign in workers.
#include "scenarios/campaign/runs/runs.hpp"

#include <algorithm>
#include <filesystem>
#include <set>
#include <string>
#include <utility>

#include "kv/store/trace_schema.hpp"
#include "raft/invariants/safety/findings.hpp"
#include "scenarios/advice/run_meter.hpp"
#include "scenarios/campaign/plan/reproduction.hpp"
#include "scenarios/campaign/runs/result_bytes.hpp"
#include "scenarios/host/files.hpp"
#include "scenarios/host/folders.hpp"
#include "scenarios/language/hints/hints.hpp"
#include "scenarios/language/step_queries.hpp"
#include "scenarios/language/vocabulary.hpp"
#include "scenarios/report/markdown/common_name.hpp"
#include "scenarios/report/saved/files.hpp"
#include "scenarios/run/missing_features.hpp"
#include "scenarios/run/observers/feature_watch.hpp"
#include "scenarios/run/setup/cluster_settings.hpp"
#include "scenarios/run/setup/options.hpp"
#include "scenarios/run/setup/overrides.hpp"
#include "scenarios/triage/project/retry.hpp"
#include "sim/trace/trace.hpp"

namespace whitewater::campaign {

using scenarios::RunResult;
using scenarios::Scenario;
using scenarios::Swarm;
using scenarios::Verdict;

namespace {

// Notes which features, such as snapshots or leases, worked in a run of our own Raft. The runner
// does that only for other Rafts.

// Passes all events on to another sink, if there is one. That sink must outlive it.
class FeatureUseSink final : public sim::Sink {
  public:
    explicit FeatureUseSink(sim::Sink* next) : next_(next) {}

    Depth depth() const override { return std::max(Depth::events, depth_of(next_)); }
    void on_record(const sim::Record& event, std::string_view text) override {
        using enum kv::TraceKind;
        const auto kind = static_cast<kv::TraceKind>(event.kind);
        if (kind == role_changed) note_role(event);
        if (kind == read_confirmed) note_read(event);
        if (kind == leased && event.b != 0) exercised_.insert("leases");
        if (kind == snapshot_taken) exercised_.insert("snapshots");
        if (kind == snapshot_loaded) note_loaded_snapshot(event);
        if (kind == transferring && event.peer != nobody) transfer_target_ = event.peer;
        if (kind == transferring && event.peer == nobody) transfer_target_ = nobody;
        is_at_member_change_ = kind == members && event.a != 0;
        if (is_at_member_change_) exercised_.insert("membership");
        if (next_ != nullptr) next_->on_record(event, text);
    }
    void on_details(sim::Details details) override {
        if (is_at_member_change_ && !details.nodes(kv::TraceDetail::learners).is_empty())
            exercised_.insert("learners");
        if (is_at_member_change_ && !details.nodes(kv::TraceDetail::old_voters).is_empty())
            exercised_.insert("joint_consensus");
        if (next_ != nullptr) next_->on_details(details);
    }
    void on_fact(const sim::Fact& fact) override {
        if (next_ != nullptr) next_->on_fact(fact);
    }

    // Returns the features that worked, by their names in RunFigures::worked.
    std::set<std::string> worked() const { return {exercised_.begin(), exercised_.end()}; }

  private:
    void note_role(const sim::Record& event) {
        leaders_.erase(event.node);
        if (raft::Role{event.label} != raft::Role::leader) return;
        leaders_.insert(event.node);
        if (std::exchange(transfer_target_, nobody) == event.node) exercised_.insert("transfers");
    }
    void note_read(const sim::Record& event) {
        exercised_.insert("reads");
        if (!leaders_.contains(event.node))
            exercised_.insert(scenarios::feature_names::follower_reads);
    }
    void note_loaded_snapshot(const sim::Record& event) {
        const bool is_from_disk = event.peer == nobody;
        exercised_.insert(is_from_disk ? scenarios::feature_names::snapshot_restarts
                                       : scenarios::feature_names::snapshot_installs);
    }

    sim::Sink* next_;
    std::set<std::string_view> exercised_;
    NodeSet leaders_;
    NodeId transfer_target_ = nobody;   // the target of the leadership transfer in progress
    bool is_at_member_change_ = false;  // the last event is a committed change of the members
};

// The scenario of --planned-failure, which fails with every Raft.
constexpr const char* planned_failure = R"(nodes 1
wait 10ms
let planned_failure = n1
expect planned_failure is down
)";

// Returns true for the third of all seeds whose runs are measured for wasted work, such as needless
// elections. Measuring slows a run down, and a sample is enough.
bool is_measured(std::uint64_t seed) {
    return mix(seed) % 3 == 0;
}

// Like simulate(), but the answer's field `trace` has the features that worked, for record_of().
ScenarioAnswer simulate_with_features(const Scenario& scenario, ScenarioTask task,
                                      const workers::Assignment& assignment) {
    FeatureUseSink features(nullptr);
    task.options.recording = &features;
    ScenarioAnswer answer = simulate(scenario, task, assignment);
    answer.trace = serialized(features.worked(), std::vector<scenarios::Exemption>(),
                              scenarios::BudgetCounts());
    return answer;
}

// Returns the generator of random variants of a scenario. It never varies a setting that the file
// or --set has chosen.
Result<Swarm> swarm_of(const ScenarioText& file, const Plan& plan,
                       const SimulationOptions& options) {
    // Without a file, parse a placeholder. Its name is "--set", because only a setting can cause an
    // error then.
    const ScenarioText source = file.text.empty() ? ScenarioText{"--set", "wait 1s"} : file;
    Result<Scenario> base = scenarios::parse_with_hints(source.text, source.name);
    if (!base) return base.errors();
    Swarm swarm;
    swarm.base = std::move(*base);
    std::vector<Diagnostic> errors =
        override_setup(swarm.base, setup_overrides(options.saved), &swarm.fixed);
    if (errors.empty()) errors = missing_features(swarm.base);
    if (!errors.empty()) return errors;
    for (const scenarios::SetupLine& line : swarm.base.source.setup)
        swarm.fixed.insert_range(line.settings);
    if (file.text.empty()) swarm.base.steps.clear();
    swarm.base.setup.must.reset();
    if (options.guest == nullptr) return swarm;

    const scenarios::GuestRaft& raft = options.guest->raft();
    if (raft.has_only_one_server && plan.is_swarm &&
        swarm.fixed.insert(scenarios::Setting::nodes).second)
        swarm.base.setup.nodes = 1;
    // The swarm will add upgrades, so the file and the options have to suit both versions.
    Scenario probe = swarm.base;
    if (plan.is_swarm && raft.mixed() != nullptr)
        probe.steps.push_back(scenarios::parse("upgrade n1", "").value().steps.front());
    if (const std::string obstacle = raft.obstacle(probe); !obstacle.empty())
        return about(source.name, fmt::format("not applicable to {}: {}", raft.title(), obstacle));
    drop_mutation(swarm.base);
    fit_to_guest(swarm, raft);
    // Keep election timeouts at 120 ms or more, because many libraries count ticks of 10 ms.
    // Nothing is lost: a slower network has the same effect as shorter timeouts.
    swarm.min_election = std::max(swarm.min_election, milliseconds(120));
    return swarm;
}

// Returns whether one of the steps did not get what it expects.
bool is_failed_step(const scenarios::Finding& finding) {
    return (finding.verdict == Verdict::expectation || finding.verdict == Verdict::liveness) &&
           !finding.kind.is(scenarios::Family::recovery);
}

// Returns true if the run had harm, such as a lost write, that was tolerated and didn't fail it.
// The rest of such a run proves nothing.
bool has_excused_harm(const RunResult& result) {
    return std::ranges::any_of(result.excused(), [](const auto& each) {
        return each.finding.gravity == raft::Gravity::harm;
    });
}

// Returns true if repeating the run with these IDs as known would only give the same run again. A
// broken rule, such as an unsaved vote, doesn't end a run, so the checkers have seen all of it. But
// they keep only a few violations of each check: behind four early acknowledgments, there may be an
// unsaved vote.
bool would_show_no_more(const RunResult& result, const std::set<std::string>& known) {
    const auto is_known_rule = [&known](const scenarios::Finding& finding) {
        return known.contains(finding.id) && scenarios::is_broken_rule(finding.id);
    };
    return !result.findings.empty() && result.findings.size() < raft::Findings::kept_per_check &&
           std::ranges::all_of(result.findings, is_known_rule);
}

}  // namespace

void RunRecord::keep_only_failures(std::vector<scenarios::FailedRun> rest,
                                   const std::string& excused) {
    const bool keeps_all = rest.size() == failures.size();
    failures = std::move(rest);
    if (keeps_all) return;
    if (failures.empty() && !passes_if_ignored) return scenarios::end_as_accepted(excused, result);
    result.findings.clear();
    for (const scenarios::FailedRun& each : failures) result.findings.push_back(each.finding);
    rank(result.findings);
    result.verdict = failures.empty() ? Verdict::passed : result.findings.front().verdict;
}

// If the run was repeated with its failures ignored, the statistics, the advice, and the notes on
// relaxed checks come from that longer run. The verdict and the findings are the first run's.
RunRecord record_of(const RunId& run, const ScenarioAnswer& answer) {
    RunRecord record;
    record.run = run;
    record.result = answer.reran_ignoring_failures ? answer.continued_run : answer.result;
    record.passes_if_ignored = answer.reran_ignoring_failures &&
                               answer.continued_run.verdict == Verdict::passed &&
                               !has_excused_harm(answer.continued_run);
    record.result.seed = run.seed;
    record.result.verdict = answer.result.verdict;
    record.result.findings = answer.result.findings;
    record.failures = answer.failures;
    return record;
}

// An adapter saves its counters after each run, because the next one may kill it. A program learns
// the folder before its first run, so that it can also save them when it panics.
workers::WorkerTask saving_coverage(const workers::WorkerTask& task,
                                    const std::shared_ptr<rafts::Guest>& guest,
                                    const std::string& counters, host::Notifier& notifier) {
    return [task, guest, counters, &notifier](const workers::Assignment& assignment) {
        if (guest->is_program() && activity().program == Activity::Program::none)
            guest->save_coverage(counters, notifier);
        Bytes answer = task(assignment);
        guest->save_coverage(counters, notifier);
        return answer;
    };
}

Result<Runs> Runs::of(const Plan& plan, const SimulationOptions& options) {
    Runs runs(plan, options);
    for (const ScenarioText& file : plan.scenarios) {
        Result<Swarm> swarm = swarm_of(file, plan, options);
        if (!swarm) return swarm.errors();
        runs.swarms_.push_back(std::move(*swarm));
    }
    return runs;
}

// Returns true if the swarm adds random faults and settings to this run. A file with steps runs
// unchanged for every fifth seed, because only such a run can judge what the steps expect.
bool Runs::is_drawn(const RunId& run) const {
    if (!plan_.is_swarm || plan_.is_planned_failure(run)) return false;
    return swarms_[run.scenario].base.steps.empty() || run.seed % 5 != 1;
}

// Returns true if this run of our own Raft notes which features work. That slows it down, so a long
// search does it only for a sample. But a short one must not say "no snapshot was taken" because it
// has looked away.
bool Runs::notes_features(std::uint64_t seed) const {
    constexpr std::uint64_t short_search = 100;
    if (options_.guest != nullptr) return false;  // the runner watches each run of another Raft
    const std::uint64_t first_seed = plan_.seeds ? plan_.seeds->first : 1;
    return is_measured(seed) || seed - first_seed < short_search;
}

Scenario Runs::scenario(const RunId& run) const {
    Scenario scenario = scenario_to_run(run);
    if (!scenario.source.is_random) return scenario;
    scenario = scenarios::parse(print(scenario), scenario.source.file).value();
    scenario.source.is_random = true;
    return scenario;
}

// A random scenario has no text here, because printing and parsing take a sixth of its run.
Scenario Runs::scenario_to_run(const RunId& run) const {
    Scenario scenario;
    if (plan_.is_planned_failure(run))
        scenario = scenarios::parse(planned_failure, "").value();
    else if (is_drawn(run))
        scenario = random_scenario(run.seed, swarms_[run.scenario]);
    else
        scenario = swarms_[run.scenario].base;
    scenario.setup.seed = run.seed;
    scenario.source.file = plan_.name_of_scenario(run.scenario);
    return scenario;
}

ScenarioAnswer Runs::attempt(const Scenario& scenario, const scenarios::RunOptions& options,
                             const workers::Assignment& assignment) const {
    ScenarioTask task{
        .options = options, .wants_ingredients = true, .counts_situations = counts_situations};
    // The budgets assume that all servers have the same settings.
    const bool has_same_settings =
        std::ranges::none_of(scenario.steps, scenarios::new_settings_in) &&
        options_.raft().has_same_switches(scenario);
    if (!is_measured(assignment.seed) || !has_same_settings) {
        if (notes_features(assignment.seed))
            return simulate_with_features(scenario, task, assignment);
        return simulate(scenario, task, assignment);
    }
    scenarios::Setup setup = options_.raft().setup_for(scenario);
    if (swarms_.front().has_files) setup = scenarios::with_slow_saves(setup);
    scenarios::RunMeter meter(setup, swarms_.front().missing, judge_for(task.options).traits);
    FeatureUseSink features(&meter);
    task.options.recording = &features;
    task.options.consensus = meter.watching(task.options.consensus);
    ScenarioAnswer answer = simulate(scenario, task, assignment);
    // A search records no trace, so the field carries the measurements instead, for record_of().
    answer.trace = serialized(features.worked(), meter.exemptions(), meter.counts());
    return answer;
}

workers::WorkerTask Runs::task() const {
    return [this](const workers::Assignment& assignment) {
        const RunId run = plan_.at(assignment.seed);
        const Scenario drawn = scenario_to_run(run);
        ScenarioAnswer latest_failed;
        const auto attempt_with = [&](const scenarios::RunOptions& options) {
            if (would_show_no_more(latest_failed.result, options.known)) {
                ignore_known(latest_failed.result, options.known);
                return latest_failed;
            }
            ScenarioAnswer answer = attempt(drawn, options, {0, run.seed, assignment.should_stop});
            if (!answer.result.findings.empty()) latest_failed = answer;
            return answer;
        };
        return to_bytes(run_and_separate_failures(attempt_with, run_options(options_), reach));
    };
}

RunRecord Runs::record_of(const RunId& run, const ScenarioAnswer& answer) const {
    RunRecord record = campaign::record_of(run, answer);
    record.is_of_search = true;
    RunResult& result = record.result;
    // Drop the times of findings, because the log doesn't store them. A resumed or merged search
    // then ranks its failures as a fresh one does.
    if (!result.findings.empty()) result.findings.front().at = {};
    for (scenarios::FailedRun& each : record.failures) each.finding.at = {};
    // A step such as `await` may fail only because the swarm added faults that its author didn't
    // expect. That is no failure of the Raft.
    if (is_drawn(run) && !swarms_[run.scenario].base.steps.empty() && record.has_failed()) {
        std::erase_if(record.failures,
                      [](const auto& each) { return is_failed_step(each.finding); });
        if (record.failures.empty()) result.verdict = Verdict::vacuous;
    }
    for (const auto& fault : result.figures.fault_counts)
        record.faults.emplace_back(scenarios::word_for(fault.first));
    Reader reader(answer.trace);  // empty if the run wasn't measured, or the worker died
    const auto worked = read_value<std::set<std::string>>(reader);
    record.has_feature_sample = notes_features(run.seed);
    if (record.has_feature_sample) record.result.figures.worked = worked;
    result.exemptions.append_range(read_value<std::vector<scenarios::Exemption>>(reader));
    // Count the run's wasted work only if it passed. Another Raft's known findings don't prevent
    // that, unless one is harm, such as a lost write. Otherwise, a frequent known finding would
    // hide needless work.
    const bool has_only_hazards = options_.guest != nullptr && !has_excused_harm(result);
    if ((result.verdict == Verdict::passed || record.passes_if_ignored) &&
        (result.excused().empty() || has_only_hazards))
        record.counts = read_value<scenarios::BudgetCounts>(reader);
    return record;
}

// Names and repeats the runs of a search.

std::string failure_folder_in(const std::string& results, const scenarios::Finding& finding) {
    return std::filesystem::path(results) / "failures" / folder_name(finding);
}

std::string SearchSource::command_for(const scenarios::FailedRun& failed) const {
    return command_to_repeat(plan_, failed.run, failed.behind);
}

// `merge` may read the shards of an earlier release, which named their folders as `run` does.
std::string SearchSource::folder_for(const scenarios::Finding& finding) const {
    if (can_repeat()) return failure_folder_in(folder_, finding);
    const std::filesystem::path old = scenarios::failure_in(folder_, finding.id).path();
    const auto is_old = [&](const std::string& path) { return path.starts_with(old.native()); };
    const Result<std::vector<std::string>> saved = host::entries_of(old.parent_path());
    if (saved && std::ranges::any_of(*saved, is_old)) return old;
    return failure_folder_in(folder_, finding);
}

OriginalRun SearchSource::original(const RunId& run) const {
    return {runs_->scenario(run), runs_->options()};
}

}  // namespace whitewater::campaign
