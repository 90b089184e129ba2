// Claims about the circumstances of a failure: what the scenario did, what a server knew when it
// decided, and what it waits for. The conventions of claim.hpp apply.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "kv/trace_schema.hpp"
#include "raft/consensus.hpp"
#include "raft/types.hpp"
#include "sim/base/ids.hpp"
#include "sim/base/time.hpp"
#include "sim/trace.hpp"

namespace whitewater::kv {

// The scenario took this step.
struct ScenarioStepClaim {
    sim::Seq seq = 0;
    StepKind kind{};
    std::string text;
};

// The messages that a fault of the network met while it lasted.
struct TrafficClaim {
    enum class Fate : std::uint8_t { lost, late, repeated };

    sim::Seq seq = 0;  // the fault begins
    sim::Seq end = 0;  // the last event that counts
    Fate fate{};
    std::uint64_t count = 0;  // at least 1
    sim::Record example;      // the sending of the first one or, if they were late, of the slowest
    Duration took;            // until the example arrived; only if they were late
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

    sim::Seq seq = 0;  // the action
    sim::Seq at = 0;   // the state is that after this event
    NodeId node;
    raft::Role role{};
    raft::Term term;
    NodeId vote;
    std::vector<Run> log;  // its end
    raft::Index snapshot;  // the end of the last one that it took or loaded since its start
    raft::Index durable;
    raft::Index committed;
    std::string members;  // its configuration; empty if it has used no other since its start
};

// The contents of a message.
struct MessageClaim {
    enum class Use : std::uint8_t {
        trigger,   // a TriggerClaim has just named it
        received,  // the last one of its kind that the server had from that sender
        sent,      // the sender's last one of this kind to that receiver
    };

    sim::Seq seq = 0;
    Use use{};
    sim::Record sent;
    std::vector<sim::Detail> details;
    std::string text;             // in the words of its Raft; may be empty
    sim::Seq sender_crashed = 0;  // between its sending and `seq`; 0: it didn't
};

// A server voted for a candidate, with these logs.
struct VoteClaim {
    sim::Seq seq = 0;
    sim::Seq request = 0;  // its arrival
    NodeId voter;
    NodeId candidate;
    raft::Term term;
    raft::EntryId voter_last;      // when the request arrived
    raft::EntryId candidate_last;  // when it was sent
    raft::Index snapshot;          // of the voter, as in KnowledgeClaim
    sim::Seq heard = 0;  // the last entries or heartbeat of another server arrive; 0: not named
    NodeId heard_from;
    Duration since_heard;  // until the request arrived

    bool is_wrong() const { return candidate_last < voter_last; }
};

// The acceptances that a leader had received in its term.
struct RepliesClaim {
    enum class Topic : std::uint8_t {
        entries,  // how far each server had acknowledged the log
        time,     // when each one had last confirmed the leader
    };
    struct Reply {
        NodeId peer;
        raft::Index acknowledged;  // the highest index
        Duration received;         // from the arrival of the last one to `seq`
        // From the sending of the message that the last one answers; nullopt: unknown.
        std::optional<Duration> asked;
        friend bool operator==(const Reply&, const Reply&) = default;
    };

    sim::Seq seq = 0;
    Topic topic{};
    NodeId leader;
    raft::Term term;
    std::vector<Reply> replies;  // by peer
    NodeSet silent;              // the other servers
    // From the arrival of the read that the event serves; nullopt: it serves none.
    std::optional<Duration> read_age;
};

// A sync failed.
struct FailedSyncClaim {
    sim::Seq seq = 0;
    NodeId node;
    raft::FileId file{};
    bool went_on = false;  // the server's next event is no crash
};

// A server stopped while it was starting, before it had recovered its state.
struct RefusedStartClaim {
    sim::Seq seq = 0;  // the boot
    NodeId node;
    std::string reason;  // in its own words; may be empty
};

// The requests that a server kept sending at the end of the run, and what became of them.
struct WaitClaim {
    // The fate of the requests to one server: the last reply or, without any, the last that
    // happened to one of them.
    struct Answer {
        enum class Fate : std::uint8_t { silent, lost, ignored, refused, granted, answered };

        NodeId peer;
        std::uint64_t sent = 0;
        Fate fate{};
        std::uint8_t reason = 0;  // a DropCause, DropReason, or Refusal
        friend bool operator==(const Answer&, const Answer&) = default;
    };
    struct Requests {
        raft::MessageKind kind{};
        std::vector<Answer> answers;  // by peer
        friend bool operator==(const Requests&, const Requests&) = default;
    };

    sim::Seq seq = 0;    // its last event
    sim::Seq since = 0;  // only later events count
    Duration span;       // from `since` to the end of the run
    NodeId node;         // a server or a client
    raft::Term first_term;
    raft::Term term;
    std::vector<Requests> requests;  // by kind
};

}  // namespace whitewater::kv
