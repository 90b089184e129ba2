// Turns the calls of a test into steps: its clients, workloads, waits, faults, and outages.
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <map>
#include <set>
#include <stdexcept>
#include <utility>

#include "scenarios/language/print/print.hpp"
#include "scenarios/testing/live/case.hpp"

namespace whitewater::test {

using detail::Objection;
using OutcomeKind = scenarios::Outcome::Kind;

namespace {

void require_call(const detail::Case* origin) {
    if (origin == nullptr) throw std::logic_error("this Reply is the result of no call");
}

}  // namespace

void Reply::expect_ok(Caller caller) const {
    require_call(case_);
    const scenarios::Outcome demanded{kind == Kind::get ? OutcomeKind::any_answer : OutcomeKind::ok,
                                      ""};
    if (!ok()) case_->refute(step_, demanded, caller);
    case_->confirm(step_, demanded);
}

void Reply::expect_value(const std::optional<std::string>& wanted, Caller caller) const {
    require_call(case_);
    if (kind != Kind::get)
        case_->end_with(Objection::Kind::mistake, "only a get has a value; call expect_ok()",
                        caller);
    const scenarios::Outcome demanded{wanted ? OutcomeKind::value : OutcomeKind::none,
                                      wanted.value_or("")};
    case_->require("c1 get x " + scenarios::print_outcomes({demanded}), caller);
    if (!ok() || value != wanted) case_->refute(step_, demanded, caller);
    case_->confirm(step_, demanded);
}

Client Client::via(Node server) const {
    Client handle = *this;
    handle.via_ = server;
    return handle;
}

Reply Client::call(const char* verb, const std::vector<std::string>& texts, Caller caller) const {
    const auto clients = static_cast<int>(case_->recording().setup.clients);
    if (number_ < 1 || number_ > clients)
        case_->end_with(
            Objection::Kind::mistake,
            fmt::format("there is no c{}, because Options::clients is {}", number_, clients),
            caller);
    std::string line = fmt::format("c{} {}", number_, verb);
    for (const std::string& text : texts) line += " " + scenarios::print_text(text);
    if (via_) line += " via " + to_string(*via_);
    case_->perform(line + " -> any outcome", caller);

    const linearizability::History& history = case_->cluster().operations().history();
    const std::size_t index = history.find(case_->loop().last_operation()).value();
    Reply reply;
    static_cast<Operation&>(reply) = detail::operation_at(index, *case_);
    reply.case_ = case_;
    reply.step_ = case_->recording().steps.size() - 1;
    return reply;
}

Reply Client::get(const std::string& key, Caller caller) const {
    return call("get", {key}, caller);
}

Reply Client::put(const std::string& key, const std::string& value, Caller caller) const {
    return call("put", {key, value}, caller);
}

Reply Client::append(const std::string& key, const std::string& value, Caller caller) const {
    return call("append", {key, value}, caller);
}

Reply Client::remove(const std::string& key, Caller caller) const {
    return call("delete", {key}, caller);
}

Reply Client::cas(const std::string& key, const std::string& expected, const std::string& value,
                  Caller caller) const {
    return call("cas", {key, expected, value}, caller);
}

Client Cluster::client(int number) {
    return {*case_, number};
}

void Cluster::start_workload(const Workload& workload, Caller caller) {
    const std::array<std::pair<const char*, std::int64_t>, 3> weights{
        {{"get", workload.gets}, {"put", workload.puts}, {"append", workload.appends}}};
    std::int64_t weight_left = std::int64_t{workload.gets} + workload.puts + workload.appends;
    if (std::min({workload.gets, workload.puts, workload.appends}) < 0 || weight_left == 0)
        case_->end_with(Objection::Kind::mistake,
                        "a workload needs a positive weight, and can have no negative one", caller);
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

void Cluster::stop_workload(Caller caller) {
    step("stop load", caller);
}

// Turns a test's waits and faults into steps.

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

// Injects a plan of outages. Its limits are applied here, and not by the generator, so that
// shrinking can't break them.

namespace {

using OutageEnds = std::map<Node, Duration>;

// Returns a running server without an outage, and prefers one that is the target.
std::optional<Node> victim_of(const Outage& outage, const Cluster& cluster, const OutageEnds& ends,
                              Caller caller) {
    const std::optional<Node> leader = cluster.leader(caller);
    std::optional<Node> substitute;
    for (const Node node : cluster.nodes()) {
        if (ends.contains(node) || cluster.role(node, caller) == Role::down) continue;
        if ((node == leader) == (outage.target == Outage::Target::leader)) return node;
        if (!substitute) substitute = node;
    }
    return substitute;
}

// Waits until at most `count` outages are left.
void outlast(std::size_t count, OutageEnds& ends, Cluster& cluster, Caller caller) {
    while (true) {
        // At the very time of its end, an outage may still be in force.
        std::erase_if(ends, [&](const auto& end) { return end.second < cluster.now(); });
        if (ends.size() <= count) return;
        Duration first = Duration::max();
        for (const auto& end : ends) first = std::min(first, end.second);
        cluster.run_for(first - cluster.now() + std::chrono::milliseconds(1), caller);
    }
}

}  // namespace

void Cluster::inject(const std::vector<Outage>& plan, OutageLimits limits, Caller caller) {
    if (limits.max_down < 1)
        case_->end_with(detail::Objection::Kind::mistake, "max_down must be at least 1", caller);
    OutageEnds ends;
    for (const Outage& outage : plan) {
        if (outage.delay != Duration::zero()) run_for(outage.delay, caller);
        outlast(static_cast<std::size_t>(limits.max_down) - 1, ends, *this, caller);
        const std::optional<Node> victim = victim_of(outage, *this, ends, caller);
        if (!victim) continue;
        step(fmt::format("{} {} for {}", detail::verb_of(outage.kind), to_string(*victim),
                         detail::text_of(outage.duration)),
             caller);
        ends[*victim] = now() + outage.duration;
    }
    outlast(0, ends, *this, caller);
}

}  // namespace whitewater::test
