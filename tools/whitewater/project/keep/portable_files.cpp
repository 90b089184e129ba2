// Takes the scenarios and the cause of a failure, and as much of its verdict as a replay needs.
#include "tools/whitewater/project/keep/portable_files.hpp"

#include <filesystem>

#include "scenarios/triage/project/known_bug.hpp"
#include "sim/base/lines.hpp"
#include "tools/whitewater/campaign/options/json_input.hpp"
#include "tools/whitewater/campaign/options/saved_verdict.hpp"

namespace whitewater::tools {

namespace {

// Cuts each absolute path down to its file's name: "panic at /home/me/raft/log.go:12" becomes
// "panic at log.go:12".
std::string without_paths(std::string_view text) {
    std::string plain;
    while (!text.empty()) {
        const std::size_t end = std::min(text.find_first_of(" \t\n\"'`([="), text.size() - 1);
        const std::string_view word = text.substr(0, end + 1);
        const std::size_t last = word.rfind('/');
        plain += word.starts_with('/') && last > 0 ? word.substr(last + 1) : word;
        text.remove_prefix(word.size());
    }
    return plain;
}

Json with_only_fields(const Json& json, std::initializer_list<const char*> fields) {
    Json part = Json::object();
    for (const char* field : fields)
        if (json.contains(field))
            part[field] = json[field].is_string()
                              ? Json(without_paths(json[field].get<std::string>()))
                              : json[field];
    return part;
}

// Returns the field "raft_source" with paths relative to the project, so that `whitewater replay`
// finds the Raft in any clone.
Json source_in_project(const scenarios::Project& project, const std::string& folder) {
    Json json;
    json[project.raft ? "file" : "command"] = project.raft.text + project.command.text;
    if (project.version) json["version"] = project.version.text;
    if (project.source) json["checkout"] = project.source.text;
    json["directory"] = ".";
    json["directory_from_folder"] =
        std::filesystem::proximate(project.path_of("."), std::filesystem::absolute(folder))
            .string();
    json["needs"] = std::vector<std::string>{scenarios::project_file};
    for (const scenarios::ProjectValue& path : {project.raft, project.source})
        if (path && !path.text.starts_with('@')) json["needs"].push_back(path.text);
    return json;
}

// Returns the name of the folder's old version, or "". A path becomes relative to the project.
std::string old_version_in_project(const FailureFolder& folder, const scenarios::Project& project) {
    namespace fs = std::filesystem;
    const Result<SavedVerdict> saved = read_verdict(folder);
    if (!saved) return {};
    const std::string& name = saved.value().source.source.upgrade_from;
    const Result<std::string> directory = directory_of(saved.value().source, folder.path());
    const fs::path path = fs::path(directory ? directory.value() : ".") / name;
    std::error_code ignored;
    if (name.empty() || !fs::exists(path, ignored)) return name;
    return fs::proximate(path, project.path_of("."), ignored);
}

}  // namespace

std::string without_paths_in_comments(std::string_view scenario) {
    std::string text;
    for (const std::string_view line : lines_of(scenario))
        text += (line.starts_with('#') ? without_paths(line) : std::string(line)) + "\n";
    std::erase(text, '\r');
    return text;
}

// Returns the few files of a failure that belong in a repository: its scenarios, its cause, and the
// part of its verdict that a replay needs. They have no absolute paths, so they work in any clone.
Result<PortableFiles> portable_files(const std::string& from, const scenarios::Project& project,
                                     const std::string& to) {
    const FailureFolder folder(from);
    PortableFiles files;
    for (const char* name : {failure_files::scenario, failure_files::shrunk, scenarios::cause_file,
                             scenarios::known_bug_file})
        if (folder.has(name)) files[name] = without_paths_in_comments(folder.text_of(name));
    const auto errors = read_json_file(folder.file(failure_files::verdict), [&](const Json& json) {
        Json verdict = with_only_fields(
            json, {"format", "version", "raft", "seed", "options", "raft_flags", "raft_options",
                   "raft_defaults", "symptom", "exit_path", "storm_limit"});
        // Keep only the first finding, which is the failure that the folder is about.
        verdict["findings"].push_back(with_only_fields(
            json.at("findings").at(0),
            {"verdict", "id", "signature", "gravity", "sentence", "event", "line"}));
        // A project that names neither tests Whitewater's own Raft, which has no source to find.
        if (project.raft || project.command) {
            verdict["raft_source"] = source_in_project(project, to);
            if (const std::string name = old_version_in_project(folder, project); !name.empty())
                verdict["raft_source"]["upgrade_from"] = name;
        }
        files[failure_files::verdict] = scenarios::readable_json(verdict);
    });
    if (!errors.empty()) return errors;
    return files;
}

}  // namespace whitewater::tools
