// Checks a run again from its trace alone, with the same checkers that watched the live run, and
// finds which violations depend on which.
#pragma once

#include <optional>

#include "kv/cluster/observers/operation_tracker.hpp"
#include "kv/cluster/observers/server_view.hpp"
#include "kv/linearizability/history/history.hpp"
#include "raft/invariants/safety/causes.hpp"
#include "raft/invariants/safety/safety.hpp"
#include "sim/trace/trace.hpp"

namespace whitewater::kv {

// Converts events of a trace back to observations. It follows the servers' logs to fill in what the
// events omit, such as the terms of entries.
class ObservationDecoder {
  public:
    // `trace` must outlive it. REQUIRES: its schema is trace_schema().
    explicit ObservationDecoder(const sim::Trace& trace) : trace_(trace) {}

    // Returns the observation that the event records; nullopt if it records none.
    // REQUIRES: called for each event of the trace, in order.
    std::optional<raft::Observation> observation(const sim::Record& event);

  private:
    const sim::Trace& trace_;
    ServerViews views_;
};

struct OfflineJudgement {
    raft::Findings findings;
    linearizability::History history;
    std::uint64_t observations = 0;
    raft::CheckSet checked{};                // those that compared something
    std::vector<NewBeginning> beginnings{};  // of forced clusters in `history`
};

// Runs the safety checkers over the whole trace, and extracts the history for the linearizability
// checker. Throws CheckFailure if the trace contradicts itself.
// REQUIRES: the trace's schema is trace_schema().
OfflineJudgement judge_offline(const sim::Trace& trace);

// Checks the trace as judge_offline() does, but describes and links far more than the first few
// violations of each check. REQUIRES: judge_offline(trace) succeeds.
raft::Causes causes_in(const sim::Trace& trace);

}  // namespace whitewater::kv
