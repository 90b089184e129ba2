// Passes the recorded calls to the Raft through a file in memory, which outlives the worker.
#include <unistd.h>

#include <cstdint>

#include "scenarios/programs/captured_output.hpp"
#include "sim/base/check.hpp"
#include "tools/whitewater/campaign/workers/pool_executor.hpp"
#include "tools/whitewater/campaign/workers/result_bytes.hpp"
#include "tools/whitewater/campaign/workers/scenario_task.hpp"

namespace whitewater::tools {

using scenarios::CallPart;

namespace {

void append_call_part(int file, const CallPart& part) {
    const Bytes bytes = serialized(part);
    const ssize_t written = ::write(file, bytes.data(), bytes.size());
    CHECK(written == static_cast<ssize_t>(bytes.size()), "there is no memory for the calls");
}

std::vector<CallPart> call_parts_in(const programs::CapturedOutput& file) {
    const std::string bytes = file.text(INT64_MAX / 2);
    std::vector<CallPart> parts;
    for (Reader from(as_bytes(bytes)); from.ok() && !from.at_end();) {
        auto part = read_value<CallPart>(from);
        if (from.ok()) parts.push_back(std::move(part));
    }
    return parts;
}

}  // namespace

Bytes record_with_calls(scenarios::RecordedRun& run, const scenarios::RunOptions& options) {
    const programs::CapturedOutput calls;
    const std::vector<scenarios::Scenario> alone{run.scenario};
    const Task tapped = task_of(
        alone, {.options = options, .is_recorded = true, .on_call = [&calls](const CallPart& part) {
                    append_call_part(calls.file(), part);
                }});
    // The pool repeats a run that seemed to hang in a sleep, so drop the calls of the first try.
    const Task task = [&](const Assignment& assignment) {
        CHECK(::ftruncate(calls.file(), 0) == 0, "cannot forget the calls of an earlier run");
        return tapped(assignment);
    };
    const Assignment assignment{0, run.scenario.setup.seed, nullptr};
    Bytes binary = trace_of(outcome_alone(task, assignment), alone, options);
    run.calls = call_parts_in(calls);
    if (!binary.empty()) run.trace = trace_in(binary);
    return binary;
}

}  // namespace whitewater::tools
