// The members of a cluster, as somebody who sees all servers knows them.
#pragma once

#include <map>
#include <string_view>
#include <utility>
#include <vector>

#include "kv/cluster/observers/server_view.hpp"
#include "kv/store/trace_schema.hpp"
#include "raft/core/configuration_log.hpp"
#include "raft/invariants/safety/safety.hpp"
#include "sim/trace/trace.hpp"

namespace whitewater::kv {

class Membership {
  public:
    explicit Membership(const raft::Configuration& first) : first_(first), committed_{{}, first} {}
    void declare(raft::QuorumSizes sizes) { sizes_ = std::move(sizes); }
    void declare_traits(const raft::Traits& traits) { is_log_hidden_ = traits.hides_log; }

    // Returns false if follow() would ignore it. That is much faster than to call it.
    static bool cares_about(raft::ObservationKind kind) {
        using enum raft::ObservationKind;
        return kind == commit_advanced || kind == configured || kind == recovered ||
               kind == role_changed || kind == forced;
    }
    // Returns true if another configuration is committed now. `view` has followed it already.
    bool follow(const raft::Observation& said, const ServerView& view);

    const raft::ConfigurationEntry& committed() const { return committed_; }
    const raft::Configuration& used_by(NodeId server) const;
    // Returns true if a change has begun, and can still be completed.
    bool is_changing() const { return !pending_.empty() || committed_.configuration.is_joint(); }
    // Returns the members of all configurations that a future leader may have.
    NodeSet possible_members() const;
    // Returns how many of these voters can both elect a leader and commit an entry.
    std::uint32_t quorum_of(NodeSet voters) const;
    bool is_quorum_in(const raft::Configuration& configuration, NodeSet nodes) const;
    // Returns true if `nodes` are a quorum in each configuration that a future leader may have.
    bool is_met_by(NodeSet nodes) const;
    // Returns true if `nodes` are a majority in some configuration, however old, that has `voter`.
    bool was_ever_met_by(NodeSet nodes, NodeId voter) const;

  private:
    bool follow_hidden(const raft::Observation& said);

    raft::Configuration first_;
    raft::ConfigurationEntry committed_;
    std::map<raft::EntryId, raft::Configuration> pending_;
    std::map<NodeId, raft::Configuration> used_;
    std::vector<raft::Configuration> ever_used_{first_};
    raft::EntryId last_commit_;
    raft::QuorumSizes sizes_;
    bool is_log_hidden_ = false;
};

// Returns the sizes of quorums that the Raft of a trace has declared.
raft::QuorumSizes quorum_sizes_in(const sim::Trace& trace);
raft::Traits traits_in(const sim::Trace& trace);

// Returns what a request for these servers wants them, and the others, to be.
raft::MemberRequest wishes_of(RequestKind kind, NodeSet who, NodeSet learners);

// Returns the configuration of an event `configured` or `members`.
raft::Configuration configuration_of(const sim::Trace& trace, sim::Seq seq);

// Returns the configuration that the server of an event used after it. For a client's result, that
// is the server that answered. If the event has no server, returns the committed one. 0 stands for
// the beginning of the run.
raft::Configuration configuration_at(const sim::Trace& trace, sim::Seq seq);

}  // namespace whitewater::kv
