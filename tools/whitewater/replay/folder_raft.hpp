// Chooses the Raft that repeats a saved failure.
//
// A folder may come from a stranger, and what it names as its Raft is code. So it runs only if it
// is a bundled release or the project's Raft, or if the command line names it, too.
#pragma once

#include "tools/whitewater/replay/to_shrink.hpp"

namespace whitewater::tools {

// Opens the Raft for the failure, with the old version that it upgrades from, if any.
Result<void> open_raft_for(const FailureFile& file, const Parsed& parsed, CommandOptions& options);

// Returns true if the folder names the project's Raft, here or in another clone.
bool names_raft_of(const scenarios::Project& project, const FailureFile& file);

// Opens the Raft that the folder names, with the version or checkout of `request`, if any. If that
// Raft may not run, the error has the options that name it.
Result<std::shared_ptr<rafts::Guest>> open_saved_raft(const FailureFile& file,
                                                      const rafts::BuildRequest& request,
                                                      rafts::Guest::Terms terms);

}  // namespace whitewater::tools
