// The setup of a scenario: the cluster, its machines, and its clients.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "scenarios/language/written.hpp"
#include "sim/base/fault.hpp"
#include "sim/base/ids.hpp"
#include "sim/base/range.hpp"
#include "sim/base/ratio.hpp"
#include "sim/base/time.hpp"

namespace whitewater::scenarios {

// How a leader answers a get: through the log, with a read index, under a lease, or from its local
// store. The last one is not linearizable and exists to demonstrate that.
enum class ReadMode { log, index, lease, local };

// How message latencies are distributed over min..max.
enum class LatencyShape {
    uniform,
    exponential,  // min plus an exponential with mean (max-min)/2, capped at min + 10(max-min)
};

// Which members the liveness phase repairs.
enum class LivenessScope {
    all,
    core,  // a random quorum of the smallest size; the other members are crashed for good
    off,   // there is no liveness phase: the run ends with its last step
};

struct RaftSettings {
    Range<Duration> election{milliseconds(150), milliseconds(300)};
    Duration heartbeat = milliseconds(50);
    bool pre_vote = true;
    bool check_quorum = true;
    ReadMode reads = ReadMode::index;
    std::uint64_t snapshot_every = 1000;  // entries between snapshots; 0 ("off"): no snapshots
    std::uint64_t keep = 100;             // entries to keep that the snapshot already covers
    std::uint64_t chunk = 65'536;         // maximum bytes of a snapshot per message
    std::uint64_t batch = 64;             // maximum entries per message
    std::uint64_t inflight = 256;         // maximum unacknowledged append messages per follower
    std::uint64_t inflight_bytes = 32U << 20U;  // the same limit, for the entries in them
    std::uint64_t uncommitted = 100'000;        // entries from which on a leader is overloaded
    std::uint64_t session_expiry = 0;  // entries for which a client may be silent; 0 ("off"): any
    Ratio drift_bound = Ratio::percent(1);
    bool audit = false;  // check each step of our own Raft

    friend bool operator==(const RaftSettings&, const RaftSettings&) = default;
};

// The behavior of the network during the whole run. `heal` doesn't change it.
struct NetworkSettings {
    Range<Duration> latency{milliseconds(1), milliseconds(5)};
    LatencyShape shape = LatencyShape::uniform;
    Ratio loss;
    Ratio duplicate;
    Ratio reorder;

    friend bool operator==(const NetworkSettings&, const NetworkSettings&) = default;
};

struct DiskSettings {
    Range<Duration> sync{milliseconds(1), milliseconds(4)};
    CrashStyle crash = CrashStyle::any;

    friend bool operator==(const DiskSettings&, const DiskSettings&) = default;
};

// Each node gets a random value from each range. Values may be negative.
struct ClockSettings {
    Range<Duration> offset;
    Range<Ratio> drift;

    friend bool operator==(const ClockSettings&, const ClockSettings&) = default;
};

// "must violate PROPERTY or ALTERNATIVE within N seeds", for a Raft that is broken on purpose.
// Among N seeds, at least one run must violate PROPERTY first. In the other runs, an alternative
// may be violated first, because the same bug can cause it. Any other first violation is a failure.
// Rules don't count if PROPERTY is a property, and properties don't count if it is a rule.
struct MustViolate {
    std::string property;
    std::vector<std::string> alternatives;
    std::uint64_t seeds = 0;
    Spot at;

    friend bool operator==(const MustViolate&, const MustViolate&) = default;
};

// Everything that the setup lines can set. The initial values are the defaults of the language.
struct Setup {
    std::uint32_t nodes = 5;               // voters, from n1 on
    std::uint32_t learners = 0;            // numbered after the voters
    std::uint32_t spares = 0;              // numbered after the learners; not yet in the cluster
    std::uint32_t clients = 1;             // from c1 on
    Duration attempt = milliseconds(300);  // how long a client waits for one server's answer
    Duration timeout = seconds(5);         // how long a client works on one operation
    bool transactions = false;             // clients send their operations as transactions
    Duration limit = seconds(600);  // simulated time for the steps, without the liveness phase
    std::uint64_t seed = 1;         // used if the command line gives no seed
    RaftSettings raft;
    NetworkSettings network;
    DiskSettings disk;
    ClockSettings clock;
    LivenessScope liveness = LivenessScope::all;
    std::optional<std::string> mutation;  // the runner checks that it exists
    Spot mutation_at;
    std::optional<MustViolate> must;
    // The logs that are on disk before the first start, as the terms of their entries.
    std::map<NodeId, std::vector<std::uint64_t>> logs;

    // Returns the number of voters, learners, and spares. The last machine is n`machines()`.
    std::uint32_t machines() const { return nodes + learners + spares; }

    friend bool operator==(const Setup&, const Setup&) = default;
};

// One value that a setup line can write. Lines such as "raft" and "network" can write several.
enum class Setting {
    nodes,
    learners,
    spares,
    clients,
    client_attempt,
    client_timeout,
    client_transactions,
    limit,
    seed,
    raft_election,
    raft_heartbeat,
    raft_pre_vote,
    raft_check_quorum,
    raft_audit,
    raft_reads,
    raft_snapshot_every,
    raft_keep,
    raft_chunk,
    raft_batch,
    raft_inflight,
    raft_inflight_bytes,
    raft_uncommitted,
    raft_session_expiry,
    raft_drift_bound,
    network_latency,
    network_loss,
    network_duplicate,
    network_reorder,
    disk_sync,
    disk_crash,
    clock_offset,
    clock_drift,
    liveness,
    mutation,
    must,
    log,  // of each node in SetupLine::logs_of
};

// The settings that one line wrote. print() writes the same settings on that line.
struct SetupLine {
    std::set<Setting> settings;  // never empty; all belong to one statement
    NodeSet logs_of;             // Setting::log only
    Layout layout;
    Spot at;
};

}  // namespace whitewater::scenarios
