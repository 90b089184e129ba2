// A server's reports about its own state. The safety checkers never look inside a server.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>

#include "raft/interface/configuration.hpp"
#include "raft/interface/types.hpp"

namespace whitewater::raft {

// An observation reports one change at the moment when it happens. The comment beside each kind
// names the fields that it uses. `node` is always the server that reports.
enum class ObservationKind : std::uint8_t {
    recovered,     // the server started: term, peer = its vote, entry = last in log, hash = of log;
                   //   `snapshot_loaded` may follow, then one `appended` for each later entry
    role_changed,  // role, term, peer = leader it follows (nobody if unknown)
    term_changed,  // term
    voted,         // term, peer = candidate (nobody: a new term cleared the vote)
    vote_received,  // a candidate counted a vote: term, peer = voter
    appended,       // entry, hash = of the log up to and including it, detail = EntryKind,
    //   peer = the server itself if this is one of the first entries that it writes alone
    truncated,        // entry.index = first index removed
    commit_advanced,  // entry = last committed, hash = of the log up to it, term = current term,
                      //   detail = 1 if the rest of its commit index doesn't count yet
    applied,          // entry, hash = of the state machine after it, detail = its effect, in the
                      //   numbering of the state machine
    match_advanced,   // a leader learned that peer's log matches up to entry.index; term
    persisting,       // a write began: token, term, peer = vote, entry = last in log
    persisted,        // the write `token` and all earlier ones are durable
    vote_sent,        // a granted vote left the machine: term, peer = candidate
    ack_sent,         // an append acknowledgement left: term, peer = leader, entry.index = match
                      //   For both, detail = 1 if Outgoing::precedes_save; plus 2 for a fetch
    read_confirmed,   // the server may serve reads at entry.index; term
    dropped,          // the server ignored a message: peer = sender, detail = DropReason
    unreported,       // nobody can observe this about the server: detail = Evidence
    snapshot_taken,   // entry = the last that it covers, hash = of the state in it,
                      //   configuration = the one in it (no members: unknown)
    snapshot_loaded,  // a snapshot is now the whole log, and committed: entry = its last, hash = of
                      //   the log up to it, peer = the leader that sent it (nobody: from disk),
                      //   configuration = as for `snapshot_taken`
    restored,         // the state machine was replaced by a snapshot: entry, hash = of the state
    configured,    // the server now uses `configuration`, which is from `entry`. After `recovered`,
                   //   it uses the first one of the cluster
    transferring,  // a leader hands over to peer (nobody: it has given up); term
    leased,        // its lease ends at the true time `hash`, in microseconds (0: it has none); term
    overloaded,    // a leader refused a command, because too much is uncommitted; term
    replaced,      // a server with an empty or older disk takes this ID
    forced,        // a new cluster begins with this server's disk: entry.index = the last that it
                   //   must keep. For the history: peer = the client that reads the first state,
                   //   hash = the time in microseconds before which no answer may be lost
};

// The information about a server that checks need. Our own Raft reports everything. Of other
// implementations, some of it may stay unknown. Then the checks that need it are skipped.
enum class Evidence : std::uint8_t {
    roles,           // role_changed
    votes,           // voted
    log,             // appended and truncated
    disk,            // persisting and persisted
    recovery,        // what the server itself read from its disk, instead of what a harness kept
    commits,         // commit_advanced
    states,          // applied, with the hash of the state machine
    votes_sent,      // vote_sent
    votes_received,  // vote_received
    acks_sent,       // ack_sent
    matches,         // match_advanced
    configurations,  // configured, as soon as an entry is appended
    changes,         // configured, for each configuration that a leader uses
    members,         // configured, at all
    // snapshot_taken, with a configuration. Needs no `unreported`: the checkers see the gap
    members_of_snapshots,
    // The fields of a guest's messages. They say why votes_sent or acks_sent is missing, or which
    // messages a check that still runs can't see.
    message_kinds,
    message_terms,
    reply_answers,
    ack_indexes,  // needs no `unreported` either
};
inline constexpr std::size_t evidence_count = 19;

enum class DropReason : std::uint8_t {
    malformed,
    stale_term,  // unused
    stale_reply,
    not_a_member,
    sticky,              // a vote request, although the server hears from a leader (§4.2.3, §9.6)
    rival_leader,        // from a second leader of the term, which a correct Raft never has
    contradicts_commit,  // would replace committed entries, which a correct leader never does
};

struct Observation {
    ObservationKind kind{};
    Role role{};
    std::uint8_t detail = 0;
    NodeId node{};
    NodeId peer{};
    Term term{};
    EntryId entry{};
    std::uint64_t hash = 0;  // of the log up to an entry, or of the state machine
    Token token{};
    Configuration configuration{};
};

// A guest's ww_observation: what it has seen at a position of a named sequence.
struct SequenceItem {
    NodeId node;
    std::string sequence;
    std::uint64_t position = 0;
    std::uint64_t hash = 0;  // of the bytes
    std::string shown;       // their beginning, as printable text
    std::uint64_t subscriber = 0;
    std::uint64_t from = 0;
    bool is_progress = false;
};

// Returns true if the observation is about the term of its entry, and not that of the server.
constexpr bool is_about_entry(ObservationKind kind) {
    return kind == ObservationKind::appended || kind == ObservationKind::applied ||
           (kind >= ObservationKind::snapshot_taken && kind <= ObservationKind::configured);
}

// Returns true if the observation may have the configuration in a snapshot.
constexpr bool is_about_snapshot(ObservationKind kind) {
    return kind == ObservationKind::snapshot_taken || kind == ObservationKind::snapshot_loaded;
}

const char* name_of(ObservationKind kind);

}  // namespace whitewater::raft
