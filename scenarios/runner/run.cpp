// The main loop of a run, and the decision on its verdict.
#include "scenarios/runner/run.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "raft/safety/known/follows.hpp"
#include "scenarios/bugs/planted.hpp"
#include "scenarios/runner/adapters/fitted_scenario.hpp"
#include "scenarios/runner/adapters/stacks.hpp"
#include "scenarios/runner/checks/liveness_phase.hpp"
#include "scenarios/runner/checks/run_limits.hpp"
#include "scenarios/runner/checks/service_check.hpp"
#include "scenarios/runner/checks/vacuity_check.hpp"
#include "scenarios/runner/checks/void_checks.hpp"
#include "scenarios/runner/cluster_settings.hpp"
#include "scenarios/runner/findings.hpp"
#include "scenarios/runner/guest_raft.hpp"
#include "scenarios/runner/judge/audit_order.hpp"
#include "scenarios/runner/judge/feature_watch.hpp"
#include "scenarios/runner/judge/figures.hpp"
#include "scenarios/runner/judge/forgetful_starts.hpp"
#include "scenarios/runner/judge/history.hpp"
#include "scenarios/runner/judge/known.hpp"
#include "scenarios/runner/judge/state_differences.hpp"
#include "scenarios/runner/step_runner.hpp"
#include "sim/base/activity.hpp"

namespace whitewater::scenarios {

namespace {

// After the first violation of a property, the run continues this long to show the consequences.
constexpr Duration aftermath = seconds(10);
// Servers whose logs have diverged may reject each other's messages at full speed, and a network
// that duplicates them lets that grow without bound.
constexpr std::uint64_t events_of_aftermath = 500'000;

// The state of one run.
class Run {
  public:
    Run(const Scenario& scenario, const RunOptions& options)
        : fitted_(scenario, options.guest),
          scenario_(fitted_.scenario()),
          options_(options),
          planted_(scenario.setup.mutation.value_or("")),
          collector_(options.trace == nullptr ? discarded_ : *options.trace),
          cluster_(settings(scenario_, options, collector_, features_)),
          steps_(scenario_, cluster_, options.seed) {
        steps_.administrator().avoid(fitted_.lacking());
        for (const FaultKind kind : options.inert) steps_.make_inert(kind);
    }

    RunResult run() {
        if (options_.until)
            run_until(*options_.until);
        else
            run_to_the_end();
        activity_.is_simulating = false;
        judge();
        if (options_.trace != nullptr)
            cluster_.world().recorder().trim(options_.trace->schema, {"fault", "request", "check"});
        activity_.is_simulating = true;  // the servers still have to be destroyed
        return std::move(result_);
    }

  private:
    static kv::ClusterSettings settings(const Scenario& scenario, const RunOptions& options,
                                        sim::Collector& collector, FeatureWatch& features) {
        kv::ClusterSettings settings = cluster_settings(scenario.setup, options.seed);
        settings.consensus =
            options.raft.empty() ? options.consensus : features.watching(options.consensus);
        settings.can_replace = options.raft.empty();
        settings.known = options.known;
        if (options.guest != nullptr) settings.quorums = options.guest->quorums();
        settings.fail_on = options.lightest_failure();
        if (settings.fail_on != raft::Gravity::advice) settings.raft.audit = raft::Switch::off;
        settings.raft.is_recorded = options.trace != nullptr;
        settings.trace = options.recording;
        if (settings.trace == nullptr && options.trace != nullptr) settings.trace = &collector;
        return settings;
    }

    void run_to_the_end() {
        run_steps();
        const bool is_intact =
            !cluster_.first_property() && !has_failed() && has_intact_majority(cluster_);
        if (!is_intact || scenario_.setup.liveness == LivenessScope::off) return;
        if (result_.findings.empty()) return check_liveness(scenario_.setup);
        const Finding& failure = result_.findings.front();
        const bool is_timeout = failure.verdict == Verdict::liveness || steps_.has_missed_answer();
        if (!is_timeout || !may_be_known_stall(failure, options_.known, cluster_.safety())) return;
        Setup all_run = scenario_.setup;
        all_run.liveness = LivenessScope::all;
        check_liveness(all_run);
        keep_only_known_stall(result_, options_.known);
    }

    // The cluster goes on after a failed step or a violated property.
    void run_until(Time end) {
        while (!has_failed() && !has_reached_limit() && !is_interrupted()) {
            advance_steps();
            if (has_failed()) return;
            const Time wake = steps_.failure() ? Time::never() : steps_.wakes_at();
            if (std::min(wake, cluster_.world().next_event()) > end) {
                cluster_.world().advance_to(end);
                break;
            }
            advance(wake);
        }
        if (steps_.failure()) add_of_step(*steps_.failure());
    }

    void run_steps() {
        const Time limit = Time{} + scenario_.setup.limit;
        while (true) {
            advance_steps();
            if (has_failed()) return;
            if (steps_.failure().has_value()) return add_of_step(*steps_.failure());
            if (steps_.is_over() || is_finished()) return;
            if (cluster_.world().now() >= limit) return add_limit_exceeded(limit);
            advance(std::min(steps_.wakes_at(), limit));
        }
    }

    // A step can start a server, which can fail at once.
    void advance_steps() {
        if (is_aborted()) return;
        cluster_.note_failures([this] { steps_.advance(); });
        differences_.note(cluster_);
    }

    // After the steps, the cluster must recover. After a timeout, the phase ends once the step has
    // got what it waited for, because no stall can explain it then.
    void check_liveness(const Setup& setup) {
        steps_.stop_everything();
        const Patience patience = fails_on_advice() ? Patience::usual : Patience::generous;
        std::optional<LivenessPhase> phase;
        cluster_.note_failures([&] {
            phase.emplace(setup, cluster_, steps_.administrator(), options_.seed, patience);
        });
        if (!phase) return;
        await_recovery(*phase);
        result_.exemptions = phase->exemptions();
        if (!result_.figures.recovery || cluster_.first_property()) return;
        if (const auto check = service_check(setup, cluster_, patience))
            await_service(*check, *phase);
    }

    bool fails_on_advice() const { return options_.lightest_failure() == raft::Gravity::advice; }

    void await_service(ServiceCheck& check, LivenessPhase& phase) {
        for (bool is_over = false; !is_over && !is_finished();) {
            cluster_.note_failures([&] {
                phase.stop_removed_servers();
                is_over = check.advance();
            });
            const Time soon = cluster_.world().now() + scenario_.setup.raft.heartbeat;
            if (!is_over && !has_failed()) advance(std::min(check.wakes_at(), soon));
        }
        for (const Exemption& each : check.exemptions) result_.exemptions.push_back(each);
        if (!check.failure) return;
        const bool fails = fails_on_advice() || check.failure->gravity != raft::Gravity::advice;
        (fails ? result_.findings : result_.advice).push_back(*check.failure);
    }

    void await_recovery(LivenessPhase& phase) {
        const bool has_timed_out = steps_.failure() && !result_.findings.empty();
        while (!has_failed() && !phase.is_over()) {
            if (is_finished()) return;
            if (has_timed_out && steps_.is_met_too_late(phase.clients())) return;
            if (cluster_.world().now() >= phase.deadline()) {
                if (!phase.is_excused()) result_.findings.push_back(phase.failure());
                return;
            }
            advance(phase.deadline());
            if (!has_failed()) cluster_.note_failures([&phase] { phase.tend(); });
        }
        if (has_failed()) return;
        result_.figures.recovery = phase.recovery();
        cluster_.check_converged();
    }

    // Executes the next event, or advances the time to `wake` if that comes first.
    void advance(Time wake) {
        sim::World& world = cluster_.world();
        limits_.note_time(world);
        const Time next = world.next_event();
        activity_.now = std::min(next, wake);
        if (next <= wake)
            cluster_.step();
        else
            world.advance_to(wake);
        differences_.note(cluster_);
        if (!cluster_.departed().is_empty()) steps_.administrator().restart_members();
        activity_.steps = world.steps();
        activity_.event = world.recorder().last();
        if (options_.watch) options_.watch(cluster_);
        if (options_.report && world.steps() % 65'536 == 0)
            options_.report(world.now(), world.steps());
    }

    bool is_aborted() const {
        return options_.abort && cluster_.world().steps() >= options_.abort->steps;
    }

    // Returns true if a CHECK or the consensus of a server failed, so that the run can't go on.
    bool has_failed() const {
        return cluster_.failed_check() || cluster_.failed_consensus() || is_aborted();
    }

    bool has_reached_limit() {
        if (!limits_.is_exceeded(cluster_.world())) [[likely]]
            return false;
        const RunLimits::Exceeded limit = limits_.exceeded(cluster_.world());
        add(Verdict::undecided, limit.id, limit.sentence);
        return true;
    }

    // Returns true if the run should stop early: a CHECK failed, the run reached a limit, a
    // property was violated some time ago, or somebody pressed Ctrl-C.
    bool is_finished() {
        if (has_failed() || has_reached_limit()) return true;
        if (const raft::Violation* broken = cluster_.first_property()) {
            if (cluster_.world().now() >= broken->at + aftermath) return true;
            if (cluster_.world().recorder().last() >= broken->event + events_of_aftermath)
                return true;
        }
        return is_interrupted();
    }

    bool is_interrupted() {
        const bool is_due = cluster_.world().steps() % 1'024 == 0;
        if (!is_due || !options_.is_interrupted || !options_.is_interrupted()) return false;
        add(Verdict::interrupted, "interrupted.by_user",
            fmt::format("interrupted at {}", to_text(cluster_.world().now())));
        return true;
    }

    void add_limit_exceeded(Time limit) {
        add(Verdict::liveness, "limit.reached",
            fmt::format("the steps did not finish within the limit of {} because {}: {}",
                        to_text(limit), steps_.what_is_running(), describe(cluster_)));
    }

    void add(Verdict verdict, std::string id, std::string sentence) {
        add(make_finding(verdict, std::move(id), std::move(sentence)));
    }

    void add(Finding finding) {
        result_.findings.push_back(found_now(std::move(finding), cluster_.world()));
    }

    void add_of_step(const Finding& finding) {
        if (!fitted_.excuses(finding, steps_.administrator(), cluster_))
            result_.findings.push_back(finding);
    }

    bool has_waited_in_vain() const {
        if (result_.findings.empty() || has_failed()) return false;
        return steps_.has_missed_answer() ||
               std::any_of(result_.findings.begin(), result_.findings.end(),
                           [](const Finding& each) { return each.verdict == Verdict::liveness; });
    }

    void judge() {
        const raft::SafetyChecker& safety = cluster_.safety();
        add_violations(safety.findings(), result_);
        differences_.add_to(result_.findings);
        if (is_aborted())  // a broken property came first, but a death is graver than a broken rule
            result_.findings.insert(
                cluster_.first_property() ? result_.findings.end() : result_.findings.begin(),
                options_.abort->finding);
        if (has_waited_in_vain()) result_.stacks = stacks_of(cluster_);
        judge_failed_check();
        judge_history();
        const VacuityCheck vacuity(steps_.faults(), steps_.chaos_runs(), steps_.empty_steps());
        if (result_.findings.empty() && !options_.until) {
            if (!scenario_.setup.is_lenient)
                for (const Finding& each : vacuity.vacuous()) add_of_step(each);
            if (cluster_.world().steps() == 0)
                add(Verdict::vacuous, "vacuity_check.nothing_happened",
                    "the run ended before anything happened");
        }
        if (!scenario_.setup.is_lenient) result_.warnings = vacuity.warnings();
        judge_unobserved_violations();
        rank(result_.findings);
        if (!result_.findings.empty()) result_.verdict = result_.findings.front().verdict;
        collect_exemptions();
        note_forgetful_starts(cluster_.world(), result_);
        add_figures(scenario_, cluster_, steps_.conditions(), result_.figures);
        result_.figures.records = cluster_.world().recorder().last();
        result_.figures.asked = features_.asked();
        result_.figures.worked = features_.worked();
        result_.seed = options_.seed;
        result_.raft = options_.raft;
        result_.fingerprint = cluster_.world().recorder().fingerprint();
        ignore_known_and_consequences(
            result_, options_.known, safety.findings(),
            [&safety](raft::Symptom symptom) { return safety.known_cause_of(symptom); });
    }

    // A failed CHECK in raft/ is a bug in the Raft under test. Elsewhere it is a bug in Whitewater,
    // unless Raft has already violated a property that the other code relies on.
    void judge_failed_check() {
        const auto add_with_time = [this](Finding finding) {
            finding.sentence.insert(0, fmt::format("at {}: ", to_text(cluster_.world().now())));
            add(std::move(finding));
        };
        if (const auto& broken = cluster_.failed_consensus()) add_with_time(finding_of(*broken));
        const std::optional<CheckFailure>& failure = cluster_.failed_check();
        if (!failure.has_value()) return;
        const bool is_raft_bug = failure->file().starts_with("raft/") ||
                                 cluster_.first_property() != nullptr ||
                                 divergence_in(cluster_.safety().findings().excused()) != nullptr;
        add_with_time(
            finding_of(*failure, is_raft_bug ? Verdict::safety : Verdict::internal_error));
    }

    void judge_history() {
        JudgedHistory judged = scenarios::judge_history(cluster_.operations(), options_.budget);
        result_.figures.linearizability = std::move(judged.path);
        if (!judged.finding) return;
        if (judged.finding->verdict == Verdict::undecided) return add(std::move(*judged.finding));
        result_.findings.push_back(std::move(*judged.finding));
    }

    // Reports that the store broke real-time order without any client noticing. If the run has
    // another finding, this one would add nothing.
    void judge_unobserved_violations() {
        const std::string sentence = unobserved_violations(cluster_.operations());
        if (sentence.empty() || !result_.findings.empty()) return;
        if (!options_.strict)
            return result_.warnings.push_back(
                "the store broke real-time order, but no client noticed: " + sentence);
        add(Verdict::safety, "unobserved_violation.real_time_order", sentence);
        result_.findings.back().gravity = raft::Gravity::hazard;
    }

    void collect_exemptions() {
        std::vector<Exemption>& list = result_.exemptions;
        if (scenario_.setup.liveness == LivenessScope::off)
            list.push_back({"not_checked.recovery", "recovery", "the scenario has `liveness off`"});
        if (scenario_.setup.raft.audit && !fails_on_advice())
            list.push_back({"not_checked.audit", "the audit", "it gives only advice"});
        if (const auto& step = steps_.first_skipped())
            list.push_back({"step.skipped",
                            fmt::format("steps that failed, first in line {}", step->where.line),
                            "the scenario has `lenient on`"});
        fitted_.exempt(steps_.administrator(), list);
        exempt_void(cluster_, list);
        result_.void_reason = void_reason(cluster_);
        result_.skipped = cluster_.safety().skipped();
        exempt_skipped(result_.skipped, list);
    }

    FittedScenario fitted_;
    const Scenario& scenario_;
    const RunOptions& options_;
    Activity& activity_ = activity();
    bugs::Planted planted_;  // before the cluster, whose servers have the bug from the start
    sim::Trace discarded_;
    sim::Collector collector_;
    FeatureWatch features_;
    kv::Cluster cluster_;
    StepRunner steps_;
    StateDifferences differences_;
    RunResult result_;
    RunLimits limits_{options_.max_events};
};

}  // namespace

RunResult run_to_first_stop(const Scenario& scenario, const RunOptions& options) {
    if (options.trace != nullptr) {
        options.trace->schema = kv::trace_schema();
        options.trace->raft = options.raft;
        options.trace->raft_flags = options.raft_flags;
        options.trace->known = {options.known.begin(), options.known.end()};
        options.trace->fail_on = options.fail_on ? name_of(*options.fail_on) : "";
        options.trace->seed = options.seed;
        options.trace->scenario_file = scenario.source.file;
        options.trace->scenario = print(scenario);
    }
    activity() = {.seed = options.seed, .is_simulating = true};
    RunResult result = Run(scenario, options).run();
    activity().is_simulating = false;
    if (options.trace != nullptr) {
        options.trace->fingerprint = result.fingerprint;
        set_findings(*options.trace, result.findings);
    }
    return result;
}

}  // namespace whitewater::scenarios
