// Finds the run that `whitewater shrink` and `whitewater replay` start from.
#pragma once

#include <optional>
#include <string>

#include "scenarios/campaign/options/saved_verdict.hpp"
#include "scenarios/campaign/options/seeds.hpp"
#include "scenarios/language/scenario.hpp"
#include "scenarios/shrink/shrinker.hpp"
#include "sim/base/text.hpp"
#include "tools/whitewater/options/command_options.hpp"

namespace whitewater::tools {

// The file that the user named: a scenario with the seeds to try, or the trace or folder of a
// failed run.
struct FailureFile {
    scenarios::Scenario scenario;
    campaign::Seeds seeds;
    scenarios::SavedVerdict saved;  // as far as it is known
    std::string trace_file;         // empty if there is none
    bool is_trace = false;          // so the scenario's own file may differ, or be missing
    std::string folder{};           // empty: it is a file
};

// `seeds` are those of the command line, if any.
Result<FailureFile> read_failure(const std::string& word, const Words& setup,
                                 const std::optional<campaign::Seeds>& seeds);

// Returns the shrunk run of a folder that read_failure() has read. Returns `found` itself if that
// is a file, or if the folder has no trace of a shrunk run.
Result<FailureFile> shrunk_form(const FailureFile& found, const Words& setup);

// Adds the options with which the run failed, and opens the Raft for it. Call it before
// choose_raft().
Result<void> adopt_options(const Parsed& parsed, const FailureFile& file, CommandOptions& options);

// Returns the scenario with the first seed that fails, or prints why there is nothing to shrink.
std::optional<scenarios::Scenario> first_failure(const FailureFile& file,
                                                 scenarios::Executor& executor);

}  // namespace whitewater::tools
