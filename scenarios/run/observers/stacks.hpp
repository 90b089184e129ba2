// The places where the threads of another Raft wait. They explain why something didn't happen.
#pragma once

#include <string>
#include <string_view>

#include "kv/cluster/cluster.hpp"
#include "scenarios/verdict/verdict.hpp"

namespace whitewater::scenarios {

// Returns the stacks of all running servers, each line prefixed with the server's name.
std::string stacks_of(const kv::Cluster& cluster);

// Returns the part of a report that shows `stacks`; empty unless they can explain the finding.
std::string stack_lines(const Finding& finding, std::string_view stacks);

}  // namespace whitewater::scenarios
