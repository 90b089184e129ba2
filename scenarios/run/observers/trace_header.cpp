// Copies the scenario and the options of a run into its trace.
#include "scenarios/run/observers/trace_header.hpp"

#include "kv/store/trace_schema.hpp"

namespace whitewater::scenarios {

void write_header(const Scenario& scenario, const RunOptions& options, sim::Trace& trace) {
    trace.schema = kv::trace_schema();
    trace.raft = options.raft;
    trace.raft_flags = options.raft_flags;
    trace.known = {options.known.begin(), options.known.end()};
    trace.fail_on = options.fail_on ? name_of(*options.fail_on) : "";
    trace.seed = options.seed;
    trace.scenario_file = scenario.source.file;
    trace.scenario = print(scenario);
}

}  // namespace whitewater::scenarios
