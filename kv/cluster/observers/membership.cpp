// Follows the configurations of a running cluster, and finds them in a trace.
#include "kv/cluster/observers/membership.hpp"

#include <algorithm>

#include "kv/cluster/observers/trace_words.hpp"
#include "kv/store/trace_schema.hpp"

namespace whitewater::kv {

using raft::Configuration;
using raft::ObservationKind;

namespace {

Configuration first_configuration(const sim::Trace& trace) {
    NodeSet servers;
    for (const sim::Record& event : trace.records) {
        if (has_kind(event, TraceKind::forced)) break;
        if (has_kind(event, TraceKind::members) && event.a == 0)
            return configuration_of(trace, event.seq);
        if (has_kind(event, TraceKind::recovered) && is_node(event.node))
            servers.insert(event.node);
    }
    return Configuration(servers);
}

}  // namespace

// Updates the configurations that are in use, pending, and committed from one observation of a
// server, whose state is `view`. Returns true if another configuration is now committed.
//
// Once an entry is committed, each configuration with a smaller ID is either committed, too, or can
// never be. So it is no longer pending.
bool Membership::follow(const raft::Observation& observation, const ServerView& view) {
    if (observation.kind == ObservationKind::forced) {
        Membership fresh(Configuration(NodeSet::of(observation.node)));
        fresh.sizes_ = std::move(sizes_);
        fresh.is_log_hidden_ = is_log_hidden_;
        *this = std::move(fresh);
        return false;  // the first members of a cluster are no change
    }
    if (is_log_hidden_) return follow_hidden(observation);
    // After a restart, used_by() returns the first configuration until the server reports another.
    if (observation.kind == ObservationKind::recovered) used_.erase(observation.node);
    // n3 appends a configuration as entry 5, and loses it in a crash before it has sent it. If it
    // resumes its term, its next entry has the same ID.
    if (observation.kind == ObservationKind::role_changed && observation.role == raft::Role::leader)
        std::erase_if(pending_, [&](const auto& id_and_configuration) {
            const raft::EntryId& entry = id_and_configuration.first;
            return entry.term == observation.term && entry.index > view.last;
        });
    if (observation.kind == ObservationKind::configured) {
        used_[observation.node] = observation.configuration;
        if (!std::ranges::contains(ever_used_, observation.configuration))
            ever_used_.push_back(observation.configuration);
        // We can't read another Raft's entries, and it may switch to a configuration only once that
        // is saved. So the report of a server with the entry on disk replaces an earlier one.
        const bool is_news =
            view.durable >= observation.entry.index || !pending_.contains(observation.entry);
        if (observation.entry > committed_.id && is_news)
            pending_[observation.entry] = observation.configuration;
    } else if (observation.kind == ObservationKind::commit_advanced) {
        last_commit_ = std::max(last_commit_, observation.entry);
    } else {
        return false;
    }
    const raft::EntryId before = committed_.id;
    for (; !pending_.empty() && pending_.begin()->first <= last_commit_;
         pending_.erase(pending_.begin())) {
        const auto& [id, configuration] = *pending_.begin();
        // The configuration is committed only if its entry is in this server's committed log.
        // Otherwise, it is just dropped.
        if (id.index <= view.committed && view.term_at(id.index) == id.term)
            committed_ = {id, configuration};
    }
    return committed_.id != before;
}

// If we can't see the log, only leaders report the members, together with their commit index. A
// report with a lower index is ignored: a new leader may not know yet what its predecessor has
// committed.
bool Membership::follow_hidden(const raft::Observation& observation) {
    if (observation.kind != ObservationKind::configured ||
        observation.entry.index < committed_.id.index ||
        observation.configuration == committed_.configuration)
        return false;
    committed_ = {observation.entry, observation.configuration};
    return true;
}

const Configuration& Membership::used_by(NodeId server) const {
    if (is_log_hidden_) return committed_.configuration;
    const auto found = used_.find(server);
    return found == used_.end() ? first_ : found->second;
}

NodeSet Membership::possible_members() const {
    NodeSet members = committed_.configuration.members();
    for (const auto& [id, configuration] : pending_) members = members | configuration.members();
    return members;
}

std::uint32_t Membership::quorum_of(NodeSet voters) const {
    const raft::QuorumSize size = size_for(voters, sizes_);
    return std::max(size.to_elect, size.to_commit);
}

bool Membership::is_quorum_in(const Configuration& configuration, NodeSet nodes) const {
    const auto is_enough_of = [&](NodeSet set) { return (nodes & set).size() >= quorum_of(set); };
    return raft::for_all_voter_sets(configuration, is_enough_of);
}

bool Membership::is_met_by(NodeSet nodes) const {
    return is_quorum_in(committed_.configuration, nodes) &&
           std::ranges::all_of(
               pending_, [&](const auto& change) { return is_quorum_in(change.second, nodes); });
}

bool Membership::was_ever_met_by(NodeSet nodes, NodeId voter) const {
    return std::ranges::any_of(ever_used_, [&](const Configuration& configuration) {
        return configuration.voters().contains(voter) && configuration.is_met_by(nodes);
    });
}

// Returns the Raft's own quorum sizes, which a trace records before its first server starts. The
// result is empty for a Raft that uses majorities.
raft::QuorumSizes quorum_sizes_in(const sim::Trace& trace) {
    raft::QuorumSizes sizes;
    for (const sim::Record& event : trace.records) {
        if (has_kind(event, TraceKind::recovered)) break;
        if (!has_kind(event, TraceKind::members)) continue;
        const auto count = [details = trace.details_of(event.seq)](TraceDetail key) {
            return static_cast<std::uint32_t>(details.number(key));
        };
        if (count(TraceDetail::of_voters) != 0)
            sizes.push_back({count(TraceDetail::of_voters), count(TraceDetail::to_elect),
                             count(TraceDetail::to_commit)});
    }
    return sizes;
}

raft::Traits traits_in(const sim::Trace& trace) {
    raft::Traits traits;
    for (const sim::Record& event : trace.records) {
        if (has_kind(event, TraceKind::recovered)) break;
        const sim::Details details = trace.details_of(event.seq);
        traits.resumes_term |= details.find(TraceDetail::resumes_term).has_value();
        traits.has_paired_terms |= details.find(TraceDetail::paired_terms).has_value();
        traits.has_own_state |= details.find(TraceDetail::own_state).has_value();
        traits.hides_log |= details.find(TraceDetail::hidden_log).has_value();
    }
    return traits;
}

raft::MemberRequest wishes_of(RequestKind kind, NodeSet who, NodeSet learners) {
    if (kind == RequestKind::add || kind == RequestKind::promote) return {.voters = who};
    if (kind == RequestKind::add_learner) return {.learners = who};
    if (kind == RequestKind::remove) return {.absent = who};
    if (kind != RequestKind::members) return {};
    return {who, learners, NodeSet::first(max_nodes) - who - learners};
}

Configuration configuration_of(const sim::Trace& trace, sim::Seq seq) {
    const sim::Details details = trace.details_of(seq);
    return Configuration(details.nodes(TraceDetail::voters), details.nodes(TraceDetail::learners),
                         details.nodes(TraceDetail::old_voters));
}

// Returns the configuration that the event's server uses at that event. For a client's result, that
// is the server that answered. For an event without a server, it is the cluster's committed
// configuration. A server that has reported none since its start has the run's first one.
Configuration configuration_at(const sim::Trace& trace, sim::Seq seq) {
    if (seq == 0) return first_configuration(trace);
    const sim::Record& asked = trace.records[seq - 1];
    const NodeId server = has_kind(asked, TraceKind::result) ? asked.peer : asked.node;
    for (; seq > 0; --seq) {
        const sim::Record& event = trace.records[seq - 1];
        if (is_node(server) && event.node != server) continue;
        if (has_kind(event, is_node(server) ? TraceKind::configured : TraceKind::members))
            return configuration_of(trace, seq);
        if (is_node(server) && has_kind(event, TraceKind::recovered)) break;
    }
    for (; seq > 0; --seq)
        if (const sim::Record& event = trace.records[seq - 1]; has_kind(event, TraceKind::forced))
            return Configuration(NodeSet::of(event.node));
    return first_configuration(trace);
}

}  // namespace whitewater::kv
