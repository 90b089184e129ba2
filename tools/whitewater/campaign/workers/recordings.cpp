// Repeats runs in order to record them.
#include "tools/whitewater/campaign/workers/recordings.hpp"

#include "sim/base/check.hpp"
#include "sim/trace/binary.hpp"
#include "tools/whitewater/campaign/workers/scenario_task.hpp"

namespace whitewater::tools {

void Recordings::add(std::size_t scenario, std::uint64_t seed, Bytes trace) {
    scenario_ = scenario;
    seed_ = seed;
    trace_ = std::move(trace);
}

const Bytes& Recordings::binary(std::size_t scenario, std::uint64_t seed) {
    // Ctrl-C doesn't stop this run: its result is known, so finish recording it.
    if (!trace_.has_value() || scenario_ != scenario || seed_ != seed)
        add(scenario, seed,
            trace_of(options_.scenarios, run_options(options_), {scenario, seed, nullptr}));
    return *trace_;
}

sim::Trace trace_in(const Bytes& binary) {
    Result<sim::Trace> trace = sim::from_binary(binary, "the recorded run");
    CHECK(bool(trace), "cannot read a trace that was just recorded");
    return std::move(trace.value());
}

}  // namespace whitewater::tools
