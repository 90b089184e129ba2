// The Raft that a failure was found with: finds it again, or says that it is missing.
#pragma once

#include <string>

#include "scenarios/failure/saved_options.hpp"
#include "scenarios/language/scenario.hpp"
#include "sim/base/result.hpp"
#include "tools/whitewater/support/words.hpp"

namespace whitewater::tools {

// The field "raft_source" of verdict.json.
struct SavedRaft {
    scenarios::RaftSource source;       // empty: the folder doesn't say
    std::string directory;              // in which Whitewater ran
    std::string directory_from_folder;  // the same as a relative path
    Words needs;                        // the files that the source names
};

// Returns the directory in which the source is valid now. That is the first of these that has its
// files: the one that has moved with the folder, the old one, or the working directory.
Result<std::string> directory_of(const SavedRaft& raft, const std::string& folder);

// Prints a warning if the scenario was found with another Raft than `raft`, which is a title, or
// empty for ours. Versions may differ.
void warn_of_other_raft(const scenarios::Scenario& scenario, const std::string& raft);

}  // namespace whitewater::tools
