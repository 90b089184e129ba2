// Holds the state that the parts of one Guest share.
#pragma once

#include <algorithm>
#include <any>
#include <array>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "raft/guest/adapter.hpp"
#include "raft/guest/bookkeeping/reporter.hpp"

namespace whitewater::raft::guest {

inline std::string text_or_empty(const char* given) {
    return given == nullptr ? "" : given;
}

// The time that the server sees. If the machine's clock is set back, this one stands still and then
// goes on, as a monotonic clock would. It is at least 1 us, because whitewater.h has unsigned
// times, in which 0 often means none.
struct MonotonicClock {
    void set(LocalTime now) {
        machine = now;
        offset_us = std::max({offset_us, now_us - now.us, 1 - now.us});
        now_us = now.us + offset_us;
    }

    LocalTime machine;
    std::int64_t offset_us = 0;  // now_us minus the machine's time
    std::int64_t now_us = 0;
    std::int64_t told_us = 0;  // the latest time that the adapter got
};

struct Context {
    // `guest_adapter` must outlive the context.
    Context(Adapter& guest_adapter, const Settings& given);

    bool has_own_state() const { return adapter.supports(WW_OWN_STATE); }
    bool hides_log() const { return adapter.supports(WW_HIDDEN_LOG); }
    // Returns true if this start only rewrites the disk; see ww_start.forces_cluster.
    bool is_forcing_tool() const { return settings.forces_cluster && !hides_log(); }
    // Returns the entry that a blank disk gets, if any.
    std::optional<ww_entry> first_entry();
    // Tells the checkers what `disk` holds at this start.
    void report_recovery();
    // Returns the status at the end of the latest call.
    const ww_status& latest_status() const { return call.statuses[call.status_count - 1].fields; }

    // Sets `clock` to the machine's time.
    void set_clock(LocalTime now);
    // Returns the time for the next call to the adapter.
    std::uint64_t tell_time();

    // Adds a line to the server's log, if the run is recorded.
    void note(std::string_view line) const;
    // Remembers a fault that the adapter or the disk has just injected: "its save failed".
    void note_fault(std::string_view fault);
    // Implements the function of whitewater.h with this name.
    bool machine_fails(std::uint32_t kind);
    // Returns the hint for a crash at this moment, or "" if no recent fault may explain it.
    std::string fault_hint() const;
    // These set `failure`, unless there is one. The Guest throws it after the adapter has returned.
    void fail(std::string name, std::string variant, std::string sentence);
    void fail(const ww_crash& crash);

    Adapter& adapter;
    Settings settings;
    std::vector<ww_member> first_members;
    void* server = nullptr;                 // the result of the adapter's start()
    const StateMachine* machine = nullptr;  // null in tests that run a guest alone
    Effects* effects = nullptr;            // collects the output of the input that is being handled
    std::unique_ptr<CallWatcher> watcher;  // null unless the calls are recorded
    MonotonicClock clock;
    MonotonicClock* kept_clock = nullptr;  // a copy for the next start; null without a cluster
    Disk disk;
    Observer observer;
    RecordedCall call;
    Reporter reporter{adapter, call, disk, observer};
    std::optional<ConsensusFailure> failure;
    std::string latest_faults;  // all that were injected at the time `latest_faults_time`
    Time latest_faults_time;
    // The server halts or shuts down, so `call.leaves` ends its process but not its membership.
    bool stays_member = false;
    bool has_formed = false;  // the adapter has reported that all initial members have joined
};

// The memory of one run, which all starts of all its servers share.
struct RunMemory {
    // Describes a log up to one entry.
    struct Prefix {
        std::uint64_t log_hash = 0;
        EntryId configured;
    };

    // The time in which a save was durable, but an earlier one of other parts wasn't.
    struct Overtaking {
        NodeId server;
        Time from;
        Time until = Time::never();  // it stays so if the server crashes
    };

    // Returns null outside a simulated cluster.
    static RunMemory* find(const StateMachine* machine) {
        std::any* memo = machine == nullptr ? nullptr : machine->run_memo();
        if (memo != nullptr && !memo->has_value()) memo->emplace<RunMemory>();
        return std::any_cast<RunMemory>(memo);
    }

    std::map<EntryId, Prefix> applied_prefixes;        // see OwnState
    std::set<EntryId> successors_of_snapshots;         // see Disk
    std::array<MonotonicClock, max_nodes + 1> clocks;  // by server
    std::vector<Overtaking> overtakings;               // see SeparateFiles
};

}  // namespace whitewater::raft::guest
