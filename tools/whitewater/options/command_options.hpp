// The options that the commands which run scenarios have in common.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "scenarios/campaign/options/simulation_options.hpp"
#include "scenarios/host/outputs.hpp"
#include "tools/whitewater/summary/digest_output.hpp"
#include "tools/whitewater/support/options.hpp"

namespace whitewater::tools {

struct CommandOptions {
    campaign::SimulationOptions simulation;
    DigestOptions digest;

    // raft_choice.hpp needs these until it has put the Raft into `simulation`.
    std::shared_ptr<const scenarios::Project> project;  // null unless it supplies the Raft
    bool has_opened_raft = false;
    std::string upgrade_from;      // names the old version
    std::string failure_saved_by;  // the version of Whitewater, if the command repeats a failure
};

// The options of `whitewater run`, once its Raft is open.
struct RunCommandOptions {
    campaign::SimulationOptions simulation{};
    DigestOptions digest{};
    std::vector<scenarios::Scenario> scenarios{};
    std::optional<campaign::Seeds> seeds{};  // nullopt: the seeds of the scenario
    std::string trace_file{};
    std::string html_file{};   // the replay page
    std::string out_folder{};  // for the folders of failures; empty: there are none
    bool explain = false;      // explain failures step by step
    bool quiet = false;
};

void add_simulation_options(po::options_description& options);
// Reads them and the options for the summary, and returns all mistakes at once. It doesn't open the
// Raft to test, because that may take a build.
std::vector<Diagnostic> read_simulation_options(const Parsed& parsed, CommandOptions& options);

// Adds --seed and --seeds.
void add_seed_options(po::options_description& options);
// Returns the value of either, or nullopt. Adds an error if it is wrong, or if both are given.
std::optional<campaign::Seeds> seeds_given(const Parsed& parsed, std::vector<Diagnostic>& errors);

// Returns the files of those of these options that the command line has. "output" stands for the
// scenario that `shrink` writes.
std::vector<host::OutputFile> outputs_given(const Parsed& parsed, const Words& options);

// Returns true if the command line names a Raft to test.
bool names_raft(const Parsed& parsed);
// Returns how the command line wants a library to be built.
rafts::BuildRequest build_request_of(const Parsed& parsed);
// Returns an error if the command line has --raft-version or --raft-source. Call it if the Raft is
// no library that Whitewater builds.
Result<void> refuse_options_of_library(const Parsed& parsed);

}  // namespace whitewater::tools
