// Gives a command the Raft and the options that the project's file names.
#pragma once

#include <vector>

#include "tools/whitewater/campaign/simulation_options.hpp"

namespace whitewater::tools {

// Reads the options of a simulation from the file, and then from the command line, which wins.
std::vector<Diagnostic> read_options_over_project(const scenarios::Project& project, Parsed parsed,
                                                  SimulationOptions& options);

// Returns true unless the command line names another Raft, version, or checkout than the file.
bool uses_raft_of_project(const Parsed& parsed);

// Builds and opens the file's Raft, or opens the one that the command line names.
std::vector<Diagnostic> open_raft_of(const scenarios::Project& project, Parsed parsed,
                                     SimulationOptions& options);

void add_project_option(boost::program_options::options_description& options);

// Adds --no-project, for the commands that use the project by default.
void add_no_project_option(boost::program_options::options_description& options);
// Adds --project if there is a project, and the command line lacks --no-project.
void prefer_project(Parsed& parsed);

// Works like read_simulation_options(). With --project, it also reads the options of
// whitewater.toml, and builds and opens its Raft. If the command line names no scenario, the
// project's `set` applies, too, because that is meant for random scenarios.
std::vector<Diagnostic> read_options_and_project(const Parsed& parsed, SimulationOptions& options);

}  // namespace whitewater::tools
