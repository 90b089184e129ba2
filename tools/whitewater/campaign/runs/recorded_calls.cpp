// Records a failed run with its calls. They pass through a file in memory, which outlives the
// worker.
#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <cstdint>

#include "scenarios/adapters/captured_output.hpp"
#include "scenarios/verdict/findings/findings.hpp"
#include "sim/base/check.hpp"
#include "sim/base/text.hpp"
#include "tools/whitewater/campaign/runs/pool_executor.hpp"
#include "tools/whitewater/campaign/runs/result_bytes.hpp"
#include "tools/whitewater/campaign/runs/scenario_task.hpp"
#include "tools/whitewater/support/output/interrupt.hpp"
#include "tools/whitewater/support/output/print.hpp"

namespace whitewater::tools {

using scenarios::CallPart;
using scenarios::Finding;
using scenarios::RunResult;

namespace {

void append_call_part(int file, const CallPart& part) {
    const Bytes bytes = serialized(part);
    const ssize_t written = ::write(file, bytes.data(), bytes.size());
    CHECK(written == static_cast<ssize_t>(bytes.size()), "there is no memory for the calls");
}

std::vector<CallPart> call_parts_in(const programs::CapturedOutput& file) {
    const std::string bytes = file.text(INT64_MAX / 2);
    std::vector<CallPart> parts;
    for (Reader reader(as_bytes(bytes)); reader.ok() && !reader.at_end();) {
        auto part = read_value<CallPart>(reader);
        if (reader.ok()) parts.push_back(std::move(part));
    }
    return parts;
}

// Returns the death or the internal error that ended a repetition of the `original` run, unless the
// original ended in the same way.
std::optional<Finding> unexpected_end(const programs::Outcome& repetition,
                                      const RunResult& original) {
    const RunResult repeated = answer_of(repetition).result;
    if (!repetition.death && repeated.verdict != scenarios::Verdict::internal_error)
        return std::nullopt;
    const Finding& end = repeated.findings.front();
    // The ID of a crash may quote the last line of the log, which only a recorded run writes.
    const auto is_alike = [&end](const Finding& finding) { return finding.name == end.name; };
    bool original_had_it =
        std::any_of(original.findings.begin(), original.findings.end(), is_alike);
    for (const scenarios::ExcusedFinding& excused : original.excused)
        original_had_it |= is_alike(excused.finding);
    if (original_had_it && repeated.figures.steps >= original.figures.steps) return std::nullopt;
    return end;
}

Finding recording_error(const Finding& end, std::string_view recorded) {
    return scenarios::make_finding(
        scenarios::Verdict::internal_error, "recording.crashed",
        fmt::format("Whitewater failed while it recorded {0}, so the report lacks {0}. The failure "
                    "itself happened without recording. The recording ended at {1}: {2}",
                    recorded, to_text(end.at), end.sentence));
}

}  // namespace

// Records the run's trace and its calls to the Raft, in a worker. A recording that crashes must not
// pass for a crash of the Raft. So if it ends in another way than the original run, this records
// the run again, without the calls. If that one ends as the original did, or crashes outside of any
// server, the fault is Whitewater's, and `run.recording_error` says so.
std::optional<Bytes> record_with_calls(scenarios::RecordedRun& run,
                                       const scenarios::RunOptions& options) {
    const programs::CapturedOutput calls;
    const std::vector<scenarios::Scenario> only_scenario{run.scenario};
    const programs::WorkerTask tapped = task_of(
        only_scenario,
        {.options = options, .is_recorded = true, .on_call = [&calls](const CallPart& part) {
             append_call_part(calls.file(), part);
         }});
    // The pool repeats a run that seemed to hang in a sleep, so drop the calls of the first try.
    const programs::WorkerTask task = [&](const programs::Assignment& assignment) {
        CHECK(::ftruncate(calls.file(), 0) == 0, "cannot forget the calls of an earlier run");
        return tapped(assignment);
    };
    const programs::Assignment assignment{0, run.scenario.setup.seed, is_grace_over};
    programs::Outcome outcome = programs::outcome_alone(task, assignment);
    const auto was_stopped = [&] {
        return is_interrupted() && was_interrupted(answer_of(outcome).result);
    };
    if (was_stopped()) return std::nullopt;
    run.calls = call_parts_in(calls);
    if (const std::optional<Finding> first_end = unexpected_end(outcome, run.result)) {
        const programs::WorkerTask untapped =
            task_of(only_scenario, {.options = options, .is_recorded = true});
        outcome = programs::outcome_alone(untapped, assignment);
        if (was_stopped()) return std::nullopt;
        const std::optional<Finding> second_end = unexpected_end(outcome, run.result);
        // The adapter may crash in code that only a recorded run reaches, such as its logging. That
        // happens within a call, and is a failure like any other.
        const bool is_ours = !second_end || second_end->servers.empty();
        if (is_ours) {
            run.calls.clear();
            run.recording_error =
                recording_error(*first_end, second_end ? "the trace" : "the calls");
        }
        if (is_ours && second_end) return Bytes();  // even the trace alone can't be recorded
    }
    Bytes binary = trace_of(outcome, only_scenario, options);
    if (binary.empty() && is_grace_over()) return std::nullopt;
    if (!binary.empty()) run.trace = trace_in(binary);
    return binary;
}

int report_internal_error(const Finding& error) {
    print_err("internal error: {}\n", printable(error.sentence));
    return exit_code(error.verdict);
}

}  // namespace whitewater::tools
