// Chooses a folder in the project for a failure, and appends its entry to whitewater.toml.
#include "tools/whitewater/project/keep/keep.hpp"

#include <unistd.h>

#include <algorithm>
#include <filesystem>

#include "scenarios/campaign/options/saved_verdict.hpp"
#include "scenarios/host/file_writer.hpp"
#include "scenarios/host/folders.hpp"
#include "scenarios/host/interrupt.hpp"
#include "scenarios/report/markdown/common_name.hpp"
#include "scenarios/run/missing_features.hpp"
#include "scenarios/triage/project/kept_failure.hpp"
#include "sim/base/text.hpp"
#include "tools/whitewater/project/keep/describe_bug.hpp"
#include "tools/whitewater/support/early_exit.hpp"
#include "tools/whitewater/support/output/print.hpp"

namespace whitewater::tools {

namespace fs = std::filesystem;
using scenarios::KeptExample;
using scenarios::KeptFailure;

namespace {

constexpr std::string_view unfinished_prefix = ".new-";  // before the ID of the process

// Returns `first`, or else `stem` with the lowest number from 2 on that isn't taken.
std::string first_unused_path(std::string first, const std::string& stem) {
    std::error_code ignored;
    for (int number = 2; fs::exists(fs::symlink_status(first, ignored)); ++number)
        first = stem + std::to_string(number);
    return first;
}

struct KeptCopy {
    const KeptFailure* failure = nullptr;
    const KeptExample* example = nullptr;
};

// Returns the example in the project that is this very run, or nulls.
KeptCopy copy_of(const KeptExample& example, const std::vector<KeptFailure>& kept_failures) {
    const auto original_in = [](const std::string& folder) {
        return scenarios::FailureFolder(folder).text_of(scenarios::failure_files::scenario);
    };
    for (const KeptFailure& kept : kept_failures)
        for (const KeptExample& kept_example : kept.examples)
            if (kept_example.finding.id == example.finding.id &&
                kept_example.found_cause == example.found_cause &&
                without_paths_in_comments(original_in(kept_example.folder)) ==
                    without_paths_in_comments(original_in(example.folder)))
                return {&kept, &kept_example};
    return {};
}

// Returns the requested folder in `parent`, which may exist, or else an unused one.
std::string home_for_new_example(const KeptExample& example, const KeepRequest& request,
                                 const std::string& parent) {
    if (!request.name.empty()) return parent + "/" + request.name;
    const std::string usual = (fs::path(parent) / folder_name(example.finding)).lexically_normal();
    return first_unused_path(usual, usual + "-");
}

// Returns the text as a TOML string. JSON's escapes work, as long as characters beyond ASCII stay
// unescaped. Only DEL needs an escape that JSON doesn't add.
std::string toml_text(const std::string& text) {
    const std::string json =
        scenarios::Json(text).dump(-1, ' ', false, scenarios::Json::error_handler_t::replace);
    return replace_all(json, "\x7F", "\\u007F");
}

// Returns the text of the project's file with one more [[known]] entry, for `folder`. It appends
// text, so the user's comments and line endings stay. It parses the result, and ends the command if
// that is no valid project.
std::string project_file_with_entry(const scenarios::Project& project, const std::string& folder,
                                    const KeepRequest& request) {
    std::string toml = or_refuse(scenarios::read_small_file(project.file));
    const std::string path = fs::proximate(folder, project.path_of("."));
    std::vector<std::string> lines{"", "[[known]]", "failure = " + toml_text(path),
                                   "reason  = " + toml_text(request.reason)};
    if (!request.link.empty()) lines.push_back("link    = " + toml_text(request.link));
    const char* line_end = toml.contains("\r\n") ? "\r\n" : "\n";
    if (!toml.empty() && !toml.ends_with('\n')) toml += line_end;
    for (const std::string& line : lines) toml += line + line_end;
    const Result<scenarios::Project> extended = scenarios::parse_project(toml, project.file);
    if (extended) return toml;
    refuse(project.file, "cannot append an entry [[known]]: " + extended.errors()[0].message);
}

// Removes the temporary folders of write_folder(), including those that a killed process has left.
// REQUIRES: the project is locked.
void remove_unfinished(const std::string& parent) {
    for (const fs::path path : host::entries_of(parent).value_or(Words())) {
        const std::string name = path.filename();
        const bool is_unfinished =
            name.starts_with(unfinished_prefix) &&
            name.find_first_not_of("0123456789", unfinished_prefix.size()) == std::string::npos;
        if (std::error_code ignored; is_unfinished) fs::remove_all(path, ignored);
    }
}

// Writes the files into a temporary folder in `parent`, which git ignores, and moves them to
// `folder`. So that appears whole or not at all. Returns false, and says why, if that fails.
bool write_folder(const std::string& parent, const fs::path& folder, const PortableFiles& files) {
    const host::HeldSignals signals;
    const fs::path unfinished = fmt::format("{}/{}{}", parent, unfinished_prefix, ::getpid());
    std::error_code error;
    fs::create_directories(unfinished / "failure", error);
    const auto write = [&](const auto& file) {
        return write_output(unfinished / "failure" / file.first, file.second);
    };
    const bool is_written = !error && write_output(unfinished / ".gitignore", "*\n") &&
                            std::ranges::all_of(files, write);
    if (is_written) fs::rename(unfinished / "failure", folder, error);
    if (error)
        print_unwritten(fmt::format("cannot write {}: {}", folder.string(), error.message()));
    remove_unfinished(parent);
    return is_written && !error;
}

// Writes those of the files that the folder lacks. Returns false, and says why, if that fails.
bool add_missing(const scenarios::FailureFolder& folder, const PortableFiles& files) {
    return std::ranges::all_of(files, [&folder](const auto& file) {
        return folder.has(file.first) || write_output(folder.file(file.first), file.second);
    });
}

// Refuses the failure of this folder if `whitewater test` couldn't repeat it in the project.
void check_fit(const scenarios::Project& project, const KeptExample& example,
               const std::string& folder) {
    // A property or a state machine is code in the user's unit test.
    if (const auto saved = campaign::read_verdict(scenarios::FailureFolder(folder)))
        refuse_any(campaign::error_for_property(*saved, folder));
    for (const scenarios::Scenario& form : example.forms)
        if (form.setup.application) refuse_any(scenarios::missing_features(form));
    if (example.raft.empty() && !raft_of(project).is_empty())
        refuse(folder,
               "this is a failure of Whitewater's own Raft, but the project has another one");
}

}  // namespace

// Copies a failure's folder into the project, so that `whitewater test` reruns it, and with a
// reason also lists it as known. If the project has this very run already, nothing is copied. If
// the requested name is taken, the run becomes a further example of that failure.
void keep_failure(const scenarios::Project& project, const KeepRequest& request) {
    const KeptExample example = or_refuse(scenarios::read_example(request.folder));
    check_fit(project, example, request.folder);
    const std::vector<KeptFailure> kept_failures = or_refuse(read_kept_failures(project));

    const std::string parent = project.path_of(scenarios::kept_failures_folder);
    remove_unfinished(parent);
    const KeptCopy copy = copy_of(example, kept_failures);
    // The folder of the kept failure that gets this example.
    const std::string home = copy.failure != nullptr
                                 ? copy.failure->folder
                                 : home_for_new_example(example, request, parent);
    const auto earlier = std::ranges::find(kept_failures, home, &scenarios::KeptFailure::folder);
    const bool is_known = earlier != kept_failures.end() && earlier->entry;
    const bool adds_entry = !is_known && !request.reason.empty();
    // Prepare the entry before copying anything, so that a mistake leaves the project unchanged.
    const std::string text = adds_entry ? project_file_with_entry(project, home, request) : "";

    const bool describes_bug = adds_entry || (is_known && copy.failure == nullptr);
    const PortableFiles of_bug =
        describes_bug ? files_of_known_bug(example, request) : PortableFiles();
    if (host::is_interrupted()) return;

    if (copy.failure == nullptr) {
        // If `home` exists, the new example goes into it, as the folder 2, 3, and so on.
        const std::string folder = first_unused_path(home, home + "/");
        PortableFiles files = or_refuse(portable_files(request.folder, project, folder));
        files.insert_range(of_bug);
        // A failed write has already printed why, and has made the exit code nonzero.
        if (!write_folder(parent, folder, files)) return;
        print_out("kept {} as {}\n", request.folder, folder);
    } else {
        if (!add_missing(scenarios::FailureFolder(copy.example->folder), of_bug)) return;
        print_out("{} already has this failure\n", home);
    }
    if (is_known)
        print_out("line {} of {} already marks it as known, and is unchanged\n",
                  earlier->entry->failure.place.line, project.file);
    else if (!adds_entry)
        print_out("'whitewater test' fails whenever it happens; --known REASON accepts it\n");
    else if (write_output(project.file, text))
        print_out("added it to {} as known\n", project.file);
}

}  // namespace whitewater::tools
