// Turns the calls of clients, and workloads, into steps.
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <stdexcept>
#include <utility>

#include "scenarios/language/print/print.hpp"
#include "scenarios/testing/live/case.hpp"
#include "scenarios/testing/live/conversions.hpp"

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

}  // namespace whitewater::test
