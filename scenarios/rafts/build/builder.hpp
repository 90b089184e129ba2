// Builds the adapter of a library with its language's own tools, and keeps it in the user's cache.
#pragma once

#include <filesystem>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/host/notifier.hpp"
#include "scenarios/rafts/build/build_process.hpp"
#include "scenarios/rafts/build/manifest.hpp"

namespace whitewater::rafts {

struct BuildRequest {
    std::string version{};   // of the library; empty: the one in library.json
    std::string checkout{};  // a folder with the library's sources, to use instead of a version
    bool has_coverage = false;
};

struct BuiltAdapter {
    LibraryManifest manifest;
    std::filesystem::path file;  // a program, or a shared object if it ends in .so
    // A hash that identifies the adapter's code. For an adapter that we ship, it is the same on
    // each machine.
    std::uint64_t hash = 0;
};

// Returns the adapter from the cache, and builds it first if it is missing. The notifier learns
// of a build, and gets its output.
Result<BuiltAdapter> build_adapter(const LibraryManifest& manifest, BuildRequest request,
                                   host::Notifier& notifier);

// Returns "1.6.0" for "v1.6.0", which is the same version.
std::string_view without_v(std::string_view version);
// Returns false for a version whose meaning may change, such as "latest", "main", or "v1.7".
bool is_exact_version(const std::string& version);

// Returns assignments for a shell, which tell a build where whitewater.h and the kits are.
std::string build_environment();

// Runs the `build` script of whitewater.toml in the folder.
BuildOutcome run_build(const std::string& script, const std::filesystem::path& folder,
                       host::Notifier& notifier);

// Runs the builder in the adapter's folder. Returns its standard output, or nullopt if it fails.
// `variables` has assignments for a shell.
std::optional<std::string> run_builder(const LibraryManifest& manifest,
                                       const std::vector<std::string>& arguments,
                                       const std::string& variables);

// The value of --jobs. 0: it wasn't given, so each tool chooses for itself.
inline unsigned jobs_of_builds = 0;

}  // namespace whitewater::rafts
