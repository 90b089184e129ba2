// Reads verdict.json and other JSON that Whitewater has saved, and finds the Raft that it names.
#include "tools/whitewater/campaign/options/saved_verdict.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <filesystem>
#include <stdexcept>

#include "scenarios/triage/causes/separation.hpp"
#include "scenarios/triage/project/project.hpp"
#include "scenarios/verdict/findings/findings.hpp"
#include "tools/whitewater/support/files.hpp"
#include "tools/whitewater/support/output/print.hpp"

namespace whitewater::tools {

namespace {

SavedRaft saved_raft_in(const Json& json) {
    return {
        {json.value("file", ""), json.contains("file") ? "" : json.at("command").get<std::string>(),
         json.value("version", ""), json.value("checkout", ""), json.value("upgrade_from", "")},
        json.at("directory").get<std::string>(),
        json.at("directory_from_folder").get<std::string>(),
        json.at("needs").get<std::vector<std::string>>()};
}

scenarios::Finding property_in(const Json& json) {
    scenarios::Finding finding = scenarios::make_finding(
        scenarios::Verdict::expectation, scenarios::failed_property, json.value("sentence", ""));
    finding.at = Time{json.value("at_us", std::int64_t{0})};
    finding.event = count_in(json.at("event"));
    return finding;
}

}  // namespace

// Reads the parts of a failure's verdict.json that a replay needs. Folders of older versions lack
// some fields, and name the finding by its signature instead of an ID.
Result<SavedVerdict> read_verdict(const FailureFolder& folder) {
    SavedVerdict saved;
    auto errors = read_json_file(folder.file(failure_files::verdict), [&](const Json& json) {
        const Json& finding = json.at("findings").at(0);
        finding.at(finding.contains("id") ? "id" : "signature").get_to(saved.id);
        saved.verdict = scenarios::verdict_named(finding.value("verdict", ""))
                            .value_or(scenarios::Verdict::safety);
        saved.event = count_in(finding.at("event"));
        // A finding has a line of the scenario only if a step, such as `expect`, has failed.
        saved.is_of_step = count_in(finding.at("line")) != 0;
        saved.symptom = json.value("symptom", "");
        saved.exit_path = json.value("exit_path", "");
        saved.raft = json.value("raft", "");
        if (json.contains("raft_source")) saved.source = saved_raft_in(json["raft_source"]);
        saved.test_command = json.value("test_command", "");
        saved.defaults = json.value("raft_defaults", scenarios::OptionValues());
        saved.saved_by = json.value("version", "");
        saved.fingerprint = json.value("fingerprint", "");
        if (saved.id == scenarios::failed_property) saved.of_property = property_in(finding);
        saved.terms = terms_in(json);
        saved.options = verdict_options_in(json.at("options"));
        saved.behind = json.at("options").value("behind", std::set<std::string>());
        for (const std::string& id : scenarios::ids_that_hide(saved.symptom, saved.behind))
            saved.options.known.erase(id);
        saved.has_storm_limit = json.value("storm_limit", false);
    });
    if (!errors.empty()) return errors;
    return saved;
}

std::optional<Diagnostic> error_for_property(const SavedVerdict& saved, const std::string& folder) {
    if (!saved.of_property) return std::nullopt;
    return about(folder, "only its test has the property that failed; run " + saved.test_command);
}

SavedVerdict verdict_beside(const std::filesystem::path& file) {
    const std::string name = file.filename();
    const bool is_ours = name == failure_files::shrunk || name == failure_files::scenario ||
                         name == failure_files::plain;
    if (!is_ours) return {};
    const Result<SavedVerdict> saved = read_verdict(FailureFolder(file.parent_path()));
    return saved ? saved.value() : SavedVerdict();
}

// Returns the first of three directories that has all files which the saved Raft needs: the same
// place relative to the failure's folder, in case the checkout has moved; the saved directory; and
// the working directory. If none has, the error says which option names the Raft.
Result<std::string> directory_of(const SavedRaft& raft, const std::string& folder) {
    using std::filesystem::path;
    std::error_code ignored;
    std::vector<path> places{path(folder) / raft.directory_from_folder, raft.directory, "."};
    // Skip the place relative to the folder if no file can confirm it. Absolute paths can't, and
    // "." exists everywhere, so "." counts only if that place is the top of a project.
    const bool is_top =
        std::filesystem::exists(places.front() / scenarios::project_file, ignored) ||
        std::filesystem::exists(places.front() / ".git", ignored);
    const auto proves_nothing = [&](const std::string& file) {
        return file.starts_with('/') || (file == "." && !is_top);
    };
    if (std::all_of(raft.needs.begin(), raft.needs.end(), proves_nothing))
        places.erase(places.begin());
    for (const path& place : places) {
        const auto is_there = [&](const std::string& file) {
            return std::filesystem::exists(place / file, ignored);
        };
        if (is_there(".") && std::all_of(raft.needs.begin(), raft.needs.end(), is_there))
            return std::filesystem::proximate(place, ignored).string();
    }
    const char* option = raft.source.file.empty() ? "--raft-command" : "--raft";
    if (!raft.source.checkout.empty()) option = "--raft-source";
    return about(folder, fmt::format("cannot find its Raft, which was {} in {}; name it with {}",
                                     fmt::join(raft.needs, " and "), raft.directory, option));
}

bool has_same_name(const std::string& title, const std::string& other) {
    const auto name_in = [](const std::string& text) {
        return text.substr(0, text.find_first_of(" ,"));
    };
    return name_in(title) == name_in(other);
}

void warn_of_other_raft(const scenarios::Scenario& scenario, const std::string& raft) {
    std::string original_raft = scenarios::found_with(scenario.source.lines);
    // Older folders name their Raft only in verdict.json, and not in a comment of the scenario.
    if (original_raft.empty()) original_raft = verdict_beside(scenario.source.file).raft;
    if (original_raft.empty() || has_same_name(original_raft, raft)) return;
    print_err("{}: warning: this was found with {}, but now runs with {}\n", scenario.source.file,
              original_raft,
              raft.empty() ? "Whitewater's own Raft; name the failure's folder instead, or add "
                             "--raft or --raft-command"
                           : raft);
}

// Reads the options that saved results have in common.

// Reads the options that can change a verdict. Older files lack the optional fields. Throws if a
// value is invalid, which read_json() turns into an error.
VerdictOptions verdict_options_in(const Json& json) {
    VerdictOptions options;
    if (const auto error = options.add_settings(json.at("set").get<std::vector<std::string>>()))
        throw std::invalid_argument(error->message);
    json.at("known").get_to(options.known);
    json.at("strict").get_to(options.strict);
    options.fail_idle = json.value("fail_idle", false);
    if (json.contains("fail_on")) {
        options.fail_on = raft::gravity_named(json.at("fail_on").get<std::string>());
        // An unknown name gives nullopt, which is less than any gravity. Harm always fails a run.
        if (options.fail_on <= raft::Gravity::harm)
            throw std::invalid_argument("fail_on is neither advice nor hazard");
    }
    if (json.contains("max_events")) options.max_events = count_in(json.at("max_events"));
    return options;
}

Guest::Terms terms_in(const Json& json) {
    Guest::Terms terms;
    terms.add(json.value("raft_flags", std::vector<std::string>()));
    return terms;
}

std::vector<Diagnostic> read_json_file(const std::string& name,
                                       const std::function<void(const Json&)>& read) {
    const Result<Bytes> bytes = read_file(name);
    return bytes ? read_json(as_text(bytes.value()), {name, 1, 1}, read) : bytes.errors();
}

}  // namespace whitewater::tools
