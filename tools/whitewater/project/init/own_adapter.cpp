// Copies the sources of a shipped adapter, and points whitewater.toml to the copy.
#include "tools/whitewater/project/init/new_project.hpp"

#include <fmt/format.h>

#include <filesystem>

#include "scenarios/host/files.hpp"
#include "scenarios/host/folders.hpp"
#include "scenarios/rafts/build/manifest.hpp"
#include "scenarios/triage/project/project.hpp"
#include "tools/whitewater/support/early_exit.hpp"

namespace whitewater::tools::init {

namespace fs = std::filesystem;

namespace {

// Returns false for the results of a build, and for files that work only in the installation.
bool belongs_in_copy(const fs::path& name) {
    return name != "target" && name != "Makefile";
}

// Removes a "toolchain" command that calls the kit beside a shipped adapter. A copy needs none,
// because its builder runs for each test.
void drop_command_of_kit(std::string& manifest) {
    const std::size_t start = manifest.find("\n  \"toolchain\": \"../");
    if (start == std::string::npos) return;
    const std::size_t end = manifest.find('\n', start + 1);
    manifest.erase(start, end - start);
}

// Adds the files of the folder `source` and its subfolders to the project, below `target`.
void add_copies(const fs::path& source, const fs::path& target, NewProject& project) {
    std::error_code none;
    for (const fs::path entry : or_refuse(host::entries_of(source))) {
        const fs::path name = entry.filename();
        if (!belongs_in_copy(name)) continue;
        if (fs::is_directory(entry, none)) {
            add_copies(entry, target / name, project);
            continue;
        }
        std::string text = or_refuse(host::read_text(entry));
        if (name == "library.json") drop_command_of_kit(text);
        project.files.emplace_back(target / name, text);
        // Only the text is copied, so `init` has to make a script executable again.
        if (text.starts_with("#!/")) project.programs.push_back(target / name);
        // Many crates ignore all lock files, but the adapter's pins its dependencies.
        if (name == "Cargo.lock")
            project.files.emplace_back(target / ".gitignore", "!/Cargo.lock\n/target\n");
    }
}

// Returns the text of whitewater.toml with the copy's folder in place of the value `raft`.
std::string pointed_to_copy(const std::string& settings, const scenarios::ProjectValue& raft) {
    // A comment may have the same name, so the parser decides which occurrence is the value.
    for (std::size_t start = settings.find(raft.text); start != std::string::npos;
         start = settings.find(raft.text, start + 1)) {
        std::string candidate = settings;
        candidate.replace(start, raft.text.size(), own_adapter_folder);
        const auto project = scenarios::parse_project(candidate, scenarios::project_file);
        if (project && project.value().raft.text == own_adapter_folder) return candidate;
    }
    refuse(raft.mistake(fmt::format("write \"{}\" without escapes, and try again", raft.text)));
}

// Returns a copy of the shipped adapter that `settings`, the text of whitewater.toml, names. The
// last file is that text, changed to name the copy.
NewProject project_with_copy(const std::string& settings) {
    const scenarios::ProjectValue raft =
        or_refuse(scenarios::parse_project(settings, scenarios::project_file)).raft;
    if (!raft.text.starts_with('@'))
        refuse(scenarios::project_file,
               "it names no bundled adapter such as \"@etcd\", so there is nothing to copy");
    const Result<rafts::LibraryManifest> library = rafts::manifest_of(raft.text);
    if (!library) refuse(raft.mistake(library.errors().front().message));
    const std::string new_settings = pointed_to_copy(settings, raft);

    NewProject project{
        .about = fmt::format("This project now has its own copy of {}. Upgrades of Whitewater "
                             "won't change it.",
                             raft.text),
        .next_steps = {"Run 'whitewater test'. If the adapter doesn't compile, it names the files.",
                       fmt::format("Port those files in {}.", own_adapter_folder),
                       "Commit that folder and whitewater.toml together with your change."},
        .guide = "libraries.md"};
    add_copies(library->folder, own_adapter_folder, project);
    project.files.emplace_back(scenarios::project_file, new_settings);
    return project;
}

}  // namespace

NewProject plan_own_adapter() {
    std::error_code none;
    if (fs::exists(fs::symlink_status(scenarios::project_file, none)))
        return project_with_copy(or_refuse(scenarios::read_small_file(scenarios::project_file)));
    if (!recognize_library())
        refuse("--own-adapter",
               "this folder has no whitewater.toml, and is not a checkout of a library that "
               "'whitewater list --rafts' names; go to the top of your project");
    const NewProject project = plan_project("", SkeletonKind::usual);
    // with_settings() has added whitewater.toml as the last file.
    const TextPairs& files = project.files;
    const bool has_copy = files.size() > 1;  // a renamed Go module always gets one
    return has_copy ? project : project_with_copy(files.back().second);
}

}  // namespace whitewater::tools::init
