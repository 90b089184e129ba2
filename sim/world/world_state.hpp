// The private state of World.
#pragma once

#include <array>
#include <cstdint>
#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "sim/base/activity.hpp"
#include "sim/base/check_failure.hpp"
#include "sim/base/fifo.hpp"
#include "sim/disk/disk.hpp"
#include "sim/faults/fault.hpp"
#include "sim/interface/process.hpp"
#include "sim/network/network.hpp"
#include "sim/trace/trace.hpp"
#include "sim/world/clock.hpp"
#include "sim/world/event_queue.hpp"
#include "sim/world/slab.hpp"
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

// An ApplySlow that is in force.
struct ApplyDelay {
    std::uint64_t ordinal = 0;
    Duration by;
};

// An ApplyFails that waits for its call.
struct PendingFailure {
    std::uint64_t ordinal = 0;
    StateMachineCall call{};
};

// A DiskRots or a DiskLoses that waits until its machine is down.
struct PendingDamage {
    std::uint64_t ordinal = 0;
    Seq on = 0;  // its fault_on event
    MachineFault fault;
};

struct Host;

// Passes the calls of a process on to the world.
class SimulatedMachine final : public Machine {
  public:
    SimulatedMachine(World& world, Host& host, NodeId id)
        : Machine(id), world_(*world.state_), host_(host) {}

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
    bool wants_contents() const override;
    bool is_dying() const override;
    bool remark(std::string_view lines) override;
    Duration apply_delay() override;
    bool fails(StateMachineCall call) override;
    bool reboots_for(StateMachineCall call) override;
    OwnDisk own_disk() override;
    void change_file(const FileChange& change) override;
    void stall(Duration lasting) override;
    void set_farewell(std::uint8_t kind, ByteView bytes) override;
    bool is_disk_full() const override;

  private:
    // Calls `act` and crashes the machine if a pending crash is due before or after this action.
    // Does nothing if the machine is down.
    template <class Act>
    void perform(CrashAt::IoAction action, Act act);
    WriteResult write_to_disk(std::uint8_t file, std::uint64_t offset, ByteView bytes);
    void begin_sync(std::uint8_t file, Ticket ticket);

    World::State& world_;
    Host& host_;
};

struct OwnFiles;

// Returns a copy for a backup, which has only the synced changes; null for null.
std::shared_ptr<OwnFiles> durable_copy(const std::shared_ptr<OwnFiles>& files);

struct Host {
    Host(World& world, NodeId id, World::Program new_program, Disk new_disk)
        : machine(world, *this, id), program(std::move(new_program)), disk(std::move(new_disk)) {}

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
    Fifo<Event> waiting;  // events that came during a pause and are not processed yet
    std::vector<PendingCrash> pending_crashes;
    std::vector<DiskFault> disk_faults;
    std::vector<ApplyDelay> apply_delays;
    std::vector<PendingFailure> pending_failures;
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

// One direction of a stream, while some of its writes haven't arrived.
struct Flow {
    struct Key {
        std::uint32_t sender = 0;
        std::uint64_t incarnation = 0, stream = 0;
        friend auto operator<=>(const Key&, const Key&) = default;
    } key;
    StreamLabel label{};                  // of the latest write
    std::deque<std::uint32_t> packets{};  // oldest first
    Time moved_at;                        // when it began, or when a write last arrived
    DropCause loss{};                     // why a write was last lost
    bool awaits_retry = false;
    bool is_reset = false;  // it fails at its next retry
    bool has_failed = false;
};

// A message in transit.
struct Packet {
    NodeId from;
    NodeId to;
    MessageLabel label;
    Seq sent = 0;
    std::uint32_t copy = 0;  // 0: the original
    // The checksum of the bytes as they were sent. Only a damaged packet has it, because it would
    // always match for the others.
    std::optional<std::uint32_t> sent_checksum;
    Bytes bytes;

    std::shared_ptr<Flow> flow;  // null unless it is a write to a stream
    // A held write travels, too. An early one has arrived, and waits for those before it.
    enum class Stage : std::uint8_t { travels, lost, early } stage{};
};

// A sync in progress on some machine.
struct RunningSync {
    std::uint8_t file = 0;
    Ticket ticket = 0;
    Disk::Sync extent;
    Seq begun = 0;
    std::uint64_t incarnation = 0;
    struct OfOwnFile {
        FileNumber file = 0;  // 0: it is a sync of a numbered file
        FileChange::Kind kind{};
        FileError error{};
    } own{};
};

// A scheduled call of an actor. `actor` is null after cancel_calls().
struct Call {
    Actor* actor = nullptr;
    std::uint64_t what = 0;
    Seq cause = 0;
};

// A fault that has not ended.
struct ActiveFault {
    Fault fault;
    Seq on = 0;                   // its fault_on event
    NodeSet nodes;                // the machines that it still affects; none for faults of links
    bool will_be_undone = false;  // the queue has an event for that
    Seq cause = 0;                // of its fault_on
    Time since{};
};

// Carries the writes to streams in order, and retries those that were lost (posix/streams.cpp).
class Streams {
  public:
    explicit Streams(World::State& world) : world_(world) {}

    void write(const Host& host, std::uint32_t slot, const Fate& fate);
    // Takes the place of World::State::drop().
    void stall(std::uint32_t slot, DropCause why);
    // Returns true if a write that has arrived may be delivered now.
    bool admit(const Host& receiver, std::uint32_t slot);
    void retry(const Event& event);

  private:
    void transmit(std::uint32_t slot, const Fate& fate);
    void fail(Flow& flow);

    World::State& world_;
    std::map<Flow::Key, std::shared_ptr<Flow>> flows_;
};

struct World::State : Timeline {
    State(World& its_world, const WorldSettings& its_settings);

    // -- Events (world.cpp) -----------------------------------------------------------------------
    void set_time(Time time);
    void step();
    void execute(const Event& event);
    void deliver(const Event& event);
    void end_sync(const Event& event);
    void fire_timer(const Event& event);
    void catch_up(const Event& event);
    void call_actor(const Event& event);
    void undo_on_time(const Event& event);

    struct Dropped {
        Seq sent = 0;
        DropCause why{};
    };
    void drop(std::uint32_t packet, DropCause why);
    void free_packet(std::uint32_t packet);
    void record_drop(NodeId from, NodeId to, const MessageLabel& label, Dropped dropped);

    // -- I/O of machines (machine.cpp) ------------------------------------------------------------
    Seq send(Host& host, NodeId to, const MessageLabel& label, ByteView bytes);
    void crash_in_stall(const Event& event);
    void send_farewell(Host& host);

    // -- Machines up and down (world_machines.cpp) ------------------------------------------------
    Host& host(NodeId id) const {
        if (!machines.contains(id)) [[unlikely]]
            check_failed("there is no such machine");
        return *hosts[id.value];
    }
    void first_boot(Host& host, std::span<const Bytes> files);
    void boot(Host& host);
    void crash(Host& host, CrashStyle style, std::uint64_t ordinal);
    // Destroys crashed processes unless a process is in a call. This runs twice for each event.
    void destroy_crashed() {
        if (!crashed.empty() && running == nullptr) destroy_crashed_now();
    }
    void destroy_crashed_now();
    void resume(Host& host);
    void drop_waiting(Host& host);
    void queue_catch_up(const Host& host);
    void hold_or_deliver(std::uint32_t packet, const Fate& fate);
    void queue_delivery(std::uint32_t packet, Time arrival);
    void queue_timer(Host& host);
    void set_up_clock(Host& host);
    void change_clock(Host& host);  // records a change and updates the timer

    // -- Faults (world_faults.cpp) ----------------------------------------------------------------
    struct Injection;  // applies a fault and counts how often it acted
    std::uint64_t inject(Fault fault, std::optional<Duration> duration);
    void undo(std::uint64_t ordinal);
    void crash_at(Host& host, const PendingCrash& pending);
    void mend_clock(Host& host);
    void apply_change(const Network::Change& change);
    // Ends the effect of the fault `holder` on one node. The fault itself ends with its last node.
    void end_effect(std::uint64_t& holder, NodeId node);
    Seq record_off(std::uint64_t ordinal, const ActiveFault& fault);
    void note_aftermath(std::uint64_t ordinal, const ActiveFault& fault);
    bool still_matters(const ActiveFault& fault, Time ended) const;
    void heal_everything();

    // -- What a fault does to one machine (machine_faults.cpp) ------------------------------------
    struct MachineEffect;
    bool would_affect(const Host& host, const MachineFault& fault) const;
    // `ordinal` names the fault.
    void apply(const MachineFault& fault, Host& host, std::uint64_t ordinal);
    void undo(const MachineFault& fault, Host& host, std::uint64_t ordinal);
    // Uses up a fault that waits for this call. Returns its fault_on event, or 0 if there is none.
    Seq fail(Host& host, StateMachineCall call);

    // -- Faults of disks (machine_faults.cpp) -----------------------------------------------------
    // These three apply the faults in force to one I/O action, and count that they acted.
    // Returns how many bytes are written before the write fails, or nullopt if it succeeds.
    std::optional<std::size_t> fail_write(Host& host, std::uint8_t file, std::uint64_t offset,
                                          std::size_t size);
    bool fail(Host& host, DiskFails::Operation operation);  // returns true if it fails
    Duration slow_down_sync(const Host& host);
    void note_disk_error(Host& host, std::uint64_t ordinal);
    void use_fault(Host& host, std::vector<DiskFault>::iterator fault);
    void halt(Host& host);
    void mend_disk(Host& host);
    void restart_if_repaired(Host& host);
    void wipe(Host& host);

    // -- A program's own files (posix/). REQUIRES: the host has some ------------------------------
    void change_file(Host& host, const FileChange& change);
    void end_file_sync(Host& host, const RunningSync& sync);
    void lose_power(Host& host, CrashStyle style);
    bool can_damage(const Host& host, const MachineFault& damage) const;
    void damage_files(Host& host);

    template <class Action>
    void for_each_host(NodeSet nodes, Action action) {
        const NodeSet known = machines & nodes;
        for (const NodeId id : known) action(*hosts[id.value]);
    }

    World& world;
    WorldSettings settings;
    Activity& activity = whitewater::activity();
    Instant instant;
    EventQueue queue;
    Network network;
    Slab<Packet> packets;
    Slab<RunningSync> syncs;
    Slab<Call> calls;
    Streams streams{*this};

    std::array<std::unique_ptr<Host>, max_addresses> hosts;
    NodeSet machines;

    Host* running = nullptr;                        // the machine whose process is in a call
    std::vector<std::unique_ptr<Process>> crashed;  // processes to destroy

    std::vector<std::uint64_t> fired;  // how often each fault acted; index = ordinal - 1
    std::map<std::uint64_t, ActiveFault> active_faults;
    // Ended faults whose effects outlasted them, with the times at which they ended.
    std::map<std::uint64_t, std::pair<ActiveFault, Time>> aftermath;
    LostDisks lost_disks;
    std::vector<ForgetfulStart> forgetful_starts;
    std::vector<FileDamage> file_damage;
    Time delays_end;
    Seq sending_of_delivery = 0;
    Seq first_posix_loss = 0;
};

// Gives a variable another value during its lifetime.
template <class T>
class ScopedValue {
  public:
    ScopedValue(T& current, T value) : current_(current), before_(current) { current_ = value; }
    ~ScopedValue() { current_ = before_; }
    ScopedValue(const ScopedValue&) = delete;

  private:
    T& current_;
    T before_;
};

using CausedBy = ScopedValue<Seq>;  // sets the cause of recorded events
using InCall = ScopedValue<Host*>;  // marks a machine as running a call

}  // namespace whitewater::sim
