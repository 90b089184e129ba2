// Writes and reads verdict.json. Older folders lack some fields, and so do those of kept failures.
#include "scenarios/report/verdict_file.hpp"

#include <filesystem>
#include <stdexcept>

#include "raft/invariants/safety/findings.hpp"
#include "scenarios/report/result/run_report.hpp"
#include "scenarios/run/storm.hpp"
#include "scenarios/verdict/findings/findings.hpp"
#include "sim/base/text.hpp"

namespace whitewater::scenarios {

namespace {

// Returns where the Raft under test is, for verdict.json. A user may move the failure's folder
// alone, or together with the Raft. So this saves the working directory both as an absolute path
// and relative to the folder, and lists the files by which a replay can recognize it.
nlohmann::ordered_json source_json(const RaftSource& source, const std::string& folder) {
    std::error_code ignored_error;
    std::vector<std::string> files;
    for (const std::string& path : {source.file, source.checkout})
        if (std::filesystem::exists(path, ignored_error))
            files.push_back(path);  // @etcd is no file
    for (const std::string_view word : parts_between(source.command))
        if (std::filesystem::is_regular_file(word, ignored_error)) files.emplace_back(word);
    const std::filesystem::path here = std::filesystem::current_path(ignored_error);
    nlohmann::ordered_json json;
    // A source has a file or a command, so one of the two strings is empty.
    json[source.file.empty() ? "command" : "file"] = source.file + source.command;
    if (!source.version.empty()) json["version"] = source.version;
    if (!source.checkout.empty()) json["checkout"] = source.checkout;
    if (!source.upgrade_from.empty()) json["upgrade_from"] = source.upgrade_from;
    json["directory"] = here.string();
    json["directory_from_folder"] =
        std::filesystem::proximate(here, here / folder, ignored_error).string();
    json["needs"] = files;
    return json;
}

void read_source(const Json& json, SavedVerdict& saved) {
    saved.source = {
        json.value("file", ""), json.contains("file") ? "" : json.at("command").get<std::string>(),
        json.value("version", ""), json.value("checkout", ""), json.value("upgrade_from", "")};
    json.at("directory").get_to(saved.directory);
    json.at("directory_from_folder").get_to(saved.directory_from_folder);
    json.at("needs").get_to(saved.raft_files);
}

}  // namespace

Json verdict_json(const Scenario& scenario, const RunResult& result, const FailureOrigin& origin,
                  const std::string& folder) {
    Json json = parse_json(to_json(scenario, result, WHITEWATER_VERSION, nullptr));
    json["format"] = folder_format_version;
    json["options"] = json_of(origin.options);
    if (!origin.behind.empty()) json["options"]["behind"] = origin.behind;
    if (was_ended_by_storm(result) || scenario.source.has_storm_limit) json["storm_limit"] = true;
    if (!origin.raft_flags.empty()) json["raft_flags"] = origin.raft_flags;
    if (!origin.source.is_empty()) json["raft_source"] = source_json(origin.source, folder);
    if (!origin.test_command.empty()) json["test_command"] = origin.test_command;
    for (const Finding& finding : result.findings)
        if (!finding.crash.exit_path.empty()) json["exit_path"] = finding.crash.exit_path;
    if (origin.defaults.empty()) return json;
    json["raft_defaults"] = json["raft_options"] = origin.defaults;
    json["raft_options"].update(scenario.setup.options);
    return json;
}

Finding finding_in(const Json& json) {
    const auto verdict = verdict_named(json.at("verdict").get<std::string>());
    if (!verdict) throw std::invalid_argument("there is no such verdict");
    Finding finding;
    finding.verdict = *verdict;
    json.at(json.contains("id") ? "id" : "signature").get_to(finding.id);  // format 1 has no IDs
    json.at("sentence").get_to(finding.sentence);
    finding.aliases = {json.value("name", ""), json.value("signature", finding.id)};
    finding.at = Time{json.value("at_us", std::int64_t{0})};
    finding.event = count_in(json.value("event", Json(0U)));
    finding.where.line = json.value("line", 0);
    finding.hint = json.value("hint", "");
    const Json gravity = json.value("gravity", Json());  // it may be null
    resolve_stored(finding, gravity.is_string() ? gravity.get<std::string>() : "",
                   json.value("subcase", ""));
    return finding;
}

SavedVerdict saved_verdict_in(const Json& json) {
    SavedVerdict saved;
    saved.finding = finding_in(json.at("findings").at(0));
    saved.finding.crash.exit_path = json.value("exit_path", "");
    saved.symptom = json.value("symptom", "");
    saved.raft = json.value("raft", "");
    if (json.contains("raft_source")) read_source(json["raft_source"], saved);
    saved.raft_flags = json.value("raft_flags", saved.raft_flags);
    saved.defaults = json.value("raft_defaults", saved.defaults);
    saved.test_command = json.value("test_command", "");
    saved.saved_by = json.value("version", "");
    saved.fingerprint = json.value("fingerprint", "");
    saved.has_storm_limit = json.value("storm_limit", false);
    saved.options = saved_options_in(json.at("options"));
    saved.behind = json.at("options").value("behind", saved.behind);
    // A check may have been split since, so that one of these IDs now hides the failure itself.
    for (const std::string& id : raft::excuses_for(saved.symptom, "", saved.behind))
        saved.options.known.erase(id);
    return saved;
}

}  // namespace whitewater::scenarios
