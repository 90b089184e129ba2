// Reads verdict.json and other JSON that Whitewater has saved, and finds the Raft that it names.
#include "scenarios/campaign/options/saved_verdict.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <filesystem>

#include "scenarios/host/files.hpp"
#include "scenarios/triage/project/project.hpp"

namespace whitewater::campaign {

Result<SavedVerdict> read_verdict(const FailureFolder& folder) {
    SavedVerdict saved;
    auto errors = read_json_file(folder.file(failure_files::verdict), [&](const Json& json) {
        saved = scenarios::saved_verdict_in(json);
    });
    if (!errors.empty()) return errors;
    return saved;
}

std::optional<Diagnostic> error_for_property(const SavedVerdict& saved, const std::string& folder) {
    if (!saved.finding.is_of_property()) return std::nullopt;
    return about(folder, "only its test has the property that failed; run " + saved.test_command);
}

SavedVerdict verdict_beside(const std::filesystem::path& file) {
    const std::string name = file.filename();
    const bool is_of_failure = name == failure_files::shrunk || name == failure_files::scenario ||
                               name == failure_files::plain;
    if (!is_of_failure) return {};
    const Result<SavedVerdict> saved = read_verdict(FailureFolder(file.parent_path()));
    return saved ? *saved : SavedVerdict();
}

// Returns the first of three directories that has all files which the saved Raft needs: the same
// place relative to the failure's folder, in case the checkout has moved; the saved directory; and
// the working directory. If none has, the error says which option names the Raft.
Result<std::string> directory_of(const SavedVerdict& saved, const std::string& folder) {
    using std::filesystem::path;
    std::error_code ignored;
    std::vector<path> places{path(folder) / saved.directory_from_folder, saved.directory, "."};
    // Skip the place relative to the folder if no file can confirm it. Absolute paths can't, and
    // "." exists everywhere, so "." counts only if that place is the top of a project.
    const bool is_top =
        std::filesystem::exists(places.front() / scenarios::project_file, ignored) ||
        std::filesystem::exists(places.front() / ".git", ignored);
    const auto proves_nothing = [&](const std::string& file) {
        return file.starts_with('/') || (file == "." && !is_top);
    };
    if (std::ranges::all_of(saved.raft_files, proves_nothing)) places.erase(places.begin());
    for (const path& place : places) {
        const auto is_there = [&](const std::string& file) {
            return std::filesystem::exists(place / file, ignored);
        };
        if (is_there(".") && std::ranges::all_of(saved.raft_files, is_there))
            return std::filesystem::proximate(place, ignored).string();
    }
    const char* option = saved.source.file.empty() ? "--raft-command" : "--raft";
    if (!saved.source.checkout.empty()) option = "--raft-source";
    return about(folder,
                 fmt::format("cannot find its Raft, which was {} in {}; name it with {}",
                             fmt::join(saved.raft_files, " and "), saved.directory, option));
}

bool has_same_name(const std::string& title, const std::string& other) {
    const auto name_in = [](const std::string& text) {
        return text.substr(0, text.find_first_of(" ,"));
    };
    return name_in(title) == name_in(other);
}

void warn_of_other_raft(const scenarios::Scenario& scenario, const std::string& raft,
                        host::Notifier& notifier) {
    std::string original_raft = scenarios::found_with(scenario.source.lines);
    // Older folders name their Raft only in verdict.json, and not in a comment of the scenario.
    if (original_raft.empty()) original_raft = verdict_beside(scenario.source.file).raft;
    if (original_raft.empty() || has_same_name(original_raft, raft)) return;
    notifier.note("{}: warning: this was found with {}, but now runs with {}", scenario.source.file,
                  original_raft,
                  raft.empty() ? "Whitewater's own Raft; name the failure's folder instead, or add "
                                 "--raft or --raft-command"
                               : raft);
}

std::vector<Diagnostic> read_json_file(const std::string& name,
                                       const std::function<void(const Json&)>& read) {
    const Result<Bytes> bytes = host::read_file(name);
    return bytes ? read_json(as_text(*bytes), {name, 1, 1}, read) : bytes.errors();
}

}  // namespace whitewater::campaign
