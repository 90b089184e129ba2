// Chooses the files for a project, and plans those for a checkout, a lab, or a skeleton.
#include "tools/whitewater/project/init/new_project.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>

#include "scenarios/host/folders.hpp"
#include "scenarios/host/shell.hpp"
#include "scenarios/rafts/build/manifest.hpp"
#include "tools/whitewater/project/init/application.hpp"
#include "tools/whitewater/project/init/sources.hpp"
#include "tools/whitewater/support/early_exit.hpp"

namespace whitewater::tools::init {

namespace fs = std::filesystem;

namespace {

// Returns the last commit that the checkout shares with the main branch of its origin, as a value
// for --base. Returns an empty string if there is no origin.
std::string base_in_origin() {
    const auto branch =
        host::git_output(".", "symbolic-ref --quiet --short refs/remotes/origin/HEAD");
    return branch && branch->find_first_of("\"\\") == std::string::npos ? *branch + "..." : "";
}

// The template's line for the version to compare with. A new skeleton keeps it as a comment:
// compared with a version that has the same Raft, all failures would count as old, and pass.
constexpr const char* commented_base_line = "# base = \"origin/main...\"";

bool is_checkout_of(const rafts::LibraryManifest& library) {
    std::error_code none;
    return go_module() == library.library ||
           (!library.checkout.empty() &&
            std::ranges::all_of(library.checkout,
                                [&](const std::string& file) { return fs::exists(file, none); }));
}

// Returns a version that Go accepts for the module: v3.0.0 for example.com/raft/v3.
std::string first_version_of(const std::string& path) {
    const std::string last = fs::path(path).filename();
    const bool is_major = last.size() > 1 && last[0] == 'v' &&
                          last.find_first_not_of("0123456789", 1) == std::string::npos;
    return (is_major ? last : "v1") + ".0.0";
}

// Returns a copy of the library's adapter that imports `fork` instead. A `replace` can't do that: a
// renamed fork of etcd's raft takes messages of its own raftpb, which are other types than ours.
TextPairs adapter_for_fork(const rafts::LibraryManifest& library, const std::string& fork,
                           const fs::path& folder) {
    const std::string version = first_version_of(fork);
    // Other modules may begin with the library's name, as hashicorp/raft-wal does. So each change
    // includes the next character. The last two set the version in go.mod, which by then has the
    // fork's name, and in library.json.
    const TextPairs changes{{library.library + '/', fork + '/'},
                            {library.library + '"', fork + '"'},
                            {library.library + '.', fork + '.'},  // in go:linkname
                            {library.library + ' ', fork + ' '},
                            {fork + " " + library.version, fork + " " + version},
                            {": \"" + library.version + '"', ": \"" + version + '"'}};
    TextPairs files;
    for (const fs::path source : or_refuse(host::entries_of(library.folder))) {
        const std::string ending = source.extension();
        if (ending != ".go" && ending != ".mod" && ending != ".sum" && ending != ".json") continue;
        // go.sum stays as it is, because its checksums are those of the original modules.
        const std::string text = changed_copy(source, ending == ".sum" ? TextPairs{} : changes);
        files.emplace_back(folder / source.filename(), text);
    }
    return files;
}

// Returns the project for a checkout of a library with a shipped adapter. That needs only
// whitewater.toml, unless the checkout is a Go module that was renamed.
NewProject project_for_checkout(const rafts::LibraryManifest& library) {
    const std::string base = base_in_origin();
    NewProject project{
        .about = fmt::format("This looks like a checkout of {}, which has a bundled adapter.",
                             library.library),
        .next_steps =
            {fmt::format("Run 'whitewater test --base {}'. It builds the adapter, and "
                         "shows whether that fits your code.",
                         base.empty() ? "HEAD" : base),
             "Fix any new failures. Pre-existing ones are listed, but don't fail the test.",
             "Commit the files that were written."},
        .guide = "libraries.md"};
    const std::string build =
        library.preparation.empty() ? "" : fmt::format("build     = '{}'\n", library.preparation);
    std::string adapter = library.name;
    const std::string own = go_module();
    const bool is_in_go = library.builder.filename() == "whitewater-go";
    if (is_in_go && own != library.library) {
        if (own.empty()) refuse("go.mod", "it has no line such as 'module example.com/raft'");
        adapter = own_adapter_folder;
        project.files = adapter_for_fork(library, own, adapter);
        project.about = fmt::format(
            "This is a fork of {} with another name, so it has its own copy of the adapter.",
            library.library);
    }
    return with_settings(
        project, "library",
        {{"{adapter}", adapter},
         {"{library}", library.library},
         {"{known_bugs}", known_bugs_of(library.name)},
         {"{build}\n", build},
         {"{seeds}", "1000"},
         {commented_base_line,
          base.empty() ? commented_base_line : fmt::format("base  = \"{}\"", base)}});
}

// Returns a project with the skeleton of an adapter, which runs an example until the user connects
// their own Raft.
NewProject project_with_skeleton(const Language& language) {
    NewProject project{
        .about = "Your Raft is NOT tested yet: the adapter runs a small example in its place.",
        .next_steps = {"Run 'whitewater test' to see the example pass.", language.advice,
                       "Run 'whitewater test' again, and commit these files."},
        .guide = language.guide};
    if (!language.tests.empty())
        project.next_steps.insert(project.next_steps.begin() + 1, language.tests);
    TextPairs changes = language.changes;
    // This change comes last, because the language's own changes may insert "{module}". Without a
    // go.mod, that placeholder stays in the text, and the loop below reports it.
    if (const std::string own = go_module(); !own.empty()) changes.emplace_back("{module}", own);
    const fs::path folder = language.folder;
    for (const auto& [name, source] : language.files_to_copy) {
        const std::string text = changed_copy(source, changes);
        if (text.contains("{module}")) refuse(missing_go_module());
        project.files.emplace_back(folder / name, language.opening + text);
    }
    std::string ignored;
    for (const std::string& name : language.built) ignored += "/" + name + "\n";
    for (const auto& [name, source] : language.links) {
        // A link points into this machine's installation, so git must ignore it.
        project.links.emplace_back(folder / name, host::installed_folder("guests") / source);
        ignored += "/" + name + "\n";
    }
    project.files.emplace_back(folder / ".gitignore", ignored);
    return with_settings(project, language.name, {{"{seeds}", "100"}});
}

// Returns the project for a student's solution in `folder`, which is a result of folder_of_lab().
// It needs no skeleton, because Whitewater has the lab's adapter.
NewProject project_for_lab(const std::string& folder) {
    if (!fits_in_settings(folder))
        refuse(folder, "this name can't be written into whitewater.toml; run init in that folder");
    const NewProject project{
        .files = {{"whitewater/.gitignore", "/lab\n"}},
        .about = fmt::format("This is the Raft lab of MIT 6.5840, in {}.",
                             folder == "." ? "this folder" : folder),
        .next_steps = {"Run 'whitewater test'. It skips the parts that you haven't finished.",
                       "Read each failure's REPORT.md, in which n1 is peers[0].",
                       "Find your log lines in calls.txt beside it, even if Debug is false."},
        .guide = "teaching.md#the-mit-65840-lab",
        .builds_at_once = true};
    return with_settings(project, "lab", {{"{folder}", folder}, {"{seeds}", "300"}});
}

NewProject project_of_kind(const std::string& language, SkeletonKind kind) {
    const Language chosen = choose_language(language, kind);
    if (kind == SkeletonKind::usual || kind == SkeletonKind::steps)
        return project_with_skeleton(chosen);
    if (chosen.name != "go")
        refuse("--kind", fmt::format("these tests need a server in Go; for another language, "
                                     "read {}/services.md",
                                     host::installed_folder("docs").string()));
    return kind == SkeletonKind::server ? project_for_go_server(read_go_packages())
                                        : project_for_go_fsm(read_go_packages());
}

// Adds the way out of a wrong guess.
NewProject as_guess(NewProject project, const std::string& other_case,
                    const std::string& language) {
    project.about +=
        fmt::format("\nIf {}, delete these files, and run 'whitewater init --language {}'.",
                    other_case, language);
    return project;
}

NewProject project_for_sources(const Language& language) {
    constexpr const char* own_raft = "you want to test a Raft of your own";
    if (language.name == "go") {
        const GoPackages packages = read_go_packages();
        if (raft_imported_by(packages))
            return as_guess(project_for_go_server(packages), own_raft, "go");
        if (has_stepping_raft(packages))
            return as_guess(project_of_kind("go", SkeletonKind::steps), "your Raft has goroutines",
                            "go");
    } else if (const auto library = raft_used_in(language.name)) {
        return as_guess(project_for_state_machine(*library), own_raft, language.name);
    }
    return project_with_skeleton(language);
}

}  // namespace

std::optional<rafts::LibraryManifest> recognize_library() {
    for (const std::string& name : or_refuse(rafts::shipped_libraries()))
        if (auto library = or_refuse(rafts::manifest_of(name)); is_checkout_of(library))
            return library;
    return std::nullopt;
}

NewProject plan_project(const std::string& language, SkeletonKind kind) {
    if (!language.empty() || kind != SkeletonKind::usual) return project_of_kind(language, kind);
    if (const auto library = recognize_library()) return project_for_checkout(*library);
    if (const std::string lab = folder_of_lab(); !lab.empty()) return project_for_lab(lab);
    return project_for_sources(choose_language(language, kind));
}

}  // namespace whitewater::tools::init
