// Decides which failed runs of a search have a known cause.
//
// A run that lacks a feature of the cause is new at once. Other differences need numbers: 234 of
// 236 stale reads of hashicorp/raft came from a leader, and two from a server that had just stepped
// down. So such runs are new only if they are too frequent for the first search to have missed
// them. Runs with all that the cause needs are new if they have become several times as frequent,
// or if they share something that its runs seldom had.
#pragma once

#include <map>
#include <vector>

#include "scenarios/cause/cause.hpp"
#include "scenarios/cause/failed_runs.hpp"

namespace whitewater::scenarios {

// Returns the position of each run's cause in `known`. The new runs are left out. `total` is the
// number of all runs that the swarm has drawn.
std::map<const FailedRun*, std::size_t> attribute(const RunList& runs,
                                                  const std::vector<Cause>& known,
                                                  std::uint64_t total);

}  // namespace whitewater::scenarios
