// Locks the project, builds it, confirms that the build writes the adapter, and copies that.
#include "scenarios/campaign/versions/project_build.hpp"

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/file.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <filesystem>
#include <map>
#include <vector>

#include "scenarios/campaign/versions/altered_files.hpp"
#include "scenarios/campaign/versions/project_copy.hpp"
#include "scenarios/host/files.hpp"
#include "scenarios/host/folders.hpp"
#include "scenarios/host/shell.hpp"
#include "scenarios/rafts/guest.hpp"
#include "sim/base/hash.hpp"
#include "sim/base/text.hpp"

namespace whitewater::campaign {

namespace fs = std::filesystem;
using scenarios::Project;

namespace {

int holders_of_lock = 0;

constexpr std::string_view start_of_elf = "\177ELF";
constexpr const char* ending_of_old_adapter = ".whitewater-old";

// Returns the shared object that the project names, or the project's compiled programs that
// its command runs.
std::vector<fs::path> adapter_files_of(const Project& project) {
    if (const std::string file = raft_of(project).file; !file.empty())
        return rafts::names_library(file) ? std::vector<fs::path>() : std::vector<fs::path>{file};
    const fs::path top = fs::canonical(project.path_of("."));
    std::vector<fs::path> files;
    for (const fs::path& file : rafts::files_named_by(project.command.text, project.path_of("."))) {
        const Result<Bytes> start = host::read_file(file, start_of_elf.size());
        const bool is_main_jar = project.command.text.contains(
            "-jar " + file.lexically_relative(project.path_of(".")).string());
        if (start && (is_main_jar || as_text(*start).starts_with(start_of_elf)) &&
            host::is_within(fs::canonical(file), top) &&
            !is_in_folder_of_tools(fs::canonical(file), top))
            files.push_back(file);
    }
    return files;
}

std::uint64_t hash_of_name_and_time(const fs::path& file) {
    std::error_code is_missing;
    const auto time = fs::last_write_time(file, is_missing).time_since_epoch().count();
    return hash_text(fmt::format("{} {}", fs::absolute(file).string(), time));
}

// Returns false for the reports and logs that people write into a project between two commands.
bool may_be_source(std::string_view name) {
    constexpr std::array endings{".html", ".json",     ".jsonl", ".lock", ".log",
                                 ".md",   ".scenario", ".trace", ".txt",  ".xml"};
    const auto ends_name = [name](const char* ending) { return name.ends_with(ending); };
    return name.substr(name.rfind('/') + 1).contains('.') &&
           std::ranges::none_of(endings, ends_name);
}

// Returns a hash that changes with the build script, and with each source of the repository.
std::uint64_t hash_of_sources_of(const Project& project) {
    const fs::path folder = project.path_of(".");
    // git lists "H MODE HASH 0", a tab, and the name for each file of its index. It repeats that
    // with a C if the file is edited, and has "? NAME" for a new one.
    std::vector<std::string> lines =
        host::git_list(folder, "ls-files -z -t -s -m -o --exclude-standard :/");
    if (lines.empty())
        for (const auto& [name, file] : files_of({folder})) lines.push_back("? " + name.string());
    std::uint64_t hash = hash_text(project.build.text);
    for (const std::string& line : lines) {
        const std::string_view name =
            std::string_view(line).substr(line[0] == '?' ? 2 : line.find('\t') + 1);
        if (may_be_source(name))
            hash += line[0] == 'H' ? hash_text(line) : hash_of_name_and_time(folder / name);
    }
    return hash;
}

Result<void> run_build_of(const Project& project, host::Notifier& notifier) {
    const auto build = rafts::run_build(project.build.text, project.path_of("."), notifier);
    if (build) return {};
    return project.build.mistake("this command failed" + build.error());
}

// A build that leaves the adapter alone may have found it up to date, or may write another file by
// now. Only building without the adapter tells those apart.
Result<void> confirm_build_of(const fs::path& file, const Project& project,
                              host::Notifier& notifier) {
    const fs::path aside = file.string() + ending_of_old_adapter;
    std::error_code problem;
    fs::rename(file, aside, problem);
    if (problem)
        return about(file, "cannot tell whether `build` writes this: " + problem.message());
    Result<void> built = run_build_of(project, notifier);
    if (fs::exists(file)) return built;
    fs::rename(aside, file, problem);
    if (!built) return built;
    return (project.raft ? project.raft : project.command)
        .mistake(fmt::format(
            "`build` doesn't write {} if it is missing, so it may be out of date; name the "
            "file that it writes",
            file.string()));
}

// Leaves an adapter in its place if it finds libraries beside itself, or if the cache is read-only.
void use_own_copy_of(const fs::path& file, host::Notifier& notifier) {
    const std::string content = host::read_text(file).value_or("");
    if (!content.starts_with(start_of_elf) || has_any(content, {"$ORIGIN", "${ORIGIN}"})) return;
    const std::string name =
        fmt::format("built-{:016x}", hash_text(content, hash_text(file.filename().native())));
    try {
        rafts::BuildCache cache(notifier);
        if (!cache.find(name)) {
            cache.lock(name);
            const fs::path folder = cache.begin_entry() / "files";
            fs::create_directory(folder);
            fs::copy_file(file, folder / file.filename());
            cache.end_entry(name);
        }
        rafts::Guest::use_copy(file,
                               rafts::BuildCache::folder() / name / "files" / file.filename());
    } catch (const std::system_error& error) {
        notifier.note("note: a later build may replace {}: {}", file.string(), error.what());
    }
}

}  // namespace

// The lock is on the folder, because `keep` replaces whitewater.toml, and the shards of a search
// may not share a cache.
ProjectLock::ProjectLock(const Project& project, host::Notifier& notifier) {
    if (holders_of_lock++ > 0) return;
    folder_ = ::open(project.path_of(".").c_str(), O_RDONLY | O_CLOEXEC);
    if (::flock(folder_, LOCK_EX | LOCK_NB) == 0 || errno != EWOULDBLOCK) return;
    notifier.note("waiting for another command in this project");
    ::flock(folder_, LOCK_EX);
}

ProjectLock::~ProjectLock() {
    if (--holders_of_lock == 0) ::close(folder_);
}

Result<void> build_project(const Project& project, host::Notifier& notifier) {
    if (!project.build) return {};
    const ProjectLock lock(project, notifier);
    std::map<fs::path, std::uint64_t> before;
    for (const fs::path& file : adapter_files_of(project))
        before[file] = hash_of_name_and_time(file);
    notifier.on_build(project.build.text);
    if (auto done = run_build_of(project, notifier); !done) return done;
    // The cache notes the sources from which it has seen an adapter built, so a build with nothing
    // to do needs no confirmation.
    const rafts::BuildCache cache(notifier);
    for (const fs::path& file : adapter_files_of(project)) {
        std::error_code ignored;
        if (!fs::exists(file, ignored)) continue;  // opening it says so
        const std::uint64_t key = hash_text(fs::absolute(file).native());
        const auto state = [&] {
            return hash_of_sources_of(project) + hash_of_name_and_time(file);
        };
        const bool is_written = before[file] != hash_of_name_and_time(file);
        const bool is_noted = !is_written && cache.noted_result(key) == state();
        if (!is_written && !is_noted)
            if (auto done = confirm_build_of(file, project, notifier); !done) return done;
        fs::remove(file.string() + ending_of_old_adapter, ignored);  // a kill may have left it, too
        use_own_copy_of(file, notifier);
        if (!is_noted) cache.note_result(key, state());
    }
    return {};
}

}  // namespace whitewater::campaign
