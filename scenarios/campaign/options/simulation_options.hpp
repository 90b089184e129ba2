// The options of a campaign: how to run its scenarios, and the Raft to test.
#pragma once

#include <functional>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "scenarios/campaign/options/seeds.hpp"
#include "scenarios/language/scenario.hpp"
#include "scenarios/rafts/guest.hpp"
#include "scenarios/report/saved/saved_options.hpp"
#include "scenarios/run/run.hpp"
#include "scenarios/triage/project/project.hpp"
#include "scenarios/workers/pool.hpp"

namespace whitewater::campaign {

struct SimulationOptions {
    // These can change a run or its verdict, so results are saved with them.
    scenarios::SavedOptions saved;
    std::set<std::string> undeclared;  // the IDs in `saved` that only with_known_ids() has added

    // The Raft, and what it leaves untested.
    std::shared_ptr<rafts::Guest> guest;         // null: ours
    std::shared_ptr<rafts::Guest> base;          // the version to compare `guest` with; may be null
    rafts::Guest::Terms terms;                   // --beyond-needs and --saves-first
    std::vector<scenarios::Exemption> left_out;  // the scenarios that it can't run
    std::vector<std::string> upgrade_notes;      // on changes that the upgrade doesn't test

    // How the runs are executed.
    unsigned jobs = 1;                     // the number of runs at the same time
    bool twice = false;                    // run each seed twice and compare the runs
    std::function<bool()> is_interrupted;  // called a few times per second
    // Null unless the guest is a program.
    std::shared_ptr<workers::PersistentWorkers> persistent_workers;

    // How plans and printed commands name the Raft.
    std::string raft_option;       // the options that select it, each after a space
    bool ignores_project = false;  // there is a project, but the runs lack its options
    // Continues the Raft's name in a plan, because the hash of a command misses what it imports.
    std::string sources_of_program;

    scenarios::RaftUnderTest raft() const {
        return guest ? guest->under_test() : scenarios::RaftUnderTest();
    }
    // Returns where the command line finds the Raft. That is empty for ours.
    scenarios::RaftSource source() const {
        return guest ? guest->source() : scenarios::RaftSource();
    }
};

// Returns the options with further known IDs, so that a run shows the failure behind them. It notes
// those that the user hasn't declared.
SimulationOptions with_known_ids(SimulationOptions options, const std::set<std::string>& ids);

// Returns the settings that override a line of a scenario's setup. Those are all except
// `inert=FAULT`, which turns off a kind of fault.
Words setup_overrides(const scenarios::SavedOptions& options);
// Returns the options without those settings.
scenarios::SavedOptions without_setup_overrides(scenarios::SavedOptions options);
// Returns an error if one of these settings turns off a fault that doesn't exist.
Result<void> check_inert_faults(const Words& settings);

// Checks that the Raft has the options which the scenarios set, and moves the scenarios that it
// can't run to `options.left_out`. `saved_by` is the version of Whitewater that has saved the
// failure which they repeat, if any.
Result<void> fit_to_raft(SimulationOptions& options, std::vector<scenarios::Scenario>& scenarios,
                         const std::string& saved_by, host::Notifier& notifier);

// Returns the project of the working directory, or an error that suggests `whitewater init`.
Result<scenarios::Project> project_here();
// Returns true if `used` is the Raft that the project names. Relative paths in `used` start in the
// working directory.
bool is_raft_of(const scenarios::Project& project, const scenarios::RaftSource& used);

// Returns the error for a file that was recorded with the Raft `raft`, but doesn't say where that
// is. It asks the user to name it.
Diagnostic unnamed_raft_error(const std::string& file, const std::string& raft);

// Returns the options that the simulator needs for each run.
scenarios::RunOptions run_options(const SimulationOptions& options);

}  // namespace whitewater::campaign
