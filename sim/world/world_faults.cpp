// Injects faults and ends them.
#include "sim/trace/fault_events.hpp"
#include "sim/world/world_state.hpp"

namespace whitewater::sim {

namespace {

// Sets the default style, so that the trace names it.
void name_crash_style(Fault& fault, CrashStyle by_default) {
    auto* on = std::get_if<OnMachines>(&fault);
    auto* crash = on == nullptr ? nullptr : std::get_if<Crash>(&on->fault);
    if (crash != nullptr && !crash->style) crash->style = by_default;
}

}  // namespace

// Applies a fault and counts how often it acted.
struct World::State::Injection {
    State& s;
    std::uint64_t ordinal;
    std::uint64_t acted = 0;  // at once; a fault that awaits something is counted when that comes
    NodeSet changed{};        // the machines that the fault affected
    bool is_active = false;   // the fault lasts until it is undone

    void operator()(const OnMachines& on) {
        using enum FaultRow::Course;
        const FaultRow::Course course = whitewater::row_of(on.fault).course;
        const bool waits_for_io = course == awaits_io || course == acts_once;
        s.for_each_host(on.nodes, [&](Host& host) {
            if (!s.would_affect(host, on.fault)) return;
            if (!waits_for_io && is_noticed(host, on.fault)) ++acted;
            s.apply(on.fault, host, ordinal);
            changed.insert(host.machine.id());
        });
        if (s.world.costs_disk(on.fault)) s.lost_disks.add(changed, on.fault);
        is_active = !changed.is_empty() && (waits_for_io || course == lasts);
    }
    void operator()(const OnLinks& on) { impose(on); }
    void operator()(const Partition& partition) { impose(partition); }
    void operator()(const Release& release) { repair(s.network.release(release)); }
    void operator()(const Heal& heal) { repair(s.network.heal(heal)); }

  private:
    void repair(const Network::Change& change) {
        acted = change.had_effect ? 1 : 0;
        s.apply_change(change);
    }
    void impose(const Fault& fault) {
        is_active = true;
        s.apply_change(s.network.impose(fault, ordinal));
    }
    // Returns false if the fault leaves a clock as it is, or if no program runs that could read it.
    // In the second case, boot() counts the fault if it is still in force.
    static bool is_noticed(const Host& host, const MachineFault& fault) {
        // damage_files() counts this fault, because it may have to wait for a crash.
        if (host.files && is_damage(fault)) return false;
        if (std::holds_alternative<ClockMends>(fault))
            return host.clock.is_frozen() || host.clock.drift() != Ratio{};
        const auto* drift = std::get_if<ClockDrift>(&fault);
        if (drift != nullptr && host.drifted_by == 0 && drift->rate.value() == host.clock.drift())
            return false;
        return host.is_up || whitewater::row_of(fault).verb != "clock";
    }
};

std::uint64_t World::State::inject(Fault fault, std::optional<Duration> duration) {
    name_crash_style(fault, settings.disk.crash);
    fired.push_back(0);
    const std::uint64_t ordinal = fired.size();
    // The event of a permanent fault tells readers of the trace which disks are lost.
    auto* hit = std::get_if<OnMachines>(&fault);
    if (hit != nullptr && world.costs_disk(hit->fault)) {
        const auto is_affected = [&](NodeId id) { return would_affect(host(id), hit->fault); };
        hit->nodes = (hit->nodes & machines).where(is_affected);
        if (hit->nodes.is_empty()) return ordinal;
    }
    const Seq source = cause;
    const Seq on =
        record_fault(*this, {.kind = Kind::fault_on, .a = ordinal}, fault, settings.message_kinds);
    const CausedBy injected(cause, on);
    Injection injection{*this, ordinal};
    std::visit(injection, fault);
    fired[ordinal - 1] += injection.acted;
    ActiveFault active{std::move(fault), on, injection.changed, duration.has_value(), source, now};
    if (!injection.is_active) {
        note_aftermath(ordinal, active);
        return ordinal;
    }
    active_faults.emplace(ordinal, std::move(active));
    if (duration) queue.push(now + *duration, EventKind::undo).stamp = ordinal;
    return ordinal;
}

void World::State::undo(std::uint64_t ordinal) {
    const auto at = active_faults.find(ordinal);
    if (at == active_faults.end()) return;
    const ActiveFault fault = std::move(at->second);
    active_faults.erase(at);
    const CausedBy undone(cause, record_off(ordinal, fault));
    apply_change(network.end(ordinal));
    const auto* on = std::get_if<OnMachines>(&fault.fault);
    if (on == nullptr) return;
    for_each_host(fault.nodes, [&](Host& host) { undo(on->fault, host, ordinal); });
}

Seq World::State::record_off(std::uint64_t ordinal, const ActiveFault& fault) {
    const CausedBy itself_at_least(cause, cause != 0 ? cause : fault.on);
    note_aftermath(ordinal, fault);
    return record_fault(*this, {.kind = Kind::fault_off, .a = ordinal}, fault.fault,
                        settings.message_kinds);
}

void World::State::note_aftermath(std::uint64_t ordinal, const ActiveFault& fault) {
    if (still_matters(fault, now)) aftermath.emplace(ordinal, std::pair(fault, now));
}

// Links keep the order of messages, so all of them wait for those that a rule has delayed.
bool World::State::still_matters(const ActiveFault& fault, Time ended) const {
    if (const auto* links = std::get_if<OnLinks>(&fault.fault)) {
        const auto* rule = std::get_if<MessageRule>(&links->fault);
        return rule != nullptr && now < std::min(delays_end, ended + rule->by.max);
    }
    const auto* on = std::get_if<OnMachines>(&fault.fault);
    if (on == nullptr) return false;
    if (world.costs_disk(on->fault)) return !(on->nodes & lost_disks.all()).is_empty();
    // A disk that has failed once keeps its machine down.
    for (const NodeId id : (on->nodes & machines))
        if (host(id).disk_error == fault.on)
            return row_of(fault.fault).course == FaultRow::Course::acts_once;
    return false;
}

bool World::costs_disk(const MachineFault& fault) const {
    const bool rots_own_files =
        std::holds_alternative<DiskRots>(fault) && !state_->settings.checked_files.empty();
    return rots_own_files || is_permanent(fault);
}

const std::vector<FileDamage>& World::file_damage() const {
    return state_->file_damage;
}

NodeSet World::damaged_machines() const {
    NodeSet damaged;
    for (const FileDamage& damage : state_->file_damage)
        if (!state_->host(damage.node).damage.empty()) damaged.insert(damage.node);
    return damaged;
}

std::vector<FaultInForce> World::faults_in_force() const {
    std::map<std::uint64_t, ActiveFault> all = state_->active_faults;
    for (const auto& [ordinal, ended] : state_->aftermath)
        if (state_->still_matters(ended.first, ended.second)) all.emplace(ordinal, ended.first);
    std::vector<FaultInForce> list;
    for (auto& [ordinal, active] : all) {
        if (const Fault* rest = state_->network.rest_of(ordinal)) active.fault = *rest;
        auto* on = std::get_if<OnMachines>(&active.fault);
        if (on != nullptr && !active.nodes.is_empty()) on->nodes = active.nodes;
        list.push_back({active.fault, to_text(active.fault, state_->settings.message_kinds),
                        active.since, active.cause});
    }
    return list;
}

void World::State::end_effect(std::uint64_t& holder, NodeId node) {
    const auto at = active_faults.find(holder);
    holder = 0;
    if (at == active_faults.end()) return;
    at->second.nodes.erase(node);
    if (!at->second.nodes.is_empty()) return;
    record_off(at->first, at->second);
    active_faults.erase(at);
}

void World::State::apply_change(const Network::Change& change) {
    for (const Network::Ended& ended : change.ended) {
        fired[ended.ordinal - 1] += ended.matched;
        const auto at = active_faults.find(ended.ordinal);
        if (at == active_faults.end()) continue;
        record_off(at->first, at->second);
        active_faults.erase(at);
    }
    for (const std::uint32_t packet : change.freed) queue_delivery(packet, now);
}

void World::State::crash_at(Host& host, const PendingCrash& pending) {
    ++fired[pending.ordinal - 1];
    const CausedBy fault(cause, active_faults.at(pending.ordinal).on);
    crash(host, pending.style, pending.ordinal);
}

void World::State::heal_everything() {
    apply_change(network.end_everything());
    for_each_host(machines, [this](Host& host) {
        host.pending_crashes.clear();
        host.disk_faults.clear();
        host.is_repaired = true;
        host.apply_delays.clear();
        host.pending_failures.clear();
        if (host.clock.is_frozen() || host.clock.drift() != Ratio{}) {
            mend_clock(host);
            change_clock(host);
        }
        if (host.is_paused) resume(host);
    });
    // Crashed machines stay down, so their faults stay active. All others have nothing left to
    // undo.
    for (auto at = active_faults.begin(); at != active_faults.end();) {
        ActiveFault& fault = at->second;
        fault.will_be_undone = false;
        const auto is_kept_down = [&](NodeId id) { return host(id).crashed_by == at->first; };
        if (fault.nodes.any_of(is_kept_down)) {
            ++at;
        } else {
            record_off(at->first, fault);
            at = active_faults.erase(at);
        }
    }
}

}  // namespace whitewater::sim
