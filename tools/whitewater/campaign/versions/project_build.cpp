// Locks the project, builds it, confirms that the build writes the adapter, and copies that.
#include "tools/whitewater/campaign/versions/project_build.hpp"

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/file.h>
#include <unistd.h>

#include <filesystem>
#include <map>
#include <vector>

#include "sim/base/hash.hpp"
#include "sim/base/text.hpp"
#include "tools/whitewater/adapters/guest.hpp"
#include "tools/whitewater/campaign/versions/altered_files.hpp"
#include "tools/whitewater/campaign/versions/project_copy.hpp"
#include "tools/whitewater/support/files.hpp"
#include "tools/whitewater/support/folders.hpp"
#include "tools/whitewater/support/output/print.hpp"

namespace whitewater::tools {

namespace fs = std::filesystem;
using scenarios::Project;

namespace {

int holders_of_lock = 0;

constexpr std::string_view start_of_elf = "\177ELF";
constexpr std::string_view start_of_jar = "PK\3\4";

// Returns the shared object that the project names, or the compiled files of the project that its
// command names.
std::vector<fs::path> adapter_files_of(const Project& project) {
    if (const std::string file = raft_of(project).file; !file.empty())
        return names_library(file) ? std::vector<fs::path>() : std::vector<fs::path>{file};
    const fs::path top = fs::canonical(project.path_of("."));
    std::vector<fs::path> files;
    for (const fs::path& file : files_named_by(project.command.text, project.path_of("."))) {
        const Result<Bytes> start = read_file(file, start_of_elf.size());
        if (start && starts_with_any(as_text(start.value()), {start_of_elf, start_of_jar}) &&
            is_within(fs::canonical(file), top) && !is_in_folder_of_tools(fs::canonical(file), top))
            files.push_back(file);
    }
    return files;
}

std::uint64_t hash_of_name_and_time(const fs::path& file) {
    std::error_code is_missing;
    const auto time = fs::last_write_time(file, is_missing).time_since_epoch().count();
    return hash_text(fmt::format("{} {}", fs::absolute(file).string(), time));
}

// Returns a hash that changes with each file that may decide what the build writes.
std::uint64_t hash_of_recipe(const Project& project) {
    std::uint64_t hash = hash_text(project.build.text);
    for (const auto& [name, file] : files_of({project.path_of(".")}))
        if (!has_any(name.native(), {"whitewater-out/", ".scenario", ".trace", ".html", ".md"}))
            hash += hash_of_name_and_time(file);
    return hash;
}

std::optional<Diagnostic> run_build_of(const Project& project) {
    const BuildOutcome build = run_build(project.build.text, project.path_of("."));
    if (build) return std::nullopt;
    return project.build.mistake("this command failed" + build.places_text());
}

// A build that leaves the adapter alone may have found it up to date, or may write another file by
// now. Only building without the adapter tells those apart.
std::optional<Diagnostic> confirm_build_of(const fs::path& file, const Project& project) {
    const fs::path aside = file.string() + ".whitewater-old";
    std::error_code problem;
    fs::rename(file, aside, problem);
    if (problem)
        return about(file, "cannot tell whether `build` writes this: " + problem.message());
    std::optional<Diagnostic> error = run_build_of(project);
    if (fs::exists(file)) {
        fs::remove(aside, problem);
        return error;
    }
    fs::rename(aside, file, problem);
    return error.value_or(
        (project.raft ? project.raft : project.command)
            .mistake(fmt::format("`build` doesn't write {}, so that may be out of date; name the "
                                 "file that it writes",
                                 file.string())));
}

// Leaves an adapter in its place if it finds libraries beside itself, or if the cache is read-only.
void use_own_copy_of(const fs::path& file) {
    const Result<Bytes> bytes = read_file(file);
    const std::string_view content = bytes ? as_text(bytes.value()) : "";
    if (!content.starts_with(start_of_elf) || has_any(content, {"$ORIGIN", "${ORIGIN}"})) return;
    const std::string name =
        fmt::format("built-{:016x}", hash_text(content, hash_text(file.filename().native())));
    try {
        BuildCache cache;
        if (!cache.find(name)) {
            cache.lock(name);
            const fs::path folder = cache.begin_entry() / "files";
            fs::create_directory(folder);
            fs::copy_file(file, folder / file.filename());
            cache.end_entry(name);
        }
        Guest::use_copy(file, BuildCache::folder() / name / "files" / file.filename());
    } catch (const std::system_error& error) {
        print_err("note: a later build may replace {}: {}\n", file.string(), error.what());
    }
}

}  // namespace

// The lock is on the folder, because `keep` replaces whitewater.toml, and the shards of a search
// may not share a cache.
ProjectLock::ProjectLock(const Project& project) {
    if (holders_of_lock++ > 0) return;
    folder_ = ::open(project.path_of(".").c_str(), O_RDONLY | O_CLOEXEC);
    if (::flock(folder_, LOCK_EX | LOCK_NB) == 0 || errno != EWOULDBLOCK) return;
    print_err("waiting for another command in this project\n");
    ::flock(folder_, LOCK_EX);
}

ProjectLock::~ProjectLock() {
    if (--holders_of_lock == 0) ::close(folder_);
}

std::optional<Diagnostic> build_project(const Project& project) {
    if (!project.build) return std::nullopt;
    const ProjectLock lock(project);
    std::map<fs::path, std::uint64_t> before;
    for (const fs::path& file : adapter_files_of(project))
        before[file] = hash_of_name_and_time(file);
    print_err_lines(project.build.text + "\n");
    if (auto error = run_build_of(project)) return error;
    // The cache notes each adapter that a recipe has written, so a build with nothing to do needs
    // no confirmation.
    const BuildCache cache;
    for (const fs::path& file : adapter_files_of(project)) {
        if (std::error_code ignored; !fs::exists(file, ignored)) continue;  // opening it says so
        const std::uint64_t key = hash_text(fs::absolute(file).native());
        const auto state = [&] { return hash_of_recipe(project) + hash_of_name_and_time(file); };
        const bool is_written = before[file] != hash_of_name_and_time(file);
        const bool is_noted = !is_written && cache.noted_result(key) == state();
        if (!is_written && !is_noted)
            if (auto error = confirm_build_of(file, project)) return error;
        use_own_copy_of(file);
        if (!is_noted) cache.note_result(key, state());
    }
    return std::nullopt;
}

}  // namespace whitewater::tools
