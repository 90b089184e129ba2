// Finds out how a violation came about, and collects the steps of its explanation.
#pragma once

#include <array>
#include <cstddef>
#include <optional>
#include <utility>
#include <vector>

#include "kv/linearizability/checker.hpp"
#include "raft/invariants/safety/findings.hpp"
#include "scenarios/explain/builder/steps.hpp"
#include "scenarios/explain/builder/trace_index.hpp"

namespace whitewater::explain {

using Topic = Statement::Topic;
using Presence = EntryCopy::Presence;

// The violations that the checkers found in a run.
struct DetectedViolations {
    const raft::Findings& findings;
    const linearizability::Verdict& history;

    // Returns the answers that cannot be linearized; null if there are none.
    const linearizability::Violation* contradiction() const {
        return history.violation ? &*history.violation : nullptr;
    }
};

// Builds one explanation. is_confirmed() then checks its statements.
class ExplanationBuilder {
  public:
    // All arguments must outlive the builder.
    ExplanationBuilder(TraceIndex& trace, const DetectedViolations& detected)
        : trace_(trace), detected_(detected) {}

    // Returns the steps in the order of time: at most 14 about the failure itself, and those that
    // with_scenario() adds. For a run without violations, they explain the failure of the scenario
    // and what became of the writes whose clients never learned the outcome. Call it once.
    std::vector<Step> build();

  private:
    using enum Step::Importance;

    // builder.cpp: the effect on clients, and the context
    void add_event(Step::Importance importance, Seq seq);
    void add_client_view();
    Statement unnoticed();
    void add_context();
    bool is_notable(Seq seq) const;

    // violations.cpp: violations that the safety checkers found, and the evidence for them
    void add_violations();
    void add_later_violations(const raft::Violation& first);
    void add_violation(const raft::Violation& found);
    void add_evidence(const raft::Violation& found);
    void add_unsafe_commit(Seq committed);
    Seq add_last(TraceKind kind, NodeId server, Seq event);
    void add_lease(NodeId server, Seq event);
    void add_later_lease_holder(const raft::Violation& found);
    void add_configurations(Seq event);
    void add_commit_before(Seq regress);
    void add_differing_effects(const raft::Violation& found);

    // violations.cpp: why a scenario failed although no check found a violation
    void add_scenario_failure();

    // elections.cpp: elections, votes, and restarts that forgot votes
    void add_election(Seq election, Step::Importance importance);
    void add_miscounted_vote(const Record& counted);
    void add_premature_change(Seq election);
    void add_rival_election(Seq election);
    void add_votes_in_term(NodeId voter, Term term);
    void add_forgotten_vote(Seq vote, Seq before);
    void add_restarts(NodeId server, Seq after, Seq before);
    void add_votes(Seq election);
    Seq first_violation() const;

    // losses.cpp: where an entry was stored, and how its copies were lost
    void find_missing_write();
    void add_missing_write();
    void add_lost_entry(Seq seen);
    void add_entry_history(EntryId entry, Seq relied_on);
    bool ends_with_unread_bytes() const;
    void add_lost_copies(EntryId entry, Seq after);
    void add_conflicting_entries(const raft::Violation& found);
    void add_truncation(Seq truncation);
    void add_unsynced_ack(NodeId server, EntryId entry, Seq crash);
    Seq proposed_at(EntryId entry) const;
    Seq lost_at(NodeId server, EntryId entry, Seq after);
    std::vector<std::pair<Seq, EntryId>> commits_before(Seq seen);

    // repetitions.cpp: operations that were executed more than once
    std::vector<const Call*> related_calls(const linearizability::Violation& violation) const;
    void add_repeated_executions(const linearizability::Violation& violation);
    void add_all_executions(Seq again);
    void add_retry(const Call& call, Seq first, Seq again);
    void add_first_execution(Seq applied);

    // operations.cpp: answers that cannot be linearized
    void add_contradiction(const linearizability::Violation& violation);
    void add_real_time_order(const linearizability::Violation& violation,
                             std::vector<Statement>& statements);
    void add_operation(const Call& call);

    // reads.cpp: answers without a log entry
    void add_read(Seq served);
    void add_successor(Seq served, Seq rival, std::vector<Statement>& statements);
    void add_active_partition(Seq seq);

    // operations.cpp: what became of operations
    void add_unknown_outcomes();
    void add_expiry(const Call& call);
    void add_stranded_write(Seq proposal, Seq end);
    bool is_related(const Call& call) const;
    Statement fate_of(const Call& call);
    Seq last_copy_lost_at(const Call& call);

    TraceIndex& trace_;
    DetectedViolations detected_;
    Steps steps_;
    // The acknowledged write that the wrong answer should have shown, but that was not in the log
    // of the server that answered.
    EntryId missing_write_;
    Seq missing_write_acked_ = 0;  // the client gets the acknowledgment; 0: no such write
    // The scenario failed only because its load was still running, so there is nothing else to say.
    bool is_explained_by_load_ = false;
};

// Declares the functions that the sources of the explanation builder share.

// Returns a condition for TraceIndex::next() and previous(): the event has one of these kinds.
template <class... Kinds>
auto of_kind(Kinds... kinds) {
    return [=](const Record& event) { return ((event.kind == static_cast<Kind>(kinds)) || ...); };
}

// Returns true if the client's operation succeeded. REQUIRES: the event is a result.
inline bool is_success(const Record& result) {
    const auto word = static_cast<ResultWord>(result.label);
    return word == ResultWord::ok || word == ResultWord::value || word == ResultWord::none;
}

// Returns `words[number]`, or "" if a damaged trace has a number out of range.
template <std::size_t size>
const char* word_at(const std::array<const char*, size>& words, std::uint64_t number) {
    return number < size ? words[static_cast<std::size_t>(number)] : "";
}

// Returns the first violation that isn't merely advice (a harmless deviation); null if there is
// none.
const raft::Violation* first_serious_violation(const raft::Findings& findings);

// violations.cpp: what went wrong

Statement contradiction_at(const TraceIndex& trace, Seq answer,
                           const linearizability::Violation& violation);
Statement verdict_of(const TraceIndex& trace);

// circumstances.cpp: what a server knew and held when it acted

// Returns the end of the last snapshot that the server took or loaded since it started.
Index snapshot_index_at(const TraceIndex& trace, NodeId server, Seq seq);
// Returns true if entries, a heartbeat, or a snapshot arrive with the event.
bool is_from_leader(const Record& event);

// Tells the input to which a server responded with the event `action` and, for a leader, the
// replies that it had. Returns nothing if the event is not the action of a running server.
std::vector<Statement> circumstances_of(TraceIndex& trace, Seq action);

// These tell how far each server had acknowledged a leader's log before its event `seq`, or when
// each had last confirmed it. They return nullopt if the server is no leader, has no peers, or if
// its Raft doesn't say which replies succeed.
std::optional<Statement> acknowledgments_at(TraceIndex& trace, Seq seq);
std::optional<Statement> confirmations_at(TraceIndex& trace, Seq seq);

// Returns the term in which the event's server was elected, if it has just learned of a later one
// and is about to step down; otherwise 0.
Term term_it_led(TraceIndex& trace, Seq seq);
// Tells the role that the event's server believed it had.
Statement belief_at(TraceIndex& trace, Seq seq);
// Tells which servers held the entry after the event: synced, written, or in memory.
Statement copies_of(TraceIndex& trace, EntryId entry, Seq seq);
// Blames a leader that reads, or changes the members, before it has committed an entry of its term.
std::optional<Statement> no_commit_in_term(TraceIndex& trace, Seq seq);
// Blames a leader that commits an entry of an earlier term, which a running server could overwrite.
std::optional<Statement> old_term_commit(TraceIndex& trace, EntryId entry, Seq committed);

// messages.cpp: what messages said, and what became of them

// Tells the message from another server that caused the action; nothing if there was none.
std::vector<Statement> trigger_of(const TraceIndex& trace, Seq action);
// Tells, in a statement about the event `seq`, what a message said that was the last of its kind on
// its link. `last` sends or delivers it.
Statement last_message(const TraceIndex& trace, Seq last, Seq seq);
// Tells what became of the messages on the links of the fault that the event begins, up to its end
// or `horizon`. Returns nullopt if it met none, or if it doesn't act on messages.
std::optional<Statement> traffic_of(const TraceIndex& trace, Seq fault, Seq horizon);
// Returns ", because ..." for a Refusal, or an empty string.
const char* reason_of_refusal(std::uint64_t refusal);

// elections.cpp: who voted for whom

// Tells who won the election, and with which votes.
Statement election_at(const TraceIndex& trace, Seq election, Seq first_violation);
// Tells each vote that another server gave the winner, with the ends of both logs.
std::vector<Statement> votes_for(TraceIndex& trace, Seq election);

// operations.cpp: the facts about an operation

CitedEvent cite_call(const TraceIndex& trace, const Call& call);
EventPattern executes(EntryId entry);
// Returns the events with which the first server executed each entry of the operation, in order.
std::vector<Seq> executions_of(const TraceIndex& trace, const Call& call);

// restarts.cpp: what a disk held, and what a server read back

// Tells the term and vote that the server's disk held after its event `seq`.
Statement disk_at(const TraceIndex& trace, Seq seq);
// Tells the state with which a server restarted, and how that differs from what its disk had held.
std::vector<Statement> restart_at(const TraceIndex& trace, Seq recovered);

// story.cpp: weaves the steps of the scenario into an explanation

// Returns the events of the scenario's steps up to the event `horizon`.
std::vector<Seq> scenario_steps(const TraceIndex& trace, Seq horizon);

// Returns the explanation with each step that the scenario took up to its failure, and with what
// that step did. A scenario with more than 60 such steps hasn't been shrunk, so it is left out.
std::vector<Step> with_scenario(TraceIndex& trace, std::vector<Step> explanation,
                                Seq first_violation);

// waits.cpp: in a cluster without progress, what each server keeps trying, and who refuses it

// Adds a step to the explanation for each running server that waits for something at the end of the
// trace, and one for the first client that does.
void add_waits(TraceIndex& trace, Steps& steps);
// Tells the node's requests after the event `since`, and what became of them, in a statement about
// its last event. The topic is `silence` if it sent none.
Statement wait_of(const TraceIndex& trace, NodeId node, Seq since);

// related_violations.cpp: the violations that an explanation is about

// Returns the violation that the trace's failure consists of, those that it depends on, and the
// later ones. An earlier violation about another term, vote, entry, or read is left out, because it
// may be a harmless bug of the library.
raft::Findings related_violations(const raft::Findings& violations, const sim::Trace& trace);

}  // namespace whitewater::explain
