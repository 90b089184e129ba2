// Defines checkable facts (claims) about the circumstances of a failure: what the scenario did,
// what a server knew when it decided, and what it waits for. The conventions of claim.hpp apply.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "kv/store/trace_schema.hpp"
#include "raft/interface/consensus.hpp"
#include "raft/interface/types.hpp"
#include "sim/base/ids.hpp"
#include "sim/base/time.hpp"
#include "sim/trace/trace.hpp"

namespace whitewater::kv {

// The scenario took this step.
struct ScenarioStepClaim {
    sim::Seq seq = 0;
    StepKind kind{};
    std::string text;
};

// A network fault lost, delayed, or duplicated `count` messages while it lasted.
struct TrafficClaim {
    // The fault's effect on the messages.
    enum class Fate : std::uint8_t { lost, late, repeated };

    sim::Seq seq = 0;  // the event at which the fault begins
    sim::Seq end = 0;  // the last event up to which messages are counted
    Fate fate{};
    std::uint64_t count = 0;  // at least 1
    sim::Record example;      // the `send` of the first message or, for `late`, of the slowest
    Duration took;            // the time that `example` was in flight; only for `late`
};

// The state of a server just before it acted.
struct KnowledgeClaim {
    // The entries of one term.
    struct Run {
        raft::Index first;
        raft::EntryId last;
        friend bool operator==(const Run&, const Run&) = default;
    };
    static constexpr std::size_t max_runs = 4;

    sim::Seq seq = 0;  // the event at which the server acted
    // The other fields hold the state after this event.
    sim::Seq at = 0;  // a released name
    NodeId node;
    raft::Role role{};
    raft::Term term;
    NodeId vote;
    std::vector<Run> log;  // the last `max_runs` terms of the log
    raft::Index snapshot;  // the last index of the server's latest snapshot since its start
    raft::Index durable;
    raft::Index committed;
    std::string members;  // the server's configuration; empty if unchanged since its start
};

// The contents of a message.
struct MessageClaim {
    // Why the explanation mentions the message.
    enum class Use : std::uint8_t {
        trigger,   // it caused the action, as the TriggerClaim before this one says
        received,  // it is the last message of its kind that the server got from that sender
        sent,      // it is the sender's last message of this kind to that receiver
    };

    sim::Seq seq = 0;
    Use use{};
    sim::Record sent;
    std::vector<sim::Detail> details;
    std::string text;             // the message as its own Raft describes it; may be empty
    sim::Seq sender_crashed = 0;  // the sender's first crash between `sent` and `seq`; 0: none
};

// A server voted for a candidate, with these logs.
struct VoteClaim {
    sim::Seq seq = 0;
    sim::Seq request = 0;  // the arrival of the vote request
    NodeId voter;
    NodeId candidate;
    raft::Term term;
    raft::EntryId voter_last;      // the voter's last entry when the request arrived
    raft::EntryId candidate_last;  // the candidate's last entry when it sent the request
    raft::Index snapshot;          // the last index of the voter's latest snapshot since its start
    // The last append or snapshot that the voter got from another leader; 0 if none is cited.
    sim::Seq heard = 0;
    NodeId heard_from;
    Duration since_heard;  // from the voter's last contact with another leader to the vote request

    bool is_wrong() const { return candidate_last < voter_last; }
};

// The successful AppendEntries replies that a leader had received in its term.
struct RepliesClaim {
    enum class Topic : std::uint8_t {
        entries,  // how far each server had acknowledged the log
        time,     // when each one had last confirmed the leader
    };
    // A summary of one peer's replies.
    struct Reply {
        NodeId peer;
        raft::Index acknowledged;  // the highest index that the peer acknowledged
        Duration received;         // the time from the peer's last reply to the leader's action
        // The time from the request behind the peer's last reply to the leader's action; nullopt:
        // unknown.
        std::optional<Duration> asked;
        friend bool operator==(const Reply&, const Reply&) = default;
    };

    sim::Seq seq = 0;
    Topic topic{};
    NodeId leader;
    raft::Term term;
    std::vector<Reply> replies;  // by peer
    NodeSet silent;              // the peers that sent no successful reply
    // How long the read that the event serves had waited; nullopt: it serves none.
    std::optional<Duration> read_age;
};

// A server's sync of a file returned an error.
struct FailedSyncClaim {
    sim::Seq seq = 0;
    NodeId node;
    raft::FileId file{};
    bool went_on = false;  // true if the server kept running
};

// A server stopped while it was starting, before it had recovered its state.
struct RefusedStartClaim {
    sim::Seq seq = 0;  // the event at which the server booted
    NodeId node;
    std::string reason;  // the server's own error message; may be empty
};

// The requests that a server kept sending at the end of the run, and what became of them.
struct WaitClaim {
    // The outcome of the requests to one server: its last reply or, if there was none, the last
    // thing that happened to a request.
    struct Answer {
        // `silent` means no reply, and `answered` a reply that says neither yes nor no.
        enum class Fate : std::uint8_t { silent, lost, ignored, refused, granted, answered };

        NodeId peer;
        std::uint64_t sent = 0;  // the number of requests
        Fate fate{};
        std::uint8_t reason = 0;  // a DropCause, DropReason, or Refusal
        friend bool operator==(const Answer&, const Answer&) = default;
    };
    struct Requests {
        raft::MessageKind kind{};
        std::vector<Answer> answers;  // by peer
        friend bool operator==(const Requests&, const Requests&) = default;
    };

    sim::Seq seq = 0;       // the last event of the node that waits
    sim::Seq since = 0;     // only later events count
    Duration span;          // from `since` to the end of the run
    NodeId node;            // a server or a client
    raft::Term first_term;  // the node's term at the event `since`
    raft::Term term;
    std::vector<Requests> requests;  // by kind
};

}  // namespace whitewater::kv
