// Decides whether an adapter has to be built, and runs its builder.
#include "scenarios/rafts/build/builder.hpp"

#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <cctype>
#include <cstdint>
#include <filesystem>
#include <optional>
#include <set>

#include "scenarios/host/files.hpp"
#include "scenarios/host/folders.hpp"
#include "scenarios/host/shell.hpp"
#include "scenarios/rafts/build/build_cache.hpp"
#include "sim/base/hash.hpp"
#include "sim/base/text.hpp"

namespace whitewater::rafts {

namespace fs = std::filesystem;

namespace {

// The next functions hash what a build may read from a checkout. A needless build costs seconds,
// but a missed one tests the wrong code, so each doubt counts as a change.

bool exists_outside(const fs::path& path, const fs::path& top) {
    std::error_code is_missing;
    const fs::path real = fs::canonical(path, is_missing);
    return !is_missing && *real.lexically_relative(top).begin() == "..";
}

// Returns true for a go.mod with `replace example.com/log => ../log`, a Cargo.toml with such a
// `path`, or a source that includes such a file.
bool names_path_outside(const fs::path& file, std::string_view text, const fs::path& top) {
    static const std::set<fs::path> endings{".mod", ".toml", ".rs", ".c", ".h"};
    if (!endings.contains(file.extension())) return false;
    for (const std::string_view word : parts_between(text, " \t\r\n\"'`")) {
        // Slashes alone are a division, or begin a comment.
        const bool is_absolute =
            word.starts_with('/') && word.find_first_not_of('/') != std::string_view::npos;
        if ((is_absolute || has_any(word, {".."})) &&
            exists_outside(file.parent_path() / word, top))
            return true;
    }
    return false;
}

// A crate may inherit its dependencies from a workspace in any folder above it.
bool has_workspace_above(const fs::path& top) {
    if (!fs::exists(top / "Cargo.toml")) return false;
    for (fs::path folder = top; folder != folder.root_path(); folder = folder.parent_path())
        if (fs::exists(folder.parent_path() / "Cargo.toml")) return true;
    return false;
}

// Returns true for what changes between two commands, but is no source. Cargo marks its folder of
// results with CACHEDIR.TAG.
bool is_no_source(const fs::directory_entry& entry) {
    const fs::path& path = entry.path();
    return path.filename() == ".git" || path.filename() == "whitewater-out" ||
           path.extension() == ".scenario" ||
           (entry.is_directory() && fs::exists(path / "CACHEDIR.TAG"));
}

// Adds up the files' hashes, so the order in which the file system lists them doesn't matter.
std::optional<std::uint64_t> hash_of_files(const fs::path& top) {
    constexpr std::uintmax_t most_bytes_to_read = 1 << 20;  // the time stands for the rest
    std::uint64_t sum = 0;
    for (fs::recursive_directory_iterator entry(top), end; entry != end; ++entry) {
        const fs::path& path = entry->path();
        if (is_no_source(*entry)) {
            entry.disable_recursion_pending();
        } else if (entry->is_symlink()) {
            if (exists_outside(path, top)) return std::nullopt;
            sum += hash_text(fs::weakly_canonical(path).native(), hash_text(path.native()));
        } else if (entry->is_regular_file()) {
            const Result<Bytes> start = host::read_file(path, most_bytes_to_read);
            if (!start || names_path_outside(path, as_text(*start), top)) return std::nullopt;
            // A build tool may have missed a change because of the file's time. Then `touch` must
            // lead to another build.
            const auto time = entry->last_write_time().time_since_epoch().count();
            sum += hash_bytes(*start, hash_text(path.native() + std::to_string(time)));
        }
    }
    return sum;
}

// Any variable may be a flag for some compiler, except those that a shell changes by itself.
std::uint64_t hash_of_environment() {
    std::uint64_t sum = 0;
    for (char** variable = environ; *variable != nullptr; ++variable)
        if (!starts_with_any(*variable, {"_=", "PWD=", "OLDPWD=", "SHLVL="}))
            sum += hash_text(*variable);
    return sum;
}

// Returns a hash of the checkout's path, its files, its state in git, and the environment. Returns
// nullopt if a build may read files outside of it, or if it can't be read.
std::optional<std::uint64_t> hash_of_checkout(const fs::path& checkout) {
    try {
        const fs::path top = fs::canonical(checkout);
        const auto files = has_workspace_above(top) ? std::nullopt : hash_of_files(top);
        if (!files) return std::nullopt;
        // A builder names the version after the commit, and after whether git sees changes.
        const std::string state =
            host::git_output(top, "rev-parse HEAD").value_or("") +
            host::git_output(top, "--no-optional-locks status --porcelain .").value_or("");
        return combine(hash_text(state, *files), hash_of_environment());
    } catch (const fs::filesystem_error&) {
        return std::nullopt;
    }
}

std::optional<Diagnostic> mistake_in(const BuildRequest& request) {
    const std::string& version = request.version;
    const auto is_allowed = [](unsigned char c) {
        return std::isalnum(c) != 0 || std::string_view(".-+_/").contains(static_cast<char>(c));
    };
    if (version.starts_with('-') || !std::ranges::all_of(version, is_allowed))
        return about("--raft-version",
                     fmt::format("'{}' is not a version such as v1.6.0", version));
    if (request.checkout.empty()) return std::nullopt;
    if (!version.empty()) return about("--raft-version", "cannot be combined with --raft-source");
    std::error_code ignored;
    if (fs::is_directory(request.checkout, ignored)) return std::nullopt;
    return about("--raft-source", fmt::format("there is no folder {}", request.checkout));
}

fs::path adapter_in(const fs::path& build) {
    std::error_code ignored;
    return build / (fs::exists(build / "adapter.so", ignored) ? "adapter.so" : "adapter");
}

// Returns a hash of all that a build reads, apart from its toolchain. Returns nullopt if only the
// builder can know that: a user's adapter or checkout may take files from anywhere.
std::optional<std::uint64_t> hash_of_sources(const LibraryManifest& manifest,
                                             const BuildRequest& request) {
    if (!manifest.is_shipped() || !request.checkout.empty()) return std::nullopt;
    if (!request.version.empty() && !is_exact_version(request.version)) return std::nullopt;
    if (request.version.ends_with("-SNAPSHOT")) return std::nullopt;  // `mvn install` replaces it
    // libraft's builder lies in its adapter's folder, and combine() of two equal hashes is always
    // the same. So the version is hashed between the two.
    const std::uint64_t adapter =
        hash_text(without_v(request.version), hash_of_tree(manifest.folder));
    return combine(adapter, hash_of_tree(manifest.builder.parent_path()));
}

// Returns a hash of all that a shipped adapter's build of a checkout reads on this machine, or
// nullopt if that is unknown.
std::optional<std::uint64_t> hash_of_inputs(const LibraryManifest& manifest,
                                            const BuildRequest& request,
                                            const std::string& toolchain) {
    if (request.checkout.empty()) return std::nullopt;
    const std::optional<std::uint64_t> ours = hash_of_sources(manifest, {});
    const auto checkout = ours ? hash_of_checkout(request.checkout) : std::nullopt;
    if (!checkout) return std::nullopt;
    // The program's time stands for the rest of its installation, such as whitewater.h.
    std::error_code ignored;
    const auto installed = fs::last_write_time("/proc/self/exe", ignored).time_since_epoch();
    return hash_text(fmt::format("{} {} {} {} {}", *ours, *checkout, installed.count(),
                                 request.has_coverage, toolchain));
}

// Returns build_environment(), and assignments that pass --jobs to CMake, Cargo, and Go. The name
// of a cached build leaves out the latter, because it is valid for any number of jobs.
std::string variables_of_build() {
    std::string assignments;
    // A user who has set the variable keeps it, because --jobs 32 may be right for the runs,
    // although 32 compilers would need too much memory.
    for (const char* variable : {"CMAKE_BUILD_PARALLEL_LEVEL", "CARGO_BUILD_JOBS", "GOMAXPROCS"})
        if (jobs_of_builds != 0)
            assignments += fmt::format("{0}=\"${{{0}:-{1}}}\" ", variable, jobs_of_builds);
    return assignments + build_environment();
}

std::string builder_command(const LibraryManifest& manifest,
                            const std::vector<std::string>& arguments) {
    std::error_code ignored;
    const fs::path program = fs::read_symlink("/proc/self/exe", ignored);
    std::string command = fmt::format("{} WHITEWATER={} {}", variables_of_build(),
                                      shell_word(program), shell_word(manifest.builder));
    for (const std::string& argument : arguments) command += " " + shell_word(argument);
    return command;
}

// Lets the library's builder build the adapter in the folder `out`, for the requested version or
// checkout. Returns the hash of the built file.
Result<std::uint64_t> build_in(const fs::path& out, const LibraryManifest& manifest,
                               const BuildRequest& request, host::Notifier& notifier) {
    // "library" is the builder's subcommand. mistake_in() has ruled out a version with a checkout.
    std::vector<std::string> arguments{"library", out};
    std::string origin = manifest.version;
    if (!request.version.empty()) {
        arguments.insert(arguments.end(), {"--version", request.version});
        origin = request.version;
    } else if (!request.checkout.empty()) {
        arguments.insert(arguments.end(), {"--source", fs::absolute(request.checkout)});
        origin = "from " + request.checkout;
    }
    if (request.has_coverage) arguments.emplace_back("--coverage");
    notifier.note("building {} with {} {}{}", manifest.name, manifest.library, origin,
                  request.has_coverage ? ", for coverage" : "");
    const std::string command = builder_command(manifest, arguments) + " > /dev/null";
    if (const BuildOutcome build = run_build_command(manifest.folder, command, notifier); !build)
        return about("--raft", "cannot build " + manifest.name + build.error());
    const Result<Bytes> file = host::read_file(adapter_in(out));
    if (!file) return file.errors();
    return hash_bytes(*file);
}

}  // namespace

std::string_view without_v(std::string_view version) {
    return version.substr(version.starts_with('v') ? 1 : 0);
}

bool is_exact_version(const std::string& version) {
    const std::string_view numbers =
        without_v(version).substr(0, without_v(version).find_first_of("-+"));
    return std::ranges::count(numbers, '.') == 2 &&
           numbers.find_first_not_of("0123456789.") == std::string_view::npos;
}

std::string build_environment() {
    const fs::path guests = host::installed_folder("guests");
    const fs::path header = (guests / "../../../include").lexically_normal();
    return fmt::format("WHITEWATER_INCLUDE={} WHITEWATER_GUESTS={}", shell_word(header),
                       shell_word(guests));
}

BuildOutcome run_build(const std::string& script, const fs::path& folder,
                       host::Notifier& notifier) {
    // Without pipefail, `make | tee log` would succeed, and leave the previous Raft to be tested.
    const std::string shell = "bash -e -o pipefail -c " + single_quoted(script);
    return run_build_command(folder, fmt::format("(export {}; {})", variables_of_build(), shell),
                             notifier);
}

std::optional<std::string> run_builder(const LibraryManifest& manifest,
                                       const std::vector<std::string>& arguments,
                                       const std::string& variables) {
    return host::command_output_in(manifest.folder,
                                   variables + " " + builder_command(manifest, arguments));
}

// Returns the adapter from the cache, and builds it first if it is missing. An entry is named after
// the toolchain and the sources. For a user's adapter or checkout, it is named after the built file
// instead, and the builder runs unless the cache knows the result of the very same inputs.
Result<BuiltAdapter> build_adapter(const LibraryManifest& manifest, BuildRequest request,
                                   host::Notifier& notifier) {
    if (const std::optional<Diagnostic> mistake = mistake_in(request)) return *mistake;
    // Naming the default version must find the same entry of the cache as naming none.
    if (manifest.is_shipped() && without_v(request.version) == without_v(manifest.version))
        request.version.clear();
    const std::optional<std::uint64_t> sources = hash_of_sources(manifest, request);
    // Ignore a missing toolchain here, because the builder will say what to install.
    const std::string toolchain =
        host::command_output_in(manifest.folder, manifest.version_command + " 2>&1").value_or("");
    const auto entry_for = [&](std::uint64_t hash) {
        return fmt::format("{}-{:016x}{}", manifest.folder.filename().string(),
                           hash_text(toolchain, hash), request.has_coverage ? "-coverage" : "");
    };
    try {
        BuildCache cache(notifier);
        const std::optional<std::uint64_t> inputs = hash_of_inputs(manifest, request, toolchain);
        const auto cached = [&]() -> std::optional<BuiltAdapter> {
            const std::optional<std::uint64_t> hash =
                inputs ? cache.noted_result(*inputs) : sources;
            const std::optional<fs::path> entry =
                hash ? cache.find(entry_for(*hash)) : std::nullopt;
            if (!entry) return std::nullopt;
            return BuiltAdapter{manifest, adapter_in(*entry), *hash};
        };
        // Wait for any process that is building the same adapter, and then look in the cache again.
        if (!cached()) cache.lock(manifest.folder / (request.version + ":" + request.checkout));
        if (const std::optional<BuiltAdapter> adapter = cached()) return *adapter;
        const Result<std::uint64_t> file =
            build_in(cache.begin_entry(), manifest, request, notifier);
        if (!file) return file.errors();
        const std::uint64_t hash = sources.value_or(*file);
        // If the user has saved a file during the build, nobody knows which version it has read.
        if (inputs && inputs == hash_of_inputs(manifest, request, toolchain))
            cache.note_result(*inputs, hash);
        return BuiltAdapter{manifest, adapter_in(cache.end_entry(entry_for(hash))), hash};
    } catch (const std::system_error& error) {
        return about("--raft", fmt::format("cannot keep the build of {} in {}: {}; set "
                                           "XDG_CACHE_HOME to a folder that you may write to",
                                           manifest.name, BuildCache::folder().string(),
                                           error.code().message()));
    }
}

}  // namespace whitewater::rafts
