// The events and facts with which a trace describes replicas and clients.
#pragma once

#include <cstdint>
#include <optional>

#include "raft/interface/observation.hpp"
#include "sim/trace/trace.hpp"

namespace whitewater::kv {

// The kinds of events, from 64 on. The kinds of observations come first, in the order of
// raft::ObservationKind, except for those from `unreported` on. `term` is the server's term unless
// noted otherwise.
enum class TraceKind : std::uint8_t {
    recovered = 64,  // node, term, peer = its vote, a = last index, b = its term
    role_changed,    // node, label = role, term, peer = the leader it follows
    term_changed,    // node, term
    voted,           // node, term, peer = candidate
    vote_received,   // node, term, peer = voter
    appended,        // node, label = entry kind, a = index, term = the entry's, b = hash of the
                     //   log up to it
    truncated,       // node, a = first index removed
    committed,       // node, a = index, b = hash of the log up to it
    applied,         // node, label = effect, a = index, term = the entry's, b = hash of the state
                     //   after it
    match_advanced,  // a leader, term, peer, a = index
    persisting,      // node, term, peer = its vote, a = last index, b = token
    persisted,       // node, b = token
    vote_sent,       // node, term, peer = candidate
    ack_sent,        // node, term, peer = leader, a = match
    read_confirmed,  // node, term, a = index
    ignored,         // node, peer = sender, label = reason
    invoke,          // client, op, label = operation, text = "put x 1"
    result,          // client, op, peer = replica that answered, label = ResultWord, term and
                     //   a = index of the entry, text = the value if there is one
    read_served,     // node, op, a = index applied
    step,            // label = StepKind, a = its line, text = the scenario's step
    converged,       // all running servers have the same log and state
    violation,       // label = its check, a = its number among those of that check
    proposed,    // a leader, op, term, a = index of the entry that it appended for the operation
    unreported,  // an observation, too: node, label = raft::Evidence
    // In these three, term and a are those of the snapshot's last entry. The details of the first
    // two are the configuration in the snapshot, if it is known.
    snapshot_taken,   // node, b = hash of the state
    snapshot_loaded,  // node, peer = sender (0: from disk), b = hash of the log
    restored,         // node, b = hash of the state
    configured,       // node, details = the configuration that it uses, term and a = its entry
    transferring,     // a leader, term, peer = its successor (0: it gives up)
    leased,           // node, term, b = the time at which its lease ends (0: it has none)
    overloaded,       // a leader, term
    replaced,         // node
    // No observations:
    members,    // details = the committed configuration, term and a = its entry. Before the first
                //   one, all servers are voters
    requested,  // by the administrator: label = RequestKind, details = nodes and lasting_us
    stalled,    // a thread of another Raft: node, a = microseconds, text = its place
    observed,   // a raft::SequenceItem: node, a = position, b = hash, text = sequence, space, shown
    forced,  // an observation again: node = the survivor, peer = the client that reads its state,
             //   a = the last index that it must keep, b = the time of the first answer at risk
};

inline bool has_kind(const sim::Record& event, TraceKind kind) {
    return event.kind == static_cast<sim::Kind>(kind);
}

// Converts between the kinds of observations and events. observation_kind() returns nullopt if the
// event doesn't record an observation.
constexpr TraceKind trace_kind(raft::ObservationKind kind) {
    if (kind == raft::ObservationKind::forced) return TraceKind::forced;
    const int late = static_cast<int>(kind) - static_cast<int>(raft::ObservationKind::unreported);
    if (late >= 0) return static_cast<TraceKind>(static_cast<int>(TraceKind::unreported) + late);
    return static_cast<TraceKind>(static_cast<int>(TraceKind::recovered) + static_cast<int>(kind));
}
constexpr std::optional<raft::ObservationKind> observation_kind(sim::Kind kind) {
    const auto own = static_cast<TraceKind>(kind);
    if (own == TraceKind::forced) return raft::ObservationKind::forced;
    int number = static_cast<int>(kind) - static_cast<int>(TraceKind::recovered);
    if (own >= TraceKind::unreported && own <= TraceKind::replaced)
        number -= static_cast<int>(TraceKind::unreported) - static_cast<int>(TraceKind::invoke);
    else if (number < 0 || own >= TraceKind::invoke)
        return std::nullopt;
    return static_cast<raft::ObservationKind>(number);
}
static_assert(trace_kind(raft::ObservationKind::replaced) == TraceKind::replaced);
static_assert(trace_kind(raft::ObservationKind::dropped) == TraceKind::ignored);
static_assert(trace_kind(raft::ObservationKind::applied) == TraceKind::applied);

// The details of these events, from sim::DetailKey::first_program_key on.
enum class TraceDetail : std::uint8_t {
    // of a configuration
    voters = 32,
    old_voters,  // only during a joint change
    learners,
    // of steps and requests
    lasting_us,  // what follows `for`; for an `await`, what follows `within`
    for_load,    // an `await` waits until the load is done
    // of a first `members`, for each quorum that isn't a majority: a raft::QuorumSize
    of_voters,
    to_elect,
    to_commit,
    // of a first `members`: the raft::Traits that matter to a trace
    resumes_term,
    paired_terms,
    // of `read_served`: a raft::ServedRead
    read_index,
    acknowledged,
    // more traits
    own_state,
    hidden_log,
    // of `observed`
    subscriber,
    from_position,
    progress,
    // more of `read_served`
    read_arrived,
    // of a server's `boot`, in a run with two versions of the Raft
    old_version,
    new_version,
    // of a server's `boot`, if it is known to run with pre-vote
    pre_vote,
    // of a message, on its `send`
    outcome = 64,  // of a reply: a MessageOutcome
    reason,        // a raft::Refusal
    prev_index,    // the entry before those of an AppendEntries
    prev_term,
    last_term,  // of the entry at the event's index
    commit,
    // A rejection's hint: where the follower's log ends or its conflicting term begins. For another
    // Raft, these two are `prev_index` and `prev_term` of ww_message.
    next_index,
    conflict_term,
    offset,          // of a snapshot's chunk
    end,             // of the chunk or, in a reply, of what the follower has
    size,            // of the snapshot
    leader,          // that a client should try
    retransmission,  // 1: it repeats an earlier message; only beside other details
};

// The answer of a reply to a candidate, a leader, or a client (ReplyStatus).
enum class MessageOutcome : std::uint8_t {
    granted,
    refused,
    accepted,
    rejected,
    done,
    busy,
    opened,
    expired,
    unknown,
};

// The label of a `step` event. From `wait` on, these are in the order of scenarios::Action.
enum class StepKind : std::uint8_t {
    other,
    closing,  // the liveness phase begins
    round,    // the next round of a `repeat` block begins
    wait,
    at,
    await,
    elect,
    let,
    expect,
    watch,  // `always` and `never`
    fault,
    request,
    operation,
    load,  // details: its clients as `nodes`
    stop_load,
    chaos,
    repeat,
};

// The label of a `requested` event. The rest is in the order of scenarios::Administration::Kind.
enum class RequestKind : std::uint8_t {
    other,
    transfer,
    add,
    add_learner,
    promote,
    remove,
    members,
    snapshot,
    operation,  // that a guest has declared; the text is its step
    force_cluster,
    // The text of these is their step, too.
    upgrade,
    downgrade,
    restart,  // with other settings
};

// Returns true for the request of a step that stops servers, and starts them again.
inline bool is_planned_restart(const sim::Record& event) {
    const RequestKind kind{event.label};
    return has_kind(event, TraceKind::requested) && kind >= RequestKind::upgrade &&
           kind <= RequestKind::restart;
}

// Returns "old" or "new" for the details of a server's `boot`; "" in a run with only one version.
inline std::string_view version_in(sim::Details details) {
    if (details.find(TraceDetail::old_version)) return "old";
    return details.find(TraceDetail::new_version) ? "new" : "";
}

inline bool is_request_to_force(const sim::Record& event) {
    return has_kind(event, TraceKind::requested) &&
           RequestKind{event.label} == RequestKind::force_cluster;
}

// Returns the label of a `step` event, or nullopt for any other event.
constexpr std::optional<StepKind> step_kind(const sim::Record& event) {
    if (event.kind != static_cast<sim::Kind>(TraceKind::step)) return std::nullopt;
    return static_cast<StepKind>(event.label);
}

// The effect of an applied entry on the store. This is the label of an `applied` event.
enum class Effect : std::uint8_t {
    nothing,    // it contains no command
    executed,   // its command was executed
    duplicate,  // skipped, as a retry of an executed command
    outdated,   // skipped, because its client has sent later commands
    opened,     // it only opened a session for its client
    expired,    // skipped, because its session has expired
};

// The fields of a server's state that a trace records as facts.
enum class Field : std::uint8_t {
    up,    // 1 or 0
    role,  // see the label list "role"
    term,
    vote,     // a NodeId, 0: none
    leader,   // a NodeId, 0: unknown
    last,     // index of the last entry in the log
    durable,  // index of the last entry that is on disk
    committed,
    applied,
    state,     // hash of the store
    deadline,  // when it starts an election if it hears nothing, in us; 0: never, or unknown
};

// Returns the simulator's schema, extended by the kinds, labels and fields above.
sim::Schema trace_schema();

}  // namespace whitewater::kv
