// Moves the cursor: decides when the next step can run, and checks the active watches.
#include "scenarios/run/steps/step_runner.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "scenarios/run/conditions/what_it_saw.hpp"
#include "scenarios/run/liveness/recovery_clients.hpp"
#include "scenarios/run/setup/cluster_settings.hpp"

namespace whitewater::scenarios {

namespace {

kv::StepKind kind_of(const Action& action) {
    constexpr auto first = static_cast<std::size_t>(kv::StepKind::wait);
    static_assert(kv::StepKind{first + std::variant_size_v<Action> - 1} == kv::StepKind::repeat);
    return static_cast<kv::StepKind>(first + action.index());
}

sim::DetailList details_of(const Action& action) {
    sim::DetailList details;
    std::optional<Duration> lasting = std::visit(
        [](const auto& one) -> std::optional<Duration> {
            if constexpr (requires { one.lasting; }) return one.lasting;
            return std::nullopt;
        },
        action);
    if (const auto* await = std::get_if<Await>(&action)) {
        lasting = await->within;
        if (std::holds_alternative<LoadDone>(await->condition.test))
            details.add(kv::TraceDetail::for_load, true);
    }
    if (const auto* load = std::get_if<Load>(&action))
        for (const Range<NodeId>& clients : load->clients)
            for (std::uint32_t id = clients.min.value; id <= clients.max.value; ++id)
                details.add(sim::DetailKey::nodes, id);
    if (lasting) details.add(kv::TraceDetail::lasting_us, lasting->us);
    return details;
}

// Returns the result of the operation that `await` is about, or null if there is none yet.
const kv::OperationResult* result_for(const Await& await, const NamedValues& values) {
    const auto* test = std::get_if<HasOutcome>(&await.condition.test);
    if (test == nullptr) return nullptr;
    const auto named = values.operations.find(test->operation);
    if (named == values.operations.end() || !named->second.result.has_value()) return nullptr;
    return &*named->second.result;
}

void lift_faults_of(NodeSet servers, sim::World& world, sim::Seq cause) {
    world.set_cause(cause);
    world.inject(sim::Heal{servers});
    for (const MachineFault& repair : {MachineFault(DiskMends{}), MachineFault(ApplyMends{}),
                                       MachineFault(ClockMends{}), MachineFault(Resume{})})
        world.inject(sim::OnMachines{servers, repair});
    world.set_cause(0);
}

}  // namespace

StepRunner::StepRunner(const Scenario& scenario, kv::Cluster& cluster, std::uint64_t seed)
    : scenario_(scenario),
      sequence_(scenario.steps),
      cluster_(cluster),
      seed_(seed),
      selection_(cluster),
      active_faults_(cluster),
      injector_(cluster, selection_),
      messages_(scenario, cluster) {}

Key StepRunner::key_of(const Step& step) const {
    return Key(seed()).with("step").with(step.cause).with(step.ordinal);
}

Conditions StepRunner::conditions() const {
    return {cluster_, selection_, named_, loads_, messages_, injector_, chaos_runs_};
}

void StepRunner::wake_up() {
    if (failure().has_value()) return;
    for (run_due_steps(); failure() && failures_.skip(); run_due_steps()) cursor_ = {};
}

void StepRunner::run_due_steps() {
    check_watches();
    while (!failure().has_value() && can_continue()) {
        // The event that has ended the wait causes the next step.
        if (cursor_.waits_for<Awaiting>() || cursor_.waits_for<Answer>() ||
            cursor_.waits_for<Electing>())
            next_cause_ = cluster_.world().recorder().last();
        cursor_ = {};
        while (const auto round = sequence_.start_round()) {
            announce(round->text, round->line, nullptr);
            cluster_.world().set_cause(0);
        }
        if (sequence_.is_over()) break;
        const Step& step = *sequence_.next();
        // An `at` starts only when its time has come. So a step that is added with an `at` changes
        // no event before that time.
        const auto* at = std::get_if<At>(&step.action);
        if (at != nullptr && named_.time_of(*at) > cluster_.world().now()) {
            cursor_ = {Until{}, &step, named_.time_of(*at)};
            next_cause_ = last_step_event_;
            break;
        }
        sequence_.take();
        announce(step.text, step.at.line, &step.action);
        execute(step);
        cluster_.world().set_cause(0);
        check_watches();
    }
    checked_changes_ = cluster_.seen().changes;
    fall_asleep();
}

// Most events of a run fall into a `wait` or an `await load done`, and concern no step.
void StepRunner::fall_asleep() {
    asleep_until_ = {};
    awaited_load_ = nullptr;
    if (!watches_.empty()) return;
    if (cursor_.waits_for<Until>()) asleep_until_ = cursor_.deadline;
    const auto* awaiting = cursor_.waits_for<Awaiting>();
    if (awaiting == nullptr || !std::holds_alternative<LoadDone>(awaiting->await->condition.test))
        return;
    for (const auto& load : loads_)
        if (!load->is_over()) awaited_load_ = load.get();
    if (awaited_load_ != nullptr) asleep_until_ = cursor_.deadline;
}

void StepRunner::announce(const std::string& text, int line, const Action* action) {
    cluster_.world().set_cause(next_cause_);
    last_step_event_ = action == nullptr
                           ? cluster_.emitter().emit_step(text, line, kv::StepKind::round)
                           : cluster_.emitter().emit_step(text, line, kind_of(*action),
                                                          details_of(*action).view());
    next_cause_ = last_step_event_;
    cluster_.world().set_cause(last_step_event_);
}

bool StepRunner::can_continue() {
    if (cursor_.waits_for<Nothing>()) return true;
    if (cursor_.waits_for<Until>()) return cluster_.world().now() >= cursor_.deadline;
    if (const auto* awaiting = cursor_.waits_for<Awaiting>()) return is_met(*awaiting);
    if (const auto* answer = cursor_.waits_for<Answer>()) return is_answered(*answer);
    if (const auto* electing = cursor_.waits_for<Electing>()) return is_elected(*electing);
    if (const auto* lagging = cursor_.waits_for<Lagging>()) return has_caught_up(*lagging);
    if (cursor_.waits_for<Forcing>()) return is_forced();
    return has_stopped(std::get<Stopping>(cursor_.goal));
}

bool StepRunner::is_met(const Awaiting& awaiting) {
    const Await& await = *awaiting.await;
    const Step& step = *cursor_.step;
    if (const auto* test = std::get_if<HasLeader>(&await.condition.test)) {
        const std::optional<NodeId> leader = conditions().leader_found(*test, awaiting.key);
        if (leader.has_value()) {
            if (await.name.has_value()) selection_.bind(*await.name, NodeSet::of(*leader));
            return true;
        }
    } else if (conditions().holds(await.condition, awaiting.key)) {
        inputs_.note(step, missing_input(conditions(), await.condition, Watch::Demand::always,
                                         awaiting.key));
        return true;
    }
    const Time now = cluster_.world().now();
    if (const kv::OperationResult* other = result_for(await, named_)) {
        failures_.note_ending(other->ending);
        return failures_.miss(Verdict::expectation, step, "outcome",
                              why_unmet(step, awaiting.key, "failed", now));
    }
    if (now < cursor_.deadline || failures_.fails_silently(step)) return false;
    failures_.note_awaited(servers_named_by(step));
    return failures_.miss(Verdict::liveness, step, "await",
                          why_unmet(step, awaiting.key, "timed out", cursor_.deadline));
}

bool StepRunner::is_elected(const Electing& electing) {
    Campaign& campaign = *electing.campaign;
    if (campaign.advance()) return true;
    if (cluster_.world().now() < campaign.deadline()) return false;
    const std::string obstacle = campaign.obstacle();
    campaign.end();
    const Step& step = *cursor_.step;
    if (failures_.fails_silently(step)) return false;
    const std::string time = to_text(campaign.deadline());
    const std::string faults = active_faults_.clause();
    const std::string sentence =
        obstacle.empty()
            ? fmt::format("'{}' timed out at {}{}: {}", step.text, time, faults, describe(cluster_))
            : fmt::format("'{}' failed at {}: {} can't win: {}{}", step.text, time,
                          name_of(campaign.candidate()), obstacle, faults);
    return failures_.miss(Verdict::liveness, step, "elect", sentence);
}

bool StepRunner::has_stopped(Stopping& stopping) {
    sim::World& world = cluster_.world();
    const NodeSet running =
        stopping.nodes.where([&](NodeId id) { return world.is_shutting_down(id); });
    if (running.is_empty()) {
        end_restart(stopping);
        return true;
    }
    if (world.now() < cursor_.deadline) return false;
    // A random scenario may stop n1 while its disk needs a minute for each sync. That isn't the
    // Raft's fault, so n1 gets a second chance. See Lenient.LiftsTheFaultsOfAServerThatCannotStop.
    if (scenario_.setup.is_lenient && !std::exchange(stopping.are_faults_lifted, true)) {
        lift_faults_of(running, world, last_step_event_);
        cursor_.deadline = world.delays_end() + recovery_bound(scenario_.setup);
        return false;
    }
    failures_.fail(Verdict::liveness, *cursor_.step, "stop",
                   fmt::format("'{}' timed out at {} because the shutdown of {} didn't end{}",
                               cursor_.step->text, to_text(world.now()), list_of(running),
                               active_faults_.clause()));
    failures_.amend().id = "stop.endless_shutdown";
    return false;
}

NodeSet StepRunner::servers_named_by(const Step& step) const {
    std::vector<const Selector*> selectors;
    const auto* operation = std::get_if<ClientOperation>(&step.action);
    if (operation != nullptr && operation->via) selectors.push_back(&*operation->via);
    Condition::Test test;
    if (const Condition* condition = condition_of(step)) test = condition->test;
    for (const Syntax::Part& part : syntax_of(test).parts) {
        if (const auto* who = std::get_if<Selector*>(&part)) selectors.push_back(*who);
        const auto* optional = std::get_if<Syntax::OptionalNodes>(&part);
        if (optional != nullptr && *optional->who) selectors.push_back(&**optional->who);
    }
    if (selectors.empty()) return {};
    const auto chosen = selection_.choose(selectors, key_of(step));
    return chosen ? chosen->front() : NodeSet();
}

void StepRunner::check_watches() {
    if (watches_.empty()) return;
    const Time now = cluster_.world().now();
    if (cluster_.seen().changes != checked_changes_)
        for (ActiveWatch& active : watches_)
            if (!check_watch(active)) break;
    // The next steps, which may change everything, are not a part of `for 1s`.
    std::erase_if(watches_, [now](const ActiveWatch& active) { return active.until <= now; });
}

bool StepRunner::check_watch(ActiveWatch& active) {
    const Watch& watch = *active.watch;
    const bool wanted = watch.demand == Watch::Demand::always;
    if (conditions().holds(watch.condition, active.key) != wanted) {
        active.until = cluster_.world().now();  // the watch ends, but the cursor still waits
        return failures_.miss(Verdict::expectation, *active.step, wanted ? "always" : "never",
                              why_unmet(*active.step, active.key, "was violated", active.until));
    }
    if (active.had_input) return true;
    const std::string missing =
        missing_input(conditions(), watch.condition, watch.demand, active.key);
    active.had_input = missing.empty();
    inputs_.note(*active.step, missing);
    return true;
}

bool StepRunner::is_over() const {
    if (!is_idle()) return false;
    const LivenessScope liveness = scenario_.setup.liveness;
    if (liveness == LivenessScope::off || liveness == LivenessScope::calm) return true;
    if (open_operations_ > 0 || administrator_.has_timed_requests()) return false;
    for (std::size_t i = 0; i < loads_.size(); ++i)
        if (load_records_[i].ends_by_itself && !loads_[i]->is_done()) return false;
    return std::ranges::all_of(chaos_runs_, [](const auto& chaos) { return chaos->is_over(); });
}

bool StepRunner::has_failed_on_election() const {
    const Condition* condition = failure() && last_step_ ? condition_of(*last_step_) : nullptr;
    if (condition == nullptr || cluster_.elections() == 0) return false;
    // After `await leader`, the scenario knows of that election, and a failed step counts.
    const auto waits = [](const Step& step) {
        return std::holds_alternative<Await>(step.action) ||
               std::holds_alternative<Elect>(step.action);
    };
    if (std::any_of(scenario_.steps.data(), last_step_ + 1, waits)) return false;
    const Condition::Test& test = condition->test;
    return std::holds_alternative<HasLeader>(test) || std::holds_alternative<LeaderCount>(test) ||
           std::holds_alternative<HasRole>(test) || std::holds_alternative<TermIs>(test);
}

bool StepRunner::is_met_too_late(const RecoveryClients& later) const {
    if (failures_.has_missed_answer()) return later.are_done();
    const auto* awaiting = cursor_.waits_for<Awaiting>();
    if (awaiting == nullptr || std::holds_alternative<HasLeader>(awaiting->await->condition.test))
        return cluster_.leader_count() > 0;  // after healing, another one may win
    return conditions().holds(awaiting->await->condition, awaiting->key);
}

void StepRunner::stop_everything() {
    for (const auto& load : loads_) load->stop();
    for (const auto& chaos : chaos_runs_) chaos->stop();
}

std::string StepRunner::why_unmet(const Step& step, Key key, const char* verb, Time time) const {
    return fmt::format("'{}' {} at {} because {}{}: {}", step.text, verb, to_text(time),
                       what_it_saw(conditions(), *condition_of(step), key), active_faults_.clause(),
                       describe(cluster_));
}

std::string StepRunner::what_is_running() const {
    if (last_step_ == nullptr) return "no step has started";
    const std::string step = fmt::format("'{}' (line {})", last_step_->text, last_step_->at.line);
    std::string what = step + " is not over";
    if (cursor_.waits_for<Nothing>()) what = "a load, chaos, or an operation is still running";
    if (cursor_.waits_for<Until>()) what = step + " lasts until " + to_text(cursor_.deadline);
    if (const auto* awaiting = cursor_.waits_for<Awaiting>())
        what = fmt::format("{} still waits because {}", step,
                           what_it_saw(conditions(), awaiting->await->condition, awaiting->key));
    return what + active_faults_.clause();
}

}  // namespace whitewater::scenarios
