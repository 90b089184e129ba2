// Recognizes a storm: a run with far more events than its time and its clients explain.
//
// Say n2 loses the end of its log, and is elected. Its followers answer each append with an index
// that it doesn't have, so it sends the append again. Each heartbeat starts one more such exchange,
// and the run needs minutes to reach the time limit of its recovery. A search has other seeds to
// try, so it ends such a run as undecided. A scenario file runs to its end, unless it is in the
// folder of a storm.
#pragma once

#include <algorithm>
#include <cstdint>

#include "scenarios/run/run.hpp"

namespace whitewater::scenarios {

// The ID of the finding that ends such a run.
inline constexpr const char* ended_by_storm = "storm.ended_run";

// No shorter run is a storm. A whole server, such as etcd, needs a few seconds for this many.
inline constexpr std::uint64_t fewest_events_of_storm = 500'000;

// Returns the number of events from which a run is a storm. `causes` counts the heartbeat intervals
// and the clients' operations so far. A healthy server has about four events for each.
constexpr std::uint64_t events_of_storm(std::uint64_t servers, std::uint64_t causes) {
    constexpr std::uint64_t events_per_server_and_cause = 50;
    return fewest_events_of_storm + events_per_server_and_cause * servers * causes;
}

inline bool was_ended_by_storm(const RunResult& result) {
    return std::ranges::contains(result.findings, ended_by_storm, &Finding::id);
}

}  // namespace whitewater::scenarios
