// Builds the adapter of a library with its language's own tools, and keeps it in the user's cache.
#pragma once

#include <filesystem>
#include <optional>
#include <string>

#include "tools/whitewater/adapters/libraries/manifest.hpp"

namespace whitewater::tools {

struct BuildRequest {
    std::string version{};   // empty: the pinned one
    std::string checkout{};  // a folder that takes the place of a version
    bool has_coverage = false;
};

struct BuiltAdapter {
    Manifest manifest;
    std::filesystem::path file;  // a program, or a shared object if it ends in .so
    // Identifies the code. For an adapter that we ship, it is the same on each machine.
    std::uint64_t hash = 0;
};

// Returns the adapter, and builds it first unless the cache has it. Says so on standard error,
// where the builder also explains a failure.
Result<BuiltAdapter> build_adapter(const Manifest& manifest, BuildRequest request);

// Returns false for a version whose meaning may change, such as "latest", "main", or "v1.7".
bool is_exact_version(const std::string& version);

// Returns assignments for a shell, which tell a build where whitewater.h and the kits are.
std::string variables_of_builds();

// Runs the `build` of a project in the folder, and returns false if it fails.
bool run_build(const std::string& script, const std::filesystem::path& folder);

// Runs the builder in the adapter's folder. Returns its standard output, or nullopt if it fails.
std::optional<std::string> run_builder(const Manifest& manifest, const Words& arguments);

}  // namespace whitewater::tools
