// Checks a recorded history against any model.
#pragma once

#include <chrono>
#include <optional>
#include <string>
#include <vector>

#include "kv/linearizability/checker.hpp"
#include "kv/linearizability/explain/timeline.hpp"
#include "kv/linearizability/recorded/log.hpp"
#include "sim/base/result.hpp"

namespace whitewater::tools {

// The result of a check. Lists of numbers are indices into Log::operations.
struct LogVerdict {
    linearizability::Judgement judgement = linearizability::Judgement::undecided;
    std::string model;
    std::string path;                // the method that decided: "blocks", "search"
    std::vector<std::size_t> order;  // the linearization, if there is one
    std::vector<std::size_t> core;   // otherwise the conflict, the wrong answer first
    std::size_t settled = 0;         // how many at the end of `core` need not be looked at
    std::size_t failed_cas = 0;      // other cas operations that are assumed to have failed
    bool is_core_minimal = true;     // false: the budget ran out before a minimal one was found
    std::vector<std::string> edges;  // why the core cannot be ordered, one sentence each
    linearizability::Timeline timeline;
    std::uint64_t steps = 0;
    std::string advice;  // how to record a history that is easier to check, or which tool fits

    // If the history would be linearizable with another initial value: a sentence that says so.
    std::string hint;

    bool is_out_of_time = false;  // if it is undecided: false means that the memory ran out
};

// Returns the names of all models, separated by commas.
std::string model_names();

// Which operations the timeline shows if there is a linearization.
enum class TimelineOf : std::uint8_t { everything, violations };

// How to check a log with a certain model.
struct JudgeOptions {
    std::chrono::milliseconds budget;
    TimelineOf timeline_of;
};

// Checks the log. If `model` is empty, uses the model that the log names or that fits its
// operations. Returns an error if the model is unknown or does not have an operation of the log.
//
// `budget` limits the processor time approximately. It decides whether there is a verdict, but
// never which one. If it runs out during the explanation, the core may not be minimal.
Result<LogVerdict> judge_log(const linearizability::Log& log, const std::string& model,
                             std::chrono::milliseconds budget,
                             TimelineOf timeline_of = TimelineOf::everything);

// Returns a violation that reads of lists show without a search, or nullopt.
std::optional<LogVerdict> judge_lists(const linearizability::Log& log);

// Draws a bar for each operation, and marks those of the core.
void draw_core(const linearizability::Log& log, LogVerdict& verdict);

// Each function returns an error if the log has an operation that the model doesn't know.
Result<LogVerdict> judge_mutex(const linearizability::Log& log, const JudgeOptions& options);
Result<LogVerdict> judge_queue(const linearizability::Log& log, const JudgeOptions& options);
Result<LogVerdict> judge_stack(const linearizability::Log& log, const JudgeOptions& options);
Result<LogVerdict> judge_registers(const linearizability::Log& log, const JudgeOptions& options);

// Returns the name of the model that the log names or that fits its operations. Otherwise returns
// an error that says what the history is, and which tool checks it.
Result<std::string> suggested_model(const linearizability::Log& log);

// Returns "counters are not supported; ..." for a model such as "counter", or else an empty string.
std::string unsupported_model_text(const std::string& model);

}  // namespace whitewater::tools
