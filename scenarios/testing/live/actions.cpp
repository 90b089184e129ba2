// Turns a test's waits and faults into steps.
#include <fmt/format.h>

#include <set>

#include "scenarios/testing/live/case.hpp"
#include "scenarios/testing/live/conversions.hpp"

namespace whitewater::test {

void Cluster::step(const std::string& line, Caller caller) {
    case_->perform(line, caller);
}

void Cluster::run_for(Duration duration, Caller caller) {
    step("wait " + detail::text_of(duration), caller);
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

}  // namespace whitewater::test
