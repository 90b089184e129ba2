// Asks a library's builder for coverage, or runs a project's `build` with compilers that add it.
#include "tools/whitewater/project/test/counting_build.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "sim/base/lines.hpp"
#include "tools/whitewater/support/files.hpp"
#include "tools/whitewater/support/folders.hpp"
#include "tools/whitewater/support/output/print.hpp"

namespace whitewater::tools {

namespace fs = std::filesystem;

namespace {

Result<CountingBuild> build_library_for_counting(const SimulationOptions& options) {
    const scenarios::RaftSource& source = options.guest->source();
    const BuildRequest request{
        .version = source.version, .checkout = source.checkout, .has_coverage = true};
    const Result<std::shared_ptr<Guest>> guest = Guest::build(source.file, request, options.terms);
    if (!guest) return guest.errors();
    return CountingBuild{guest.value(), *guest.value()->built()};
}

// Returns the only ChangedFile::language that such an adapter can count.
std::string language_of_adapter(const Guest& guest) {
    if (guest.is_program()) return "go";
    // The messages of Rust's standard library name its sources, even in a stripped file.
    return has_any(content_of(fs::canonical(guest.source().file)), {"library/core/src/"}) ? "rust"
                                                                                          : "c";
}

// Quotes a script for the shell. shell_word() won't do, because it writes a line break in a form
// that Debian's sh doesn't know.
std::string quoted_script(const std::string& script) {
    std::string word = "'";
    for (const char c : script) word += c == '\'' ? R"('\'')" : std::string(1, c);
    return word + "'";
}

}  // namespace

// Builds the changed Raft once more, so that it counts the statements that it executes. A library's
// builder can do that itself. Otherwise the project's `build` runs in a copy of the project, with
// compilers that add counters, so the user's own build stays as it is. An error says why the
// changed code can't be counted.
Result<CountingBuild> build_for_counting(const TestPlan& plan,
                                         const std::vector<ChangedFile>& files) {
    const Guest& tested = *plan.options.guest;
    if (tested.built()) return build_library_for_counting(plan.options);
    scenarios::Project project = plan.project;
    const BaseFiles& sources = plan.base.sources->change;
    if (!project.build || !is_raft_of(project, tested.source()))
        return about(project.file, "whitewater.toml has no 'build' for this Raft");
    // With such a path, the copy would build or run the original files, which don't count.
    if (names_absolute_path_in(sources.folder(), project))
        return about(project.file, "whitewater.toml has an absolute path");
    const std::string language = language_of_adapter(tested);
    const auto has_language = [&](const ChangedFile& file) { return file.language == language; };
    if (std::none_of(files.begin(), files.end(), has_language))
        return about(project.file, "this kind of adapter can't count the changed code");

    const fs::path builder = installed_folder("guests") / "coverage/builder";
    const std::string script =
        fmt::format(R"({} build "$WHITEWATER_COPY" {} {})", shell_word(builder), language,
                    quoted_script(project.build.text));
    const auto copy = std::make_shared<ProjectCopy>(files_of(sources), sources.below, script,
                                                    ProjectCopy::Purpose::coverage);
    if (!copy->is_whole()) {  // otherwise, the cache has this build from an earlier test
        print_err("building the change for coverage in {}\n", copy->folder().string());
        if (const BuildOutcome build = copy->build(); !build)
            return about(project.file, "the coverage build failed" + build.places_text());
    }
    // The project's paths are relative to its file, so this makes them point into the copy.
    project.file = copy->folder() / scenarios::project_file;
    const Result<std::shared_ptr<Guest>> guest = open_raft_of(project, plan.options.terms);
    if (!guest) return guest.errors();
    // The kit for Rust looks for the adapter where its own builds have it.
    const fs::path link = copy->entry() / "adapter.so";
    fs::remove(link);
    if (!tested.is_program()) fs::create_symlink(raft_of(project).file, link);
    copy->mark_whole();
    return CountingBuild{guest.value(), {LibraryManifest{"", copy->folder(), builder}, link}, copy};
}

}  // namespace whitewater::tools
