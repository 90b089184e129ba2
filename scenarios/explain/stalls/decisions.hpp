// Finds the wrong decisions that no safety check reports: those behind stalls and panics.
//
// An explanation begins with the first wrong decision. Usually a check has seen it, as when n2
// sends a vote that isn't on its disk, and explanation.cpp takes the first such step. But if the
// cluster stalls or a server panics, the finding only says how the run ended. The rules in this
// folder then search the trace for the server that erred. They never make a run fail. Each needs
// strong evidence, because blaming nobody is better than blaming a correct server.
//
// After a stall, missing_action() looks for something that a server never did:
//
// 1. The stall lasts from the last fault, repair, crash, start, or step to the deadline of the
//    recovery check, the calm run, or the step that noticed it. The trace is cut off there.
// 2. Only the recovery check proves an omission, because a step such as `await leader within 10ms`
//    may be too short for any Raft. Nor is anybody blamed if the stall lasts less than 2 s, if a
//    server is still paused or has a bad disk or clock, or if messages are still being damaged. The
//    rules then state the same facts, but only as the place to start.
// 3. The first half of the stall is the servers' time to act. A server is blamed only if it had
//    reason to act before the middle, and still hasn't at the end. A peer's requests count as
//    unanswered only if at least three came during the stall, and at least two in the second half.
//    Other rules need no repetition, such as the one for a leader that never commits what a
//    majority has stored.
// 4. If the server that leads at the end was elected before the middle, the rules follow its
//    entries through sending, acknowledging, committing, and applying. If that blames nobody, they
//    follow the requests of clients. Without such a leader, they follow the elections.
// 5. If several rules blame a server, the earliest event wins, because it may have caused the rest.
// 6. If none applies, unfinished_work() says what was still waiting, and for which message.
//
// After a panic, cause_of_server_exit() names the input on which the server failed. That is only a
// place to start, and blames nobody, because a panic may come long after the mistake. The exception
// is a heartbeat whose commit index is beyond the follower's log and was never acknowledged: its
// leader is blamed.
//
// Whichever event has been chosen so far, wrong_message() then reads the trace up to that event. It
// looks for a message that contradicts its server's own state, such as an append that names the
// wrong term for the preceding entry. The first one that the chosen event's server sent or received
// replaces the choice, if it is from the same term or its entries are still in the log. If a stall
// has no chosen event, that holds for any server at the end of the run.
//
// For example, the last partition heals at 4 s, and the deadline is at 10 s, so the middle is at
// 7 s. n1 has led since 4.3 s. n3 last answered at 3.5 s, although n1's appends have arrived every
// 50 ms since 4.3 s. So n3 is blamed, at the first append after its last answer. If n3 had answered
// once at 8 s, it wouldn't be blamed for its silence. And if n1 had sent n3 an append with a wrong
// preceding term at 4.3 s, the explanation would blame n1 for that instead.
//
// A rule that relies on a missing event first asks whether the Raft reports such events at all.
// Each rule returns a Statement with its evidence, which is_confirmed() verifies.
#pragma once

#include <initializer_list>
#include <map>
#include <optional>

#include "scenarios/explain/builder/builder.hpp"
#include "scenarios/explain/statements/messages.hpp"
#include "scenarios/explain/statements/statement.hpp"

namespace whitewater::explain::decisions {

// Searches the trace of a failed run for the evidence of a server's wrong decision.

using enum raft::MessageKind;
using enum EventPattern::Answer;
using raft::Role;

inline EventPattern vote_requests(NodeId server) {
    return sends(server, request_vote).labeled(pre_vote);
}

// Queries on the trace of a failed run, which also build the evidence for a Statement.
class TraceQueries {
  public:
    // REQUIRES: all arguments outlive this object.
    TraceQueries(TraceIndex& index, const raft::Findings& findings)
        : index_(index), findings_(findings) {}

    const sim::Trace& trace() const { return index_.trace(); }
    TraceIndex& index() const { return index_; }
    const Record& operator[](Seq seq) const { return index_.event(seq); }
    // Returns the state of the server after the event. It is valid until the next call.
    const ServerView& view(NodeId server, Seq seq) const { return index_.server(server, seq); }
    Seq end() const { return index_.last(); }
    // Returns true if the Raft reports these kinds of events. If it doesn't report votes, a trace
    // without one doesn't prove that nobody voted.
    bool sees(raft::EvidenceSet evidence) const { return findings_.has(evidence); }

    // These return the first matching event after `after`, or the last one up to `until`; 0 if
    // there is none.
    Seq first(const EventPattern& pattern, Seq after) const { return index_.next(pattern, after); }
    Seq last(const EventPattern& pattern, Seq until) const {
        return index_.previous(pattern, until);
    }
    Seq last(const EventPattern& pattern) const { return last(pattern, end()); }
    // Returns the first matching arrival after `after` with which the receiver has heard from a
    // majority, counting itself; 0 if there is none. Returns `after` if the receiver alone is a
    // majority. REQUIRES: `after` is an event of the receiver.
    Seq first_majority(const EventPattern& arrivals, Seq after) const;
    // Returns the arrival, timer, or start that led to the server's event, even if a disk write
    // lies between them; 0 if there is none.
    Seq triggering_input(Seq seq) const;
    // Returns a field of the event's message, such as its commit index; 0 if there is none.
    std::uint64_t detail(Seq seq, TraceDetail key) const;

    // These return evidence for a Statement: an event, a server's state, that no event matches,
    // that a majority answered, and a count. never() and majority() don't verify their claims;
    // is_confirmed() does that later.
    CitedFact cite(Seq seq) const { return index_.cite(seq); }
    CitedFact state(NodeId server, Seq moment) const;
    CitedFact never(const EventPattern& pattern, Seq after) const;
    CitedFact majority(const EventPattern& arrivals, Seq after, Seq until) const;
    EventCount count(const EventPattern& pattern, Seq after, Seq until) const;
    EventCount count(const EventPattern& pattern, Seq after) const {
        return count(pattern, after, end());
    }

    // Returns the beginning of a statement: "n2, a follower in term 1, received ... from n1."
    Statement on_arrival(Seq arrival) const;
    // Returns a sentence such as "n2's timer had fired at 1s. " for triggering_input(seq), or an
    // empty statement.
    Statement trigger_sentence(Seq seq) const;

  private:
    TraceIndex& index_;
    const raft::Findings& findings_;
};

// A statement about a server's wrong decision; nullopt if no server can be blamed.
using WrongDecision = std::optional<Statement>;

// Returns the first message before the event `before` that contradicts its server's own state, such
// as a rejection of an append that fits the log. If `involving` names a server, only its messages
// count, sent or received. A message counts only if it still matters at `before`.
WrongDecision wrong_message(const TraceQueries& run, Seq before, NodeId involving = nobody);

// Blames the leader if a follower has failed on `arrival`, a heartbeat with a commit index beyond
// its log. If the follower had acknowledged that index, this blames nobody.
WrongDecision commit_beyond_log(const TraceQueries& run, const Record& arrival);

// Returns the decision that made a follower commit or apply, in `event`, an entry that differs from
// its leader's.
WrongDecision commit_of_other_entry(const TraceQueries& run, const Record& event);

// Returns something that a server should have done but never did, such as answering a vote request.
// REQUIRES: the trace ends with a stall.
WrongDecision missing_action(const TraceQueries& run);

// Returns what was still waiting at the end, and for which message. It blames nobody.
// REQUIRES: the trace ends with a stall.
WrongDecision unfinished_work(const TraceQueries& run);

// Returns the last fault and the last changes of the event's servers, from before the stall or the
// event; nullopt if there were none. REQUIRES: the trace ends with a stall.
std::optional<Statement> changes_before(const TraceQueries& run, Seq event);

// Returns the input on which a server panicked or exited, if that ended the run. It blames the
// message's sender only if that broke a rule, because a panic may come long after the mistake.
WrongDecision cause_of_server_exit(const TraceQueries& run);

// Returns why a client's operation was refused or timed out, if that has failed a step. It blames
// nobody, because a correct cluster may do both.
WrongDecision missed_answer(const TraceQueries& run);
// Returns why an operation is still open at the end of the trace. It blames nobody, and has no
// gist.
WrongDecision unanswered(const TraceQueries& run, const Call& call);

// A message from its sending up to a later event, such as its arrival, and what happened to it.
struct Journey {
    Seq sent = 0;
    Seq until = 0;
    MessageFate fate = MessageFate::late;
};

// Ends a sentence about a late or duplicated message with the fault that caused this, if the trace
// shows one, and with that fault's line.
Statement& end_with_fault(const TraceQueries& run, const Journey& message, Statement& statement);

// Returns what was unusual about the message that led to a server's action, and which fault caused
// that. Returns nullopt unless the message was late, overtaken, duplicated, or from an earlier
// term. For a repeated operation, that message is the request which put it into the log again.
std::optional<Statement> unusual_input(const TraceQueries& run, Seq action);

// The end of a run in which the cluster makes no progress, from the last fault on. A server is
// blamed if it should have acted by `middle`, and still hasn't at the end. The statement then names
// the first input on which it should have acted.
struct StalledCluster {
    // How often a message must go unanswered before we blame its receiver. A single one may have
    // been overtaken, or have met a full queue.
    static constexpr std::uint64_t repetitions = 3;

    explicit StalledCluster(const TraceQueries& its_run);

    // Returns true if matching events keep happening in the second half of the stall.
    bool repeats(const EventPattern& pattern) const;
    // Returns true if no event in the second half of the stall matches.
    bool lacks(const EventPattern& pattern) const;
    // Returns the last matching event, or the last start of the pattern's server if that is later.
    Seq since(const EventPattern& pattern) const;
    // Returns the configuration that the server uses at the end of the run.
    raft::Configuration members_of(NodeId server) const;
    // Records a wrong decision in `found`, unless that holds an earlier one, which may be its
    // cause.
    void blame(const Statement& decision);

    const TraceQueries& run;
    Seq last_disturbance = 0;  // the last fault, repair, or step
    bool is_hindered = false;  // a fault may still keep a correct server from acting
    Seq middle = 0;            // the event halfway in time from `last_disturbance` to the end
    Seq election = 0;          // of the server that leads the highest term at the end, if any
    NodeSet running{};         // the servers that are up at `middle` and at the end, and not paused
    NodeSet awaited{};         // those that the failed `await` names, or else all
    std::map<NodeId, ServerView> middle_states{};  // each server's state at `middle`
    std::map<NodeId, ServerView> final_states{};   // each server's state at the end
    WrongDecision found{};
};

// Blames the receiver of these requests if it has stopped sending these replies.
void find_missing_reply(StalledCluster& stall, const EventPattern& requests,
                        const EventPattern& replies);

// Blames a server that keeps the cluster from electing or keeping a leader.
// REQUIRES: no server leads in the second half of the stall.
void examine_elections(StalledCluster& stall);

// Blames a server that keeps entries from being replicated, committed, or applied.
// REQUIRES: the winner of `election` leads throughout the second half of the stall.
void examine_replication(StalledCluster& stall, const Record& election);
// Blames a server that never serves a client or the administrator.
// REQUIRES: the winner of `election` leads throughout the second half of the stall.
void examine_requests(StalledCluster& stall, const Record& election);

}  // namespace whitewater::explain::decisions
