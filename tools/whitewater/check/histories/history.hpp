// The part of `whitewater check` that checks recorded histories.
#pragma once

#include <optional>
#include <string>

#include "kv/linearizability/recorded/log.hpp"
#include "scenarios/verdict/findings/verdict.hpp"
#include "tools/analysis/histories/judge_history.hpp"

namespace whitewater::tools {

struct CheckHistoryOptions {
    analysis::HistoryOptions judging;
    std::optional<linearizability::Format> format;
    std::string command;  // as the user has typed it
    bool json = false;
    bool is_one_of_several = false;
    std::string html_file;   // empty: don't write one
    std::string order_file;  // likewise; deleted if there is no linearization
};

// Checks one history, prints the result, and writes the requested files.
scenarios::Verdict check_history(linearizability::Log& log, const CheckHistoryOptions& options);

}  // namespace whitewater::tools
