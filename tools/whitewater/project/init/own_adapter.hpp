// Makes a shipped adapter the project's own, for `init --own-adapter`.
#pragma once

#include "sim/base/result.hpp"
#include "tools/whitewater/project/init/new_project.hpp"

namespace whitewater::tools::init {

// Returns a copy of the adapter that ./whitewater.toml names, and that file with only its value of
// `raft` changed. Without that file, it starts from what a plain `init` would write. It writes
// nothing.
Result<NewProject> plan_own_adapter();

}  // namespace whitewater::tools::init
