// The state of one machine: its program, clock, disk, timer, and faults.
#pragma once

#include <cstdint>
#include <deque>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "sim/world/clock.hpp"
#include "sim/disk/disk.hpp"
#include "sim/world/event_queue.hpp"
#include "sim/faults/fault.hpp"
#include "sim/machine/process.hpp"
#include "sim/trace/trace.hpp"
#include "sim/world/world.hpp"

namespace whitewater::sim {

// The machine's only timer. Programs postpone the deadline far more often than it expires. So a
// later deadline doesn't change the queue: the queued event fires early and is queued again.
struct Timer {
    LocalTime deadline = LocalTime::never();
    Time due = Time::never();        // when the clock will show the deadline
    Time queued_at = Time::never();  // the time of the queued event; never() if there is none
    std::uint64_t generation = 0;    // of the queued event; events of other generations are stale
    Seq armed_by = 0;                // the event that first set this deadline
};

// A crash that waits for an I/O action.
struct PendingCrash {
    std::uint64_t ordinal = 0;  // of the fault
    CrashStyle style{};
    CrashAt at;
    std::uint64_t remaining = 0;  // I/O actions of this kind until the crash
};

// A DiskFails, DiskFull, or DiskSlow that is in force.
struct DiskFault {
    std::uint64_t ordinal = 0;
    MachineFault fault;
};

// A DiskRots that waits until its machine is down.
struct PendingDamage {
    std::uint64_t ordinal = 0;
    Seq on = 0;  // its fault_on event
    DiskRots fault;
};

// Passes the calls of a process on to the world.
class SimulatedMachine final : public Machine {
  public:
    SimulatedMachine(World& world, NodeId id) : world_(world), id_(id) {}

    NodeId id() const override { return id_; }
    std::uint64_t incarnation() const override;
    LocalTime now() const override;
    void set_timer(LocalTime deadline) override;
    Seq send(NodeId to, const MessageLabel& label, ByteView bytes) override;
    WriteResult write(std::uint8_t file, std::uint64_t offset, ByteView bytes) override;
    void sync(std::uint8_t file, Ticket ticket) override;
    void discard(std::uint8_t file, std::uint64_t before) override;
    std::uint64_t discarded(std::uint8_t file) const override;
    void truncate(std::uint8_t file, std::uint64_t size) override;
    Bytes read(std::uint8_t file) const override;
    void halt() override;
    Seq record(Record record, std::string_view text) override;
    bool is_tracing() const override;
    bool is_dying() const override;
    bool remark(std::string_view lines) override;
    Duration apply_delay() override;
    OwnDisk own_disk() override;
    void change_file(const FileChange& change) override;
    void stall(Duration lasting) override;
    void set_farewell(std::uint8_t kind, ByteView bytes) override;
    bool is_disk_full() const override;

  private:
    World& world_;
    NodeId id_;
};

struct OwnFiles;

struct Host {
    Host(SimulatedMachine new_machine, World::Program new_program, Disk new_disk)
        : machine(std::move(new_machine)),
          program(std::move(new_program)),
          disk(std::move(new_disk)) {}

    SimulatedMachine machine;
    World::Program program;
    std::unique_ptr<Process> process;  // null while down
    std::uint64_t incarnation = 0;
    Bytes farewell;  // of the running process; empty: none
    std::uint8_t farewell_kind = 0;
    bool is_up = false;
    bool is_paused = false;
    bool has_lost_power = false;  // in its last crash; otherwise, its kernel still answers

    Clock clock;
    Ratio initial_drift;
    Disk disk;
    Timer timer;
    std::deque<Event> waiting;  // events that came during a pause and are not processed yet
    std::vector<PendingCrash> pending_crashes;
    std::vector<DiskFault> disk_faults;
    std::vector<DiskFault> apply_faults;  // each is a DiskSlow of the state machine
    Seq disk_error = 0;  // the fault_on that failed a write or sync since the last start; 0: none
    bool awaits_repair = false;       // the program has halted after such an error
    std::optional<Time> backed_up;    // when the disk's backup was made
    std::optional<Time> restored;     // the same, from a DiskRestore until the next start
    std::shared_ptr<OwnFiles> files;  // null unless the program has asked for them
    std::shared_ptr<OwnFiles> backup_of_files;
    std::uint64_t file_syncs = 0;
    bool is_repaired = false;  // since the latest error of its disk
    Seq stop = 0;              // the fault_on of a clean shutdown that is under way; 0: none
    std::vector<PendingDamage> pending_damage;
    std::uint64_t damage_count = 0;
    std::string damage;  // the latest one that `files` has, in words; empty: none
    std::string damage_in_backup;
    bool is_retired = false;
    bool has_stopped_cleanly = false;

    // The ordinals of the faults that caused the present state; 0: none.
    std::uint64_t crashed_by = 0;
    std::uint64_t paused_by = 0;
    std::uint64_t drifted_by = 0;
    std::uint64_t frozen_by = 0;

    // Returns true if new events must wait, because of a pause or behind earlier waiting events.
    bool holds_back() const { return is_paused || !waiting.empty(); }
};

}  // namespace whitewater::sim
