// The files and the advice for an application, whose authors test their server and not a Raft.
#pragma once

#include "tools/whitewater/project/init/languages.hpp"
#include "tools/whitewater/project/init/sources.hpp"

namespace whitewater::tools::init {

// Returns the skeleton of an adapter for a whole server, which may have any Raft.
NewProject project_for_go_server(const GoPackages& packages);

// Returns the package fsmtest, and the skeleton of a test beside the first FSM of hashicorp/raft.
NewProject project_for_go_fsm(const GoPackages& packages);

// Returns a project that starts from the library's adapter, because only Go runs whole servers.
NewProject project_for_state_machine(const RaftDependency& library);

}  // namespace whitewater::tools::init
