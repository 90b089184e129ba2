// Describes a failure as a known bug, for `keep --known`.
#pragma once

#include "scenarios/triage/project/kept_failure.hpp"
#include "tools/whitewater/project/keep/keep.hpp"
#include "tools/whitewater/project/keep/portable_files.hpp"

namespace whitewater::tools {

// Returns the file that describes the bug. Only a shrunk run shows which features a bug needs, so
// an unshrunk failure is first shrunk with the project's Raft, and that scenario is returned, too.
// Warns if that fails, or takes too long. Returns no file for a failed step, which has no cause.
PortableFiles files_of_known_bug(const scenarios::KeptExample& example, const KeepRequest& request);

}  // namespace whitewater::tools
