// Decides which Raft a command tests, and builds and opens it. The first line that applies wins:
//
//     --raft or --raft-command           that Raft
//     --no-project, or a planted bug     that of the failure's folder, or else our own
//     inside a project                   the project's Raft, after its build
//     outside                            that of the failure's folder, or else our own
#pragma once

#include <vector>

#include "tools/whitewater/options/command_options.hpp"

namespace whitewater::tools {

// Adds --project and --no-project.
void add_project_options(po::options_description& options);
// Lets whitewater.toml supply options even if the command line names the Raft, as it does for
// `test`. Otherwise, a seed that `test` has printed would draw another scenario.
void prefer_project(Parsed& parsed);

// Works like read_simulation_options(). If the command tests the project's Raft, this also sets
// `options.project`, and reads the options of whitewater.toml, unless a saved run brings its own.
std::vector<Diagnostic> read_options_and_project(const Parsed& parsed, CommandOptions& options);
// Reads the options of a simulation from the file, and then from the command line, which wins.
std::vector<Diagnostic> read_options_over_project(const scenarios::Project& project, Parsed parsed,
                                                  CommandOptions& options);

// Returns true unless the command line names another Raft, version, or checkout than the file.
bool uses_raft_of_project(const Parsed& parsed);

// Builds and opens the file's Raft, or opens the one that the command line names.
Result<void> open_raft_of(const scenarios::Project& project, Parsed parsed,
                          CommandOptions& options);
// Builds and opens the Raft to test, unless the options have it.
Result<void> open_chosen_raft(const Parsed& parsed, CommandOptions& options);
// Puts the version that `options.upgrade_from` names beside that Raft, unless it has one already. A
// git revision is built as the project in `directory` says.
Result<void> add_old_version(CommandOptions& options, const std::string& directory = ".");
// Does both, and leaves out the scenarios that the Raft can't run.
Result<void> choose_raft(const Parsed& parsed, CommandOptions& options,
                         std::vector<scenarios::Scenario>& scenarios);

// Notes in `options` how a printed command selects the Raft that they have.
void note_chosen_raft(const Parsed& parsed, CommandOptions& options);

// Returns a text that changes with any file that git tracks in the folder, or "" without git.
std::string hash_of_tracked_files(const std::filesystem::path& folder);
// Notes that text for a search of the project's Raft, so that it can't resume with other sources.
void note_sources(const Parsed& parsed, CommandOptions& options);

// Returns true if the Raft is a release of a bundled library. Anybody's folder may name one.
bool is_bundled_release(const scenarios::RaftSource& raft);
// Returns true if the bytes are a trace, and no scenario.
bool is_trace(const Bytes& bytes);

}  // namespace whitewater::tools
