// Applies whitewater.toml to the tests of a program: its options, settings, and kept failures.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "scenarios/testing/raft_under_test.hpp"
#include "scenarios/triage/known_causes.hpp"
#include "scenarios/triage/project/retry.hpp"

namespace whitewater::testing {

// Returns the whitewater.toml that WHITEWATER_PROJECT names, or else the nearest one above the
// working directory, or else above a test's source file. Returns "" if there is none.
std::string file_of_project();
// Notes that source file, and returns true if there is a project.
bool has_project(const std::string& source_file);

class TestProject {
  public:
    // Returns the project of the tests, which is empty if there is no file. The first call for a
    // file and a Raft adds its known IDs and `fail-on` to run_options().
    static TestProject& current();

    // Returns the mistakes in its files as lines. If there are any, the project is empty.
    const std::string& mistakes() const { return mistakes_; }
    const scenarios::OptionValues& options() const { return options_; }
    const std::vector<std::string>& settings() const { return settings_; }
    // Returns a swarm with the project's settings, which draws only those that the Raft under test
    // has. The options in `chosen` win over the project's.
    scenarios::Swarm swarm(const scenarios::OptionValues& chosen) const;

    // Marks the run as ended by a known failure if each of its failures has a known cause.
    // Otherwise, returns the IDs to ignore so that the new failure sets the verdict.
    // As in `whitewater test`, a cause that has become much more frequent in the swarm is new.
    std::set<std::string> excuse(const scenarios::Scenario& scenario, scenarios::RunResult& result);
    // Runs the kept failures that should be fixed. Returns the project's mistakes and the findings
    // of those runs as text, or "" if there are none.
    std::string retry_kept();

  private:
    std::vector<Diagnostic> read(const std::string& file);
    const scenarios::KeptFailure* kept_failure_for(const scenarios::FailedRun& failed);
    const scenarios::RetryResult& retry_result_of(const scenarios::KeptExample& example);

    std::string mistakes_;
    scenarios::OptionValues options_;
    std::vector<std::string> settings_;
    std::vector<scenarios::KeptFailure> kept_;
    std::map<std::string, scenarios::RetryResult> retry_results_;  // by folder
    scenarios::KnownCauses causes_;
};

}  // namespace whitewater::testing
