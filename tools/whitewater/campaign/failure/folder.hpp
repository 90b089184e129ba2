// The folder that a failure leaves, with everything that is needed to understand and repeat it.
#pragma once

#include <functional>
#include <optional>
#include <string>

#include "scenarios/failure/files.hpp"
#include "scenarios/shrink/shrinker.hpp"
#include "tools/whitewater/campaign/failure/saved_raft.hpp"
#include "tools/whitewater/campaign/simulation_options.hpp"

namespace whitewater::tools {

// NOLINTNEXTLINE(misc-unused-alias-decls): callers of file() and has() use it
namespace failure_files = scenarios::failure_files;

// The part of verdict.json that a replay needs.
struct SavedVerdict {
    std::string id;           // version 1 has only the old signature
    sim::Seq event = 0;       // at which the run failed
    bool is_of_step = false;  // a step of the scenario failed, and no check of Whitewater
    std::string raft;         // empty: ours
    SavedRaft source;
    std::string test_command;  // if a test program found it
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
    // if that fails, and after Ctrl-C. `show` gets a line about the progress.
    std::optional<scenarios::Shrunk> shrink(const scenarios::Scenario& scenario,
                                            const SimulationOptions& options,
                                            std::function<void(const std::string&)> show) const;
    // Replaces the shrunk run, and the files that tell of it. Returns false if that fails.
    bool add(const scenarios::Shrunk& shrunk, const SimulationOptions& options) const;
    // Does the same for a broken rule, but first searches its futures for half a minute. `found` is
    // the failure before it was shrunk. After Ctrl-C, it changes nothing.
    bool add_with_harm(const scenarios::Scenario& found, const scenarios::Shrunk& shrunk,
                       const SimulationOptions& options,
                       const std::function<void(const std::string&)>& show) const;
    // Returns the sentence about that; empty if there was no such search.
    std::string harm_note() const;

    Result<SavedVerdict> read_verdict() const;

  private:
    std::string path_;
};

// Returns the folder in `directory`/failures for the failures with this ID.
FailureFolder failure_in(const std::string& directory, const std::string& id);

// Returns whether a failure with this verdict has a shorter form.
bool can_shrink(scenarios::Verdict verdict);

}  // namespace whitewater::tools
