// The options of every command that runs scenarios: how to run them, and the Raft to test.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "scenarios/campaign/options/seeds.hpp"
#include "scenarios/host/text_lines.hpp"
#include "scenarios/language/scenario.hpp"
#include "scenarios/rafts/guest.hpp"
#include "scenarios/report/saved/saved_options.hpp"
#include "scenarios/run/run.hpp"
#include "scenarios/triage/project/project.hpp"
#include "scenarios/workers/pool.hpp"
#include "tools/whitewater/summary/digest_output.hpp"
#include "tools/whitewater/support/options.hpp"

namespace whitewater::campaign {

// The options that can change a run or its verdict, apart from the Raft. Results are saved with
// them.
struct VerdictOptions : scenarios::SavedOptions {
    std::vector<std::string> setup;  // the values of --set, except `inert=FAULT`
    std::set<scenarios::FaultKind> inert;

    // Adds values of --set. Returns an error if one of them names an unknown fault.
    std::optional<Diagnostic> add_settings(const std::vector<std::string>& more);
    friend bool operator==(const VerdictOptions&, const VerdictOptions&) = default;
};

using scenarios::raft_option_in;

struct SimulationOptions : VerdictOptions, tools::DigestOptions {
    std::shared_ptr<rafts::Guest> guest;  // the Raft to test; null: ours
    std::shared_ptr<rafts::Guest> base;   // the version to compare `guest` with; may be null
    std::shared_ptr<workers::PersistentWorkers>
        persistent_workers;                      // null unless the guest is a program
    rafts::Guest::Terms terms;                   // --beyond-needs and --saves-first
    unsigned jobs = 1;                           // the number of runs at the same time
    std::function<bool()> is_interrupted;        // called a few times per second
    bool twice = false;                          // run each seed twice and compare the runs
    std::vector<scenarios::Exemption> left_out;  // the scenarios that the Raft can't run
    std::string upgrade_from;                    // names the old version, which choose_raft() opens
    std::vector<std::string> upgrade_notes;      // on changes that the upgrade doesn't test
    std::string failure_saved_by;  // the version of Whitewater, if the command repeats a failure
    std::set<std::string> undeclared;  // the IDs in `known` that only with_known_ids() has added

    // raft_choice.hpp fills these in.
    std::shared_ptr<const scenarios::Project> project;  // null unless it supplies the Raft
    bool has_opened_raft = false;
    // The options with which any printed command selects this Raft, each after a space.
    std::string raft_option;
    // Continues raft() in a plan, because the hash of a command misses what it imports.
    std::string sources_of_program;

    // Returns the title and hash of the Raft to test; empty for ours.
    std::string raft() const { return guest == nullptr ? "" : guest->title_and_hash(); }
};

// Returns the options with further known IDs, so that a run shows the failure behind them. It notes
// those that the user hasn't declared.
SimulationOptions with_known_ids(SimulationOptions options, const std::set<std::string>& ids);

void add_simulation_options(boost::program_options::options_description& options);

// Returns the values of --known.
std::set<std::string> known_option_values(const tools::Parsed& parsed);
// Reads the command line into `options`, except for the Raft to test. Returns the mistakes.
std::vector<Diagnostic> read_simulation_options(const tools::Parsed& parsed,
                                                SimulationOptions& options);

// Returns true if the command line names a Raft to test.
bool names_raft(const tools::Parsed& parsed);

// Returns how the command line wants a library to be built.
rafts::BuildRequest build_request_of(const tools::Parsed& parsed);
// Returns an error if the command line has --raft-version or --raft-source. Call it if
// the Raft is no library that Whitewater builds.
std::optional<Diagnostic> option_without_library(const tools::Parsed& parsed);

// Checks the Raft's options, and leaves out the scenarios that it can't run. Returns the exit code
// if that fails.
std::optional<int> fit_to_raft(SimulationOptions& options,
                               std::vector<scenarios::Scenario>& scenarios);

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

// The options of `whitewater run`.
struct RunCommandOptions : SimulationOptions {
    std::vector<scenarios::Scenario> scenarios;
    std::optional<Seeds> seeds;  // nullopt: the seeds of the scenario
    std::string trace_file;
    std::string html_file;   // the replay page
    std::string out_folder;  // for the folders of failures; empty: there are none
    bool explain = false;    // explain failures step by step
    bool quiet = false;
};

}  // namespace whitewater::campaign
