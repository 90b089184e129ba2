// Records what servers and clients do as the events and facts of a trace.
#pragma once

#include <string_view>

#include "kv/client/client.hpp"
#include "kv/cluster/observers/server_view.hpp"
#include "kv/store/trace_schema.hpp"
#include "raft/core/configuration_log.hpp"
#include "raft/interface/observation.hpp"
#include "raft/invariants/judge/traits.hpp"
#include "raft/invariants/safety/names.hpp"
#include "raft/invariants/safety/safety.hpp"
#include "sim/trace/trace.hpp"

namespace whitewater::kv {

class TraceEmitter {
  public:
    // `timeline` must outlive the emitter.
    explicit TraceEmitter(sim::Timeline& timeline) : timeline_(timeline) {}

    // Records an observation completely, so that judge_offline() finds the same violations as the
    // live run. All emit functions return the number of the event.
    sim::Seq emit(const raft::Observation& said);

    // Records the fields of a server's state that have changed.
    void emit_change(NodeId node, const ServerState& before, const ServerState& after);

    sim::Seq emit_invoke(NodeId client, const Task& task);
    sim::Seq emit_result(NodeId client, const Task& task, const OperationResult& result);
    sim::Seq emit_read(NodeId node, OperationId op, raft::Index applied);
    // Records that `node` appended an operation to its log as `entry`.
    sim::Seq emit_proposed(NodeId node, OperationId op, raft::EntryId entry);
    sim::Seq emit_step(std::string_view text, int line, StepKind kind = {},
                       sim::Details details = {});
    sim::Seq emit_members(const raft::ConfigurationEntry& committed);
    sim::Seq emit_quorum(const raft::Configuration& first, raft::QuorumSize size);
    sim::Seq emit_request(std::string_view text, RequestKind kind, const raft::Configuration& who,
                          std::optional<Duration> lasting = {});
    sim::Seq emit_stall(NodeId node, Duration duration);
    sim::Seq emit_observed(const raft::SequenceItem& item);
    void emit_traits(const raft::Configuration& first, const raft::Traits& traits);
    sim::Seq emit_converged();
    // `ordinal` counts the violations of this check, from 1.
    sim::Seq emit_violation(raft::Check check, std::uint64_t ordinal, std::string_view text);

  private:
    sim::Seq emit_with_more(const raft::Observation& said);

    sim::Timeline& timeline_;
    std::string words_;  // of the latest request
};

}  // namespace whitewater::kv
