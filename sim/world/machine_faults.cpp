// Applies faults to machines and undoes them.
#include "sim/base/check.hpp"
#include "sim/world/world_state.hpp"

namespace whitewater::sim {

bool World::State::would_affect(const Host& host, const MachineFault& fault) const {
    if (host.is_retired) return false;
    if (std::holds_alternative<Restart>(fault)) return !host.is_up;
    if (std::holds_alternative<DiskRestore>(fault)) return host.backed_up.has_value();
    if (lost_disks.wiped.contains(host.machine.id())) return false;
    // A crash that waits for an I/O action can be injected before the machine starts.
    if (const auto* crash = std::get_if<Crash>(&fault)) return host.is_up || crash->at;
    if (std::holds_alternative<Pause>(fault)) return host.is_up && !host.is_paused;
    if (std::holds_alternative<Resume>(fault)) return host.is_paused;
    if (const auto* rot = std::get_if<DiskRots>(&fault))
        return host.files ? can_damage(host, *rot) : !rot_offsets(host, rot->area).empty();
    if (const auto* mends = std::get_if<DiskMends>(&fault)) {
        if (mends->part == MachinePart::state_machine) return !host.apply_faults.empty();
        const bool may_still_halt = host.disk_error != 0 && !host.is_repaired;
        return !host.disk_faults.empty() || host.awaits_repair || may_still_halt;
    }
    const auto* slow = std::get_if<DiskSlow>(&fault);
    if (slow != nullptr && slow->by.max == Duration{}) return false;
    const auto* step = std::get_if<ClockStep>(&fault);
    if (step != nullptr && step->by == Range<Duration>(Duration{})) return false;
    return !is_client(host.machine.id());  // only servers have faults of clocks and disks
}

NodeSet World::State::affected_by(const OnMachines& on) const {
    NodeSet affected;
    for (const NodeId id : on.nodes)
        if (machines.contains(id) && would_affect(host(id), on.fault)) affected.insert(id);
    return affected;
}

// One `apply` per fault, followed by its `undo` if it has one.
struct World::State::MachineEffect {
    State& s;
    Host& host;
    std::uint64_t ordinal;  // of the fault

    void apply(const Crash& crash) const {
        const CrashStyle style = crash.style.value_or(s.settings.disk.crash);
        if (style == CrashStyle::stopped) return s.shut_down(host);
        if (!crash.at) return s.crash(host, style, ordinal);
        CHECK(crash.at->nth > 0, "a crash at I/O action #0 never comes");
        host.pending_crashes.push_back({ordinal, style, *crash.at, crash.at->nth});
    }
    void undo(const Crash&) const {
        std::erase_if(host.pending_crashes,
                      [this](const PendingCrash& crash) { return crash.ordinal == ordinal; });
        if (!host.is_up && host.crashed_by == ordinal) s.boot(host);
    }

    void apply(const Restart&) const { s.boot(host); }

    void apply(const Pause&) const { s.pause(host, ordinal); }
    void undo(const Pause&) const { s.resume(host); }

    void apply(const Resume&) const { s.resume(host); }

    void apply(const Wipe&) const { s.wipe(host); }
    void apply(const DiskBackup&) const {
        host.disk.back_up();
        host.backup_of_files = durable_copy(host.files);
        host.damage_in_backup = host.damage;
        host.backed_up = s.now;
    }
    void apply(const DiskRestore&) const {
        s.wipe(host);
        host.disk.restore();
        host.files = durable_copy(host.backup_of_files);
        host.restored = host.backed_up;
        host.damage = host.damage_in_backup;
        s.lost_disks.remove(host.machine.id());
        if (!host.damage.empty()) s.lost_disks.rotten.insert(host.machine.id());
    }

    void apply(const DiskFails& fails) const { host.disk_faults.push_back({ordinal, fails}); }
    void undo(const DiskFails&) const { end_disk_error(); }

    void apply(const DiskFull& full) const { host.disk_faults.push_back({ordinal, full}); }
    void undo(const DiskFull&) const { end_disk_error(); }

    void apply(const DiskSlow& slow) const { faults_of(slow.part).push_back({ordinal, slow}); }
    void undo(const DiskSlow& slow) const { end_fault_of(slow.part); }

    void apply(const DiskRots& rot) const {
        if (!host.files) {
            const std::uint8_t file = s.settings.rot_targets.at(rot.area).file;
            return host.disk.rot(file, s.rot_offsets(host, rot.area));
        }
        host.pending_damage.push_back({ordinal, s.cause, rot});
        if (!host.is_up) s.damage_files(host);
    }

    void apply(const DiskMends& mends) const {
        if (mends.part == MachinePart::disk) return s.mend_disk(host);
        for (DiskFault& each : host.apply_faults) s.end_effect(each.ordinal, host.machine.id());
        host.apply_faults.clear();
    }

    void apply(const ClockStep& step) const { s.step_clock(host, step.by.value()); }
    void undo(const ClockStep& step) const { s.step_clock(host, Duration{} - step.by.value()); }

    void apply(const ClockDrift& drift) const {
        s.end_effect(host.drifted_by, host.machine.id());
        host.drifted_by = ordinal;
        host.clock.set_drift(s.now, drift.rate.value());
        s.change_clock(host);
    }
    void undo(const ClockDrift&) const {
        host.drifted_by = 0;
        host.clock.set_drift(s.now, host.initial_drift);
        s.change_clock(host);
    }

    void apply(const ClockFreeze&) const {
        s.end_effect(host.frozen_by, host.machine.id());
        host.frozen_by = ordinal;
        host.clock.freeze(s.now);
        s.change_clock(host);
    }
    void undo(const ClockFreeze&) const {
        host.frozen_by = 0;
        host.clock.unfreeze(s.now);
        s.change_clock(host);
    }

    void apply(const ClockMends&) const {
        s.mend_clock(host);
        s.change_clock(host);
    }

    template <class Other>
    void undo(const Other&) const {}

  private:
    std::vector<DiskFault>& faults_of(MachinePart part) const {
        return part == MachinePart::disk ? host.disk_faults : host.apply_faults;
    }
    void end_fault_of(MachinePart part) const {
        std::erase_if(faults_of(part),
                      [this](const DiskFault& each) { return each.ordinal == ordinal; });
    }
    void end_disk_error() const {
        end_fault_of(MachinePart::disk);
        s.restart_if_repaired(host);
    }
};

// If `clock n1 freezes` is the last step, the clock is mended before it has lost any time.
void World::State::mend_clock(Host& host) {
    for (const std::uint64_t ordinal : {host.drifted_by, host.frozen_by})
        if (active_faults.contains(ordinal) && active_faults.at(ordinal).since == now)
            fired[ordinal - 1] -= host.is_up && fired[ordinal - 1] > 0 ? 1 : 0;
    end_effect(host.drifted_by, host.machine.id());
    end_effect(host.frozen_by, host.machine.id());
    host.clock.set_drift(now, Ratio{});
    host.clock.unfreeze(now);
}

void World::State::apply(const MachineFault& fault, Host& host, std::uint64_t ordinal) {
    const MachineEffect effect{*this, host, ordinal};
    std::visit([&effect](const auto& one) { effect.apply(one); }, fault);
}

void World::State::undo(const MachineFault& fault, Host& host, std::uint64_t ordinal) {
    const MachineEffect effect{*this, host, ordinal};
    std::visit([&effect](const auto& one) { effect.undo(one); }, fault);
}

}  // namespace whitewater::sim
