// Follows the language reference, which says how each kind of fault ends.
#include "scenarios/runner/faults/in_force.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

namespace whitewater::scenarios {

namespace {

constexpr std::size_t max_listed = 6;

bool is_partition(const FaultStep& step) {
    return std::holds_alternative<Partition>(step.fault) ||
           std::holds_alternative<Bridge>(step.fault);
}

bool is_rule(const FaultStep& step, MessageRule::Effect effect) {
    const auto* on = std::get_if<OnLinks>(&step.fault);
    const auto* rule = on != nullptr ? std::get_if<MessageRule>(&on->fault) : nullptr;
    return rule != nullptr && rule->effect == effect;
}

bool is_mendable_disk_fault(const MachineFault& fault) {
    return std::holds_alternative<DiskFails>(fault) || std::holds_alternative<DiskFull>(fault) ||
           std::holds_alternative<DiskSlow>(fault);
}

// Such a fault matters as long as it keeps its server down.
bool fails_once(const MachineFault& fault) {
    const auto* fails = std::get_if<DiskFails>(&fault);
    return fails != nullptr && fails->extent == DiskFails::Extent::once;
}

// Returns true if `repair` ends `fault` on the same machine.
bool ends(const MachineFault& repair, const MachineFault& fault) {
    if (std::holds_alternative<Restart>(repair))
        return std::holds_alternative<Crash>(fault) || fails_once(fault);
    if (is_mendable_disk_fault(fault)) return std::holds_alternative<DiskMends>(repair);
    if (is_permanent(fault)) return false;
    const bool is_about_clocks =
        std::holds_alternative<ClockDrift>(fault) || std::holds_alternative<ClockFreeze>(fault);
    if (std::holds_alternative<ClockMends>(repair)) return is_about_clocks;
    return repair.index() == fault.index() && !std::holds_alternative<ClockStep>(fault);
}

std::string text_if_in_force(const sim::ChaosInjector::Drawn& drawn, const sim::World& world) {
    const auto* on = std::get_if<sim::OnMachines>(&drawn.fault);
    if (on != nullptr && is_permanent(on->fault)) return to_text(on->fault, names_of(on->nodes));
    return world.fault_in_force(drawn.ordinal);
}

}  // namespace

void FaultsInForce::note(const FaultStep& fault, std::vector<NodeSet> nodes, const Step& step) {
    if (std::holds_alternative<Heal>(fault.fault))
        return heal(nodes.empty() ? cluster_.servers() | cluster_.clients() : nodes[0]);
    if (is_partition(fault))
        std::erase_if(entries_, [](const Entry& entry) {
            return entry.fault != nullptr && is_partition(*entry.fault);
        });
    if (const auto* release = std::get_if<Release>(&fault.fault)) {
        const auto is_hold = [](const Entry& entry) {
            return entry.fault != nullptr && is_rule(*entry.fault, MessageRule::Effect::hold);
        };
        if (!release->links) std::erase_if(entries_, is_hold);
        return;
    }
    if (const auto* on = std::get_if<OnMachines>(&fault.fault)) replace(on->fault, nodes[0]);
    const Time now = cluster_.world().now();
    const Time until = fault.lasting ? now + *fault.lasting : Time::never();
    add({&step, &fault, std::move(nodes), now, until});
}

// The next round of a `repeat` block has the same step again, which needs no second entry.
void FaultsInForce::add(Entry entry) {
    const auto old = std::find_if(entries_.begin(), entries_.end(), [&entry](const Entry& other) {
        return other.step == entry.step;
    });
    if (old == entries_.end()) return entries_.push_back(std::move(entry));
    if (is_in_force(*old)) {
        entry.since = old->since;
        entry.until = std::max(entry.until, old->until);
        for (std::size_t i = 0; i < entry.nodes.size(); ++i)
            entry.nodes[i] = entry.nodes[i] | old->nodes[i];
    }
    *old = std::move(entry);
}

void FaultsInForce::note(const Chaos& chaos, const Step& step) {
    const Time now = cluster_.world().now();
    add({&step, nullptr, {}, now, now + chaos.lasting});
}

// Ends the faults that a new one replaces or repairs.
void FaultsInForce::replace(const MachineFault& fault, NodeSet nodes) {
    for (Entry& entry : entries_) {
        const auto* on =
            entry.fault != nullptr ? std::get_if<OnMachines>(&entry.fault->fault) : nullptr;
        if (on != nullptr && ends(fault, on->fault)) entry.nodes[0] = entry.nodes[0] - nodes;
    }
}

// An isolated node stays isolated until it is healed itself.
void FaultsInForce::heal(NodeSet nodes) {
    for (Entry& entry : entries_) {
        if (entry.fault == nullptr || std::holds_alternative<OnMachines>(entry.fault->fault))
            continue;
        // Links keep the order of messages, so all of them wait for those that are still delayed.
        if (is_rule(*entry.fault, MessageRule::Effect::delay)) {
            const auto& on = std::get<OnLinks>(entry.fault->fault);
            const Duration delay = std::get<MessageRule>(on.fault).by.max;
            entry.until = std::min(entry.until, cluster_.world().now() + delay);
            continue;
        }
        for (NodeSet& set : entry.nodes) set = set - nodes;
    }
}

bool FaultsInForce::is_in_force(const Entry& entry) const {
    if (entry.until <= cluster_.world().now()) return false;
    if (entry.fault == nullptr) return true;
    const auto is_empty = [](NodeSet set) { return set.is_empty(); };
    if (is_partition(*entry.fault))
        return !std::all_of(entry.nodes.begin(), entry.nodes.end(), is_empty);
    if (std::any_of(entry.nodes.begin(), entry.nodes.end(), is_empty)) return false;
    const auto* on = std::get_if<OnMachines>(&entry.fault->fault);
    if (on == nullptr) return true;
    const sim::World& world = cluster_.world();
    const auto is_hit = [&](NodeId id) {
        if (std::holds_alternative<Crash>(on->fault) || fails_once(on->fault))
            return !world.is_up(id);
        if (is_mendable_disk_fault(on->fault)) return true;
        if (is_permanent(on->fault)) return world.lost_disks().all().contains(id);
        if (std::holds_alternative<Pause>(on->fault)) return world.is_paused(id);
        return std::holds_alternative<ClockStep>(on->fault) ||
               std::holds_alternative<ClockDrift>(on->fault) ||
               std::holds_alternative<ClockFreeze>(on->fault);
    };
    for (const NodeId id : entry.nodes[0])
        if (is_hit(id)) return true;
    return false;
}

// Returns "'isolate n1' (line 12, since 1.204s)".
std::string FaultsInForce::words_for(const Entry& entry) const {
    std::string text = entry.step->text;
    const bool is_isolation = entry.fault != nullptr && entry.nodes.size() == 1 &&
                              std::holds_alternative<Isolate>(entry.fault->fault);
    const auto* on =
        entry.fault != nullptr ? std::get_if<OnMachines>(&entry.fault->fault) : nullptr;
    if (is_isolation) text = "isolate " + names_of(entry.nodes[0]);
    if (on != nullptr && std::holds_alternative<Crash>(on->fault))
        text = "crash " + names_of(entry.nodes[0] - cluster_.up());
    const bool is_delay =
        entry.fault != nullptr && is_rule(*entry.fault, MessageRule::Effect::delay);
    return fmt::format("'{}' (line {}, since {}{})", text, entry.step->at.line,
                       to_text(entry.since),
                       is_delay ? "; later messages on these links wait, too" : "");
}

// Returns the faults that chaos has drawn and that are in force: "'slow n1 -> n2 by 5ms' (chaos)".
std::vector<std::string> FaultsInForce::drawn_by_chaos() const {
    std::vector<std::string> faults;
    for (const auto& run : chaos_runs_)
        for (const sim::ChaosInjector::Drawn& drawn : run->drawn())
            if (const std::string text = text_if_in_force(drawn, cluster_.world()); !text.empty())
                faults.push_back(fmt::format("'{}' (chaos, since {})", text, to_text(drawn.at)));
    return faults;
}

std::string FaultsInForce::clause() const {
    std::vector<std::string> faults;
    for (const Entry& entry : entries_)
        if (is_in_force(entry)) faults.push_back(words_for(entry));
    for (std::string& fault : drawn_by_chaos()) faults.push_back(std::move(fault));
    if (faults.empty()) return {};
    if (faults.size() > max_listed) {
        const std::size_t more = faults.size() - max_listed + 1;
        faults.resize(max_listed - 1);
        faults.push_back(fmt::format("{} more faults", more));
    }
    const std::string last = faults.back();
    faults.pop_back();
    return fmt::format(", with {}{}{} in force", fmt::join(faults, ", "),
                       faults.empty() ? "" : " and ", last);
}

}  // namespace whitewater::scenarios
