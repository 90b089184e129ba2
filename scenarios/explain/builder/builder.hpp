// Finds out how a violation came about, and collects the steps of its explanation.
#pragma once

#include <cstddef>
#include <optional>
#include <utility>
#include <vector>

#include "kv/cluster/observers/trace_words.hpp"
#include "kv/linearizability/checker.hpp"
#include "raft/invariants/safety/findings.hpp"
#include "scenarios/explain/builder/trace_index.hpp"
#include "scenarios/explain/claims/claim.hpp"

namespace whitewater::kv {

// Returns the event that the step is about.
sim::Seq seq_of(const Step& step);

// Returns the steps without the claims that an earlier claim about the same event has made. All
// steps about the event of a violation become one.
std::vector<Step> without_repetition(std::vector<Step> steps);

class Steps {
  public:
    bool is_empty() const { return steps_.empty(); }
    const std::vector<Step>& all() const { return steps_; }

    // Adds a step. If there is a step that starts with the same kind of claim about the same event,
    // adds to it what it doesn't say yet. REQUIRES: `claims` is not empty.
    void add(Step::Importance importance, std::vector<Claim> claims);

    // Keeps steps from being merged if one of these events, in increasing order, is between them.
    void separate_at(std::vector<sim::Seq> events) { borders_ = std::move(events); }

    // Returns the steps in the order of time. Steps that belong together are merged: crashes at one
    // instant, restarts at one instant, or an event and what it meant for an operation.
    std::vector<Step> in_order() const;
    // Returns at most `max` of the steps of in_order(). Drops the least important ones first, and
    // of those the latest first.
    std::vector<Step> most_important(std::size_t max) const;

  private:
    std::vector<Step> steps_;
    std::vector<sim::Seq> borders_;
};

// The violations that the checkers found in a run.
struct DetectedViolations {
    const raft::Findings& findings;
    const linearizability::Verdict& history;

    // Returns the answers that cannot be linearized; null if there are none.
    const linearizability::Violation* contradiction() const {
        return history.violation ? &*history.violation : nullptr;
    }
};

// Builds one explanation. ClaimChecker then checks its claims.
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
    void add_event(Step::Importance importance, sim::Seq seq);
    void add_client_view();
    UnnoticedClaim unnoticed();
    void add_context();
    bool is_notable(sim::Seq seq) const;

    // violations.cpp: violations that the safety checkers found, and the evidence for them
    static bool is_about(const raft::Violation& found, raft::EntryId entry);
    void add_violations();
    void add_later_violations(const raft::Violation& first);
    void add_violation(const raft::Violation& found, ViolationClaim::Place place);
    void add_evidence(const raft::Violation& found);
    void add_unsafe_commit(sim::Seq committed);
    sim::Seq add_last(TraceKind kind, NodeId server, sim::Seq event);
    void add_lease(NodeId server, sim::Seq event);
    void add_later_lease_holder(const raft::Violation& found);
    void add_configurations(sim::Seq event);
    void add_commit_before(sim::Seq regress);
    void add_differing_effects(const raft::Violation& found);

    // violations.cpp: why a scenario failed although no check found a violation
    void add_scenario_failure();
    std::optional<UnfinishedLoadClaim> unfinished_load() const;
    std::optional<UnfinishedLoadClaim> unfinished_load(sim::Seq load, sim::Seq await) const;

    // elections.cpp: elections, votes, and restarts that forgot votes
    void add_election(sim::Seq election, Step::Importance importance);
    void add_miscounted_vote(const Miscount& miscount);
    void add_premature_change(sim::Seq election);
    void add_rival_election(sim::Seq election);
    void add_votes_in_term(NodeId voter, raft::Term term);
    void add_forgotten_vote(sim::Seq vote, sim::Seq before);
    void add_restarts(NodeId server, sim::Seq after, sim::Seq before);
    std::vector<Claim> restart_claims(sim::Seq recovered) const;
    std::optional<TornRecordClaim> torn_record(sim::Seq recovered) const;
    void add_votes(sim::Seq election);
    sim::Seq first_violation() const;

    // losses.cpp: where an entry was stored, and how its copies were lost
    void find_missing_write();
    void add_missing_write();
    void add_lost_entry(sim::Seq seen);
    void add_entry_history(raft::EntryId entry, sim::Seq relied_on);
    bool ends_with_unread_bytes() const;
    void add_lost_copies(raft::EntryId entry, sim::Seq after);
    void add_conflicting_entries(const raft::Violation& found);
    void add_truncation(sim::Seq truncation);
    void add_unsynced_ack(NodeId server, raft::EntryId entry, sim::Seq crash);
    sim::Seq proposed_at(raft::EntryId entry) const;
    sim::Seq lost_at(NodeId server, raft::EntryId entry, sim::Seq after);
    std::vector<std::pair<sim::Seq, raft::EntryId>> commits_before(sim::Seq seen);

    // operations.cpp: operations that were executed more than once
    std::vector<const Call*> related_calls(const linearizability::Violation& violation) const;
    void add_repeated_executions(const linearizability::Violation& violation);
    std::optional<RepeatedExecutionClaim> repeated_execution(const Call& call,
                                                             sim::Seq before) const;
    void set_write_between(RepeatedExecutionClaim& claim,
                           const std::vector<const Call*>& calls) const;
    void add_all_executions(sim::Seq again);
    void add_retry(const Call& call, sim::Seq first, sim::Seq again);
    sim::Seq request_of(sim::Seq proposed) const;
    void add_first_execution(sim::Seq applied);

    // operations.cpp: answers that cannot be linearized
    void add_contradiction(const linearizability::Violation& violation);
    void add_real_time_order(const linearizability::Violation& violation,
                             std::vector<Claim>& claims);
    void add_operation(const Call& call);
    void add_read(sim::Seq served);
    void add_active_partition(sim::Seq seq);

    // operations.cpp: what became of operations
    void add_unknown_outcomes();
    void add_expiry(const Call& call);
    void add_stranded_write(const FateClaim& fate);
    bool is_related(const Call& call) const;
    bool is_vacuous() const;
    FateClaim fate_of(const Call& call);
    sim::Seq last_copy_lost_at(const Call& call);

    // circumstances.cpp: the state of servers and disks at an event
    EventClaim event_claim(sim::Seq seq) const { return trace_.claim_about(seq); }
    BeliefClaim belief(NodeId server, sim::Seq seq);
    CopiesClaim copies(raft::EntryId entry, sim::Seq seq);
    std::optional<OldTermCommitClaim> old_term_commit(raft::EntryId entry, sim::Seq committed);
    DiskClaim disk_state(NodeId server, sim::Seq seq) const;
    bool is_written(NodeId server, raft::EntryId entry, sim::Seq seq) const;

    TraceIndex& trace_;
    DetectedViolations detected_;
    Steps steps_;
    // The acknowledged write that the wrong answer should have shown, but that was not in the log
    // of the server that answered.
    raft::EntryId missing_write_;
    sim::Seq missing_write_acked_ = 0;  // the client gets the acknowledgment; 0: no such write
    // The scenario failed only because its load was still running, so there is nothing else to say.
    bool is_explained_by_load_ = false;
};

// Declares the functions that the sources of the explanation builder share.

using raft::EntryId;
using raft::Index;
using raft::MessageKind;
using raft::Term;
using sim::Kind;
using sim::Record;
using sim::Seq;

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

// Returns the first violation that isn't merely advice (a harmless deviation); null if there is
// none.
const raft::Violation* first_serious_violation(const raft::Findings& findings);

// circumstances.cpp: what a server knew when it acted

// Returns the last step of the scenario up to the event; 0 if there is none.
Seq step_before(const TraceIndex& trace, Seq seq);
// Returns the end of the server's log after the event.
EntryId last_entry(TraceIndex& trace, NodeId server, Seq seq);

// Returns claims (checkable facts) about the input to which a server responded with the event
// `action`, and about its state. Returns none if the event is not the action of a running server.
std::vector<Claim> circumstances_of(TraceIndex& trace, Seq action);

// Returns claims (checkable facts) about the message from another server that caused the action;
// none if there was no such message.
std::vector<Claim> trigger_of(TraceIndex& trace, Seq action);

// Returns the state of the server of `action` after the event `moment`.
KnowledgeClaim knowledge_of(TraceIndex& trace, Seq action, Seq moment);

// Returns the contents of the message that the event `sent` sends, as a checkable fact about the
// event `seq`.
MessageClaim message_of(const TraceIndex& trace, Seq sent, Seq seq, MessageClaim::Use use);

// Returns the successful AppendEntries replies that a leader had received before its event `seq`.
// Returns nullopt if the server is no leader, has no peers, or if its Raft doesn't say which
// replies succeed.
std::optional<RepliesClaim> replies_to(TraceIndex& trace, Seq seq, RepliesClaim::Topic topic);

// Returns the votes that other servers gave the leader of this election.
std::vector<VoteClaim> votes_for(TraceIndex& trace, Seq election);
// Sets the fields of `vote` that say when the voter had last heard from another leader.
void add_last_contact(const TraceIndex& trace, VoteClaim& vote);

// story.cpp: the events that connect the steps of a scenario with its failure

// Returns a checkable fact for an explanation: who won this election, and with which votes.
ElectedClaim election_claim(const TraceIndex& trace, Seq election, Seq first_violation);

// Adds to the explanation `steps` what the scenario's steps did up to the event `horizon`, and the
// last elections, crashes, restarts, and changes of members. Adds no event that `steps` has.
void add_milestones(TraceIndex& trace, Seq horizon, Seq first_violation, Steps& steps);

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

}  // namespace whitewater::kv
