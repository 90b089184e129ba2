// The Raft library on which an application is built.
#pragma once

#include <optional>
#include <string>

#include "tools/whitewater/project/init/go_packages.hpp"

namespace whitewater::tools::init {

struct RaftDependency {
    std::string name;     // in Go, the import path
    std::string adapter;  // the shipped one, such as "@etcd"
};

// Returns the library that a Go module imports, or nullopt if there is none. A module with a Raft
// of its own has none, because it may import another one only to compare the two.
std::optional<RaftDependency> raft_imported_by(const GoPackages& packages);

// Returns the library that the project uses in a language other than Go, or nullopt.
std::optional<RaftDependency> raft_used_in(const std::string& language);

}  // namespace whitewater::tools::init
