// What a project's files tell `init`: its packages in Go, and the Raft library that it uses.
#pragma once

#include <filesystem>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "sim/base/result.hpp"

namespace whitewater::tools::init {

// Returns the files and folders in the first levels below ".", without vendored or built ones.
std::vector<std::filesystem::path> paths_in_project();

// Returns about the first MiB of a regular file, or an empty string if it can't be read.
std::string source_text(const std::filesystem::path& file);

// Returns the module that go.mod declares, or an empty string.
std::string go_module();

// Returns the error for a skeleton that needs a module, in a folder without one.
Diagnostic missing_go_module();

// A package of the module, guessed from its text without running Go.
struct GoPackage {
    std::string folder;
    std::string name;
    std::string fsm;  // a type that applies the log entries of hashicorp/raft, or ""
    std::set<std::string> imports;
    bool is_program = false;
    bool implements_raft = false;
    bool raft_has_goroutines = false;  // only the files that implement the Raft count
    bool has_step_method = false;
};

using GoPackages = std::map<std::string, GoPackage>;  // by import path

// Returns the module's packages, without their tests and without nested modules.
GoPackages read_go_packages();

// Returns true if a package implements a Raft that works only while it is called.
bool has_stepping_raft(const GoPackages& packages);

// Returns the folder of the program that is most likely the server, or an empty string. Unless
// `library` is empty, the program must import that package, directly or through the module's own.
std::string folder_of_server(const GoPackages& packages, const std::string& library);

// The Raft library on which an application is built.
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
