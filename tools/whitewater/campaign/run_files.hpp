// Writes the files for --trace and --html, and decides which run they show.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "kv/explanation/explanation.hpp"
#include "scenarios/runner/run.hpp"
#include "sim/trace.hpp"
#include "tools/whitewater/campaign/run_scenarios.hpp"
#include "tools/whitewater/campaign/workers/recordings.hpp"

namespace whitewater::tools {

// If there is only one run, the files show it. Of many runs, they show the first that failed, or
// else the first with the bug that its scenario expects. --explain explains the same run.
class RunFiles {
  public:
    // How a run competes for the files. A later rank replaces an earlier one.
    enum class Rank : std::uint8_t { the_only_one, shows_the_bug, failed };

    // Both must outlive this object.
    RunFiles(const RunCommandOptions& options, Recordings& recordings)
        : options_(options), recordings_(recordings) {}

    bool are_wanted() const { return !options_.trace_file.empty() || !options_.html_file.empty(); }
    // Returns true if a run of this rank should replace what was written so far.
    bool should_write(Rank rank) const;
    // Writes the requested files for a run of options.scenarios[scenario].
    void write(std::size_t scenario, const scenarios::RunResult& result,
               const std::string& reproduction, Rank rank);
    // Returns the names of requested files that were not written: "run.trace and run.html".
    std::string unwritten() const;

  private:
    void write_trace(const Bytes& binary, const std::string& remark) const;

    const RunCommandOptions& options_;
    Recordings& recordings_;
    std::optional<Rank> written_;
};

// Returns the replay page for a run and its binary trace.
std::string page_of_run(const Bytes& binary, const scenarios::RunResult& result,
                        const std::string& reproduction);

// Explains the run in the trace. Steps that the trace contradicts are reported on standard error.
kv::Explanation explanation_of(const sim::Trace& trace);

}  // namespace whitewater::tools
