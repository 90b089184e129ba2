// The simulated world: machines with disks and clocks, the network, and the event loop.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "sim/base/ids.hpp"
#include "sim/base/time.hpp"
#include "sim/faults/fault.hpp"
#include "sim/interface/process.hpp"
#include "sim/interface/settings.hpp"
#include "sim/trace/trace.hpp"

namespace whitewater::sim {

// The place where a DiskRots may flip a bit. Only the program knows the format of its files.
struct RotTarget {
    std::uint8_t file = 0;
    // Returns ranges of offsets within the durable bytes of the file; none if it can't rot now.
    // Its arguments are those bytes and the offset of the first one.
    std::function<std::vector<Range<std::uint64_t>>(ByteView, std::uint64_t)> offsets{};
};

// The patterns of a program's own files in which it detects a flipped bit. No list is empty.
using CheckedFiles = std::map<DiskRots::Area, std::vector<std::string>>;

struct WorldSettings {
    std::uint64_t seed = 1;
    NetworkSettings network;
    DiskSettings disk;
    ClockSettings clock;
    std::vector<std::string> message_kinds;  // their names, for the text of faults
    std::map<DiskRots::Area, RotTarget> rot_targets{};
    CheckedFiles checked_files{};
};

// The first start of a machine after a Wipe or a DiskRestore.
struct ForgetfulStart {
    NodeId node;
    Time at;
    std::optional<Time> backup;  // when its disk was copied; nullopt: the disk is empty
};

struct FaultInForce {
    Fault fault;  // without the machines that have recovered from it
    std::string text;
    Time since;
    Seq cause = 0;  // of its fault_on
};

// Something outside the machines that acts at chosen times, such as a ChaosInjector.
class Actor {
  public:
    virtual ~Actor() = default;
    // `what` is the value that was passed to World::call_at.
    virtual void act(std::uint64_t what) = 0;
};

// The bounds of a stretch of events that nobody needs to look between. By default, it is empty.
struct Horizon {
    Time time{};  // the stretch has no later event, and ends with the first one at this time
    // It also ends once the world has this many steps, recorded events, or messages in flight.
    std::uint64_t steps = UINT64_MAX;
    Seq events = UINT64_MAX;
    std::size_t messages = SIZE_MAX;
};

// One run of the simulation, on one thread. Only this class advances time.
class World {
  public:
    // Constructs the process of a machine at each start.
    using Program = std::function<std::unique_ptr<Process>(Machine&)>;

    struct State;  // only for the sources of this folder; see world_state.hpp

    explicit World(const WorldSettings& settings);
    ~World();
    World(const World&) = delete;

    Timeline& timeline() { return timeline_; }
    Recorder& recorder() { return timeline_.recorder; }
    Time now() const { return timeline_.now; }

    // -- Machines ---------------------------------------------------------------------------------
    // Adds a machine and starts its program now. Its disk already holds `files`, by number. Clock
    // faults don't affect clients.
    void add_machine(NodeId id, Program program, std::span<const Bytes> files = {});
    // Starts a new machine in place of one that has lost its disk. Packets of the old one may
    // still arrive. Calls `between` when the old one has stopped.
    void replace_machine(NodeId id, std::span<const Bytes> files,
                         const std::function<void()>& between);
    // These are the acts of an operator, and no faults. Each does nothing if it has nothing to do.
    void retire_machine(NodeId id);  // it loses power, and never starts again
    void kill_process(NodeId id);
    void start_process(NodeId id);
    void sync_files(NodeId id);  // all of the program's own files
    bool is_retired(NodeId id) const;
    // Returns true if the program's last end was a shutdown that it completed with a working disk.
    bool has_stopped_cleanly(NodeId id) const;
    bool is_up(NodeId id) const;  // running or paused, not crashed
    bool is_paused(NodeId id) const;
    bool is_shutting_down(NodeId id) const;
    Process* process(NodeId id);  // null while the machine is down
    // Runs `act` as a call of the machine's process, which may crash in it. REQUIRES: is_up(id).
    void call_process(NodeId id, const std::function<void()>& act);
    NodeSet machines() const;  // including those that are down

    // -- The event loop ---------------------------------------------------------------------------
    // Returns the time of the next event, or Time::never() if there is none.
    Time next_event() const;
    // Executes the next event, and then those within `horizon`, which an event may change.
    // REQUIRES: there is one. Throws CheckFailure if a CHECK fails, which the caller turns into a
    // finding.
    void step(const Horizon& horizon = {});
    // Moves time forward to `t` without an event. REQUIRES: now() <= t <= next_event().
    void advance_to(Time t);
    std::uint64_t steps() const { return timeline_.steps; }  // the number of executed events
    std::size_t messages_in_flight() const;                  // includes copies and held messages
    // The time from which the latest step or advance began, and steps() when that time began.
    struct Instant {
        Time time;
        std::uint64_t steps_before = 0;
    };
    Instant instant() const;
    // Returns the event at which the message that was delivered last had been sent.
    Seq sending_of_delivery() const;

    // Schedules a call of `actor` at time `t`, with the present cause. Calls for the same time run
    // in the order in which they were scheduled. Call cancel_calls() before you destroy the actor.
    // REQUIRES: `t` is not in the past.
    void call_at(Time t, Actor& actor, std::uint64_t what);
    void cancel_calls(Actor& actor);

    // The cause of events that are recorded from outside the event loop, such as by a scenario
    // step. 0: none.
    Seq current_cause() const;
    void set_cause(Seq cause);

    // -- Faults -----------------------------------------------------------------------------------
    // Returns true if the fault would change the machine now. For example, a crash doesn't change a
    // machine that is down.
    bool would_affect(NodeId id, const MachineFault& fault) const;
    // Returns true if the fault costs a server its disk for good. Unlike ours, a program's own
    // files have no second copy of the term and vote.
    bool costs_disk(const MachineFault& fault) const;
    // Says why the fault would damage none of the machine's own files, in case it doesn't. Returns
    // "" if the machine has no such files.
    std::string why_undamaged(NodeId id, const MachineFault& damage) const;
    // Injects a fault now and returns its ordinal. Skips the machines that it would not affect. If
    // `duration` is given, the fault is undone after that time: a crashed machine restarts, for
    // example.
    std::uint64_t inject(const Fault& fault, std::optional<Duration> duration = {});
    // Undoes a fault. Does nothing if it was undone or healed before.
    void undo(std::uint64_t ordinal);
    // Returns how often the fault acted: the number of messages for a MessageRule, the number of
    // writes and syncs for a disk that fails or is full or slow, the number of machines for other
    // machine faults, and 1 for the rest. A crash with CrashAt counts when it comes.
    std::uint64_t fired(std::uint64_t ordinal) const;
    // Returns the faults that haven't ended or whose effects remain, oldest first.
    std::vector<FaultInForce> faults_in_force() const;

    // Ends all faults of the network, of clocks, and of disks, resumes paused machines, and cancels
    // pending crashes. Machines that are down stay down, and lost disks stay lost.
    void heal_everything();
    const LostDisks& lost_disks() const;
    const std::vector<ForgetfulStart>& forgetful_starts() const;  // oldest first
    const std::vector<FileDamage>& file_damage() const;           // oldest first
    NodeSet damaged_machines() const;  // those whose own files have such damage now
    // Returns when the last sync or message that a fault has delayed is done, but at least now().
    Time delays_end() const;

    // -- Queries for tests and checkers -----------------------------------------------------------
    bool is_connected(NodeId from, NodeId to) const;  // false during a partition or cut
    LocalTime local_time(NodeId id) const;
    // Returns when the machine's clock will show `local`, but at least now(). Assumes that no fault
    // changes the clock before. Returns Time::never() if the clock is frozen.
    Time true_time(NodeId id, LocalTime local) const;
    Bytes durable(NodeId id, std::uint8_t file) const;  // what a `losing` crash would leave
    std::uint64_t unsynced_bytes(NodeId id) const;
    // Returns the program's own files as it found them at its start or, if it is down, as it will.
    // Returns null if it has none.
    const FileTree* files_at_start(NodeId id) const;
    // Returns the first loss that POSIX allows, but neither ext4 nor XFS; 0 if there was none.
    Seq first_posix_loss() const;
    std::uint64_t messages_sent(std::uint8_t kind, NodeId from, NodeId to,
                                ReplyAnswer answer = ReplyAnswer::any) const;  // so far
    const NetworkEffects& network_effects() const;

  private:
    friend class SimulatedMachine;
    std::unique_ptr<State> state_;
    Timeline& timeline_;  // the part of the state that callers read after each event
};

}  // namespace whitewater::sim
