// Claims: the facts that an explanation states, as plain values that a trace can confirm or refute.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "kv/store/trace_schema.hpp"
#include "raft/interface/configuration.hpp"
#include "raft/interface/consensus.hpp"
#include "raft/interface/types.hpp"
#include "sim/base/ids.hpp"
#include "sim/base/time.hpp"
#include "sim/trace/trace.hpp"

namespace whitewater::kv {

// Each claim is about one event, `seq`. words.hpp puts a claim into words and uses nothing but its
// fields. verify/claim_checker.hpp checks each field against the trace. A `request` is the text of
// a client's operation, such as "put x 1".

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
    sim::Seq at = 0;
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

// The trace contains this event, with exactly these fields.
struct EventClaim {
    sim::Record record;
    std::string text;     // of the event
    std::string request;  // of the event's operation; empty if it has none
};

// Something that a candidate counted as a vote in its term although it was none.
struct Miscount {
    NodeId voter;              // the server whose vote the candidate believed it was
    sim::Seq counted = 0;      // the candidate counts it
    sim::Seq message = 0;      // the message that the candidate counted; 0: no message
    raft::MessageKind kind{};  // of the message
    raft::Term term;           // of the message

    friend bool operator==(const Miscount&, const Miscount&) = default;
};

// The votes with which a leader was elected.
struct Ballots {
    NodeSet votes;                    // voted for it in its term, and were counted
    NodeSet repeated;                 // those of `votes` that were counted more than once
    std::vector<Miscount> miscounts;  // in the order of counting, at most one per server
    NodeSet uncounted;                // voted for it before the election, but were not counted

    friend bool operator==(const Ballots&, const Ballots&) = default;
};

// A server became leader with these votes.
struct ElectedClaim {
    sim::Seq seq = 0;
    NodeId leader;
    raft::Term term;
    Ballots ballots;
    raft::Configuration members;
    bool is_before_all_findings = false;  // no check had found a violation up to this event
};

// The term and vote that the server's disk held after the event, counting only synced writes.
struct DiskClaim {
    sim::Seq seq = 0;
    NodeId node;
    raft::Term term;
    NodeId vote;
};

// A server restarted with less than its disk had held when it crashed: with an earlier term, or
// without its vote of that term.
struct ForgottenStateClaim {
    sim::Seq seq = 0;  // the restart
    NodeId node;
    raft::Term durable_term;
    NodeId durable_vote;
    raft::Term term;  // after the restart
};

// A restarted server read an entry that differs from the one it had appended there. The crash had
// left part of the server's unsynced log writes, and the server accepted a torn record as complete.
struct TornRecordClaim {
    sim::Seq seq = 0;      // the restart
    sim::Seq lost = 0;     // the crash discards part of the log file
    sim::Seq written = 0;  // the server had appended the original entry
    sim::Seq read = 0;     // the server reads the different entry
    NodeId node;
    raft::EntryId entry;         // as it is read
    std::uint64_t unsynced = 0;  // bytes
    std::uint64_t survived = 0;  // bytes of `unsynced`
};

// Two elections of one term. The ballots show who voted in both.
struct RivalElectionsClaim {
    sim::Seq seq = 0;  // the later one
    sim::Seq earlier = 0;
    NodeId leader;
    NodeId earlier_leader;
    Ballots ballots;
    Ballots earlier_ballots;
};

// The servers that held the entry after the event: synced, written but not synced, or in memory.
struct CopiesClaim {
    sim::Seq seq = 0;
    raft::EntryId entry;
    NodeSet on_disk;
    NodeSet unsynced;
    NodeSet in_memory;
    raft::Configuration members;
};

// A server acknowledged entries to a leader before they were on its disk.
struct UnsyncedAckClaim {
    sim::Seq seq = 0;
    NodeId node;
    NodeId leader;
    raft::Index last;     // acknowledged
    raft::Index durable;  // synced at that time
};

// The event removed the entry from the server's log. A crash removes what the server doesn't read
// back when it restarts. If it never restarts, the crash removes everything unsynced.
struct LostEntryClaim {
    sim::Seq seq = 0;
    NodeId node;
    raft::EntryId entry;
    bool is_certain = true;  // false: unsynced bytes survived, and no restart has read them
};

// Exactly these servers had the entry in their logs when the trace ended.
struct RemainingCopiesClaim {
    sim::Seq seq = 0;  // the last event
    raft::EntryId entry;
    NodeSet holders;
};

// The role that the server believed it had, and the state of its log.
struct BeliefClaim {
    sim::Seq seq = 0;
    NodeId node;
    raft::Role role{};
    raft::Term term;
    raft::Term led;  // the term in which it was elected, if it is a leader that has just learned of
                     // a later term and is about to step down; otherwise 0
    raft::Index last;
    raft::Index committed;
};

// The leader had not committed an entry of its own term yet. So it could not know which other
// entries of earlier terms are committed.
struct NoCommitInTermClaim {
    sim::Seq seq = 0;
    NodeId node;
    raft::Term term;
    raft::EntryId committed;  // the last one that it knew of
};

// A leader committed an entry of an earlier term. At that time, another server without the entry
// could still win an election and overwrite it, because its log ended with an entry of a later term
// than those of a majority.
struct OldTermCommitClaim {
    sim::Seq seq = 0;  // the leader advances its commit index to the entry
    NodeId leader;
    raft::Term term;  // of the leader
    raft::EntryId entry;
    NodeId rival;
    raft::EntryId rival_last;
};

// Before the event, another server had been elected in a later term.
struct DeposedClaim {
    sim::Seq seq = 0;
    sim::Seq elected = 0;
    NodeId leader;  // the other server
    raft::Term term;
    Duration before;  // from that election to the event
};

// The server's action was a reaction to this message.
struct TriggerClaim {
    sim::Seq seq = 0;      // the action
    sim::Seq message = 0;  // its arrival
    NodeId node;
    NodeId from;
    raft::MessageKind kind{};
    raft::Term term;             // of the message
    Duration age;                // since the message was sent
    sim::Seq overtaken_by = 0;   // an earlier arrival of a later message of this kind; 0: none
    sim::Seq first_arrival = 0;  // an earlier arrival of the same message; 0: none
};

// After the event, the server's log did not contain the entry.
struct MissingEntryClaim {
    sim::Seq seq = 0;
    NodeId node;
    raft::EntryId entry;
};

// Between the call of an operation and its answer, the answering server heard only from `heard`.
// Together with the server itself, these are no majority, so nobody confirmed that it still led.
struct UnconfirmedLeaderClaim {
    sim::Seq seq = 0;  // the server answers
    sim::Seq invoke = 0;
    NodeId node;
    NodeSet heard;
    NodeSet learners{};  // among those
};

// One operation had returned before another was called.
struct PrecedesClaim {
    sim::Seq seq = 0;       // the later one is called
    sim::Seq answered = 0;  // the earlier one returns
    NodeId earlier_client;
    NodeId later_client;
    std::string earlier;  // requests
    std::string later;
    Duration between;
};

// A client sent a request again, because the first server had not answered it.
struct RetryClaim {
    sim::Seq seq = 0;    // the client sends it again
    sim::Seq first = 0;  // it had sent it
    sim::Seq lost = 0;   // the server's answer is lost; 0: it had sent none
    NodeId client;
    NodeId server;  // that did not answer
    NodeId next;    // that the client asks now
    std::string request;
    Duration waited;  // from `first` to `seq`
};

// An operation was executed as one entry, and executed again as a later one. Each event is the
// first execution of its entry by any server.
struct RepeatedExecutionClaim {
    sim::Seq seq = 0;    // of the later entry
    sim::Seq first = 0;  // of the earlier entry
    NodeId server;       // of `seq`
    NodeId client;
    std::string request;
    raft::EntryId entry;
    raft::EntryId first_entry;
    sim::Seq between = 0;  // the execution of another write between the two; 0: none is named
    NodeId between_client;
    std::string between_request;
    raft::EntryId between_entry;
};

// The fate of an operation, which may differ from the result that its client received.
struct FateClaim {
    enum class Fate : std::uint8_t {
        took_effect,  // at `seq`, when the first server executed it
        lost,         // at `seq`, when the last log that contained it lost it
        pending,      // at `seq`, the last event, no server had executed it
    };

    sim::Seq seq = 0;
    Fate fate{};
    OperationId op;
    NodeId client;
    std::string request;
    sim::Seq invoke = 0;
    sim::Seq proposed = 0;  // a leader appends it: as the entry that took effect, or else as the
                            // first one; 0: no leader does
    raft::EntryId entry;    // of `proposed`
    NodeId server;          // the first to execute it
};

// A checker found this violation.
struct ViolationClaim {
    enum class Place : std::uint8_t { first_rule, first_property, further };

    sim::Seq seq = 0;
    Place place{};
    std::string check;
    std::string sentence;
    std::vector<raft::EntryId> entries{};  // the main one first; may be left out
};

// No order of the operations explains all of these answers.
struct ContradictionClaim {
    sim::Seq seq = 0;               // the answer that is reported as wrong
    std::vector<OperationId> core;  // in the order of their calls
    std::vector<sim::Seq> answers;  // of the core
    std::string sentence;
};

// All answers were still linearizable when the run ended. But servers had acknowledged this many
// writes that were in no server's log at the end.
struct UnnoticedClaim {
    sim::Seq seq = 0;  // the last event
    Duration after;    // since the violation
    std::uint64_t lost_writes = 0;
    sim::Seq acknowledged = 0;  // the last of these acknowledgments; 0: none
    NodeId client;              // of that write
    NodeId server;              // that acknowledged it
    std::string request;
    bool is_certain = true;  // false: a stopped server has unsynced bytes that survived
};

// The run failed for the reason in the trace's header.
struct VerdictClaim {
    sim::Seq seq = 0;
    std::string verdict;
};

// The scenario waited for a load to finish, but not as long as the load was supposed to run. No
// step stopped the load earlier.
struct UnfinishedLoadClaim {
    sim::Seq seq = 0;            // the last event
    sim::Seq load = 0;           // the step that started the load
    sim::Seq await = 0;          // the step that waited
    std::string waited;          // the text of that step
    Time until;                  // the load's scheduled end
    Time deadline;               // of the wait
    std::uint64_t answered = 0;  // operations that completed since the wait began
    sim::Seq last_answer = 0;    // 0: none
    Duration before;             // from the last answer to the deadline
};

// Claims about the same event are listed in this order.
using Claim = std::variant<
    EventClaim, ElectedClaim, DiskClaim, ForgottenStateClaim, TornRecordClaim, RivalElectionsClaim,
    CopiesClaim, UnsyncedAckClaim, TriggerClaim, MissingEntryClaim, LostEntryClaim, BeliefClaim,
    DeposedClaim, UnconfirmedLeaderClaim, PrecedesClaim, FateClaim, ViolationClaim,
    ContradictionClaim, RemainingCopiesClaim, UnnoticedClaim, VerdictClaim, UnfinishedLoadClaim,
    RepeatedExecutionClaim, NoCommitInTermClaim, OldTermCommitClaim, RetryClaim, ScenarioStepClaim,
    TrafficClaim, KnowledgeClaim, MessageClaim, VoteClaim, RepliesClaim, FailedSyncClaim,
    RefusedStartClaim, WaitClaim>;

// Returns the event that the claim is about, followed by the other events that it names.
std::vector<sim::Seq> events_of(const Claim& claim);
// Returns the log entries that the claim is about.
std::vector<raft::EntryId> entries_of(const Claim& claim);

// Returns true if the claim says that a server did something that Raft forbids.
bool is_wrong_decision(const Claim& claim);

// One step of an explanation: everything it says about one event, that of its first claim.
struct Step {
    // If there are too many steps, the least important ones are dropped first.
    enum class Importance : std::uint8_t { context, detail, essential };

    std::vector<Claim> claims;
    Importance importance = Importance::detail;
};

}  // namespace whitewater::kv
