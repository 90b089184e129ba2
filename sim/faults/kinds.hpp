// Every fault of machines and links, declared once.
//
// A fault says what happens. Scenario steps, chaos clauses, and the simulator each add where it
// happens: a selector, randomly chosen nodes, or a set of nodes.
//
// A new fault of machines needs its type and its row here, its effect in
// sim/world/machine_faults.cpp, and what it needs from a Raft in scenarios/language/step_table.hpp.
//
// Amounts are ranges because chaos draws them. The simulator and scenario steps use ranges of one
// value. A member that holds an amount is called `by`, `rate`, or `share`.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>

#include "sim/base/file_change.hpp"
#include "sim/base/range.hpp"
#include "sim/base/ratio.hpp"
#include "sim/base/state_machine_call.hpp"
#include "sim/base/time.hpp"

namespace whitewater {

// The unsynced bytes that survive a crash. Traces store these numbers.
enum class CrashStyle : std::uint8_t {
    losing = 0,    // nothing
    keeping = 1,   // everything
    prefix = 2,    // the writes up to some byte, oldest first
    any = 3,       // any mix of old and new sectors
    tearing = 4,   // the same, with one sector only partly written
    garbling = 5,  // the same, with garbage in that sector
    // With these two, only the process ends. So its own files keep their unsynced changes, which a
    // later power loss can still take. For any other program, they are like `keeping`.
    killed = 6,
    stopped = 7,  // after a clean shutdown
};
constexpr bool is_power_loss(CrashStyle style) {
    return style < CrashStyle::killed;
}
const char* name_of(CrashStyle style);

// A fault without parameters. Each tag makes a type of its own.
template <class Tag>
struct PlainFault {
    friend bool operator==(const PlainFault&, const PlainFault&) = default;
};

// -- Faults of machines -- The comments show how a scenario writes them.

// The moment just before or after the machine's n-th I/O action from now on.
struct CrashAt {
    enum class Moment : std::uint8_t { before, after };
    // A rename is a write, too, and the answer to a client's write is a send. For a stall, `after`
    // is its last moment, at which the other threads have gone on for longest.
    enum class IoAction : std::uint8_t { write, sync, send, rename, answer, stall };
    Moment moment = Moment::before;
    IoAction action = IoAction::write;
    std::uint64_t nth = 1;
    friend bool operator==(const CrashAt&, const CrashAt&) = default;
};

// "crash A [losing] [before write #3]", "kill A [before write #3]", or "stop A".
struct Crash {
    std::optional<CrashStyle> style{};  // none: the style in the disk settings
    std::optional<CrashAt> at{};        // none: now
    friend bool operator==(const Crash&, const Crash&) = default;
};

// "restart A".
using Restart = PlainFault<struct RestartTag>;

// "pause A": the process stops; messages and completed syncs wait for it.
using Pause = PlainFault<struct PauseTag>;

// "resume A".
using Resume = PlainFault<struct ResumeTag>;

// "wipe A": replaces the disk by an empty one. Only a Restart brings the server back.
using Wipe = PlainFault<struct WipeTag>;

// "backup A": copies the durable bytes of the disk.
using DiskBackup = PlainFault<struct DiskBackupTag>;

// "restore A": stops the machine, and replaces its disk by the latest backup.
using DiskRestore = PlainFault<struct DiskRestoreTag>;

// "disk A fails sync [once] [in "PATTERN"]".
struct DiskFails {
    enum class Operation : std::uint8_t { sync, write, read };
    enum class Extent : std::uint8_t { every_time, once };
    Operation operation = Operation::sync;
    Extent extent = Extent::every_time;
    std::uint64_t nth = 0;  // "fails read once #3": two reads succeed first; 0: none does
    FilePattern files{};    // empty: the whole disk
    friend bool operator==(const DiskFails&, const DiskFails&) = default;
};

// "disk A full": no file can grow.
using DiskFull = PlainFault<struct DiskFullTag>;

// "disk A slow by 50ms": each sync takes longer.
struct DiskSlow {
    Range<Duration> by{};
    friend bool operator==(const DiskSlow&, const DiskSlow&) = default;
};

// "disk A rots log [in "PATTERN"]": a stored bit flips.
//
// A program's own files are damaged only while it is down, so the fault may have to wait for that.
struct DiskRots {
    enum class Area : std::uint8_t { log, meta, snapshot };
    Area area = Area::log;
    FilePattern files{};  // empty: all files of the area
    friend bool operator==(const DiskRots&, const DiskRots&) = default;
};

// "disk A loses end of "PATTERN" [by 10]", or "disk A loses file "PATTERN"". It hits the newest of
// a program's own files that matches, and waits as a DiskRots does.
struct DiskLoses {
    enum class Part : std::uint8_t { end, file };
    Part part = Part::end;
    FilePattern files{};
    std::uint64_t bytes = 0;  // the size of a lost end; 0: it is drawn
    friend bool operator==(const DiskLoses&, const DiskLoses&) = default;
};

// "disk A mends": the disk no longer fails and is neither full nor slow. Flipped bits stay.
using DiskMends = PlainFault<struct DiskMendsTag>;

// "apply A slow by 50ms": each batch of committed entries waits before it is applied.
struct ApplySlow {
    Range<Duration> by{};
    friend bool operator==(const ApplySlow&, const ApplySlow&) = default;
};

// "apply A fails restore once", or "snapshot": the state machine fails its next such call.
struct ApplyFails {
    StateMachineCall call{};
    friend bool operator==(const ApplyFails&, const ApplyFails&) = default;
};

// "apply A mends": the state machine is no longer slow, and doesn't fail.
using ApplyMends = PlainFault<struct ApplyMendsTag>;

// "clock A +200ms": the clock jumps forward or back.
struct ClockStep {
    Range<Duration> by{};
    friend bool operator==(const ClockStep&, const ClockStep&) = default;
};

// "clock A drift 2%": the clock runs faster from now on, or slower if the rate is negative.
struct ClockDrift {
    Range<Ratio> rate{};
    friend bool operator==(const ClockDrift&, const ClockDrift&) = default;
};

// "clock A freezes".
using ClockFreeze = PlainFault<struct ClockFreezeTag>;

// "clock A mends": ends drift and freeze, and keeps the offset.
using ClockMends = PlainFault<struct ClockMendsTag>;

using MachineFault =
    std::variant<Crash, Restart, Pause, Resume, Wipe, DiskBackup, DiskRestore, DiskFails, DiskFull,
                 DiskSlow, DiskRots, DiskLoses, DiskMends, ApplySlow, ApplyFails, ApplyMends,
                 ClockStep, ClockDrift, ClockFreeze, ClockMends>;

// Returns true for a DiskRots or a DiskLoses, which change bytes that were durable.
inline bool is_damage(const MachineFault& fault) {
    return std::holds_alternative<DiskRots>(fault) || std::holds_alternative<DiskLoses>(fault);
}

// Returns true for a delay or a step of the clock by no time at all.
bool changes_nothing(const MachineFault& fault);

// Returns true if the fault costs any server its disk for good: a wipe, or damage outside of
// `meta`. That file of ours has a second copy of everything. See also World::costs_disk().
bool is_permanent(const MachineFault& fault);

// -- Faults of links -- They last until they are healed.

enum class Direction : std::uint8_t { one_way, both_ways };

// "cut A -> B": no message arrives.
using Cut = PlainFault<struct CutTag>;

// "slow A -> B by 50ms": every message takes longer.
struct Slow {
    Range<Duration> by{};
    friend bool operator==(const Slow&, const Slow&) = default;
};

// The answer of a reply. `any` selects all messages, and labels those that don't tell.
enum class ReplyAnswer : std::uint8_t { any, accepted, rejected };

// "delay append_entries #2 from A to B 20% by 30ms": a rule for messages of one kind.
struct MessageRule {
    enum class Effect : std::uint8_t { drop, delay, duplicate, hold, damage };
    Effect effect = Effect::drop;
    std::uint64_t nth = 0;  // applies to the n-th such message on each link only; 0: to all
    Range<Ratio> share = Ratio::percent(100);  // of these messages
    Range<Duration> by{};                      // the added latency of a delay, or of a duplicate
    ReplyAnswer answer = ReplyAnswer::any;     // `nth` counts only these replies

    // Returns true if its text has `by`. A duplicate without it follows the original at once.
    bool has_latency() const {
        return effect == Effect::delay || (effect == Effect::duplicate && by.max > Duration{});
    }
    friend bool operator==(const MessageRule&, const MessageRule&) = default;
};

using LinkFault = std::variant<Cut, Slow, MessageRule>;

// How chaos divides the nodes that it may hit.
enum class PartitionShape : std::uint8_t {
    any,      // two groups, neither empty, chosen at random
    split,    // the chosen nodes and the others
    isolate,  // each chosen node alone, and the others together
    bridge,   // two halves of the others that only the chosen nodes connect
};

// -- The table --

struct FaultRow {
    enum class Course : std::uint8_t {
        lasts,       // until it is undone or repaired
        awaits_io,   // the same, but it has an effect only when it meets an action or an event
        acts_once,   // at one I/O action; of these, only a crash can have a duration
        is_instant,  // nothing undoes it
        loses_disk,  // the same, and it costs a server its disk for good
        repairs,     // it ends other faults
        is_manual,   // like is_instant, but chaos has no such clause
    };
    // The swarm adds the fault to one of `rarity` phases of chaos. `key` names its random draws.
    // scenarios/swarm/random_steps.cpp draws its victims and its amount.
    struct Swarm {
        std::string_view key{};
        std::uint64_t rarity = 0;  // 0: never
    };
    // The result of a run in which the fault was injected, but met nothing. A step that can't
    // change anything, such as `slow n1 -> n2 by 0s`, makes the run vacuous whatever its row says.
    enum class IfIdle : std::uint8_t {
        vacuous,  // `drop install_snapshot` is there to hit a snapshot
        // `cut n2 <-> n3` may fall between two messages, or `pause n2` between two heartbeats. The
        // scenario is still right, and other seeds may test more.
        warning,
        // Rot spares the newest records, and how many there are depends on how a Raft saves. So
        // this is a warning for a Raft with an adapter, and vacuous for ours.
        depends_on_raft,
    };
    using What = std::variant<std::monostate, MachineFault, LinkFault>;

    std::string_view label;  // in traces
    What what;               // with default amounts; nothing for faults of the whole network
    std::string_view verb;   // the first word of its step
    std::string_view words;  // between the machines and the amount
    Course course{};
    std::string_view why_idle{};  // the reason if it has no effect
    Swarm swarm{};
    IfIdle if_idle = IfIdle::vacuous;
};

// Traces store the positions of the rows, so a new one goes last.
inline constexpr auto fault_rows = [] {
    using enum FaultRow::Course;
    using enum FaultRow::IfIdle;
    using enum MessageRule::Effect;
    using enum DiskFails::Operation;
    using enum DiskFails::Extent;
    using enum DiskRots::Area;
    using enum DiskLoses::Part;
    constexpr std::string_view no_clock = "no running server's clock was changed for any time";
    constexpr std::string_view no_message = "no message matched";
    constexpr std::string_view no_read =
        "no read happened; only a server with its own files reads, and mapped files don't count";
    // clang-format off
    return std::to_array<FaultRow>({
        {"other", {}, "", "", is_instant},
        {"partition", {}, "partition", "", awaits_io, no_message,
         {"partition", 4}, warning},
        {"heal", {}, "heal", "", repairs, "no fault of the network was there to end"},
        {"release", {}, "release", "", repairs, "no fault was holding these messages"},
        {"cut", Cut{}, "cut", "", awaits_io, no_message,
         {"cut", 6}, warning},
        {"slow", Slow{}, "slow", "", awaits_io, no_message,
         {"slow", 5}, warning},
        {"drop", MessageRule{drop}, "drop", "", awaits_io, no_message,
         {"drop", 5}},
        {"hold", MessageRule{hold}, "hold", "", awaits_io, no_message,
         {"hold", 4}},
        {"duplicate", MessageRule{duplicate}, "duplicate", "", awaits_io, no_message,
         {"duplicate", 6}},
        {"damage", MessageRule{damage}, "damage", "", awaits_io, no_message,
         {"damage", 12}},
        {"delay", MessageRule{delay}, "delay", "", awaits_io, no_message,
         {"delay", 10}},

        {"crash", Crash{}, "crash", "", lasts, "", {"crash", 3}},
        {"crash_at", Crash{.at = CrashAt{}}, "crash", "", acts_once},
        {"restart", Restart{}, "restart", "", repairs},
        {"pause", Pause{}, "pause", "", awaits_io, "no message, timer, or sync had to wait",
         {"pause", 8}, warning},
        {"resume", Resume{}, "resume", "", repairs},
        {"wipe", Wipe{}, "wipe", "", loses_disk, "", {"wipe", 40}},

        {"disk_slow", DiskSlow{}, "disk", "slow by", awaits_io, "no sync happened",
         {"slow disk", 5}},
        {"sync_fails", DiskFails{sync}, "disk", "fails sync", awaits_io, "no sync happened",
         {"disk error", 8}},
        {"write_fails", DiskFails{write}, "disk", "fails write", awaits_io, "no write happened"},
        {"sync_fails_once", DiskFails{sync, once}, "disk", "fails sync once", acts_once,
         "no sync happened"},
        {"write_fails_once", DiskFails{write, once}, "disk", "fails write once", acts_once,
         "no write happened"},
        {"disk_full", DiskFull{}, "disk", "full", awaits_io, "no file had to grow"},
        {"meta_rots", DiskRots{meta}, "disk", "rots meta", is_instant,
         "the disk didn't have two copies of the term and vote",
         {"rot in meta", 10}, depends_on_raft},
        {"log_rots", DiskRots{log}, "disk", "rots log", loses_disk,
         "the log had no record that a later one calls durable",
         {"rot in log", 16}, depends_on_raft},
        {"snapshot_rots", DiskRots{snapshot}, "disk", "rots snapshot", loses_disk,
         "no durable snapshot had replaced a part of the log", {}, depends_on_raft},
        {"disk_mends", DiskMends{}, "disk", "mends", repairs, "there was nothing to repair"},

        {"clock_step", ClockStep{}, "clock", "", lasts, no_clock,
         {"jump", 6}, warning},
        {"clock_drift", ClockDrift{}, "clock", "drift", lasts, no_clock,
         {"drift", 16}, warning},
        {"clock_freezes", ClockFreeze{}, "clock", "freezes", lasts, no_clock,
         {"freeze", 12}, warning},
        {"clock_mends", ClockMends{}, "clock", "mends", repairs, "there was nothing to repair", {},
         warning},
        {"backup", DiskBackup{}, "backup", "", is_manual},
        {"restore", DiskRestore{}, "restore", "", is_manual},
        {"apply_slow", ApplySlow{}, "apply", "slow by", awaits_io,
         "no entry had to wait", {"slow apply", 3}, warning},
        {"apply_mends", ApplyMends{}, "apply", "mends", repairs,
         "there was nothing to repair"},
        {"kill", Crash{CrashStyle::killed}, "kill", "", lasts},
        {"kill_at", Crash{CrashStyle::killed, CrashAt{}}, "kill", "", acts_once},
        {"stop", Crash{CrashStyle::stopped}, "stop", "", is_manual},
        {"read_fails", DiskFails{read}, "disk", "fails read", awaits_io, no_read},
        {"read_fails_once", DiskFails{read, once}, "disk", "fails read once", acts_once, no_read},
        {"end_lost", DiskLoses{end}, "disk", "loses end of", loses_disk, "no file matched"},
        {"file_missing", DiskLoses{file}, "disk", "loses file", loses_disk, "no file matched"},
        {"snapshot_fails_once", ApplyFails{StateMachineCall::snapshot}, "apply",
         "fails snapshot once", acts_once, "no snapshot was taken"},
        {"restore_fails_once", ApplyFails{StateMachineCall::restore}, "apply",
         "fails restore once", acts_once, "no snapshot was restored"},
    });
    // clang-format on
}();

const FaultRow& row_of(const MachineFault& fault);
const FaultRow& row_of(const LinkFault& fault);

// -- Text --

// Returns the fault as a scenario writes it, such as "clock n1 drift 2%" for the machines "n1".
std::string to_text(const MachineFault& fault, const std::string& machines);

// Returns the fault as a scenario writes it, such as "drop request from n1 to n2" for the links
// "from n1 to n2". Only a MessageRule names the kind of message.
std::string to_text(const LinkFault& fault, const std::string& links, const std::string& kind);

// The nodes at both ends of some links, as text.
struct LinkEnds {
    std::string from;
    std::string to;
    Direction direction = Direction::one_way;
};
// Returns "A -> B" or "A <-> B" or, for a MessageRule, "from A to B".
std::string links_to_text(const LinkFault& fault, const LinkEnds& ends);

}  // namespace whitewater
