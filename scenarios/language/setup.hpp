// The setup of a scenario: the cluster, its machines, and its clients.
//
// Each setting has a field, a name in `Setting`, and a row in the table at the end. The parser, the
// printer, `--set`, the shrinker, the swarm, and the test whether a guest applies all read that
// row.
#pragma once

#include <cstdint>
#include <limits>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "scenarios/language/feature_table.hpp"
#include "scenarios/language/out_of_line.hpp"
#include "scenarios/language/written.hpp"
#include "sim/base/ids.hpp"
#include "sim/base/range.hpp"
#include "sim/base/ratio.hpp"
#include "sim/base/time.hpp"
#include "sim/faults/kinds.hpp"

namespace whitewater::scenarios {

// The columns of the table of settings. The table itself follows them.

// How a leader answers a get: through the log, with a read index, under a lease, or from its local
// store. The last one is not linearizable and exists to demonstrate that.
enum class ReadMethod { log, index, lease, local };

// How message latencies are distributed over min..max.
enum class LatencyShape {
    uniform,
    exponential,  // min plus an exponential with mean (max-min)/2, capped at min + 10(max-min)
};

// Which members the liveness phase repairs.
enum class LivenessScope {
    all,
    core,  // a random quorum of the smallest size; the other members are crashed for good
    idle,  // like `all`, but the logs must converge before any client writes again
    off,   // there is no liveness phase: the run ends with its last step
    // The next five repair everything, like `all`. Then a minority gets the named fault, and the
    // majority must keep serving.
    cut_off,
    one_way,
    partial,
    flapping,
    stalled_disk,
    each_voter,  // like `all`; then each voter must lead and serve
    calm,        // nothing is repaired, and all work must finish within a second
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

using InitialLogs = std::map<NodeId, std::vector<std::uint64_t>>;
// The values of the options that an adapter declares, by name. The others have their default.
using OptionValues = std::map<std::string, std::string>;

enum class Setting;

struct SettingRow {
    // The setting's place in a setup. The type decides how a value is parsed and printed.
    using Field =
        std::variant<bool*, std::uint32_t*, std::uint64_t*, Duration*, Range<Duration>*, Ratio*,
                     Range<Ratio>*, ReadMethod*, CrashStyle*, LivenessScope*, LatencyShape*,
                     std::optional<std::string>*, std::optional<MustViolate>*, InitialLogs*,
                     Requirements*, OptionValues*>;

    enum class Form {
        plain,
        positive,         // a count or a duration above zero
        positive_or_off,  // a count, or durations; "off" is 0
        size,             // a count of bytes, such as 64KiB
        with_sign,        // durations that may be negative
        sector,           // 512B or 4KiB
        server,           // a server's number, written as n3
    };
    // The values that a line may write.
    struct Values {
        Form form = Form::plain;
        std::string_view noun{};  // for error messages: "the batch size"
        std::uint64_t most = std::numeric_limits<std::uint64_t>::max();  // a count, or percent
    };

    // The scenarios in which the swarm may draw a setting.
    enum class Among {
        all,
        with_snapshots,
        with_other_servers,
        with_leases,
        unreliable,
        with_threads
    };
    // In one of `one_in` scenarios, the swarm takes one of the `values`. A switch needs none: it is
    // on in those scenarios, and off in the others.
    struct Draw {
        std::uint64_t one_in = 0;   // 0: never, or by the code in swarm/random_setup.cpp
        std::string_view values{};  // as a scenario writes them: "1 1 2 5"
        Among among = Among::all;
        std::string_view key{};  // names the random draw; empty: the setting's last word does
    };

    // The feature that a guest (another Raft) needs to obey the setting.
    struct Guests {
        std::optional<Feature> need{};
        std::optional<Feature> if_off{};  // replaces `need` for the value "off"
    };
    enum class Shrinker { resets_it, keeps_it };
    // How the swarm, guests, and the shrinker treat the setting.
    struct Uses {
        Draw swarm{};
        Guests guests{};
        Shrinker shrinker = Shrinker::resets_it;
    };

    Setting setting{};
    std::string_view words;  // "nodes" or "raft batch"; just "network" for a row's second value
    Field field;
    Values values{};
    Uses uses{};

    // Returns the first word: "raft".
    std::string_view statement() const { return words.substr(0, words.find(' ')); }
    // Returns the second word, or "" if there is none: "batch".
    std::string_view part() const {
        return words == statement() ? "" : words.substr(words.find(' ') + 1);
    }
};

struct RaftSettings {
    Range<Duration> election{milliseconds(150), milliseconds(300)};
    Duration heartbeat = milliseconds(50);
    bool pre_vote = true;
    bool check_quorum = true;
    ReadMethod reads = ReadMethod::index;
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
    Ratio yields{};      // the chance that an interrupted thread lets another one go first
    Ratio stalls{};      // the chance that it sleeps
    Duration longest_stall = milliseconds(20);
    bool follower_reads = false;
    // Unless it is zero ("off"), the server with this number has `own_election` for `election`.
    std::uint32_t own_election_of = 1;
    Range<Duration> own_election{};

    bool has_own_election() const { return own_election.max != Duration{}; }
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
    std::uint64_t sector = 512;
    bool is_posix = false;  // a guest's own files get only what POSIX promises

    friend bool operator==(const DiskSettings&, const DiskSettings&) = default;
};

// Each node gets a random value from each range. Values may be negative.
struct ClockSettings {
    Range<Duration> offset;
    Range<Ratio> drift;

    friend bool operator==(const ClockSettings&, const ClockSettings&) = default;
};

// Everything that the setup lines can set. The initial values are the defaults of the language.
struct Setup {
    DECLARE_SPECIAL_MEMBERS(Setup);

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
    InitialLogs logs;
    Requirements requirements{};  // another Raft runs the scenario only if it has them
    OptionValues options{};       // of another Raft's adapter
    bool is_lenient = false;      // a step that fails is skipped, and none has to have an effect
    std::optional<std::string> application{};  // names a state machine, and the test that has it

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
    requirements,
    option,  // the one that SetupLine::option names
    raft_yields,
    raft_stalls,
    raft_longest_stall,
    raft_follower_reads,
    disk_sector,
    lenient,
    disk_posix,
    raft_own_election,
    application,
};

// The settings that one line wrote. print() writes the same settings on that line.
struct SetupLine {
    std::set<Setting> settings;  // never empty; all belong to one statement
    NodeSet logs_of;             // Setting::log only
    Layout layout;
    Spot at;
    std::string option{};  // Setting::option only
};

using SettingRows = std::vector<SettingRow>;

// Returns the whole table, in the order in which settings are printed. Its fields point into
// `setup`.
SettingRows setting_rows(Setup& setup);
// Returns the table for a setup with the defaults. Don't write to its fields.
const SettingRows& setting_rows();

// Returns true if the value that a row points to is not the default.
bool is_changed(const SettingRow& row);
// Sets the value that a row points to, from the same row for another setup.
void copy_value(const SettingRow& from, const SettingRow& to);

// Gives `to` the values that these settings have in `from`.
void copy_settings(const std::set<Setting>& settings, Setup from, Setup& to);

// The parts of the table.
namespace setting_table {

using enum Setting;
using enum SettingRow::Form;
using enum SettingRow::Among;
using enum SettingRow::Shrinker;

inline constexpr SettingRow::Guests only_ours{Feature::own_raft};

// clang-format off
inline SettingRows of_cluster(Setup& s) {
    return {
        // The shrinker has its own ways to remove machines and to choose a seed.
        {nodes, "nodes", &s.nodes, {positive, "the number of nodes", max_nodes},
         {.shrinker = keeps_it}},
        {learners, "learners", &s.learners, {plain, "the number of learners", max_nodes},
         {.swarm = {1, "0 0 0 1 2", with_other_servers}, .shrinker = keeps_it}},
        {spares, "spares", &s.spares, {plain, "the number of spares", max_nodes},
         {.swarm = {1, "0 0 1 2 3", with_other_servers}, .shrinker = keeps_it}},
        {clients, "clients", &s.clients, {plain, "the number of clients", max_clients},
         {.swarm = {1, "1 2 3 3 5 12"}, .shrinker = keeps_it}},
        {client_attempt, "client attempt", &s.attempt, {positive, "an attempt"}},
        {client_timeout, "client timeout", &s.timeout, {positive, "the timeout"}},
        {client_transactions, "client transactions", &s.transactions, {}, {.swarm = {5}}},
        {limit, "limit", &s.limit, {positive, "the limit"}},
        {seed, "seed", &s.seed, {plain, "the seed"}, {.shrinker = keeps_it}},
    };
}

inline SettingRows of_raft(RaftSettings& r) {
    return {
        {raft_election, "raft election", &r.election, {positive, "an election timeout"}},
        {raft_own_election, "raft own-election", &r.own_election_of, {server, "a server"}},
        {raft_own_election, "raft", &r.own_election, {positive_or_off, "an election timeout"}},
        {raft_heartbeat, "raft heartbeat", &r.heartbeat, {positive, "the heartbeat"}},
        {raft_pre_vote, "raft pre-vote", &r.pre_vote, {},
         {.swarm = {2}, .guests = {Feature::pre_vote, Feature::no_pre_vote}}},
        {raft_check_quorum, "raft check-quorum", &r.check_quorum, {},
         {.swarm = {2}, .guests = {Feature::check_quorum, Feature::no_check_quorum}}},
        // The audit is slow, and it ends a run before a mistake can show its consequences.
        {raft_audit, "raft audit", &r.audit, {}, {.swarm = {4}, .guests = only_ours}},
        {raft_reads, "raft reads", &r.reads, {}, {.swarm = {4, "log"}}},
        {raft_follower_reads, "raft follower-reads", &r.follower_reads, {},
         {.swarm = {4}, .guests = {Feature::follower_reads}}},
        {raft_snapshot_every, "raft snapshot-every", &r.snapshot_every,
         {positive_or_off, "the snapshot interval"},
         {.swarm = {1, "off 1 1 2 5 5 20", with_snapshots, "every"},
          .guests = {Feature::snapshots}}},
        {raft_keep, "raft keep", &r.keep, {plain, "the number of entries to keep"},
         {.swarm = {1, "0 0 1 3 10", with_snapshots}, .guests = {Feature::keep}}},
        {raft_chunk, "raft chunk", &r.chunk, {size, "a chunk"},
         {.swarm = {2, "1B 16B 40B 40B 100B 100B", with_snapshots}, .guests = {Feature::chunk}}},
        {raft_batch, "raft batch", &r.batch, {positive, "the batch size", 1'000'000},
         {.swarm = {3, "1 1 2 5"}, .guests = {Feature::batch}}},
        {raft_inflight, "raft inflight", &r.inflight,
         {positive, "the number of messages in flight", 1'000'000},
         {.swarm = {3, "1 1 2 5"}, .guests = {Feature::inflight}}},
        {raft_inflight_bytes, "raft inflight-bytes", &r.inflight_bytes, {size, "a window"},
         {.swarm = {10, "1B 200B"}, .guests = only_ours}},
        {raft_uncommitted, "raft uncommitted", &r.uncommitted,
         {positive, "the number of uncommitted entries"}, {.guests = only_ours}},
        {raft_session_expiry, "raft session-expiry", &r.session_expiry,
         {positive_or_off, "the number of entries"}},
        {raft_drift_bound, "raft drift-bound", &r.drift_bound, {plain, "the drift bound", 50},
         {.swarm = {1, "1% 1% 10% 50%", with_leases, "bound"}}},
        {raft_yields, "raft yields", &r.yields, {},
         {.swarm = {3, "10% 50%", with_threads}, .guests = {Feature::threads}}},
        {raft_stalls, "raft stalls", &r.stalls, {},
         {.swarm = {2, "1% 3% 10%", with_threads}, .guests = {Feature::threads}}},
        {raft_longest_stall, "raft longest-stall", &r.longest_stall, {positive, "a stall"},
         {.guests = {Feature::threads}}},
    };
}

// These faults go on during the liveness phase, so the swarm's are mild. Chaos adds the harsh ones.
inline SettingRows of_world(Setup& s) {
    const SettingRow::Draw rare{2, "1% 2% 3% 4% 5%", unreliable};
    return {
        {network_latency, "network latency", &s.network.latency},
        {network_latency, "network", &s.network.shape},
        {network_loss, "network loss", &s.network.loss, {}, {.swarm = rare}},
        {network_duplicate, "network duplicate", &s.network.duplicate, {}, {.swarm = rare}},
        {network_reorder, "network reorder", &s.network.reorder, {}, {.swarm = rare}},
        {disk_sync, "disk sync", &s.disk.sync},
        {disk_crash, "disk crash", &s.disk.crash, {},
         {.swarm = {1, "losing losing keeping prefix any tearing garbling"}}},
        {disk_sector, "disk sector", &s.disk.sector, {sector, "a sector"}, {.swarm = {4, "4KiB"}}},
        {disk_posix, "disk posix", &s.disk.is_posix},
        {clock_offset, "clock offset", &s.clock.offset, {with_sign},
         {.swarm = {3, "-50ms..50ms", unreliable}}},
        {clock_drift, "clock drift", &s.clock.drift, {}, {.swarm = {3, "-1%..1%", unreliable}}},
    };
}

inline SettingRows of_test(Setup& s) {
    return {
        {liveness, "liveness", &s.liveness, {},
         {.swarm = {4, "core", all, "core"}, .shrinker = keeps_it}},
        {lenient, "lenient", &s.is_lenient, {}, {.shrinker = keeps_it}},
        {mutation, "mutation", &s.mutation, {plain, "the name of a mutation"},
         {.guests = only_ours, .shrinker = keeps_it}},
        {application, "application", &s.application, {plain, "the name of a state machine"},
         {.shrinker = keeps_it}},
        {must, "must", &s.must, {}, {.shrinker = keeps_it}},
        {log, "log", &s.logs, {}, {.guests = only_ours}},
        {requirements, "requires", &s.requirements, {}, {.shrinker = keeps_it}},
        // The swarm and the shrinker treat each option apart.
        {option, "option", &s.options, {}, {.shrinker = keeps_it}},
    };
}
// clang-format on

}  // namespace setting_table

}  // namespace whitewater::scenarios
