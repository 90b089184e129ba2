// Turns the calls of a Cluster into steps: its workloads, waits, and faults.
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <set>
#include <utility>

#include "scenarios/language/step_queries.hpp"
#include "scenarios/testing/live/case.hpp"

namespace whitewater::test {

Client Cluster::client(int number) {
    return {*case_, number};
}

void Cluster::start_workload(const Workload& workload, Caller caller) {
    const std::array<std::pair<const char*, std::int64_t>, 3> weights{
        {{"get", workload.gets}, {"put", workload.puts}, {"append", workload.appends}}};
    std::int64_t weight_left = std::int64_t{workload.gets} + workload.puts + workload.appends;
    if (std::min({workload.gets, workload.puts, workload.appends}) < 0 || weight_left == 0)
        case_->refuse("a workload needs a positive weight, and can have no negative one", caller);
    // A load would use `put` in place of a request that the Raft lacks, but the test may look at
    // it.
    if (workload.appends > 0) case_->require("c1 append x 1", caller);

    std::string line = fmt::format("load c1..c{}", case_->recording().setup.clients);
    Ratio share_left = Ratio::percent(100);
    for (const auto& [verb, weight] : weights) {
        if (weight == 0) continue;
        Ratio share{share_left.ppm * weight / weight_left};
        const std::int64_t percent = Ratio::percent(1).ppm;
        if (weight < weight_left && share.ppm > percent) share.ppm -= share.ppm % percent;
        line += fmt::format(" {} {}", verb, to_text(share));
        share_left.ppm -= share.ppm;
        weight_left -= weight;
    }
    step(fmt::format("{} on {} keys every 10ms..50ms", line, workload.keys), caller);
}

void Cluster::start_calls(const std::vector<std::string>& commands, Duration pause, Caller caller) {
    case_->require("c1 call x\nwait " + detail::text_of(pause), caller);
    case_->background().add(
        detail::Background::CallPlan{{commands.begin(), commands.end()}, pause, now(), caller});
    case_->background().advance(*this);
}

void Cluster::stop_workload(Caller caller) {
    case_->background().drop_calls();
    const scenarios::Scenario& so_far = case_->recording();
    if (!so_far.setup.application || has_step_of<scenarios::Load>(so_far))
        step("stop load", caller);
}

void Cluster::step(const std::string& line, Caller caller) {
    case_->perform(line, caller);
}

void Cluster::run_for(Duration duration, Caller caller) {
    const Duration end = now() + duration;
    do {
        const Duration due = case_->background().advance(*this).value_or(end);
        step("wait " + detail::text_of(std::min(due, end) - now()), caller);
    } while (now() < end);
}

void Cluster::run_until(const std::string& description, const Predicate& predicate,
                        Duration timeout, Caller caller) {
    if (case_->wait_until(predicate, microseconds(timeout.count()), caller)) return;
    case_->end_with(detail::Objection::Kind::failure,
                    fmt::format("run_until \"{}\" timed out after {}: {}", description,
                                detail::text_of(timeout), scenarios::describe(case_->cluster())),
                    caller);
}

Node Cluster::await_leader(Duration timeout, Caller caller) {
    leader(caller);  // skips the test if the adapter reports no roles
    step("await leader within " + detail::text_of(timeout), caller);
    return leader(caller).value();
}

Node Cluster::await_leader_except(Node node, Duration timeout, Caller caller) {
    leader(caller);  // likewise
    step(fmt::format("await leader among all except {} within {}", to_string(node),
                     detail::text_of(timeout)),
         caller);
    NodeSet others = case_->cluster().configuration().members();
    others.erase(NodeId{static_cast<std::uint32_t>(node)});
    return detail::node_of(case_->cluster().leader(others).value());
}

void Cluster::await_convergence(Duration timeout, Caller caller) {
    step("await converged within " + detail::text_of(timeout), caller);
}

void Cluster::crash(Node node, Caller caller) {
    step("crash " + to_string(node), caller);
}

void Cluster::restart(Node node, Caller caller) {
    step("restart " + to_string(node), caller);
}

void Cluster::isolate(Node node, Caller caller) {
    step("isolate " + to_string(node), caller);
}

void Cluster::partition(const std::vector<Node>& group, Caller caller) {
    const std::set<Node> side(group.begin(), group.end());
    const std::vector<Node> all = nodes();
    if (side.empty() || side == std::set<Node>(all.begin(), all.end())) return heal(caller);
    std::string line = "partition";
    for (const Node node : side) line += " " + to_string(node);
    step(line + " | rest", caller);
}

void Cluster::heal(Caller caller) {
    step("heal", caller);
}

void Cluster::always(const std::string& description, Predicate predicate, Caller caller) {
    case_->always(description, std::move(predicate), caller);
}

void Cluster::sometimes(const std::string& description, Predicate predicate, Caller caller) {
    case_->sometimes(description, std::move(predicate), caller);
}

void Cluster::recover(Caller caller) {
    case_->recover(caller);
}

void Cluster::start_outages(const std::vector<Outage>& plan, OutageLimits limits, Caller caller) {
    if (limits.max_down < 1) case_->refuse("max_down must be at least 1", caller);
    case_->background().add({{plan.begin(), plan.end()}, limits, now(), caller});
    case_->background().advance(*this);
}

void Cluster::await_background(Caller caller) {
    detail::Background& background = case_->background();
    while (const std::optional<Duration> due = background.advance(*this))
        step("wait " + detail::text_of(*due - now()), caller);
    if (background.has_open_calls())
        case_->wait_for_clients([&](const ClusterView&) { return !background.has_open_calls(); },
                                caller);
}

void Cluster::inject(const std::vector<Outage>& plan, OutageLimits limits, Caller caller) {
    start_outages(plan, limits, caller);
    await_background(caller);
}

}  // namespace whitewater::test
