// The signatures that findings had before they had IDs. This file only keeps old values of
// `--known` and of the field `signature` working. Its texts are frozen, and a new check needs none.
#pragma once

#include <string>
#include <string_view>

#include "raft/observation.hpp"

namespace whitewater::raft {

// Returns the old signature of the finding with this ID, or the ID if it had none. A few contain
// the role of the main server.
std::string old_signature(std::string_view id, Role role = Role::follower);

}  // namespace whitewater::raft
