// Checks the claims of an explanation against the trace, without the code that made them.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "kv/cluster/observers/membership.hpp"
#include "kv/cluster/observers/offline.hpp"
#include "kv/store/trace_schema.hpp"
#include "scenarios/explain/claims/claim.hpp"
#include "scenarios/explain/claims/statement.hpp"

namespace whitewater::kv {

// Reads the whole trace again for each claim, which is slow but simple enough to be trusted. Its
// sources are independent of ExplanationBuilder's: server states come from the trace's facts, logs
// from its events, violations from the safety checkers, and contradictions from the linearizability
// checker.
class ClaimChecker {
  public:
    // `trace` must outlive it. REQUIRES: judge_offline(trace) succeeds.
    explicit ClaimChecker(const sim::Trace& trace) : trace_(trace) {}

    // Returns nullopt if the trace confirms the claim, or else says what it refutes.
    std::optional<std::string> problem(const Claim& claim);
    // Returns the first problem of the step's claims. A step without claims is a problem, too.
    std::optional<std::string> problem(const Step& step);

  private:
    // A server's copy of an entry.
    struct Copy {
        bool is_in_log = false;
        bool is_durable = false;
        bool is_written = false;
        bool is_up = false;
    };

    bool holds(const EventClaim& claim) const;
    bool holds(const ElectedClaim& claim);
    bool holds(const DiskClaim& claim) const;
    bool holds(const ForgottenStateClaim& claim) const;
    bool holds(const TornRecordClaim& claim) const;
    bool holds(const RivalElectionsClaim& claim) const;
    bool holds(const CopiesClaim& claim) const;
    bool holds(const UnsyncedAckClaim& claim) const;
    bool holds(const TriggerClaim& claim) const;
    bool holds(const MissingEntryClaim& claim) const;
    bool holds(const LostEntryClaim& claim) const;
    bool holds(const RemainingCopiesClaim& claim) const;
    bool holds(const BeliefClaim& claim) const;
    bool holds(const NoCommitInTermClaim& claim) const;
    bool holds(const OldTermCommitClaim& claim) const;
    bool holds(const DeposedClaim& claim) const;
    bool holds(const UnconfirmedLeaderClaim& claim) const;
    bool holds(const PrecedesClaim& claim) const;
    bool holds(const RetryClaim& claim) const;
    bool holds(const RepeatedExecutionClaim& claim) const;
    bool holds(const FateClaim& claim) const;
    bool holds(const ViolationClaim& claim);
    bool holds(const ContradictionClaim& claim);
    bool holds(const UnnoticedClaim& claim);
    bool holds(const VerdictClaim& claim) const;
    bool holds(const UnfinishedLoadClaim& claim) const;
    bool holds(const ScenarioStepClaim& claim) const;
    bool holds(const TrafficClaim& claim) const;
    bool holds(const KnowledgeClaim& claim) const;
    bool holds(const MessageClaim& claim) const;
    bool holds(const VoteClaim& claim) const;
    bool holds(const RepliesClaim& claim) const;
    bool holds(const FailedSyncClaim& claim) const;
    bool holds(const RefusedStartClaim& claim) const;
    bool holds(const WaitClaim& claim) const;

    // Returns null if there is no such event.
    const sim::Record* event(sim::Seq seq) const;
    bool is(sim::Seq seq, TraceKind kind) const;
    raft::Term led_term(NodeId node, sim::Seq seq) const;
    std::vector<sim::Seq> lost_acknowledgments() const;
    std::string text_of(sim::Seq seq) const;
    std::string request_of(OperationId op) const;
    static raft::EntryId entry_in(const sim::Record& record) {
        return {raft::Term{record.term}, raft::Index{record.a}};
    }
    std::uint64_t fact(NodeId node, Field field, sim::Seq seq) const;
    NodeSet servers() const;
    // Returns the votes that the leader had counted in its term since its last restart.
    std::vector<const sim::Record*> votes_counted(const sim::Record& election) const;
    bool is_cast(NodeId voter, const sim::Record& election) const;
    bool matches(const Ballots& claimed, const sim::Record& election) const;
    // Returns the hash of the server's log up to `index` before the event; nullopt if its log did
    // not reach that far.
    std::optional<std::uint64_t> hash_before(NodeId node, std::uint64_t index, sim::Seq seq) const;
    // Returns the terms of the server's log entries after the event.
    std::vector<std::uint64_t> log(NodeId node, sim::Seq seq) const;
    // Returns the server's last event of either kind since it started; null if there is none.
    const sim::Record* last_of(NodeId node, sim::Seq seq, TraceKind one, TraceKind other) const;
    // Returns the end of the last snapshot that the server took or loaded since it started.
    raft::Index snapshot_of(NodeId node, sim::Seq seq) const;
    // Returns the last entry of the server's log after the event.
    raft::EntryId last_entry(NodeId node, sim::Seq seq) const;
    bool is_written(NodeId node, raft::EntryId entry, sim::Seq seq) const;
    Copy copy(NodeId node, raft::EntryId entry, sim::Seq seq) const;
    // Returns the event that removed the last of the entries from the last log; 0 if a log still
    // contains one of them.
    sim::Seq last_copy_lost_at(const std::vector<raft::EntryId>& entries) const;
    // Returns the operation that a leader appended as this entry; 0 if there is none.
    OperationId operation_in(raft::EntryId entry) const;
    // Returns true if the event is the first execution of the entry by any server, and the entry
    // holds this request of the client.
    bool is_execution(sim::Seq seq, raft::EntryId entry, NodeId client,
                      const std::string& request) const;
    // Returns true if no safety check had found a violation up to and including this event.
    bool is_before_all_findings(sim::Seq seq);
    const OfflineJudgement& judgement();

    const sim::Trace& trace_;
    std::optional<OfflineJudgement> judgement_;  // with the violations that the failure depends on
    raft::Findings all_violations_;              // set with judgement_
};

// Checks the evidence for a sentence that blames a server against the trace.
//
// The code that builds an explanation is full of heuristics, and a false sentence would send a user
// after a bug that doesn't exist. So the builder writes no finished text. It makes claims, which
// are structs with events and numbers, and a second, simpler reader checks each one against the
// trace before it is put into words. For each claim, that reader scans the trace again, without the
// builder's index.
//
// The steps of the story consist of Claims, which ClaimChecker verifies. If one claim of a step is
// false, the whole step is left out, and can't become the wrong decision. A sentence from
// stalls/ is a Statement: a template, and the facts from which all its names and numbers
// come. is_confirmed() checks every fact, even one that the template doesn't print:
//
// - A cited event must equal the trace's event in each field, and in the contents of its message.
// - A server's state must have the role, term, vote, log, snapshot, members, and durable and commit
//   indexes that the trace shows for that moment.
// - A count of the events that match a pattern is made again. It covers the events after `after`,
//   up to and including `until`. The number, the peers in those events, and the time between the
//   two bounds must be exactly as claimed. "Never" is a count of 0 up to the last event that was
//   examined, which for a stall is the last one up to its deadline.
// - A majority is such a count whose peers, together with the server itself, must also be a
//   majority of the configuration that is in use at `until`.
// - The message of a panic must be a part of the run's first finding.
//
// One false fact rejects the whole statement. Its text then goes into Explanation::refuted, and the
// explanation stays as it was without it. No other statement is tried, and the run's verdict never
// changes. A refuted claim means a bug in the builder, or a damaged trace.
//
// For example, a rule says: "n3 received an append from n1. Such requests arrived 40 times in 2 s:
// n3 received them and never answered." It cites the arrival, event 812, with n3's state at that
// moment, a count of 40 arrivals, and a count of 0 replies from n3 to n1 after event 812. Say the
// rule has overlooked a reply at event 950. The checker counts 1 instead of 0, so the statement is
// dropped, although its other three facts are true. A reply at event 800, or one to n2, would not
// refute it.
//
// Only the facts are checked. The checker doesn't read the template's own words, or the sentence
// about what a correct server does. So it can't notice a rule that draws a wrong conclusion from
// true facts.

// Returns true if the trace confirms all evidence in `statement.cited_facts`.
// REQUIRES: judge_offline(trace) succeeds.
bool is_confirmed(const Statement& statement, const sim::Trace& trace);

}  // namespace whitewater::kv
