// Chooses a folder in the project for a failure, and appends its entry to whitewater.toml.
#include "tools/whitewater/project/keep.hpp"

#include <unistd.h>

#include <algorithm>
#include <filesystem>

#include "scenarios/failure/common_name.hpp"
#include "scenarios/failure/project/kept_failure.hpp"
#include "tools/whitewater/campaign/saved/json_input.hpp"
#include "tools/whitewater/project/portable_files.hpp"
#include "tools/whitewater/support/files.hpp"
#include "tools/whitewater/support/output/print.hpp"

namespace whitewater::tools {

namespace fs = std::filesystem;
using scenarios::KeptExample;
using scenarios::KeptFailure;

namespace {

// Returns `first`, or else `stem` with the lowest number from 2 on that isn't taken.
std::string first_unused_path(std::string first, const std::string& stem) {
    std::error_code none;
    for (int number = 2; fs::exists(fs::symlink_status(first, none)); ++number)
        first = stem + std::to_string(number);
    return first;
}

// Returns the failure in the project that already has this example run, or null.
const KeptFailure* kept_failure_with(const KeptExample& example,
                                     const std::vector<KeptFailure>& all) {
    const auto original_in = [](const std::string& folder) {
        return scenarios::FailureFolder(folder).text_of(scenarios::failure_files::scenario);
    };
    for (const KeptFailure& kept : all)
        for (const KeptExample& each : kept.examples)
            if (each.finding.id == example.finding.id && each.cause == example.cause &&
                without_paths_in_comments(original_in(each.folder)) ==
                    without_paths_in_comments(original_in(example.folder)))
                return &kept;
    return nullptr;
}

// Returns the text as a TOML string. JSON's escapes work, as long as characters beyond ASCII stay
// unescaped. Only DEL needs an escape that JSON doesn't add.
std::string toml_text(const std::string& text) {
    std::string toml;
    for (const char c : Json(text).dump(-1, ' ', false, Json::error_handler_t::replace))
        toml += c == '\x7F' ? "\\u007F" : std::string(1, c);
    return toml;
}

// Returns the text of the project's file with one more entry.
Result<std::string> project_file_with_entry(const scenarios::Project& project,
                                            const std::string& folder, const KeepRequest& request) {
    Result<std::string> text = scenarios::read_small_file(project.file);
    if (!text) return text;
    std::string& all = text.value();
    const std::string path = fs::proximate(folder, project.path_of("."));
    Words lines{"", "[[known]]", "failure = " + toml_text(path),
                "reason  = " + toml_text(request.reason)};
    if (!request.link.empty()) lines.push_back("link    = " + toml_text(request.link));
    const char* line_end = all.find("\r\n") == std::string::npos ? "\n" : "\r\n";
    if (!all.empty() && !all.ends_with('\n')) all += line_end;
    for (const std::string& line : lines) all += line + line_end;
    const Result<scenarios::Project> extended = scenarios::parse_project(all, project.file);
    if (extended) return text;
    return about(project.file, "cannot append an entry [[known]]: " + extended.errors()[0].message);
}

// Writes the files into a temporary folder and renames it, so the folder appears whole or not at
// all. Returns false, and says why, if that fails.
bool write_folder(const fs::path& folder, const PortableFiles& files) {
    const fs::path unfinished = folder.parent_path() / fmt::format(".new-{}", ::getpid());
    std::error_code problem;
    fs::create_directories(unfinished, problem);
    const auto write = [&](const auto& file) {
        return write_file(unfinished / file.first, file.second);
    };
    const bool is_written = !problem && std::all_of(files.begin(), files.end(), write);
    if (is_written) fs::rename(unfinished, folder, problem);
    if (problem)
        print_unwritten(fmt::format("cannot write {}: {}", folder.string(), problem.message()));
    std::error_code is_gone;
    fs::remove_all(unfinished, is_gone);
    return is_written && !problem;
}

}  // namespace

std::string folder_named_after(const scenarios::Finding& finding, const std::string& parent) {
    std::string name = common_name(finding);
    std::replace_if(
        name.begin(), name.end(), [](char c) { return c < 'a' || c > 'z'; }, '-');
    return (fs::path(parent) / name).lexically_normal();
}

std::vector<Diagnostic> keep_failure(const scenarios::Project& project,
                                     const KeepRequest& request) {
    const Result<KeptExample> example = scenarios::read_example(request.folder);
    if (!example) return example.errors();
    if (example.value().finding.id == scenarios::failed_property)
        return {about(request.folder, "only its test has the property that failed")};
    if (example.value().raft.empty() && !raft_of(project).is_empty())
        return {
            about(request.folder,
                  "this is a failure of Whitewater's own Raft, but the project has another one")};
    const Result<std::vector<KeptFailure>> all = read_kept_failures(project);
    if (!all) return all.errors();

    const std::string parent = project.path_of(scenarios::kept_failures_folder);
    const KeptFailure* holder = kept_failure_with(example.value(), all.value());
    const std::string usual = folder_named_after(example.value().finding, parent);
    const std::string home = holder != nullptr      ? holder->folder
                             : request.name.empty() ? first_unused_path(usual, usual + "-")
                                                    : parent + "/" + request.name;
    const auto earlier = std::find_if(all.value().begin(), all.value().end(),
                                      [&home](const auto& each) { return each.folder == home; });
    const bool is_known = earlier != all.value().end() && earlier->entry;
    const bool adds_entry = !is_known && !request.reason.empty();
    const Result<std::string> text =
        adds_entry ? project_file_with_entry(project, home, request) : std::string();
    if (!text) return text.errors();

    if (holder == nullptr) {
        const std::string folder = first_unused_path(home, home + "/");
        const Result<PortableFiles> files = portable_files(request.folder, project, folder);
        if (!files) return files.errors();
        if (!write_folder(folder, files.value())) return {};
        print_out("kept {} as {}\n", request.folder, folder);
    } else {
        print_out("{} already has this failure\n", home);
    }
    if (is_known)
        print_out("it is known by line {} of {}, which stays as it is\n",
                  earlier->entry->failure.place.line, project.file);
    else if (!adds_entry)
        print_out("'whitewater test' fails whenever it happens; --known REASON accepts it\n");
    else if (write_file(project.file, text.value()))
        print_out("added it to {} as known\n", project.file);
    return {};
}

}  // namespace whitewater::tools
