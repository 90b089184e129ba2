// whitewater init: writes whitewater.toml and, if the project needs one, an adapter's skeleton.

#include <algorithm>
#include <cstdio>
#include <filesystem>

#include "scenarios/host/folders.hpp"
#include "scenarios/rafts/build/builder.hpp"
#include "scenarios/triage/project/project.hpp"
#include "tools/whitewater/commands/commands.hpp"
#include "tools/whitewater/project/init/new_project.hpp"
#include "tools/whitewater/project/init/sources.hpp"
#include "tools/whitewater/support/options.hpp"
#include "tools/whitewater/support/output/print.hpp"

namespace whitewater::tools {

namespace fs = std::filesystem;

namespace {

// Refuses if anything has this path, even a link to nowhere, or if a file has the name of one of
// its folders.
void refuse_if_taken(const fs::path& file) {
    std::error_code none;
    for (fs::path path = file; !path.empty(); path = path.parent_path())
        if (fs::exists(fs::symlink_status(path, none)) &&
            (path == file || !fs::is_directory(path, none)))
            refuse(path, "it already exists, so nothing was written; to start over, move it away");
}

// Returns true if an earlier `init`, which may have been interrupted, has written this very file.
bool is_written(const std::string& name, const std::string& text) {
    std::error_code none;
    return fs::is_regular_file(name, none) && init::source_text(name) == text;
}

// Refuses a path that is taken by anything other than what the project would put there.
// plan_for_options() has checked whitewater.toml.
void refuse_conflicts(const init::NewProject& project) {
    for (const auto& [name, text] : project.files)
        if (name != scenarios::project_file && !is_written(name, text)) refuse_if_taken(name);
    for (const auto& [name, folder] : project.links)
        if (std::error_code none; fs::read_symlink(name, none) != folder) refuse_if_taken(name);
}

void make_executable(const fs::path& file) {
    constexpr auto bits = fs::perms::owner_exec | fs::perms::group_exec | fs::perms::others_exec;
    std::error_code error;
    fs::permissions(file, bits, fs::perm_options::add, error);
    if (error) print_unwritten("cannot make " + file.string() + " executable: " + error.message());
}

// Writes all missing files or, on a full disk, none.
bool write_new_files(const init::NewProject& project) {
    Words written;
    std::error_code error;
    for (const auto& [name, text] : project.files) {
        if (!is_written(name, text)) {
            const fs::path folder = fs::path(name).parent_path();
            if (!folder.empty()) fs::create_directories(folder, error);
            if (error) print_unwritten("cannot create " + folder.string() + ": " + error.message());
            if (error || !write_output(name, text)) {
                // Only whitewater.toml can have existed before, with --own-adapter. It comes last,
                // so this never removes it.
                for (const std::string& path : written) fs::remove(path, error);
                return false;
            }
            written.push_back(name);
        }
        if (std::ranges::contains(project.programs, name)) make_executable(name);
    }
    for (const std::string& name : written) print_out("wrote {}\n", name);
    return true;
}

init::SkeletonKind skeleton_kind(const Parsed& parsed) {
    if (!parsed.has("kind")) return init::SkeletonKind::usual;
    const std::string name = text_of(parsed, "kind");
    if (name == "steps") return init::SkeletonKind::steps;
    if (name == "server") return init::SkeletonKind::server;
    if (name == "service") return init::SkeletonKind::service;
    refuse("--kind", name + " is none of steps, server, and service");
}

init::NewProject plan_for_options(const Parsed& parsed) {
    if (parsed.has("own-adapter")) {
        if (parsed.has("language")) refuse("--own-adapter", "cannot be combined with --language");
        if (parsed.has("kind")) refuse("--own-adapter", "cannot be combined with --kind");
        return init::plan_own_adapter();
    }
    const init::SkeletonKind kind = skeleton_kind(parsed);
    const std::string language = text_of(parsed, "language");
    // A service has no whitewater.toml. For any other project, that is the last file.
    if (kind == init::SkeletonKind::service) return init::plan_project(language, kind);
    init::NewProject project;
    try {
        project = init::plan_project(language, kind);
    } catch (const EarlyExit&) {
        refuse_if_taken(scenarios::project_file);  // this mistake takes precedence
        throw;
    }
    if (!is_written(scenarios::project_file, project.files.back().second))
        refuse_if_taken(scenarios::project_file);
    return project;
}

// Runs the new project's build, which prints its own errors. Returns true if it succeeds.
bool try_build() {
    const Result<scenarios::Project> written = scenarios::read_project(scenarios::project_file);
    print_out("building your solution; the first time takes up to a minute\n");
    std::fflush(stdout);
    return written && rafts::run_build(written->build.text, ".", console()).has_value();
}

void print_failed_build(const init::NewProject& project) {
    print_wrapped(
        fmt::format("\n"
                    "{}\n\n"
                    "The build failed, so nothing can be tested yet. Fix the errors above. Keep "
                    "the files that were written, because each test reruns the build.\n",
                    project.about));
}

void print_next_steps(const init::NewProject& project) {
    print_wrapped(fmt::format("\n{}\n\n", project.about));
    int number = 0;
    for (const std::string& step : project.next_steps)
        print_wrapped(fmt::format("{}. {}\n", ++number, step));  // a step may have several lines
}

}  // namespace

int init_command(const Words& words) {
    po::options_description options("options");
    auto add = options.add_options();
    add("language", text_value("NAME"),
        "write the adapter skeleton in this language, such as go, rust, jvm, c, c++, or python");
    add("kind", text_value("KIND"),
        "choose the Go skeleton: steps for a sans-I/O Raft without goroutines, "
        "server for an end-to-end test, or service for a test of an FSM of "
        "hashicorp/raft");
    add("own-adapter", "copy the bundled adapter to whitewater/adapter, so that you can modify it");
    const Help help{
        .usage = "usage: whitewater init [OPTION]...",
        .about =
            "Creates whitewater.toml for the project in the current folder. If no bundled adapter "
            "fits the project, it also writes an adapter skeleton. Existing files are never "
            "overwritten, but --own-adapter updates 'raft' in whitewater.toml. If it was "
            "interrupted, run it again to add the missing files.\n",
        .needs_file = false};
    const Parsed parsed = parse_words(words, options, help);
    if (!parsed.files.empty())
        refuse(parsed.files.front(), "init takes no arguments; run it in your project's folder");

    const init::NewProject project = plan_for_options(parsed);
    // Check all paths before writing any, so that a conflict leaves the project as it was.
    refuse_conflicts(project);
    if (!write_new_files(project)) return 0;  // the lost output sets the exit code
    std::error_code left_to_build;  // the project's `build` makes the links, too, as after a clone
    for (const auto& [name, folder] : project.links)
        fs::create_directory_symlink(folder, name, left_to_build);
    if (project.builds_at_once && !try_build())
        print_failed_build(project);
    else
        print_next_steps(project);
    print_out("\nThe guide is {}\n", (host::installed_folder("docs") / project.guide).string());
    return 0;  // even after a failed build, whose fix may be an edit of whitewater.toml
}

}  // namespace whitewater::tools
