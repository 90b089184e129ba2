// The part of `whitewater check` that checks recorded histories.
#pragma once

#include <chrono>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "kv/linearizability/recorded/log.hpp"
#include "scenarios/verdict/findings/verdict.hpp"

namespace whitewater::tools {

struct CheckHistoryOptions {
    std::string model;  // empty: chosen by the history
    std::optional<linearizability::Format> format;
    std::optional<std::string> initial;  // the value that everything holds at first
    std::chrono::milliseconds budget = std::chrono::seconds(10);
    std::vector<std::string> ignore;  // names of omissions that don't matter
    bool is_exact = false;            // 7, "7", 7.0, and "7 " are different values
    std::string command;              // as the user has typed it
    bool json = false;
    bool is_one_of_several = false;
    bool fails_together = false;  // true if those seem to be of one run, which doesn't pass
    std::string html_file;        // empty: don't write one
    std::string order_file;       // likewise; deleted if there is no linearization
};

// Returns true if the text is a history rather than a trace of Whitewater.
bool is_history(std::string_view text);

// Returns true if check_history() would pass the history. Prints nothing.
bool history_passes(linearizability::Log& log, const CheckHistoryOptions& options);

// Checks one history, prints the result, and writes the requested files.
scenarios::Verdict check_history(linearizability::Log& log, const CheckHistoryOptions& options);

}  // namespace whitewater::tools
