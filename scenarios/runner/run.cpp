// The main loop of a run, which hands all that its observers find to the judge.
#include "scenarios/runner/run.hpp"

#include <fmt/format.h>

#include <algorithm>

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
#include "scenarios/runner/judge/judge.hpp"
#include "scenarios/runner/observers/checked_files.hpp"
#include "scenarios/runner/observers/failed_checks.hpp"
#include "scenarios/runner/observers/feature_watch.hpp"
#include "scenarios/runner/observers/figures.hpp"
#include "scenarios/runner/observers/forgetful_starts.hpp"
#include "scenarios/runner/observers/history.hpp"
#include "scenarios/runner/observers/own_files.hpp"
#include "scenarios/runner/observers/state_differences.hpp"
#include "scenarios/runner/observers/trace_header.hpp"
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
          judge_(judge_for(options)),
          planted_(scenario.setup.mutation.value_or("")),
          collector_(options.trace == nullptr ? discarded_ : *options.trace),
          cluster_(settings()),
          steps_(scenario_, cluster_, options.seed) {
        steps_.administrator().avoid(fitted_.lacking());
        for (const FaultKind kind : options.inert) steps_.make_inert(kind);
    }

    RunResult run() {
        const bool has_formed = await_formation();
        if (has_formed && options_.until)
            run_until(*options_.until);
        else if (has_formed)
            run_to_the_end();
        activity_.is_simulating = false;
        conclude();
        if (options_.trace != nullptr)
            cluster_.world().recorder().trim(options_.trace->schema, {"fault", "request", "check"});
        activity_.is_simulating = true;  // the servers still have to be destroyed
        return std::move(result_);
    }

  private:
    kv::ClusterSettings settings() {
        kv::ClusterSettings settings = cluster_settings(fitted_.first_setup(), options_.seed);
        settings.consensus = fitted_.with_timeouts(
            is_ours() ? options_.consensus : features_.watching(options_.consensus));
        settings.can_replace = is_ours();
        if (options_.guest != nullptr) {
            settings.quorums = options_.guest->quorums();
            settings.world.checked_files = options_.guest->rotting_files(scenario_.setup);
            settings.raft.mixes_versions = options_.guest->is_mixed();
            settings.raft.runs_old_version = settings.raft.mixes_versions;
        }
        judge_.configure_checkers(settings);
        settings.raft.is_recorded = options_.trace != nullptr;
        settings.trace = options_.recording;
        if (settings.trace == nullptr && options_.trace != nullptr) settings.trace = &collector_;
        return settings;
    }

    bool is_ours() const { return options_.raft.empty(); }

    // Waits until the servers have joined each other, if the adapter asks for that. No fault has
    // happened yet, so they get as long as for a recovery. Returns false if the run has ended.
    bool await_formation() {
        if (options_.guest == nullptr || !options_.guest->adapter().supports(WW_FORMS_CLUSTER))
            return true;
        const Time limit = RecoveryLimit(scenario_.setup, cluster_, Patience::generous).deadline();
        const Time end = std::min(limit, options_.until.value_or(limit));
        const NodeSet members = cluster_.configuration().members();
        while (!is_finished()) {
            const NodeSet missing = members - cluster_.formed();
            if (missing.is_empty()) {
                steps_.count_time_from_now();
                formed_at_ = cluster_.world().now();
                return true;
            }
            if (cluster_.world().now() >= limit)
                add(Verdict::liveness, "limit.not_formed",
                    fmt::format("the cluster hadn't formed after {}, so no step began. The adapter "
                                "didn't call formed() on {}: {}",
                                to_text(limit), list_of(missing), describe(cluster_)));
            if (cluster_.world().now() >= end) break;
            advance(end);
        }
        return false;
    }

    void run_to_the_end() {
        run_steps();
        const bool is_intact =
            !cluster_.first_property() && !has_failed() && has_intact_majority(cluster_);
        if (!is_intact || scenario_.setup.liveness == LivenessScope::off) return;
        if (result_.findings.empty() || is_inconclusive(result_)) return check_liveness();
        const Finding& failure = result_.findings.front();
        const bool is_timeout = failure.verdict == Verdict::liveness || steps_.has_missed_answer();
        if (is_timeout && judge_.suspects_known_stall(failure, cluster_.safety()))
            look_for_known_stall();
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
        const Time limit = cluster_.world().now() + scenario_.setup.limit;
        while (true) {
            advance_steps();
            if (has_failed()) return;
            if (steps_.failure().has_value()) return add_failed_step(*steps_.failure());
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

    // Repairs all faults. Returns false if a server has failed at once.
    bool begin_liveness_phase(const Setup& setup) {
        steps_.stop_everything();
        cluster_.note_failures([&] {
            phase_.emplace(setup, cluster_, steps_.administrator(), options_.seed,
                           judge_.patience(), LivenessPhase::Clients::wait);
        });
        return phase_.has_value();
    }

    // Our own Raft gets the checks of the open write and of each member only with `each-voter`,
    // because they would change the fingerprint of every run that users have recorded.
    void check_liveness() {
        const Setup& setup = scenario_.setup;
        if (!begin_liveness_phase(setup)) return;
        const bool is_thorough = !is_ours() || setup.liveness == LivenessScope::each_voter;
        const auto open_write = check_open_write(cluster_, phase_->deadline());
        if (is_thorough && !await(*open_write)) return;
        if (const auto stall = await_recovery([] { return false; })) judge_.admit(*stall, result_);
        if (!result_.figures.recovery || cluster_.first_property()) return;
        // Only a recovery shows that nothing but a later write was missing.
        if (open_write->failure) return judge_.admit(*open_write->failure, result_);
        if (judge_.traits.has_own_state && !passes(*read_back_keys(setup, cluster_))) return;
        if (is_thorough && !passes(*check_each_member(setup, cluster_))) return;
        if (const auto check = service_check(setup, cluster_, judge_.patience())) passes(*check);
    }

    // A step has timed out. The phase ends once that step has got what it waited for, because no
    // stall can explain it then. After unfinished steps, any other failure of the phase may be
    // unfair.
    void look_for_known_stall() {
        Setup all_run = scenario_.setup;
        all_run.liveness = LivenessScope::all;
        if (!begin_liveness_phase(all_run)) return;
        const auto stall = await_recovery(
            [this] { return steps_.failure() && steps_.is_met_too_late(phase_->clients()); });
        if (stall && judge_.knows(*stall)) judge_.admit(*stall, result_);
    }

    // Returns what is missing at the deadline.
    std::optional<Finding> await_recovery(const std::function<bool()>& is_needless) {
        cluster_.note_failures([this] { phase_->start_clients(); });
        std::optional<Finding> stall;
        while (!has_failed() && !phase_->is_over() && !is_finished() && !is_needless()) {
            if (cluster_.world().now() >= phase_->deadline()) {
                stall = phase_->failure();
                break;
            }
            advance(phase_->deadline());
            if (!has_failed()) cluster_.note_failures([this] { phase_->tend(); });
        }
        for (Exemption& each : phase_->exemptions()) result_.exemptions.push_back(std::move(each));
        if (has_failed() || !phase_->is_over()) return stall;
        result_.figures.recovery = phase_->recovery();
        recovered_ = cluster_.world().recorder().last();
        cluster_.check_converged();
        return std::nullopt;
    }

    // Returns false if the run has ended before the check.
    bool await(ServiceCheck& check) {
        for (bool is_over = false; !is_finished();) {
            cluster_.note_failures([&] { is_over = check.advance(); });
            if (is_over || has_failed()) return !has_failed();
            advance(std::min(check.wakes_at(),
                             cluster_.world().now() + scenario_.setup.raft.heartbeat));
            if (!has_failed()) cluster_.note_failures([this] { phase_->stop_removed_servers(); });
        }
        return false;
    }

    bool passes(ServiceCheck& check) {
        const std::size_t before = result_.findings.size();
        bool is_complete = await(check);
        while (check.failure) {
            judge_.admit(*std::exchange(check.failure, std::nullopt), result_);
            is_complete = result_.findings.size() == before && check.resume() && await(check);
        }
        for (const Exemption& each : check.exemptions) result_.exemptions.push_back(each);
        return is_complete;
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
        judge_.admit(found_now(std::move(finding), cluster_.world()), result_);
    }

    void add_failed_step(const Finding& finding) {
        const bool has_waited = finding.verdict == Verdict::liveness || steps_.has_missed_answer();
        add_of_step(finding, has_waited ? facts_of_stall(cluster_) : raft::Facts{});
    }

    void add_of_step(Finding finding, raft::Facts facts = {}) {
        if (finding.at == formed_at_ && steps_.has_failed_on_election())
            facts.add(raft::FindingFact::elected_while_forming);
        if (!features_.has_seen_stall() && fitted_.relies_on_undeclared_stall())
            facts.add(raft::FindingFact::never_stalled);
        finding.facts.add(facts | fitted_.differences(steps_.administrator(), cluster_));
        judge_.admit(std::move(finding), result_);
    }

    bool has_waited_in_vain() const {
        if (result_.findings.empty() || has_failed()) return false;
        return steps_.has_missed_answer() ||
               std::any_of(result_.findings.begin(), result_.findings.end(),
                           [](const Finding& each) { return each.verdict == Verdict::liveness; });
    }

    void conclude() {
        const raft::SafetyChecker& safety = cluster_.safety();
        add_violations(safety.findings(), result_);
        differences_.add_to(result_.findings);
        if (is_aborted())  // a broken property came first, but a death is graver than a broken rule
            result_.findings.insert(
                cluster_.first_property() ? result_.findings.end() : result_.findings.begin(),
                options_.abort->finding);
        if (has_waited_in_vain()) result_.stacks = stacks_of(cluster_);
        for (Finding& finding : failed_checks(cluster_)) add(std::move(finding));
        add_history();
        for (const Finding& each : steps_.missed_qualities())
            add_of_step(each, raft::FindingFact::quality);
        if (result_.findings.empty() && !safety.findings().has({raft::Evidence::members}))
            add_of_step(make_finding(Verdict::expectation, "members.unknown",
                                     "no votes or copies were counted after the first change"));
        check_vacuity();
        if (auto finding = unobserved_violation(cluster_.operations(), result_.findings))
            add(std::move(*finding));
        collect_exemptions();
        note_forgetful_starts(cluster_.world(), result_);
        judge_own_files(cluster_, judge_, result_);
        add_figures(scenario_, cluster_, steps_.conditions(), result_.figures);
        result_.figures.records = cluster_.world().recorder().last();
        result_.figures.asked = features_.asked();
        result_.figures.worked = features_.worked();
        result_.figures.worked.merge(matched_checked_fields(options_.guest, cluster_));
        result_.seed = options_.seed;
        result_.raft = options_.raft;
        result_.fingerprint = cluster_.world().recorder().fingerprint();
        judge_.conclude(result_, safety.findings(), [&safety](raft::Symptom symptom) {
            return safety.known_cause_of(symptom);
        });
        // No mistake with timers excuses a broken promise, so only a stall gets a hint.
        if (!result_.findings.empty() && !is_ours() && result_.verdict >= Verdict::liveness)
            result_.findings.front().hint = timer_hint(features_.timers(), cluster_);
    }

    void check_vacuity() {
        // After a stall that doesn't count, requests are still open through no fault of the
        // scenario.
        const bool has_stalled = phase_ && !result_.figures.recovery;
        const bool is_complete = result_.findings.empty() && !options_.until && !has_stalled;
        if (!scenario_.setup.is_lenient) {
            const VacuityCheck vacuity(
                steps_.faults(), steps_.chaos_runs(), steps_.empty_steps(),
                {.has_adapter = options_.guest != nullptr, .fails = options_.fail_idle});
            add_warnings(vacuity.warnings());
            if (is_complete) {
                add_warnings(vacuity.idle_faults());
                for (const Finding& finding : vacuity.vacuous()) add_of_step(finding);
            }
        }
        add_warnings(fitted_.warnings());
        if (is_complete && cluster_.world().steps() == 0)
            add(Verdict::vacuous, "vacuity_check.nothing_happened",
                "the run ended before anything happened");
    }

    void add_warnings(const std::vector<std::string>& warnings) {
        result_.warnings.insert(result_.warnings.end(), warnings.begin(), warnings.end());
    }

    void add_history() {
        JudgedHistory judged = check_history(cluster_.operations(), options_.budget);
        result_.figures.linearizability = std::move(judged.path);
        if (!judged.finding) return;
        if (judged.finding->verdict == Verdict::undecided) return add(std::move(*judged.finding));
        if (recovered_ != 0 && judged.finding->event > recovered_)
            mark_as_after_recovery(*judged.finding);
        judge_.admit(std::move(*judged.finding), result_);
    }

    void collect_exemptions() {
        std::vector<Exemption>& list = result_.exemptions;
        if (scenario_.setup.liveness == LivenessScope::off)
            list.push_back({"not_checked.recovery", "recovery", "the scenario has `liveness off`"});
        if (scenario_.setup.raft.audit && !judge_.fails_on_advice())
            list.push_back({"not_checked.audit", "the audit", "it gives only advice"});
        if (const auto& step = steps_.first_skipped())
            add_of_step(*step, raft::FindingFact::lenient);
        fitted_.exempt(steps_.administrator(), list);
        exempt_void(cluster_, list);
        exempt_lost_writes(cluster_.operations(), list);
        result_.void_reason = void_reason(cluster_);
        result_.skipped = cluster_.safety().skipped();
        exempt_skipped(result_.skipped, list);
    }

    FittedScenario fitted_;
    const Scenario& scenario_;
    const RunOptions& options_;
    Judge judge_;
    Activity& activity_ = activity();
    bugs::Planted planted_;  // before the cluster, whose servers have the bug from the start
    sim::Trace discarded_;
    sim::Collector collector_;
    FeatureWatch features_{options_.guest};
    kv::Cluster cluster_;
    StepRunner steps_;
    std::optional<LivenessPhase> phase_;
    sim::Seq recovered_ = 0;         // the last event of the recovery; 0: there was none
    std::optional<Time> formed_at_;  // when the steps began, if the cluster had to form first
    StateDifferences differences_;
    RunResult result_;
    RunLimits limits_{options_.max_events};
};

}  // namespace

RunResult run_to_first_stop(const Scenario& scenario, const RunOptions& options) {
    if (options.guest != nullptr && &options.guest->as_in(scenario) != options.guest) {
        RunOptions mixed = options;
        mixed.guest = &options.guest->as_in(scenario);
        return run_to_first_stop(scenario, mixed);
    }
    if (options.trace != nullptr) write_header(scenario, options, *options.trace);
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
