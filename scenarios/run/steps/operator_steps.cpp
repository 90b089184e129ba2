// Executes the steps of an operator: upgrades, restarts with other settings, and `force cluster`.
#include <fmt/format.h>

#include "scenarios/language/print/print.hpp"
#include "scenarios/run/setup/cluster_settings.hpp"
#include "scenarios/run/steps/step_runner.hpp"

namespace whitewater::scenarios {

// Executes `upgrade`, `downgrade`, and `restart ... with`: a shutdown, and a start on the same
// disk.

namespace {

// Changes the settings of a server's next start as the step says.
void prepare_start(const Administration& request, raft::Settings& next) {
    const bool wants_old_version = request.kind == Administration::Kind::downgrade;
    if (request.changes_version() && wants_old_version != next.runs_old_version) {
        next.runs_old_version = wants_old_version;
        next.is_downgraded = wants_old_version;
    }
    Setup setup;
    request.settings.apply_to(setup);
    const raft::Settings given = cluster_settings(setup, next.seed).raft;
    const std::set<Setting>& written = request.settings.written;
    if (written.contains(Setting::raft_pre_vote)) next.pre_vote = given.pre_vote;
    if (written.contains(Setting::raft_check_quorum)) next.check_quorum = given.check_quorum;
    if (written.contains(Setting::raft_snapshot_every)) next.snapshot_every = given.snapshot_every;
    if (written.contains(Setting::raft_keep)) next.keep = given.keep;
    if (written.contains(Setting::raft_batch)) next.batch = given.batch;
    if (written.contains(Setting::raft_inflight)) next.inflight = given.inflight;
    // If an option has two values, the later one counts.
    for (const std::string& option : given.options) {
        std::erase(next.options, option);
        next.options.push_back(option);
    }
}

}  // namespace

void StepRunner::begin_restart(const Administration& request, NodeSet servers, const Step& step) {
    if (request.changes_version() && !cluster_.settings().raft.mixes_versions)
        return failures_.fail(step,
                              {step.at, fmt::format("'{}' needs a second version", step.text)});
    sim::World& world = cluster_.world();
    const kv::RequestKind kind = request_kind(request.kind);
    const sim::Seq event = cluster_.emitter().emit_request(
        print_restart(request, names_of(servers)), kind, raft::Configuration(servers));
    for (const NodeId id : servers) prepare_start(request, cluster_.next_start_of(id));
    cursor_ = {Stopping{servers, event}, &step, world.now() + recovery_bound(scenario_.setup)};
    world.set_cause(event);
    if (const NodeSet running = servers & cluster_.up(); !running.is_empty())
        world.inject(sim::OnMachines{running, Crash{CrashStyle::stopped}});
}

// n3 has lost its disk, or has left the cluster. It stays down, and gets the new version if it
// starts for another reason. A wiped n3 that started now could vote twice in a term.
void StepRunner::end_restart(const Stopping& stopping) {
    if (stopping.restart == 0) return;
    sim::World& world = cluster_.world();
    const NodeSet gone = world.lost_disks().wiped | cluster_.departed();
    const NodeSet servers = (stopping.nodes & cluster_.servers()) - cluster_.up() - gone;
    if (servers.is_empty())
        return inputs_.note(*cursor_.step,
                            "a server stays down if it has lost its disk, or has left the cluster");
    inputs_.note(*cursor_.step, "");
    world.set_cause(stopping.restart);
    world.inject(sim::OnMachines{servers, Restart{}});
    world.set_cause(0);
}

// Executes `force cluster from A`, and waits until the new cluster answers.

void StepRunner::force_cluster(NodeSet who, const Step& step) {
    const Time now = cluster_.world().now();
    const char* obstacle = cluster_.obstacle_to_force(who.lowest());
    if (who.size() > 1) obstacle = "only one server can survive";
    if (obstacle != nullptr)
        return failures_.fail(
            step, {step.at, fmt::format("quorum-loss recovery can't start from {} at {}: {}",
                                        list_of(who), to_text(now), obstacle)});
    administrator_.give_up_for_new_cluster();
    const std::string text = print_request(Administration::Kind::force_cluster, names_of(who), {});
    const sim::Seq request = cluster_.emitter().emit_request(text, kv::RequestKind::force_cluster,
                                                             raft::Configuration(who));
    cluster_.world().set_cause(request);
    cluster_.force_from(who.lowest());
    // The keys are read one by one.
    constexpr std::int64_t reads_in_bound = 20;
    const auto keys = static_cast<std::int64_t>(cluster_.operations().history().key_count());
    cursor_ = {Forcing{}, &step,
               now + recovery_bound(scenario_.setup) * (1 + keys / reads_in_bound)};
}

bool StepRunner::is_forced() {
    if (!cluster_.is_being_forced()) return true;
    if (cluster_.world().now() < cursor_.deadline) return false;
    failures_.fail(
        Verdict::liveness, *cursor_.step, "force",
        fmt::format("'{}' timed out at {} because the survivor didn't answer reads{}: {}",
                    cursor_.step->text, to_text(cursor_.deadline), active_faults_.clause(),
                    describe(cluster_)));
    failures_.amend().id = "force.no_cluster";
    return false;
}

}  // namespace whitewater::scenarios
