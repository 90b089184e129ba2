// The Raft libraries that --raft can name, as the file library.json of their adapter describes
// them.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "scenarios/host/text_lines.hpp"
#include "sim/base/result.hpp"

namespace whitewater::rafts {

// The contents of an adapter's library.json. tools/guests/library.md describes the fields, and what
// a builder must do.
struct LibraryManifest {
    std::string name;               // as for --raft: "@etcd", or the path of a folder
    std::filesystem::path folder;   // of the adapter
    std::filesystem::path builder;  // the program that builds the adapter
    std::string library{};          // its package, such as "go.etcd.io/raft/v3"
    std::string version{};          // built unless --raft-version names another
    std::string version_command{};  // a command that prints what else a build depends on
    // Patterns of the library's files that the adapter replaces.
    std::vector<std::string> replaced{};
    std::vector<std::string> checkout{};  // files by which `init` recognizes a checkout or a fork
    std::string preparation{};  // a shell command that makes a fresh checkout ready for the builder
    std::vector<std::string> tried{};  // the oldest and the newest version that are known to work
    // Patterns of a checkout's files that no run executes, whatever the adapter's options are.
    std::vector<std::string> unused{};

    bool is_shipped() const { return name.starts_with('@'); }
};

// Returns the versions with which the adapter was tried, such as "v1.3.0 to v1.7.3".
std::string tried_versions(const LibraryManifest& manifest);

// Returns true if the adapter names a range, and this version isn't in it. A name such as "main" is
// in no range.
bool is_untried(const LibraryManifest& manifest, const std::string& version);

// Returns true if the value of --raft is a name or a folder, and no shared object.
bool names_library(const std::string& raft);

Result<LibraryManifest> manifest_of(const std::string& raft);

// Returns the field `name` of ./library.json: one string, or each string of a list. The result is
// empty if the field is missing.
Result<std::vector<std::string>> field_of_manifest(const std::string& name);

// Returns the sorted names of the adapters that are installed with the program, such as "@etcd".
Result<std::vector<std::string>> shipped_libraries();

}  // namespace whitewater::rafts
