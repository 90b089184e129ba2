// The model of one cluster, and the checkers of all subjects.
#pragma once

#include <memory>

#include "raft/invariants/safety/checks/subjects.hpp"

namespace whitewater::raft {

// Shows each event to the subjects that it concerns, and records it in the model. It checks nothing
// itself. The order of its calls is the order of the violations, whose first names the verdict.
class Checkers {
    Ledger& ledger_;  // comes first, because the members below are made from it

  public:
    Checkers(const Configuration& first, Ledger& ledger)
        : ledger_(ledger), cluster(first, ledger.findings) {}
    Checkers(const Checkers&) = delete;  // the subjects refer to `cluster`
    Checkers& operator=(const Checkers&) = delete;

    // Returns the checkers for the cluster that an operator forces from one survivor of this one.
    std::unique_ptr<Checkers> for_forced_cluster(const Observation& o) &&;

    void observe(const Observation& o);
    void sent(const SentMessage& m);
    void acknowledged(EntryId entry, NodeId by, Access access);
    void crashed(ObservedServer& s);
    Causes causes() const;

    ObservedCluster cluster;
    StandaloneChecks standalone{cluster, ledger_};
    VoteChecker votes{cluster, ledger_};
    ElectionChecker elections{cluster, ledger_};
    PreVoteChecker pre_votes{cluster, ledger_};
    LogChecker logs{cluster, ledger_};
    PromiseChecker promises{cluster, ledger_};
    RecoveryChecker recovery{cluster, ledger_};
    StateChecker states{cluster, ledger_};
    SequenceChecker sequences{cluster, ledger_};
    DurabilityChecker durability{cluster, ledger_};
    ReadChecker reads{cluster, ledger_};
    CommitChecker commits{{cluster, ledger_}, reads, durability};
    MembershipChecker membership{{cluster, ledger_}, commits};
    CommittedMembersChecker committed_members{cluster, ledger_};
    SnapshotChecker snapshots{cluster, ledger_};
    SurvivorChecker survivor{cluster, ledger_};

  private:
    void observe_in_forced_cluster(const Observation& o);
    void term_changed(ObservedServer& s, Term term);
    void role_changed(ObservedServer& s, const Observation& o);
    void elected(ObservedServer& s);
    void vote_received(ObservedServer& s, NodeId voter, Term term);
    void appended(ObservedServer& s, const Observation& o);
    void commit_advanced(ObservedServer& s, const Observation& o);
    void applied(ObservedServer& s, const Observation& o);
    void persisting(ObservedServer& s, const Observation& o);
    void persisted(ObservedServer& s, Token token);
    void snapshot_taken(ObservedServer& s, const Observation& o);
    void snapshot_loaded(ObservedServer& s, const Observation& o);
    void forget_what_snapshots_cover();
    void recovered(ObservedServer& s, const Observation& o);
    void recovered_entry(ObservedServer& s, const Observation& o);
    void replaced(NodeId id);

    bool has(EvidenceSet evidence) const { return ledger_.findings.has(evidence); }
};

}  // namespace whitewater::raft
