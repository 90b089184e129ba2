// The vocabulary of Raft: terms, indexes, entries, roles, and the settings of one server.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "sim/base/ids.hpp"
#include "sim/base/ratio.hpp"
#include "sim/base/time.hpp"

namespace whitewater::raft {

using Term = Id<struct TermTag, std::uint64_t>;    // 0: before the first election
using Index = Id<struct IndexTag, std::uint64_t>;  // the first log entry has index 1; 0: no entry

// Terms, indexes, and similar numbers stay below this limit. Decoders reject larger ones, so
// arithmetic on them can't overflow.
inline constexpr std::uint64_t number_limit = std::uint64_t{1} << 62;

// Numbers in messages stay below this limit. A server that adopts the largest term of a message can
// still increment it, write it to disk, and read it again.
inline constexpr std::uint64_t message_limit = number_limit / 2;

constexpr Index next(Index i) {
    return {i.value + 1};
}
constexpr Index previous(Index i) {
    return {i.value - 1};
}
constexpr Term next(Term t) {
    return {t.value + 1};
}

// Identifies a log entry; printed as index^term. If two logs contain an entry with the same ID,
// they are identical up to that entry (Log Matching, §3.5).
struct EntryId {
    Term term;
    Index index;
    friend constexpr auto operator<=>(const EntryId&, const EntryId&) = default;
};

// The up-to-date check (§3.6.1): returns true if the candidate's log is at least as up to date as
// the voter's. The later last term wins; if the terms are equal, the longer log does.
constexpr bool is_up_to_date(EntryId candidate_last, EntryId voter_last) {
    if (candidate_last.term != voter_last.term) return candidate_last.term > voter_last.term;
    return candidate_last.index >= voter_last.index;
}

enum class EntryKind : std::uint8_t {
    noop,           // a new leader's first entry (§3.6.2, §6.4)
    command,        // for the state machine
    configuration,  // a membership change (§4)
};

enum class Role : std::uint8_t { follower, pre_candidate, candidate, leader, learner };
const char* name_of(Role role);

// Names a write to disk. Tokens count up by one while a server runs. If a token is durable, so are
// all earlier ones. 0: no write to wait for.
using Token = Id<struct TokenTag, std::uint64_t>;

// How a leader answers reads (§6.4).
enum class ReadMode : std::uint8_t {
    log,    // as a log entry
    index,  // after a majority has confirmed the leader (ReadIndex)
    lease,  // while the leader has a lease
    local,  // at once, from its own state machine; such reads can be stale
};

enum class Switch : std::uint8_t { off, on };

namespace audit {
struct Audit;
}

// The settings of one server. Most are the same on all servers of a cluster.
struct Settings {
    NodeId self;
    NodeSet voters;  // when the cluster began; later configurations are in the log
    NodeSet learners;
    NodeSet spares;  // the other machines that exist
    // If the server has the ID of one that lost its disk: an entry that was committed without that
    // one. Logs that lack this entry still mean the old server, so the new one gives them no vote.
    EntryId joins_after;
    std::uint64_t seed = 1;         // for the election timeouts
    std::uint64_t incarnation = 1;  // how often this server has started
    Duration election_min = milliseconds(150);
    Duration election_max = milliseconds(300);
    Duration heartbeat = milliseconds(50);
    Switch pre_vote = Switch::on;      // §9.6
    Switch check_quorum = Switch::on;  // §6.2: a leader that hears from no majority steps down
    ReadMode reads = ReadMode::index;
    Ratio drift_bound = Ratio::percent(1);  // for leases: how much the rates of clocks may differ
    std::uint32_t batch = 64;               // the most entries in one AppendEntries message
    std::uint32_t inflight = 256;  // the most AppendEntries messages in flight to one follower
    std::uint64_t inflight_bytes = 32U << 20U;  // no further one leaves while they carry this much
    std::uint64_t uncommitted = 100'000;  // a leader with this many such entries refuses commands
    std::uint64_t snapshot_every = 0;     // committed entries between two snapshots; 0: never
    std::uint64_t keep = 100;      // entries that stay in memory although a snapshot covers them
    std::uint64_t chunk = 65'536;  // the most bytes of a snapshot in one message
    Switch audit = Switch::off;    // see audit/audited_server.hpp
    audit::Audit* audit_of_run = nullptr;
    // Only for other Rafts: the values of the adapter's options in its order (none: the defaults),
    // and whether a trace keeps what the server logs. A scenario names its options as NAME=VALUE,
    // and GuestRaft::factory() turns those into the values.
    std::vector<std::string> options{};
    bool is_recorded = false;
    // Only for other Rafts with threads; see ww_start.
    Ratio yields{};
    Ratio stalls{};
    Duration longest_stall = milliseconds(20);
    // §6.4: followers serve reads, as those in `learners` always do. REQUIRES for both: each start
    // has another `incarnation`.
    Switch follower_reads = Switch::off;
    // Only for other Rafts; see ww_start.
    bool mixes_versions = false;
    bool forces_cluster = false;
    bool runs_old_version = false;      // only if the run mixes versions
    bool is_downgraded = false;         // it runs the old version after the new one
    bool is_in_forced_cluster = false;  // from the forced start on, also for newcomers
};

}  // namespace whitewater::raft
