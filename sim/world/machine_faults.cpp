// Applies the faults of machines and their disks, and undoes them.
#include <algorithm>

#include "sim/base/check.hpp"
#include "sim/world/world_state.hpp"

namespace whitewater::sim {

namespace {

std::vector<Range<std::uint64_t>> rot_offsets(const Host& host, DiskRots::Area area,
                                              const WorldSettings& settings) {
    const auto target = settings.rot_targets.find(area);
    if (target == settings.rot_targets.end()) return {};
    const std::uint8_t file = target->second.file;
    return target->second.offsets(host.disk.durable(file), host.disk.begin(file));
}

bool fills_disk(const DiskFault& active) {
    return std::holds_alternative<DiskFull>(active.fault);
}

}  // namespace

bool World::State::would_affect(const Host& host, const MachineFault& fault) const {
    if (host.is_retired) return false;
    if (std::holds_alternative<Restart>(fault)) return !host.is_up;
    if (std::holds_alternative<DiskRestore>(fault)) return host.backed_up.has_value();
    if (lost_disks.wiped.contains(host.machine.id())) return false;
    // A crash that waits for an I/O action can be injected before the machine starts.
    if (const auto* crash = std::get_if<Crash>(&fault)) return host.is_up || crash->at;
    if (std::holds_alternative<Pause>(fault)) return host.is_up && !host.is_paused;
    if (std::holds_alternative<Resume>(fault)) return host.is_paused;
    if (host.files && is_damage(fault)) return can_damage(host, fault);
    if (std::holds_alternative<DiskLoses>(fault)) return false;
    if (const auto* rot = std::get_if<DiskRots>(&fault))
        return !rot_offsets(host, rot->area, settings).empty();
    if (std::holds_alternative<ApplyMends>(fault))
        return !host.apply_delays.empty() || !host.pending_failures.empty();
    if (std::holds_alternative<DiskMends>(fault)) {
        const bool may_still_halt = host.disk_error != 0 && !host.is_repaired;
        return !host.disk_faults.empty() || host.awaits_repair || may_still_halt;
    }
    if (changes_nothing(fault)) return false;
    return !is_client(host.machine.id());  // only servers have faults of clocks and disks
}

// One `apply` per fault, followed by its `undo` if it has one.
struct World::State::MachineEffect {
    State& s;
    Host& host;
    std::uint64_t ordinal;  // of the fault

    void apply(const Crash& crash) const {
        const CrashStyle style = crash.style.value_or(s.settings.disk.crash);
        if (style == CrashStyle::stopped) return shut_down();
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

    void apply(const Pause&) const {
        host.is_paused = true;
        host.paused_by = ordinal;
        s.record({.kind = Kind::pause, .node = host.machine.id()});
    }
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

    void apply(const DiskSlow& slow) const { host.disk_faults.push_back({ordinal, slow}); }
    void undo(const DiskSlow&) const { remove_from(host.disk_faults); }

    void apply(const DiskRots& rot) const {
        if (host.files) return damage_when_down(rot);
        const std::uint8_t file = s.settings.rot_targets.at(rot.area).file;
        host.disk.rot(file, rot_offsets(host, rot.area, s.settings));
    }
    void apply(const DiskLoses& loss) const { damage_when_down(loss); }

    void apply(const DiskMends&) const { s.mend_disk(host); }

    void apply(const ApplySlow& slow) const {
        host.apply_delays.push_back({ordinal, slow.by.value()});
    }
    void undo(const ApplySlow&) const { remove_from(host.apply_delays); }

    void apply(const ApplyFails& fails) const {
        host.pending_failures.push_back({ordinal, fails.call});
    }

    void apply(const ApplyMends&) const {
        for (PendingFailure& failure : std::exchange(host.pending_failures, {}))
            s.end_effect(failure.ordinal, host.machine.id());
        for (ApplyDelay& delay : host.apply_delays) s.end_effect(delay.ordinal, host.machine.id());
        host.apply_delays.clear();
    }

    void apply(const ClockStep& step) const { step_clock(step.by.value()); }
    void undo(const ClockStep& step) const { step_clock(Duration{} - step.by.value()); }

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
    void shut_down() const {
        if (!host.is_up || host.stop != 0) return;
        if (host.is_paused) s.resume(host);
        host.stop = s.cause;
        const InCall call(s.running, &host);
        if (host.process->shut_down()) return;
        s.halt(host);
        host.has_stopped_cleanly = false;
    }

    // Sets the clock forward or back. The program's deadline is a time on the clock that was set
    // back, so it would wait too long. Its timer therefore fires at once, and it can choose a new
    // deadline. On Linux, TFD_TIMER_CANCEL_ON_SET does the same.
    void step_clock(Duration by) const {
        host.clock.step(s.now, by);
        if (by < Duration{} && host.timer.deadline != LocalTime::never()) {
            host.timer.deadline = host.clock.local(s.now);
            host.timer.armed_by = s.cause;
        }
        s.change_clock(host);
    }

    template <class Active>
    void remove_from(std::vector<Active>& faults) const {
        std::erase_if(faults, [this](const Active& fault) { return fault.ordinal == ordinal; });
    }
    void damage_when_down(const MachineFault& damage) const {
        host.pending_damage.push_back({ordinal, s.cause, damage});
        if (!host.is_up) s.damage_files(host);
    }
    void end_disk_error() const {
        remove_from(host.disk_faults);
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

Seq World::State::fail(Host& host, StateMachineCall call) {
    const auto found = std::ranges::find(host.pending_failures, call, &PendingFailure::call);
    if (found == host.pending_failures.end() || !host.is_up) return 0;
    const Seq injected = active_faults.at(found->ordinal).on;
    ++fired[found->ordinal - 1];
    end_effect(found->ordinal, host.machine.id());
    host.pending_failures.erase(found);
    return injected;
}

bool SimulatedMachine::fails(StateMachineCall call) {
    return world_.fail(host_, call) != 0;
}

// The machine comes back like one that has halted for a disk that is repaired by now.
bool SimulatedMachine::reboots_for(StateMachineCall call) {
    const Seq injected = world_.fail(host_, call);
    if (injected == 0) return false;
    if (host_.disk_error == 0) host_.is_repaired = true;
    host_.disk_error = injected;
    world_.halt(host_);
    return true;
}

// Disks that fail, are full or slow, rot, or are wiped, and the machines that halt because of it.

[[gnu::noinline]] std::optional<std::size_t> World::State::fail_write(Host& host, std::uint8_t file,
                                                                      std::uint64_t offset,
                                                                      std::size_t size) {
    if (fail(host, DiskFails::Operation::write)) return 0;
    const std::uint64_t room = std::max(host.disk.size(file), offset) - offset;
    if (size <= room) return std::nullopt;
    const auto full = std::ranges::find_if(host.disk_faults, fills_disk);
    if (full == host.disk_faults.end()) return std::nullopt;
    note_disk_error(host, full->ordinal);
    return static_cast<std::size_t>(room);
}

bool SimulatedMachine::is_disk_full() const {
    return std::ranges::any_of(host_.disk_faults, fills_disk);
}

[[gnu::noinline]] bool World::State::fail(Host& host, DiskFails::Operation operation) {
    const auto hits_whole_disk = [operation](const DiskFault& active) {
        const auto* fails = std::get_if<DiskFails>(&active.fault);
        return fails != nullptr && fails->operation == operation && fails->files.is_empty();
    };
    const auto found = std::ranges::find_if(host.disk_faults, hits_whole_disk);
    if (found == host.disk_faults.end()) return false;
    use_fault(host, found);
    return true;
}

void World::State::use_fault(Host& host, std::vector<DiskFault>::iterator fault) {
    note_disk_error(host, fault->ordinal);
    const auto* fails = std::get_if<DiskFails>(&fault->fault);
    if (fails == nullptr || fails->extent != DiskFails::Extent::once) return;
    end_effect(fault->ordinal, host.machine.id());
    host.disk_faults.erase(fault);
}

[[gnu::noinline]] Duration World::State::slow_down_sync(const Host& host) {
    Duration total;
    for (const DiskFault& each : host.disk_faults) {
        const auto* slow = std::get_if<DiskSlow>(&each.fault);
        if (slow == nullptr) continue;
        ++fired[each.ordinal - 1];
        total = total + slow->by.value();
    }
    return total;
}

void World::State::note_disk_error(Host& host, std::uint64_t ordinal) {
    ++fired[ordinal - 1];
    host.disk_error = active_faults.at(ordinal).on;
    host.is_repaired = false;
}

// A failed write has no event of its own, so the crash names the fault as its cause.
void World::State::halt(Host& host) {
    if (host.stop != 0) {
        const CausedBy request(cause, host.stop);
        return crash(host, CrashStyle::stopped, 0);
    }
    host.awaits_repair = host.disk_error != 0;
    const CausedBy error(cause, host.awaits_repair ? host.disk_error : cause);
    crash(host, host.files ? CrashStyle::killed : settings.disk.crash, 0);
    // n1's sync fails, the disk is repaired, and only then does n1's own code get to the error.
    if (host.awaits_repair && host.is_repaired) queue_catch_up(host);
}

void World::State::mend_disk(Host& host) {
    for (DiskFault& each : host.disk_faults) end_effect(each.ordinal, host.machine.id());
    host.disk_faults.clear();
    restart_if_repaired(host);
}

void World::State::restart_if_repaired(Host& host) {
    const bool works = std::ranges::all_of(host.disk_faults, [](const DiskFault& each) {
        return std::holds_alternative<DiskSlow>(each.fault);
    });
    host.is_repaired = works;
    if (host.awaits_repair && works) boot(host);
}

// No earlier fault may restart the machine when it ends.
void World::State::wipe(Host& host) {
    host.pending_damage.clear();
    if (host.is_up) crash(host, CrashStyle::losing, 0);
    end_effect(host.crashed_by, host.machine.id());
    host.awaits_repair = false;
    mend_disk(host);
    host.disk.wipe();
    host.files.reset();
    host.damage.clear();
    host.restored.reset();
}

}  // namespace whitewater::sim
