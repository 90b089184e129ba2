// A warning about a run, which doesn't affect its verdict.
#pragma once

#include <string>
#include <vector>

namespace whitewater::scenarios {

// A summary shows a warning about a scenario only if all of its runs have it. It shows a warning of
// the adapter if any run has it, once for each remedy, because the rest may name another file in
// each run.
struct RunWarning {
    std::string text;
    bool is_from_adapter = false;
    std::string remedy{};  // the adapter's advice, with which `text` ends; may be empty

    friend bool operator==(const RunWarning&, const RunWarning&) = default;
};

// Returns the warning for a sentence of the adapter, whose remedy follows its last semicolon.
RunWarning adapter_warning(const std::string& sentence);
// Returns the warning whose text a file has stored.
RunWarning stored_warning(const std::string& text);

std::vector<std::string> texts_of(const std::vector<RunWarning>& warnings);

// Merges the warnings of one more run into those that a summary shows.
void merge_warnings(const std::vector<RunWarning>& of_run, std::vector<RunWarning>& shown);

}  // namespace whitewater::scenarios
