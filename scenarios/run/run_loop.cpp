// Advances the world and the steps, and decides when a run is over.
#include "scenarios/run/run_loop.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "scenarios/run/calm_check.hpp"
#include "scenarios/run/setup/cluster_settings.hpp"
#include "scenarios/run/setup/guest_raft.hpp"
#include "scenarios/run/storm.hpp"
#include "scenarios/verdict/void_checks.hpp"

namespace whitewater::scenarios {

namespace {

// After the first violation of a property, the run continues this long to show the consequences.
constexpr Duration aftermath = seconds(10);
// Servers whose logs have diverged may reject each other's messages at full speed, and a network
// that duplicates them lets that grow without bound.
constexpr std::uint64_t events_of_aftermath = 500'000;

// The run looks for an interruption whenever the world's steps are a multiple of this.
constexpr std::uint64_t steps_between_looks = 1'024;

}  // namespace

RunLoop::RunLoop(const Scenario& scenario, const RunOptions& options,
                 std::function<bool()> will_violate)
    : fitted_(scenario, options.raft.guest),
      scenario_(fitted_.scenario()),
      options_(options),
      judge_(judge_for(options)),
      will_violate_(std::move(will_violate)),
      planted_(scenario.setup.mutation.value_or("")),
      collector_(options.trace == nullptr ? discarded_ : *options.trace),
      cluster_(settings()),
      steps_(scenario_, cluster_, options.seed) {
    steps_.administrator().avoid(fitted_.lacking());
    for (const FaultKind kind : options.inert) steps_.injector().make_inert(kind);
    steps_.injector().make_inert(options.inert_fault);
    steps_.make_lenient_before(options.lenient_before);
}

kv::ClusterSettings RunLoop::settings() {
    kv::ClusterSettings settings = cluster_settings(fitted_.first_setup(), options_.seed);
    settings.consensus = fitted_.with_timeouts(
        options_.raft.is_ours() ? options_.consensus : features_.watching(options_.consensus));
    options_.raft.configure(settings, scenario_.setup);
    judge_.configure_checkers(settings);
    if (scenario_.setup.raft.audit) settings.raft.audit_of_run = &audit_;
    settings.raft.is_recorded = options_.trace != nullptr;
    settings.observer = options_.observer;
    if (options_.application) settings.application = options_.application();
    settings.trace = options_.recording;
    if (settings.trace == nullptr && options_.trace != nullptr) settings.trace = &collector_;
    return settings;
}

bool RunLoop::begin() {
    has_begun_ = await_formation();
    limit_of_steps_ = cluster_.world().now() + scenario_.setup.limit;
    return has_begun_;
}

// Runs the steps until `is_enough` returns true, which it is also asked at the time `wake`. Returns
// false if the steps have ended before that, by a failure or a limit.
template <class Predicate>
bool RunLoop::run_steps(const Predicate& is_enough, Time wake) {
    while (!have_steps_ended_) {
        advance_steps();
        if (has_failed()) break;
        if (steps_.failure().has_value()) {
            report_failed_step(*steps_.failure());
            break;
        }
        if (is_enough()) return true;
        if (is_finished()) break;
        if (cluster_.world().now() >= limit_of_steps_) {
            report(Verdict::liveness, "limit.reached",
                   fmt::format("the steps did not finish within the limit of {} because {}: {}",
                               to_text(limit_of_steps_), steps_.what_is_running(),
                               describe(cluster_)));
            break;
        }
        advance(std::min({steps_.wakes_at(), wake, limit_of_steps_}), steps_.asleep_until());
    }
    have_steps_ended_ = true;
    return false;
}

bool RunLoop::perform(const Step& step) {
    fitted_.append(step);
    return run_steps([this] { return steps_.is_idle(); });
}

bool RunLoop::wait_until(const std::function<bool()>& is_met, Time end) {
    return run_steps([&] { return is_met() || cluster_.world().now() >= end; }, end);
}

RunResult RunLoop::finish() {
    if (has_begun_ && options_.until)
        run_until(*options_.until);
    else if (has_begun_)
        run_to_the_end();
    activity_.is_simulating = false;
    RunResult result = conclude();
    if (options_.trace != nullptr)
        cluster_.world().recorder().trim(options_.trace->schema, {"fault", "request", "check"});
    activity_.is_simulating = true;  // the servers still have to be destroyed
    return result;
}

// Waits until the servers have joined each other, if the adapter asks for that. No fault has
// happened yet, so they get as long as for a recovery. Returns false if the run has ended.
bool RunLoop::await_formation() {
    if (!options_.raft.declares(WW_FORMS_CLUSTER)) return true;
    const Time limit = RecoveryLimit(scenario_.setup, cluster_, Patience::generous).deadline();
    const Time end = std::min(limit, options_.until.value_or(limit));
    const NodeSet members = cluster_.configuration().members();
    while (!is_finished()) {
        const NodeSet missing = members - cluster_.seen().formed;
        if (missing.is_empty()) {
            steps_.count_time_from_now();
            formed_at_ = cluster_.world().now();
            return true;
        }
        if (cluster_.world().now() >= limit)
            report(Verdict::liveness, "limit.not_formed",
                   fmt::format("the cluster hadn't formed after {}, so no step began. The adapter "
                               "didn't call formed() on {}: {}",
                               to_text(limit), list_of(missing), describe(cluster_)));
        if (cluster_.world().now() >= end) break;
        advance(end);
    }
    return false;
}

void RunLoop::run_to_the_end() {
    run_steps([this] { return steps_.is_over(); });
    const bool is_intact =
        !cluster_.first_property() && !has_failed() && has_intact_majority(cluster_);
    if (!is_intact || scenario_.setup.liveness == LivenessScope::off) return;
    if (is_storm_) return;
    if (scenario_.setup.liveness == LivenessScope::calm) return check_calm();
    const std::vector<Finding> failed = failures();
    if (failed.empty() || failed.front().kind.is(Family::not_applicable)) return check_liveness();
    const Finding& failure = failed.front();
    const bool is_timeout =
        failure.verdict == Verdict::liveness || steps_.failures().has_missed_answer();
    if (is_timeout && judge_.suspects_known_stall(failure, cluster_.safety()))
        look_for_known_stall();
}

// The cluster goes on after a failed step or a violated property.
void RunLoop::run_until(Time end) {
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
    if (steps_.failure()) report_step(*steps_.failure());
}

// A step can start a server, which can fail at once.
void RunLoop::advance_steps() {
    if (is_aborted()) return;
    cluster_.note_failures([this] { steps_.advance(); });
    differences_.note(cluster_);
}

// Returns the bounds within which is_finished() stays false, and no callback is due.
sim::Horizon RunLoop::horizon(Time end) const {
    const sim::World& world = cluster_.world();
    if (end <= world.now() || options_.watch) return {};
    sim::Horizon horizon = limits_.horizon(world);
    horizon.time = end;
    const std::uint64_t next_look = (world.steps() / steps_between_looks + 1) * steps_between_looks;
    horizon.steps = std::min(horizon.steps, next_look);
    if (options_.abort) horizon.steps = std::min(horizon.steps, options_.abort->steps);
    if (const raft::Violation* broken = cluster_.first_property()) {
        horizon.time = std::min(end, broken->at + aftermath);
        horizon.events = std::min(horizon.events, broken->event + events_of_aftermath);
    } else if (scenario_.source.may_storm()) {
        horizon.events = std::min(horizon.events, fewest_events_of_storm);
    }
    return horizon;
}

// Executes the next event, or advances the time to `wake` if that comes first. It may go on with
// further events until `asleep_until`, because the caller wouldn't act on them.
void RunLoop::advance(Time wake, Time asleep_until) {
    sim::World& world = cluster_.world();
    if (world.next_event() <= wake)
        cluster_.step(horizon(std::min(wake, asleep_until)));
    else
        world.advance_to(activity_.now = wake);
    differences_.note(cluster_);
    if (!cluster_.departed().is_empty()) steps_.administrator().restart_members();
    activity_.steps = world.steps();
    activity_.event = world.recorder().last();
    if (options_.watch) options_.watch(cluster_);
    if (options_.report && world.steps() % 65'536 == 0) options_.report(world.now(), world.steps());
}

bool RunLoop::is_aborted() const {
    return options_.abort && cluster_.world().steps() >= options_.abort->steps;
}

// Returns true if a CHECK or the consensus of a server failed, so that the run can't go on.
bool RunLoop::has_failed() const {
    return cluster_.failed_check() || cluster_.failed_consensus() || is_aborted();
}

bool RunLoop::has_reached_limit() {
    if (!limits_.is_exceeded(cluster_.world())) [[likely]]
        return false;
    report(found_now(limits_.exceeded(cluster_.world())));
    return true;
}

// Returns true if a random scenario has become a storm, and reports that.
bool RunLoop::is_storm() {
    const std::uint64_t events = cluster_.world().recorder().last();
    if (events < fewest_events_of_storm) [[likely]]
        return false;
    if (!scenario_.source.may_storm()) return false;
    if (is_storm_) return true;
    const Time now = cluster_.world().now();
    const auto heartbeats = static_cast<std::uint64_t>(now.us / scenario_.setup.raft.heartbeat.us);
    const std::uint64_t operations = cluster_.operations().history().size();
    if (events < events_of_storm(scenario_.setup.machines(), heartbeats + operations)) return false;
    report(Verdict::undecided, ended_by_storm,
           fmt::format("the run was cut short, because it had {} events by {}, far more than its "
                       "heartbeats and its clients explain",
                       events, to_text(now)));
    is_storm_ = true;
    return true;
}

// Returns true if the run should stop early: a CHECK failed, the run reached a limit, a
// property was violated some time ago, the run is a storm, or somebody pressed Ctrl-C.
bool RunLoop::is_finished() {
    if (has_failed() || has_reached_limit()) return true;
    if (const raft::Violation* broken = cluster_.first_property()) {
        if (cluster_.world().now() >= broken->at + aftermath) return true;
        if (cluster_.world().recorder().last() >= broken->event + events_of_aftermath) return true;
    } else if (is_storm()) {
        return true;
    }
    return is_interrupted();
}

bool RunLoop::is_interrupted() {
    const bool is_due = cluster_.world().steps() % steps_between_looks == 0;
    if (!is_due || !options_.is_interrupted || !options_.is_interrupted()) return false;
    report(Verdict::interrupted, "interrupted.by_user",
           fmt::format("interrupted at {}", to_text(cluster_.world().now())));
    return true;
}

// Runs the liveness phase, and the checks that follow a recovery.

// Repairs all faults. Returns false if a server has failed at once.
bool RunLoop::begin_liveness_phase(const Setup& setup) {
    steps_.stop_everything();
    operations_of_steps_ = cluster_.operations().history().size();
    cluster_.note_failures(
        [&] { phase_.emplace(setup, cluster_, steps_.administrator(), judge_.patience()); });
    return phase_.has_value();
}

void RunLoop::check_liveness() {
    const Setup& setup = scenario_.setup;
    if (!begin_liveness_phase(setup)) return;
    std::unique_ptr<ServiceCheck> without_writes = check_open_write(cluster_, phase_->deadline());
    if (!await(*without_writes)) return;
    if (setup.liveness == LivenessScope::idle && !without_writes->failure) {
        without_writes = check_idle_recovery(*phase_, cluster_);
        if (!await(*without_writes)) return;
    }
    if (const auto stall = await_recovery([] { return false; })) report(*stall);
    if (!figures_.recovery || cluster_.first_property()) return;
    // Only a recovery shows that nothing but a later write was missing.
    if (without_writes->failure) return report(*without_writes->failure);
    if (judge_.traits.has_own_state && !passes(*read_back_keys(setup, cluster_, judge_.patience())))
        return;
    if (!passes(*check_each_member(setup, cluster_))) return;
    if (setup.liveness == LivenessScope::each_voter)
        passes(*check_each_voter(setup, cluster_, judge_.patience()));
    else if (setup.liveness > LivenessScope::off)
        passes(*check_lasting_fault(setup, cluster_, judge_.patience()));
}

void RunLoop::check_calm() {
    if (!failures().empty()) return;
    const auto outlasts_pause = [this] {
        const Time end = cluster_.world().now() + CalmCheck::pause;
        while (!is_finished()) {
            if (cluster_.world().now() >= end) return true;
            advance(end, end);
        }
        return false;
    };
    steps_.stop_everything();
    CalmCheck check(scenario_, steps_, cluster_);
    if (outlasts_pause() && check.check_rest() && outlasts_pause()) check.check_service();
    reports_.append_range(check.findings);
    reports_.append_range(check.exemptions);
}

// A step has timed out. The phase ends once that step has got what it waited for, because no
// stall can explain it then. After unfinished steps, any other failure of the phase may be
// unfair.
void RunLoop::look_for_known_stall() {
    Setup all_run = scenario_.setup;
    all_run.liveness = LivenessScope::all;
    if (!begin_liveness_phase(all_run)) return;
    const auto stall = await_recovery(
        [this] { return steps_.failure() && steps_.is_met_too_late(phase_->clients()); });
    if (stall && judge_.knows(*stall)) report(*stall);
}

// Runs the clients of the liveness phase until the cluster has recovered, the run ends, or
// `is_needless` returns true. If the deadline comes first, it returns what is missing.
std::optional<Finding> RunLoop::await_recovery(const std::function<bool()>& is_needless) {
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
    reports_.append_range(phase_->exemptions());
    if (has_failed() || !phase_->is_over()) return stall;
    figures_.recovery = phase_->recovery();
    recovered_ = cluster_.world().recorder().last();
    cluster_.check_converged();
    return std::nullopt;
}

// Advances the world until the check is over. Returns false if the run has ended before that.
bool RunLoop::await(ServiceCheck& check) {
    for (bool is_over = false; !is_finished();) {
        cluster_.note_failures([&] { is_over = check.advance(); });
        if (is_over || has_failed()) return !has_failed();
        advance(
            std::min(check.wakes_at(), cluster_.world().now() + scenario_.setup.raft.heartbeat));
        if (!has_failed()) cluster_.note_failures([this] { phase_->stop_removed_servers(); });
    }
    return false;
}

// Runs the check, and reports what it finds. If the judge excuses a finding, the check may resume.
// Returns true if it has reached its end without a failure that counts.
bool RunLoop::passes(ServiceCheck& check) {
    const std::size_t failures_before = failures().size();
    bool is_complete = await(check);
    while (check.failure) {
        report(*std::exchange(check.failure, std::nullopt));
        const bool is_excused = failures().size() == failures_before;
        is_complete = is_excused && check.resume() && await(check);
    }
    reports_.append_range(check.exemptions);
    return is_complete;
}

}  // namespace whitewater::scenarios
