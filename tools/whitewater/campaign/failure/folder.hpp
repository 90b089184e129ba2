// The folder that a failure leaves, with everything that is needed to understand and repeat it.
#pragma once

#include <functional>
#include <optional>
#include <string>

#include "scenarios/shrink/shrinker.hpp"
#include "tools/whitewater/campaign/simulation_options.hpp"

namespace whitewater::tools {

// The files in the folder.
namespace failure_files {
inline constexpr const char* scenario = "failure.scenario";  // as it ran, with its seed
inline constexpr const char* trace = "failure.trace";
inline constexpr const char* verdict = "verdict.json";
inline constexpr const char* standard_error = "stderr.txt";  // if the Raft wrote anything
inline constexpr const char* reproduce = "REPRODUCE";
inline constexpr const char* plain = "plain.scenario";  // each fault is a step
inline constexpr const char* shrunk = "shrunk.scenario";
inline constexpr const char* page = "replay.html";  // of the shrunk scenario, once there is one
}  // namespace failure_files

// The part of verdict.json that a replay needs.
struct SavedVerdict {
    std::string id;           // version 1 has only the old signature
    sim::Seq event = 0;       // at which the run failed
    bool is_of_step = false;  // a step of the scenario failed, and no check of Whitewater
    std::string raft;         // empty: ours
    Guest::Terms terms;
    VerdictOptions options;
};

class FailureFolder {
  public:
    explicit FailureFolder(std::string path) : path_(std::move(path)) {}

    const std::string& path() const { return path_; }
    std::string file(const char* name) const;
    // Returns the path and the files with the original run, which no output may replace.
    Words originals() const;
    bool has(const char* name) const;

    // Creates the folder for a run that failed. Returns false if something could not be written.
    bool save(const scenarios::Scenario& scenario, const scenarios::RunResult& result,
              const SimulationOptions& options) const;
    // Shrinks the failure for at most a minute, adds the result, and returns it. Returns nullopt
    // after Ctrl-C. `show` gets a line about the progress.
    std::optional<scenarios::Shrunk> shrink(const scenarios::Scenario& scenario,
                                            const SimulationOptions& options,
                                            std::function<void(const std::string&)> show) const;

    Result<SavedVerdict> read_verdict() const;

  private:
    std::string path_;
};

// Returns whether a failure with this verdict has a shorter form.
bool can_shrink(scenarios::Verdict verdict);

}  // namespace whitewater::tools
