// Starts and ends faults of links, and applies them to messages.
#include "sim/network/faults.hpp"

#include <algorithm>

namespace whitewater::sim {

namespace {

// Returns the members of all groups.
NodeSet members(const Partition& partition) {
    NodeSet all;
    for (const NodeSet group : partition.groups) all = all | group;
    return all;
}

// Returns the nodes that `from` cannot reach during the partition.
NodeSet unreachable(const Partition& partition, NodeId from) {
    const NodeSet all = members(partition);
    if (!all.contains(from)) return {};
    NodeSet reached;
    for (const NodeSet group : partition.groups)
        if (group.contains(from)) reached = reached | group;
    return all - reached;
}

bool covers(const OnLinks& on, NodeId from, NodeId to) {
    const bool is_forward = on.from.contains(from) && on.to.contains(to);
    const bool is_backward = on.from.contains(to) && on.to.contains(from);
    return is_forward || (is_backward && on.direction == Direction::both_ways);
}

// Returns the end of the fault that it isolates, or null if it isolates nobody. To isolate n1 is to
// cut n1 <-> n1 n2 n3: the isolated nodes stand at both ends.
NodeSet* isolated_end(OnLinks& on) {
    if (!std::holds_alternative<Cut>(on.fault) || on.direction != Direction::both_ways)
        return nullptr;
    if ((on.from - on.to).is_empty()) return &on.from;
    return (on.to - on.from).is_empty() ? &on.to : nullptr;
}

bool covers(const Release& release, std::uint8_t kind, NodeSet from, NodeSet to) {
    return (release.message_kind == any_kind || release.message_kind == kind) &&
           (release.from.is_empty() || (from - release.from).is_empty()) &&
           (release.to.is_empty() || (to - release.to).is_empty());
}

// Returns true if the release is about any message that `hold` may keep.
bool overlaps(const Release& release, const OnLinks& hold) {
    const bool is_kind = release.message_kind == any_kind || hold.message_kind == any_kind ||
                         release.message_kind == hold.message_kind;
    return is_kind && (release.from.is_empty() || !(release.from & hold.from).is_empty()) &&
           (release.to.is_empty() || !(release.to & hold.to).is_empty());
}

}  // namespace

bool Network::ActiveFault::heal(NodeSet nodes) {
    auto* on = std::get_if<OnLinks>(&fault);
    if (NodeSet* isolated = on != nullptr ? isolated_end(*on) : nullptr) {
        const bool is_isolated = !(*isolated & nodes).is_empty();
        *isolated = *isolated - nodes;
        return is_isolated;
    }
    const NodeSet ends = on != nullptr ? on->from | on->to : members(std::get<Partition>(fault));
    const bool is_touched = !((ends - healed) & nodes).is_empty();
    healed = healed | nodes;
    return is_touched;
}

bool Network::ActiveFault::acts_on(const OnLinks& on, const MessageInTransit& message) {
    if (on.message_kind != any_kind && on.message_kind != message.kind) return false;
    if (!covers(on, message.from, message.to)) return false;
    if (healed.contains(message.from) || healed.contains(message.to)) return false;
    const auto* rule = std::get_if<MessageRule>(&on.fault);
    if (rule == nullptr) return true;
    if (rule->answer != ReplyAnswer::any && rule->answer != message.answer) return false;
    if (is_released(message.kind, message.from, message.to)) return false;
    if (rule->nth != 0 && ++seen[{message.from, message.to}] != rule->nth) return false;
    return chance(message.key.with(text_hash), rule->share.value());
}

bool Network::ActiveFault::is_released(std::uint8_t kind, NodeId from, NodeId to) const {
    return std::ranges::any_of(released, [&](const Release& release) {
        return covers(release, kind, NodeSet::of(from), NodeSet::of(to));
    });
}

const MessageRule* Network::ActiveFault::rule() const {
    const auto* on = std::get_if<OnLinks>(&fault);
    return on == nullptr ? nullptr : std::get_if<MessageRule>(&on->fault);
}

bool Network::ActiveFault::is_void() const {
    if (const auto* partition = std::get_if<Partition>(&fault)) {
        for (const NodeId from : members(*partition) - healed)
            if (!(unreachable(*partition, from) - healed).is_empty()) return false;
        return true;
    }
    const auto& on = std::get<OnLinks>(fault);
    return (on.from - healed).is_empty() || (on.to - healed).is_empty() ||
           std::ranges::any_of(released, [&on](const Release& release) {
               return covers(release, on.message_kind, on.from, on.to);
           });
}

Network::ActiveFault* Network::find(std::uint64_t ordinal) const {
    for (const auto& active : active_faults_)
        if (active->ordinal == ordinal) return active.get();
    return nullptr;
}

[[gnu::noinline]] void Network::note_blocking(NodeId from, NodeId to) {
    for (const auto& active : active_faults_) {
        if (active->healed.contains(from) || active->healed.contains(to)) continue;
        const auto* on = std::get_if<OnLinks>(&active->fault);
        if (on != nullptr ? std::holds_alternative<Cut>(on->fault) && covers(*on, from, to)
                          : unreachable(std::get<Partition>(active->fault), from).contains(to))
            active->matched = 1;
    }
}

std::optional<std::uint64_t> Network::matched(std::uint64_t ordinal) const {
    const ActiveFault* active = find(ordinal);
    return active != nullptr ? std::optional(active->matched) : std::nullopt;
}

const Fault* Network::rest_of(std::uint64_t ordinal) const {
    const ActiveFault* active = find(ordinal);
    return active != nullptr ? &active->fault : nullptr;
}

template <class Condition>
void Network::free_held(Condition condition, Change& change) {
    for (const Held& held : held_)
        if (condition(held)) change.freed.push_back(held.packet);
    std::erase_if(held_, condition);
}

template <class Condition>
void Network::end_where(Condition condition, Change& change) {
    for (const auto& active : active_faults_)
        if (condition(*active)) change.ended.push_back({active->ordinal, active->matched});
    const auto holder_ended = [&](const Held& held) {
        const auto ended = std::ranges::lower_bound(change.ended, held.holder, {}, &Ended::ordinal);
        return ended != change.ended.end() && ended->ordinal == held.holder;
    };
    free_held(holder_ended, change);
    std::erase_if(active_faults_, [&](const auto& active) { return condition(*active); });
    update_blocked();
}

Network::Change Network::impose(const Fault& fault, std::uint64_t ordinal) {
    Change change;
    if (std::holds_alternative<Partition>(fault)) {
        const auto is_partition = [](const ActiveFault& active) {
            return std::holds_alternative<Partition>(active.fault);
        };
        end_where(is_partition, change);
    }
    auto active = std::make_unique<ActiveFault>();
    active->ordinal = ordinal;
    active->fault = fault;
    if (active->rule() != nullptr) active->text_hash = hash_text(to_text(fault, message_kinds_));
    add_blocked(*active);
    active_faults_.push_back(std::move(active));
    return change;
}

Network::Change Network::end(std::uint64_t ordinal) {
    Change change;
    const auto is_meant = [&](const ActiveFault& active) { return active.ordinal == ordinal; };
    end_where(is_meant, change);
    return change;
}

Network::Change Network::release(const Release& release) {
    Change change;
    for (const auto& active : active_faults_) {
        if (active->rule() == nullptr || active->rule()->effect != MessageRule::Effect::hold)
            continue;
        active->released.push_back(release);
        change.had_effect =
            change.had_effect || overlaps(release, std::get<OnLinks>(active->fault));
    }
    const auto is_meant = [&](const Held& held) {
        return covers(release, held.kind, NodeSet::of(held.from), NodeSet::of(held.to));
    };
    free_held(is_meant, change);
    end_where([](const ActiveFault& active) { return active.is_void(); }, change);
    return change;
}

Network::Change Network::heal(const Heal& heal) {
    if (heal.nodes.is_empty()) return end_everything();
    Change change;
    for (const auto& active : active_faults_)
        change.had_effect = active->heal(heal.nodes) || change.had_effect;
    const auto is_meant = [&](const Held& held) {
        return heal.nodes.contains(held.from) || heal.nodes.contains(held.to);
    };
    free_held(is_meant, change);
    end_where([](const ActiveFault& active) { return active.is_void(); }, change);
    return change;
}

Network::Change Network::end_everything() {
    Change change;
    change.had_effect = !active_faults_.empty();
    end_where([](const ActiveFault&) { return true; }, change);
    return change;
}

void Network::update_blocked() {
    blocked_.fill({});
    acts_on_messages_ = false;
    for (const auto& active : active_faults_) add_blocked(*active);
}

void Network::add_blocked(const ActiveFault& active) {
    const auto block = [&](NodeSet from, NodeSet to) {
        for (const NodeId id : from - active.healed)
            blocked_[id.value] = blocked_[id.value] | (to - active.healed);
    };
    if (const auto* partition = std::get_if<Partition>(&active.fault)) {
        for (const NodeId from : members(*partition))
            block(NodeSet::of(from), unreachable(*partition, from));
        return;
    }
    const auto& on = std::get<OnLinks>(active.fault);
    if (!std::holds_alternative<Cut>(on.fault)) {
        acts_on_messages_ = true;
        return;
    }
    block(on.from, on.to);
    if (on.direction == Direction::both_ways) block(on.to, on.from);
}

}  // namespace whitewater::sim
