// Plans changes of members for adapters that ask for it, and replaces a leader that is no longer a
// voter.
#pragma once

#include <vector>

#include "raft/guest/bookkeeping/context.hpp"

namespace whitewater::raft::guest {

// Returns the members in the server's latest status.
Configuration reported_members(const Context& context);

// Returns the changes with which the server should begin in order to reach `target`: all of them
// for joint consensus, or else one. Returns none if there is nothing to do now.
std::vector<ww_change> next_changes(const Context& context, const Configuration& target,
                                    ChangeMembers::Method method);

// Returns the voter to whom a leader that is no longer a voter should hand over, or `nobody` if the
// server is no such leader. `last_tried` is the previous result.
NodeId successor_of_removed_leader(const Context& context, NodeId last_tried);

}  // namespace whitewater::raft::guest
