// The base of a change: the version of the Raft with which it is compared.
#pragma once

#include <memory>
#include <string>

#include "scenarios/failure/project/project.hpp"
#include "tools/whitewater/adapters/guest/guest.hpp"

namespace whitewater::tools {

// `--base none` turns off the comparison, even if whitewater.toml names a base.
inline constexpr std::string_view no_base = "none";

struct Base {
    std::shared_ptr<Guest> guest;
    std::string title;  // "origin/main (1a2b3c4)"
};

// Returns a project that names this Raft and has no `build`, as if ./whitewater.toml said only
// that.
scenarios::Project project_for_raft(const scenarios::RaftSource& raft);

// Opens the Raft that the project names, without running the project's `build`.
Result<std::shared_ptr<Guest>> open_raft_of(const scenarios::Project& project, Guest::Terms terms);

// Opens the base, the version to compare the project's Raft with, and builds it unless the cache
// has it. `name` is a git revision, a folder, a shared object, or a released version, in this order
// of preference.
// REQUIRES: the project's own Raft is open.
Result<Base> open_base(const std::string& name, const scenarios::Project& project,
                       Guest::Terms terms);

}  // namespace whitewater::tools
