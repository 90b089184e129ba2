// Reads what a failure's folder remembers: its finding, its options, and its Raft.
#pragma once

#include <filesystem>
#include <string>

#include "scenarios/failure/files.hpp"
#include "tools/whitewater/campaign/simulation_options.hpp"

namespace whitewater::tools {

using scenarios::FailureFolder;
// NOLINTNEXTLINE(misc-unused-alias-decls): callers of file() and has() use it
namespace failure_files = scenarios::failure_files;

// The field "raft_source" of verdict.json.
struct SavedRaft {
    scenarios::RaftSource source;       // empty: the folder doesn't say
    std::string directory;              // in which Whitewater ran
    std::string directory_from_folder;  // the same as a relative path
    Words needs;                        // the files that the source names
};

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
    scenarios::OptionValues defaults;  // of its adapter
    std::string symptom;               // the ID with which the failure began; may be empty

    // Returns true if the finding is the saved one, under any of its names.
    bool is_about(const scenarios::Finding& found) const {
        return id == found.id || id == found.signature || found.was_called(id);
    }
};

Result<SavedVerdict> read_verdict(const FailureFolder& folder);
// Returns that of the folder in which this is one of the scenarios, or else an empty one.
SavedVerdict verdict_beside(const std::filesystem::path& file);

// Returns the directory in which the source is valid now. That is the first of these that has its
// files: the one that has moved with the folder, the old one, or the working directory.
Result<std::string> directory_of(const SavedRaft& raft, const std::string& folder);

// Prints a warning if the scenario was found with another Raft than `raft`, which is a title, or
// empty for ours. Versions may differ.
void warn_of_other_raft(const scenarios::Scenario& scenario, const std::string& raft);

}  // namespace whitewater::tools
