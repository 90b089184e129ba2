// Collects the statistics of a run that is over.
#pragma once

#include "kv/cluster/cluster.hpp"
#include "scenarios/run/conditions/conditions.hpp"
#include "scenarios/run/setup/run_options.hpp"

namespace whitewater::scenarios {

// Fills in the run's statistics: its length, elections, operations, faults, and active checks.
void add_figures(const Scenario& scenario, const kv::Cluster& cluster, const Conditions& conditions,
                 RunFigures& figures);

}  // namespace whitewater::scenarios
