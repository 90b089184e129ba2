// Chooses the victims of outages, and deals out calls to the clients.
#include "scenarios/testing/live/background.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <ranges>

#include "scenarios/testing/live/case.hpp"
#include "sim/base/text.hpp"

namespace whitewater::test::detail {

std::optional<Duration> Background::advance(Cluster& cluster) {
    // At the very time of its end, an outage may still be in force.
    std::erase_if(ends_, [&](const auto& end) { return end.second < cluster.now(); });
    Duration due = Duration::max();
    for (CallPlan& plan : call_plans_) due = std::min(due, advance(plan, cluster));
    for (OutagePlan& plan : outage_plans_) due = std::min(due, advance(plan, cluster));
    std::erase_if(call_plans_, [](const CallPlan& plan) { return plan.commands.empty(); });
    std::erase_if(outage_plans_, [](const OutagePlan& plan) { return plan.outages.empty(); });
    if (is_idle()) return std::nullopt;
    return due == Duration::max() ? after_first_end() : due;
}

void Background::add(CallPlan plan) {
    if (!commands_) commands_.emplace();
    commands_->insert_range(plan.commands);
    call_plans_.push_back(std::move(plan));
}

bool Background::has_open_calls() const {
    return std::ranges::any_of(last_calls_,
                               [](const auto& call) { return !call.second.is_done(); });
}

Duration Background::advance(OutagePlan& plan, Cluster& cluster) {
    for (; !plan.outages.empty(); plan.outages.pop_front()) {
        const Outage& outage = plan.outages.front();
        if (cluster.now() < plan.previous + outage.delay) return plan.previous + outage.delay;
        if (std::ssize(ends_) >= plan.limits.max_down) return after_first_end();
        plan.previous = cluster.now();
        const std::optional<Node> victim = victim_of(outage, cluster, plan.caller);
        if (!victim) continue;
        cluster.step(step_for(outage, to_string(*victim)), plan.caller);
        ends_[*victim] = cluster.now() + outage.duration;
    }
    return Duration::max();
}

Duration Background::advance(CallPlan& plan, Cluster& cluster) {
    for (; !plan.commands.empty(); plan.commands.pop_front()) {
        if (cluster.now() < plan.due) return plan.due;
        plan.due = cluster.now() + plan.pause;
        last_client_ = last_client_ % std::max(clients_, 1) + 1;
        last_calls_.insert_or_assign(
            last_client_,
            cluster.client(last_client_).begin_call(plan.commands.front(), plan.caller));
    }
    return Duration::max();
}

// Returns a running server without an outage, and prefers one that is the target.
std::optional<Node> Background::victim_of(const Outage& outage, const Cluster& cluster,
                                          Caller caller) const {
    const std::optional<Node> leader = cluster.leader(caller);
    std::optional<Node> substitute;
    for (const Node node : cluster.nodes()) {
        if (ends_.contains(node) || cluster.role(node, caller) == Role::down) continue;
        if ((node == leader) == (outage.target == Outage::Target::leader)) return node;
        if (!substitute) substitute = node;
    }
    return substitute;
}

// REQUIRES: an outage is in force.
Duration Background::after_first_end() const {
    return std::ranges::min(std::views::values(ends_)) + std::chrono::milliseconds(1);
}

// A short fault of links may meet no message.
std::string step_for(const Outage& outage, const std::string& victim) {
    constexpr std::array forms{"isolate {0} for {1}",
                               "crash {0} for {1}",
                               "kill {0} for {1}",
                               "pause {0} for {1}",
                               "drop any from {0} to rest {2}% for {1} just in case",
                               "delay any from {0} to rest {2}% by {3} for {1} just in case",
                               "duplicate any from {0} to rest {2}% by {3} for {1} just in case",
                               "cut {0} -> rest for {1} just in case",
                               "cut rest -> {0} for {1} just in case"};
    return fmt::format(fmt::runtime(name_in<Outage::Kind::cut_incoming>(forms, outage.kind)),
                       victim, text_of(outage.duration), outage.percent, text_of(outage.latency));
}

}  // namespace whitewater::test::detail
