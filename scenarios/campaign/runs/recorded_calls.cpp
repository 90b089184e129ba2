// Records a failed run with its calls. They pass through a file in memory, which outlives the
// worker.
#include <fmt/format.h>
#include <sys/mman.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cstdint>
#include <span>

#include "scenarios/adapters/captured_output.hpp"
#include "scenarios/campaign/runs/pool_executor.hpp"
#include "scenarios/campaign/runs/result_bytes.hpp"
#include "scenarios/campaign/runs/scenario_task.hpp"
#include "scenarios/host/interrupt.hpp"
#include "scenarios/verdict/findings/findings.hpp"
#include "sim/base/check.hpp"

namespace whitewater::campaign {

using scenarios::CallPart;
using scenarios::Finding;
using scenarios::RunResult;

namespace {

// Appends parts to a file in memory, which begins with the number of their bytes. A part is there
// as soon as it is added, because the next call may kill the process. It goes through a mapping,
// since a write() for each would take longer than the run.
class CallPartWriter {
  public:
    // Empties the file. The pool repeats a run that seemed to hang in a sleep, and the calls of the
    // first try must not stay.
    explicit CallPartWriter(int file) : file_(file) {
        CHECK(::ftruncate(file_, 0) == 0, "cannot forget the calls of an earlier run");
    }
    CallPartWriter(const CallPartWriter&) = delete;

    void add(const CallPart& part) {
        const Bytes bytes = serialized(part);
        const std::size_t start = sizeof size_ + size_;
        const std::size_t end = start + bytes.size();
        if (end > room_.size()) grow_to(std::max(2 * end, first_room));
        std::ranges::copy(bytes, room_.data() + start);
        size_ += bytes.size();
        store_le(size_, room_.data());  // last, so that the header never counts half a part
    }

  private:
    static constexpr std::size_t first_room = 64 << 10;

    // The last mapping ends with the worker.
    void grow_to(std::size_t size) {
        if (!room_.empty()) ::munmap(room_.data(), room_.size());
        void* memory = MAP_FAILED;
        if (::ftruncate(file_, static_cast<off_t>(size)) == 0)
            memory = ::mmap(nullptr, size, PROT_READ | PROT_WRITE, MAP_SHARED, file_, 0);
        CHECK(memory != MAP_FAILED, "there is no memory for the calls");
        room_ = {static_cast<std::uint8_t*>(memory), size};
    }

    int file_;
    std::span<std::uint8_t> room_;
    std::uint64_t size_ = 0;
};

std::vector<CallPart> call_parts_in(const adapters::CapturedOutput& file) {
    std::uint64_t size = 0;
    std::array<std::uint8_t, sizeof size> header{};
    if (::pread(file.file(), header.data(), header.size(), 0) > 0) size = load_le64(header.data());
    Bytes bytes(size);
    std::vector<CallPart> parts;
    if (::pread(file.file(), bytes.data(), size, sizeof size) <= 0) return parts;
    for (Reader reader(bytes); reader.ok() && !reader.at_end();) {
        auto part = read_value<CallPart>(reader);
        if (reader.ok()) parts.push_back(std::move(part));
    }
    return parts;
}

// Returns the death or the internal error that ended a repetition of the `original` run, unless the
// original ended in the same way.
std::optional<Finding> unexpected_end(const workers::Outcome& repetition,
                                      const RunResult& original) {
    const RunResult repeated = answer_of(repetition).result;
    if (!repetition.death && repeated.verdict != scenarios::Verdict::internal_error)
        return std::nullopt;
    const Finding& end = repeated.findings.front();
    // The ID of a crash may quote the last line of the log, which only a recorded run writes.
    const auto is_alike = [&end](const Finding& finding) { return finding.name() == end.name(); };
    bool original_had_it = std::ranges::any_of(original.findings, is_alike);
    for (const scenarios::RuledFinding& excused : original.excused())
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
    const adapters::CapturedOutput calls;
    const std::vector<scenarios::Scenario> only_scenario{run.scenario};
    const workers::WorkerTask task = [&](const workers::Assignment& assignment) {
        CallPartWriter writer(calls.file());
        const auto on_call = [&writer](const CallPart& part) { writer.add(part); };
        return task_of(only_scenario,
                       {.options = options, .is_recorded = true, .on_call = on_call})(assignment);
    };
    const workers::Assignment assignment{.seed = run.scenario.setup.seed,
                                         .should_stop = host::is_grace_over};
    workers::Outcome outcome = workers::outcome_alone(task, assignment);
    const auto was_stopped = [&] {
        return host::is_interrupted() && was_interrupted(answer_of(outcome).result);
    };
    if (was_stopped()) return std::nullopt;
    run.calls = call_parts_in(calls);
    if (const std::optional<Finding> first_end = unexpected_end(outcome, run.result)) {
        const workers::WorkerTask untapped =
            task_of(only_scenario, {.options = options, .is_recorded = true});
        outcome = workers::outcome_alone(untapped, assignment);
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
    if (binary.empty() && host::is_grace_over()) return std::nullopt;
    if (!binary.empty()) run.trace = trace_in(binary);
    return binary;
}

}  // namespace whitewater::campaign
