// Remembers two things that the cluster doesn't keep: the entries of each log, and refusals.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <vector>
#include <whitewater/test.hpp>

#include "kv/cluster/cluster.hpp"

namespace whitewater::test::detail {

// It shares nothing with the checkers, so that a test can state their properties independently.
class Observations final : public kv::ClusterObserver {
  public:
    void on_observation(const raft::Observation& said) override {
        using enum raft::ObservationKind;
        if (said.kind == recovered || said.kind == snapshot_loaded) logs_[said.node].clear();
        if (said.kind != appended && said.kind != truncated) return;
        Entries& log = logs_[said.node];
        log.resize(said.entry.index.value);
        if (said.kind == appended) log.emplace_back(LogEntry{said.entry.term.value, said.hash});
    }
    // The history calls such an outcome unknown, because a copy of the request may still arrive.
    void on_result(OperationId op, const kv::OperationResult& result, Time now) override {
        if (result.ending == kv::OperationResult::Ending::refused) refusals_[op.value] = now;
    }

    std::optional<LogEntry> entry(NodeId node, std::uint64_t index) const {
        const auto log = logs_.find(node);
        if (log == logs_.end() || index >= log->second.size()) return std::nullopt;
        return log->second[index];
    }
    std::optional<Time> time_of_refusal(OperationId op) const {
        const auto refusal = refusals_.find(op.value);
        return refusal == refusals_.end() ? std::nullopt : std::optional(refusal->second);
    }

  private:
    using Entries = std::vector<std::optional<LogEntry>>;  // by index
    std::map<NodeId, Entries> logs_;
    std::map<std::uint64_t, Time> refusals_;  // by operation
};

}  // namespace whitewater::test::detail
