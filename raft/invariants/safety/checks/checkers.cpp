// Passes each event to the subjects that it concerns, and records it in the model.
#include "raft/invariants/safety/checks/checkers.hpp"

#include <algorithm>
#include <utility>

#include "raft/interface/entry.hpp"
#include "raft/invariants/safety/causes.hpp"
#include "sim/base/check.hpp"

namespace whitewater::raft {

namespace {

// n2's store fails to append entry 7. The entry was reported with the intent only because a server
// may use it while it writes. If n2 has done nothing with it, it was never a part of its log.
bool is_unseen_failure(const ObservedServer& s, const Observation& truncation) {
    const Index sent = s.role == Role::leader ? s.sent_up_to : Index{};
    return truncation.peer == s.self &&
           truncation.entry.index > std::max({s.promised, s.commit, sent});
}

// Appends the entries up to `last` that the server's log lacks. `covered` is a log that has them.
void extend_to_snapshot(ObservedServer& s, const TermRuns& covered, EntryId last) {
    // A restart must not take one step for each term that the cluster ever had.
    if (s.is_recovering && s.log.last().index == Index{}) {
        const Index older = covered.last_before(std::min(last.term, s.disk.term()));
        if (older < last.index) {
            s.log.extend_from(covered, older);
            s.disk.recovered_entries(covered, older);
        }
    }
    while (s.log.last().index < last.index) {
        EntryId run = covered.end_of_run(next(s.log.last().index));
        if (run.index == Index{} || run.index >= last.index) run = last;
        s.log.extend(run.term, run.index);
        if (s.is_recovering)
            s.disk.recovered_entry(run);
        else
            s.disk.appended(run);
    }
}

}  // namespace

void Checkers::observe(const Observation& o) {
    if (cluster.is_forced) [[unlikely]]
        observe_in_forced_cluster(o);
    ObservedServer& s = cluster.server(o.node);
    standalone.observe(s, o, std::make_index_sequence<check_count>());
    switch (o.kind) {
        case ObservationKind::recovered:
            return recovered(s, o);
        case ObservationKind::role_changed:
            return role_changed(s, o);
        case ObservationKind::term_changed:
            return term_changed(s, o.term);
        case ObservationKind::voted:
            return votes.voted(s, {o.term, o.peer});
        case ObservationKind::vote_received:
            return vote_received(s, o.peer, o.term);
        case ObservationKind::appended:
            return appended(s, o);
        case ObservationKind::truncated:
            if (is_unseen_failure(s, o)) return s.truncate(o.entry.index);
            return logs.truncated(s, o.entry.index);
        case ObservationKind::commit_advanced:
            if (!ledger_.traits.hides_log) commit_advanced(s, o);
            return;
        case ObservationKind::applied:
            return applied(s, o);
        case ObservationKind::match_advanced:
            return promises.match_advanced(s, o);
        case ObservationKind::persisting:
            return persisting(s, o);
        case ObservationKind::persisted:
            return persisted(s, o.token);
        case ObservationKind::vote_sent:
            votes.vote_once_per_term(s, {o.term, o.peer});
            return promises.vote_sent(s, o);
        case ObservationKind::ack_sent:
            return promises.ack_sent(s, o);
        case ObservationKind::snapshot_taken:
            return snapshot_taken(s, o);
        case ObservationKind::snapshot_loaded:
            return snapshot_loaded(s, o);
        case ObservationKind::restored:
            return states.restored(s, o);
        case ObservationKind::configured:
            if (!ledger_.traits.hides_log) membership.configured(s, o);
            return;
        case ObservationKind::replaced:
            return replaced(o.node);
        case ObservationKind::leased:
            return reads.leased(s, Time{static_cast<std::int64_t>(o.hash)});
        case ObservationKind::unreported:
            return ledger_.findings.skip_without(static_cast<Evidence>(o.detail));
        case ObservationKind::forced:          // see for_forced_cluster()
        case ObservationKind::read_confirmed:  // judged when the read is served
        case ObservationKind::transferring:
        case ObservationKind::overloaded:
        case ObservationKind::dropped:
            return;
    }
}

void Checkers::term_changed(ObservedServer& s, Term term) {
    votes.monotonic_term(s, term);
    if (term == s.term) return;
    if (term > s.term) pre_votes.enters_term(s, term);
    committed_members.entered_term(s);
    s.counted = {};
    s.term = term;
}

void Checkers::role_changed(ObservedServer& s, const Observation& o) {
    const bool led_already = s.leads_in(o.term);
    term_changed(s, o.term);
    const Role before = std::exchange(s.role, o.role);
    if (before == Role::leader) reads.stopped_leading(s.self);
    committed_members.role_changed(s, before);
    pre_votes.role_changed(s, before);
    if (o.role == Role::follower && is_node(o.peer) && o.peer != s.self) s.followed_in = o.term;
    if (o.role == Role::leader && !led_already) elected(s);
}

// If one election breaks several properties, the first one found names the verdict. So the checks
// start with what users notice and end with how Raft prevents it.
void Checkers::elected(ObservedServer& s) {
    elections.election_safety(s);
    if (std::exchange(s.led_in, s.term) == s.term) return;  // it only goes on
    promises.elected(s);
    s.elected_in = s.term;
    durability.durability_at_election(s);
    commits.leader_completeness_at_election(s);
    elections.quorum_recount_of_votes(s);
    cluster.add_election(s);
}

void Checkers::vote_received(ObservedServer& s, NodeId voter, Term term) {
    if (voter == s.self || s.role == Role::pre_candidate) return;
    if (is_node(voter) && term == s.term) s.counted.insert(voter);
    if (s.role != Role::candidate) return;
    elections.counts_votes_sent(s, voter, term);
    membership.latest_configuration(s, {});
}

// Checks only the first request of each term, whether it asks for votes or comes from the leader.
// If a request for votes came too early, the leader's first one is checked, too.
[[gnu::flatten, gnu::noinline]] void Checkers::sent(const SentMessage& m) {
    ObservedServer& s = cluster.server(m.from);
    pre_votes.sent(s, m);
    committed_members.sent(s, m);
    const bool is_from_leader =
        m.kind == MessageKind::append_entries || m.kind == MessageKind::install_snapshot;
    if (!is_from_leader && m.kind != MessageKind::request_vote) return;
    if (m.kind == MessageKind::append_entries) elections.entries_from_winner(s, m);
    if (is_from_leader && s.elected_in == m.term) s.sent_up_to = std::max(s.sent_up_to, m.index);
    if (m.term > s.requested_in && (is_from_leader || m.term > s.asked_in)) {
        if (!is_from_leader) s.asked_in = m.term;
        if (promises.persisted_before_sent_of_request(s, m)) s.requested_in = m.term;
        if (!is_from_leader && s.role == Role::candidate && s.term == m.term)
            committed_members.committed_configuration_at_election(s);
    }
    if (is_from_leader && elections.has_unproven_leader())
        elections.heard_from_leader(m.term, m.to);
}

[[gnu::flatten, gnu::noinline]] void Checkers::appended(ObservedServer& s, const Observation& o) {
    if (s.is_recovering) return recovered_entry(s, o);
    logs.truncated(s, o.entry.index);  // a server may overwrite entries without reporting that
    if (elections.has_unproven_leader()) elections.heard_from_leader(o.entry.term, s.self);
    if (!logs.contiguous_log(s, o.entry)) return;
    logs.record_entry(s, o.entry, o.hash);
    if (EntryKind{o.detail} == EntryKind::configuration) {
        snapshots.appended_change(o.entry);
        if (s.leads_in(o.entry.term))
            committed_members.committed_configuration_at_change(s, o.entry);
    }
    s.log.extend(o.entry.term, o.entry.index);
    s.disk.appended(o.entry);
    if (o.peer == s.self) cluster.add_entry_without_leader(o.entry);
}

// The committed log grows by what a leader commits, even wrongly, because clients will rely on it.
// Another server's claim is added only if the entry is committed in fact. If some server doesn't
// report its role, log, or commit index, nobody can say what the committed log is.
[[gnu::flatten, gnu::noinline]] void Checkers::commit_advanced(ObservedServer& s,
                                                               const Observation& o) {
    s.commit = o.entry.index;
    if (o.entry.term == Term{} && o.entry.index <= s.snapshot) return;  // it has lost the term
    if (!commits.commit_within_log(s, o.entry)) return;
    logs.log_matching_of_prefix(s, o.entry, o.hash);
    if (!has(committed_log)) return;
    const bool is_leader = s.role == Role::leader;
    if (is_leader && !cluster.committed.holds(o.entry)) {
        const Facts facts{{FindingFact::part_of_commit, o.detail == 1}};
        commits.commits_own_term_only(s, o.entry, facts);
        commits.quorum_recount_of_acknowledgements(s, o.entry, facts);
        s.promised = std::max(s.promised, o.entry.index);
    }
    const bool agrees = states.state_machine_safety_of_commits(s, o.entry);
    if (o.entry.index <= cluster.committed.last().index) return;
    commits.leader_commits_first(s, o.entry);
    if (!is_leader) return commits.discover_commit(s, o.entry);
    if (agrees) commits.extend_committed(s, o.entry, s.term);
}

[[gnu::flatten, gnu::noinline]] void Checkers::applied(ObservedServer& s, const Observation& o) {
    if (!has({Evidence::states})) return;
    commits.discover_commit(s, o.entry);
    states.applied(s, o);
}

// If nobody knows what is committed, the write isn't kept, because the list would only grow.
void Checkers::acknowledged(EntryId entry, NodeId by, Access access) {
    durability.acknowledged_before_durable(entry, by, access);
    if (ledger_.findings.is_skipped(Check::durability)) return;
    if (is_node(by)) commits.discover_commit(cluster.server(by), entry);
    durability.acknowledged(entry, by, access);
}

[[gnu::flatten, gnu::noinline]] void Checkers::persisting(ObservedServer& s, const Observation& o) {
    votes.monotonic_term_on_disk(s, o.term);
    logs.persisting(s);
    votes.keeps_saved_vote(s, {o.term, o.peer});
    s.written_term = o.term;
    s.written_vote = o.peer;
    s.disk.persisting({o.token, o.term, o.peer, o.entry.index});
}

[[gnu::flatten, gnu::noinline]] void Checkers::persisted(ObservedServer& s, Token token) {
    membership.latest_configuration(s, FindingFact::config_only_lags);
    s.disk.persisted(token);
    votes.persisted(s.self);
    if (elections.has_unproven_leader()) elections.prove_election(s);
}

// If nobody knows what is committed, the snapshot has to say it: it may be loaded later.
void Checkers::snapshot_taken(ObservedServer& s, const Observation& o) {
    commits.discover_commit(s, o.entry);
    if (!has(committed_log) && s.log.holds(o.entry))
        cluster.committed.extend_from(s.log, o.entry.index);
    if (states.state_machine_safety_of_snapshots(s, o.entry))
        states.state_machine_safety_of_contents(s, o);
    snapshots.snapshot_members(s, o);
    s.snapshot = o.entry.index;
    forget_what_snapshots_cover();
}

// For all other checks, a server still has the entries that its snapshot replaces. So loading one
// is like removing the entries that differ from the committed log, and appending the missing ones.
void Checkers::snapshot_loaded(ObservedServer& s, const Observation& o) {
    commits.discover_commit(s, o.entry);
    if (states.state_machine_safety_of_snapshots(s, o.entry))
        logs.log_matching_of_prefix(s, o.entry, o.hash);
    if (!s.is_recovering) snapshots.snapshot_members(s, o);

    const TermRuns& covered = cluster.log_up_to(o.entry);
    const Index from = std::min(TermRuns::first_difference(s.log, covered), next(o.entry.index));
    if (from <= s.log.last().index) logs.remove_from(s, from);
    extend_to_snapshot(s, covered, o.entry);
    s.snapshot = s.loaded = s.commit = o.entry.index;
    s.beyond_gap = {};
    if (s.is_recovering) recovery.finish_if_complete(s);
}

// Only these two tables grow with each entry. The margin is for a server that crashes before its
// newest snapshots are durable. A member that stays down must not keep the tables growing. If it
// catches up through a log after all, later comparisons cover the gap, because each hash depends on
// all earlier entries.
void Checkers::forget_what_snapshots_cover() {
    constexpr std::uint64_t margin = 4'096;
    constexpr std::uint64_t longest_lag = 16'384;
    const Index committed = cluster.committed.last().index;
    Index covered = committed;
    for (const NodeId id : cluster.configurations.back().configuration.members())
        if (cluster.server(id).disk.last().value + longest_lag >= committed.value)
            covered = std::min(covered, cluster.server(id).snapshot);
    if (covered.value <= margin) return;
    cluster.entries.prune({covered.value - margin});
    states.prune({covered.value - margin});
}

// The server will start with the first configuration again.
void Checkers::crashed(ObservedServer& s) {
    elections.forget_unproven_elections(s);
    logs.forget(s.self);
    sequences.crashed(s.self);
    reads.crashed(s);
    s.lose_memory();
    s.use({{}, cluster.configurations.front().configuration}, cluster.event);
}

// A server may find a log at its first start, too. Those entries are durable, but they don't count
// as committed until a leader commits them.
void Checkers::recovered(ObservedServer& s, const Observation& o) {
    const CastVote found{o.term, o.peer};
    ledger_.restarted(s.self, found);
    crashed(s);
    votes.monotonic_term(s, o.term);
    recovery.recovered(s, found);
    s.term = s.written_term = s.started_in = o.term;
    s.written_vote = o.peer;
    pre_votes.recovered(o.term);
    promises.recovered(s.self);
    votes.recovered(s, found);
    logs.log_matching_of_prefix(s, o.entry, o.hash);
    s.disk.recovered(o.term, o.peer);
    s.recovering_to = o.entry.index;
    s.is_recovering = true;
    recovery.finish_if_complete(s);
}

// Takes in an entry that was read from the disk and so is durable.
[[gnu::noinline]] void Checkers::recovered_entry(ObservedServer& s, const Observation& o) {
    const bool is_in_snapshot = o.entry.index <= s.commit;
    if (!is_in_snapshot && logs.contiguous_log(s, o.entry)) {
        logs.record_entry(s, o.entry, o.hash);
        s.log.extend(o.entry.term, o.entry.index);
        s.disk.recovered_entry(o.entry);
    }
    recovery.finish_if_complete(s);
}

// The new server has promised nothing.
void Checkers::replaced(NodeId id) {
    cluster.server(id) = {};
    cluster.server(id).self = id;
    votes.forget(id);
    pre_votes.forget(id);
    logs.forget(id);
    promises.forget(id);
    reads.forget(id);
    committed_members.forget(id);
}

// The new cluster may use the terms and indexes of the lost servers again, so it gets a new model.
std::unique_ptr<Checkers> Checkers::for_forced_cluster(const Observation& o) && {
    auto fresh = std::make_unique<Checkers>(Configuration(NodeSet::of(o.node)), ledger_);
    fresh->cluster.is_forced = true;
    fresh->cluster.quorums = cluster.quorums;
    fresh->pre_votes.declare(o.node, pre_votes.has_pre_vote(o.node));
    fresh->membership.requested({});
    if (!ledger_.traits.hides_log) fresh->survivor.remember(std::move(cluster), o);
    return fresh;
}

void Checkers::observe_in_forced_cluster(const Observation& o) {
    if (survivor.awaits_log_of(o.node)) return survivor.inherit(o);
    membership.observe_since_force(cluster.server(o.node), o);
}

Causes Checkers::causes() const {
    CHECK(ledger_.causes != nullptr, "link_violations() must come first");
    ledger_.causes->stopped(cluster);
    return *ledger_.causes;
}

}  // namespace whitewater::raft
