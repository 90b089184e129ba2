// Decides whether an adapter has to be built, and runs its builder.
#include "tools/whitewater/adapters/build/builder.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cctype>

#include "sim/base/hash.hpp"
#include "tools/whitewater/adapters/build/build_cache.hpp"
#include "tools/whitewater/adapters/build/build_jobs.hpp"
#include "tools/whitewater/adapters/build/checkout_hash.hpp"
#include "tools/whitewater/support/files.hpp"
#include "tools/whitewater/support/folders.hpp"
#include "tools/whitewater/support/output/print.hpp"
#include "tools/whitewater/support/shell.hpp"

namespace whitewater::tools {

namespace fs = std::filesystem;

namespace {

std::optional<Diagnostic> mistake_in(const BuildRequest& request) {
    const std::string& version = request.version;
    const auto is_allowed = [](unsigned char c) {
        return std::isalnum(c) != 0 ||
               std::string_view(".-+_/").find(static_cast<char>(c)) != std::string_view::npos;
    };
    if (version.starts_with('-') || !std::all_of(version.begin(), version.end(), is_allowed))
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

std::string builder_command(const LibraryManifest& manifest,
                            const std::vector<std::string>& arguments) {
    std::error_code ignored;
    const fs::path program = fs::read_symlink("/proc/self/exe", ignored);
    const std::string variables = limit_of_builds() + build_environment();
    std::string command = fmt::format("{} WHITEWATER={} {}", variables, shell_word(program),
                                      shell_word(manifest.builder));
    for (const std::string& argument : arguments) command += " " + shell_word(argument);
    return command;
}

// Lets the library's builder build the adapter in the folder `out`, for the requested version or
// checkout. Returns the hash of the built file.
Result<std::uint64_t> build_in(const fs::path& out, const LibraryManifest& manifest,
                               const BuildRequest& request) {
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
    print_err("building {} with {} {}{}\n", manifest.name, manifest.library, origin,
              request.has_coverage ? ", for coverage" : "");
    const std::string command = builder_command(manifest, arguments) + " > /dev/null";
    if (const BuildOutcome build = run_build_command(manifest.folder, command); !build)
        return about("--raft", "cannot build " + manifest.name + build.places_text());
    const Result<Bytes> file = read_file(adapter_in(out));
    if (!file) return file.errors();
    return hash_bytes(file.value());
}

}  // namespace

std::string_view without_v(std::string_view version) {
    return version.substr(version.starts_with('v') ? 1 : 0);
}

bool is_exact_version(const std::string& version) {
    const std::string_view numbers =
        without_v(version).substr(0, without_v(version).find_first_of("-+"));
    return std::count(numbers.begin(), numbers.end(), '.') == 2 &&
           numbers.find_first_not_of("0123456789.") == std::string_view::npos;
}

std::string build_environment() {
    const fs::path guests = installed_folder("guests");
    const fs::path header = (guests / "../../../include").lexically_normal();
    return fmt::format("WHITEWATER_INCLUDE={} WHITEWATER_GUESTS={}", shell_word(header),
                       shell_word(guests));
}

BuildOutcome run_build(const std::string& script, const fs::path& folder) {
    const std::string variables = limit_of_builds() + build_environment();
    // Without pipefail, `make | tee log` would succeed, and leave the previous Raft to be tested.
    return run_build_command(folder, fmt::format("(export {}; bash -e -o pipefail -c {})",
                                                 variables, scenarios::single_quoted(script)));
}

std::optional<std::string> run_builder(const LibraryManifest& manifest,
                                       const std::vector<std::string>& arguments,
                                       const std::string& variables) {
    return command_output_in(manifest.folder,
                             variables + " " + builder_command(manifest, arguments));
}

// Returns the adapter from the cache, and builds it first if it is missing. An entry is named after
// the toolchain and the sources. For a user's adapter or checkout, it is named after the built file
// instead, and the builder runs unless the cache knows the result of the very same inputs.
Result<BuiltAdapter> build_adapter(const LibraryManifest& manifest, BuildRequest request) {
    if (const std::optional<Diagnostic> mistake = mistake_in(request)) return *mistake;
    // Naming the default version must find the same entry of the cache as naming none.
    if (manifest.is_shipped() && without_v(request.version) == without_v(manifest.version))
        request.version.clear();
    const std::optional<std::uint64_t> sources = hash_of_sources(manifest, request);
    // Ignore a missing toolchain here, because the builder will say what to install.
    const std::string toolchain =
        command_output_in(manifest.folder, manifest.version_command + " 2>&1").value_or("");
    const auto entry_for = [&](std::uint64_t hash) {
        return fmt::format("{}-{:016x}{}", manifest.folder.filename().string(),
                           hash_text(toolchain, hash), request.has_coverage ? "-coverage" : "");
    };
    try {
        BuildCache cache;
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
        const Result<std::uint64_t> file = build_in(cache.begin_entry(), manifest, request);
        if (!file) return file.errors();
        const std::uint64_t hash = sources.value_or(file.value());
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

}  // namespace whitewater::tools
