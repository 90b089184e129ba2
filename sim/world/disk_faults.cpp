// Disks that fail, are full or slow, rot, or are wiped, and the machines that halt because of it.
#include <algorithm>

#include "sim/world/world_state.hpp"

namespace whitewater::sim {

[[gnu::noinline]] std::optional<std::size_t> World::State::fail_write(Host& host, std::uint8_t file,
                                                                      std::uint64_t offset,
                                                                      std::size_t size) {
    if (fail(host, DiskFails::Operation::write)) return 0;
    const std::uint64_t room = std::max(host.disk.size(file), offset) - offset;
    if (size <= room) return std::nullopt;
    for (const DiskFault& each : host.disk_faults) {
        if (!std::holds_alternative<DiskFull>(each.fault)) continue;
        note_disk_error(host, each.ordinal);
        return static_cast<std::size_t>(room);
    }
    return std::nullopt;
}

bool SimulatedMachine::is_disk_full() const {
    const std::vector<DiskFault>& faults = world_.state_->host(id_).disk_faults;
    return std::any_of(faults.begin(), faults.end(), [](const DiskFault& active) {
        return std::holds_alternative<DiskFull>(active.fault);
    });
}

bool World::State::fail(Host& host, DiskFails::Operation operation) {
    const auto hits_whole_disk = [operation](const DiskFault& active) {
        const auto* fails = std::get_if<DiskFails>(&active.fault);
        return fails != nullptr && fails->operation == operation && fails->files.is_empty();
    };
    const auto found =
        std::find_if(host.disk_faults.begin(), host.disk_faults.end(), hits_whole_disk);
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
    const bool works = std::all_of(
        host.disk_faults.begin(), host.disk_faults.end(),
        [](const DiskFault& each) { return std::holds_alternative<DiskSlow>(each.fault); });
    host.is_repaired = works;
    if (host.awaits_repair && works) boot(host);
}

std::vector<Range<std::uint64_t>> World::State::rot_offsets(const Host& host,
                                                            DiskRots::Area area) const {
    const auto target = settings.rot_targets.find(area);
    if (target == settings.rot_targets.end()) return {};
    const std::uint8_t file = target->second.file;
    return target->second.offsets(host.disk.durable(file), host.disk.begin(file));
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
