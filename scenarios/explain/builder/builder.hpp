// Finds out how a violation came about, and collects the steps of its explanation.
#pragma once

#include <optional>
#include <utility>
#include <vector>

#include "scenarios/explain/builder/steps.hpp"
#include "scenarios/explain/builder/trace_index.hpp"
#include "scenarios/explain/claims/claim.hpp"
#include "kv/linearizability/checker.hpp"
#include "raft/invariants/safety/findings.hpp"

namespace whitewater::kv {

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

    // failures.cpp: why a scenario failed although no check found a violation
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

    // retries.cpp: operations that were executed more than once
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

    // answers.cpp: answers that cannot be linearized
    void add_contradiction(const linearizability::Violation& violation);
    void add_real_time_order(const linearizability::Violation& violation,
                             std::vector<Claim>& claims);
    void add_operation(const Call& call);
    void add_read(sim::Seq served);
    void add_active_partition(sim::Seq seq);

    // fates.cpp: what became of operations
    void add_unknown_outcomes();
    void add_expiry(const Call& call);
    void add_stranded_write(const FateClaim& fate);
    bool is_related(const Call& call) const;
    bool is_vacuous() const;
    FateClaim fate_of(const Call& call);
    sim::Seq last_copy_lost_at(const Call& call);

    // states.cpp: the state of servers and disks at an event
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

}  // namespace whitewater::kv
