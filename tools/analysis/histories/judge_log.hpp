// Checks a recorded history against any model.
#pragma once

#include <algorithm>
#include <chrono>
#include <ctime>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "kv/linearizability/checker.hpp"
#include "kv/linearizability/explain/timeline.hpp"
#include "kv/linearizability/recorded/datum.hpp"
#include "kv/linearizability/recorded/log.hpp"
#include "sim/base/result.hpp"

namespace whitewater::analysis {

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

// Checks a history of a lock, a queue, a stack, or registers. Returns an error if the log has an
// operation that the model doesn't know.
//
// REQUIRES: `model` is "mutex", "queue", "stack", or "multi-register".
Result<LogVerdict> judge_object(const linearizability::Log& log, std::string_view model,
                                const JudgeOptions& options);

// Returns the name of the model that the log names or that fits its operations. Otherwise returns
// an error that says what the history is, and which tool checks it.
Result<std::string> suggested_model(const linearizability::Log& log);

// Returns "counters are not supported; ..." for a model such as "counter", or else an empty string.
std::string unsupported_model_text(const std::string& model);

// Limits the processor time of a check.

// Returns the processor time that this process has used. Budgets count that, so a busy machine
// makes a check slower, but not undecided.
inline std::chrono::nanoseconds processor_time() {
    timespec used{};
    ::clock_gettime(CLOCK_PROCESS_CPUTIME_ID, &used);
    return std::chrono::seconds(used.tv_sec) + std::chrono::nanoseconds(used.tv_nsec);
}

// The time for a verdict, and for what is said about it.
struct Deadline {
    explicit Deadline(std::chrono::milliseconds total)
        : budget(total), verdict(processor_time() + total) {}

    // The explanation gets the rest of the budget, but at least a tenth of it.
    std::chrono::nanoseconds explanation() const {
        return std::max(verdict, processor_time() + budget / 10);
    }

    bool has_passed() const { return processor_time() > verdict; }

    // Returns what is left of the budget, which is negative once it has run out.
    std::chrono::milliseconds rest() const {
        return std::chrono::floor<std::chrono::milliseconds>(verdict - processor_time());
    }

    std::chrono::milliseconds budget;
    std::chrono::nanoseconds verdict;
};

// Repeats a search with more and more steps until it decides, or until time or memory runs out.
template <class Search>
auto until(std::chrono::nanoseconds end, Search search_with) {
    constexpr std::uint64_t growth = 4;
    linearizability::SearchBudget search{.steps = 1'000'000, .memory = 1'000'000'000};
    search.should_stop = [&] { return processor_time() > end; };
    for (;; search.steps *= growth) {
        auto verdict = search_with(search);
        const bool is_out_of_memory = verdict.steps < search.steps;
        if (verdict.judgement != linearizability::Judgement::undecided || search.should_stop() ||
            is_out_of_memory)
            return verdict;
    }
}

// The value that everything holds at first: as the user gives it, and as a violation suggests it.

// Reads an initial value as the user writes it: a value of EDN or JSON, or any other text. `text`
// must outlive it.
linearizability::Datum initial_value(std::string_view text, linearizability::DataStore& store);

// Returns a short value as an argument of the shell, and otherwise "VALUE".
std::string as_argument(const std::string& value);

// Returns a sentence that suggests `--init value`. `state` says what that means: "the lock was
// held".
std::string hint_at(const std::string& value, std::string_view state);

}  // namespace whitewater::analysis
