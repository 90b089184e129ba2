// Judges a recorded history, and finds what could make that verdict wrong.
#pragma once

#include <chrono>
#include <optional>
#include <string>
#include <vector>

#include "kv/linearizability/recorded/log.hpp"
#include "scenarios/verdict/findings/verdict.hpp"
#include "tools/analysis/histories/judge_log.hpp"

namespace whitewater::analysis {

struct HistoryOptions {
    std::string model;                   // empty: chosen by the history
    std::optional<std::string> initial;  // the value that everything holds at first
    std::chrono::milliseconds budget = std::chrono::seconds(10);
    std::vector<std::string> ignore;  // names of omissions that don't matter
    bool is_exact = false;            // 7, "7", 7.0, and "7 " are different values
    bool fails_together = false;      // true if it seems to be part of a run that doesn't pass
    TimelineOf timeline_of = TimelineOf::violations;
};

struct HistoryResult {
    const linearizability::Log& log;
    LogVerdict judged;
    scenarios::Verdict as_read{};  // the verdict, if the doubts are unfounded
    // The ignored input and the guesses that could make it wrong.
    std::vector<linearizability::Omission> doubts{};
    std::vector<std::string> notes{};  // about the times, and what the user has declared

    scenarios::Verdict verdict() const {
        return doubts.empty() ? as_read : scenarios::Verdict::undecided;
    }
};

// Applies the options to the log, and judges it. Returns an error if the options or the model don't
// fit its operations.
Result<HistoryResult> judge_history(linearizability::Log& log, const HistoryOptions& options);

// Returns true if an operation is known to have succeeded.
bool has_success(const linearizability::Log& log);
// Returns true if an operation is known to have succeeded or failed.
bool has_answers(const linearizability::Log& log);

}  // namespace whitewater::analysis
