// Shrinks a failure briefly, and takes the needs of its bug from the result.
#include "tools/whitewater/project/keep/describe_bug.hpp"

#include <fmt/ranges.h>

#include <filesystem>

#include "scenarios/campaign/options/saved_verdict.hpp"
#include "scenarios/campaign/runs/pool_executor.hpp"
#include "scenarios/campaign/save/worker_folder_writer.hpp"
#include "scenarios/campaign/summarize/causes.hpp"
#include "scenarios/campaign/trials/trials.hpp"
#include "scenarios/host/interrupt.hpp"
#include "scenarios/triage/project/known_bug.hpp"
#include "sim/base/text.hpp"
#include "tools/whitewater/options/raft_choice.hpp"
#include "tools/whitewater/replay/to_shrink.hpp"
#include "tools/whitewater/summary/terminal_listener.hpp"
#include "tools/whitewater/support/output/print.hpp"

namespace whitewater::tools {

using scenarios::FailureCause;
using scenarios::Ingredients;
using scenarios::KeptExample;

namespace {

constexpr std::chrono::seconds time_to_shrink{30};

struct ShrunkExample {
    std::string scenario;
    Ingredients ingredients;
};

// Opens the project's Raft as `shrink --project` does, and returns the folder's scenario. The
// folder may be from anybody's machine, so the adapter that it names must not run.
Result<scenarios::Scenario> open_for_shrinking(const std::string& folder, CommandOptions& options) {
    Parsed parsed;
    parsed.files = {folder};
    parsed.options.try_emplace("project");
    if (auto errors = read_options_and_project(parsed, options); !errors.empty()) return errors;
    const Result<FailureFile> file =
        read_failure(folder, campaign::setup_overrides(options.simulation.saved), std::nullopt);
    if (!file) return file.errors();
    if (const auto adopted = adopt_options(parsed, *file, options); !adopted)
        return adopted.errors();
    std::vector<scenarios::Scenario> runnable{file->scenario};
    const Result<void> chosen = choose_raft(parsed, options, runnable);
    if (!chosen) report_errors(chosen.errors());
    if (!chosen || runnable.empty()) return about(folder, "the project's Raft can't run it");
    runnable.front().setup.seed = file->seeds.first;
    return runnable.front();
}

// Shrinks the folder's failure with the project's Raft, for at most `time_to_shrink`. Fails if the
// run no longer begins to fail with a symptom of `cause`.
Result<ShrunkExample> shrink_briefly(const std::string& folder, const FailureCause& cause) {
    CommandOptions command;
    const Result<scenarios::Scenario> scenario = open_for_shrinking(folder, command);
    if (!scenario) return scenario.errors();
    const campaign::SimulationOptions& options = command.simulation;
    host::catch_interrupts();
    const scenarios::RunResult original = campaign::result_in_new_process(*scenario, options);
    if (original.findings.empty() || !cause.symptoms.contains(symptom_in(original)))
        return about(folder, "it doesn't fail like this with the project's Raft");

    print_err("shrinking {} for up to {}s; --no-shrink skips that\n", folder,
              time_to_shrink.count());
    const host::Stopwatch watch;
    campaign::SimulationOptions hurried = options;
    hurried.is_interrupted = [&] {
        return host::is_interrupted() || watch.elapsed() >= seconds(time_to_shrink.count());
    };
    TerminalListener terminal;
    campaign::WorkerFolderWriter writer(hurried, terminal);
    const auto shrunk = campaign::shrink_alone(
        {*scenario, hurried, folder}, terminal, [&](scenarios::Shrinker::Guard guard) {
            return writer.shrink(*scenario, std::move(guard), time_to_shrink);
        });
    terminal.on_idle();
    const bool is_unfinished =
        hurried.is_interrupted() || (shrunk && shrunk->cutoff != scenarios::Cutoff::none);
    const scenarios::RunResult result =
        shrunk ? campaign::result_in_new_process(shrunk->scenario, options)
               : scenarios::RunResult();
    if (result.findings.empty() || host::is_interrupted())
        return about(folder, "shrinking gave no result in time");
    if (is_unfinished)
        print_err(
            "warning: shrinking didn't finish, so the bug may list needs that it doesn't have; "
            "remove those from its {}\n",
            scenarios::known_bug_file);
    const sim::Trace trace = campaign::PoolExecutor(options, [] {}).record(shrunk->scenario);
    Ingredients ingredients =
        ingredients_of(result, trace, shrunk->scenario.setup, /*guest=*/nullptr);
    ingredients.merge(ingredients_of(earliest_finding(result)));
    return ShrunkExample{writer.text_of(*shrunk), ingredients};
}

}  // namespace

PortableFiles files_of_known_bug(const KeptExample& example, const KeepRequest& request) {
    const scenarios::FailureFolder folder(example.folder);
    const bool has_symptom = example.found_cause || !example.symptom.empty();
    if (is_about_steps(example.finding) || !has_symptom || folder.has(scenarios::known_bug_file))
        return {};
    FailureCause cause = example.found_cause.value_or(FailureCause{{example.symptom}});

    PortableFiles files;
    std::optional<Ingredients> shrunk = campaign::shrunk_ingredients(folder, example.symptom);
    // A kept or an old folder may have a shrunk scenario without a trace. Its cause has the needs.
    if (!shrunk && folder.has(scenarios::failure_files::shrunk)) {
        if (!example.found_cause) return {};
        shrunk = cause.needs;
    }
    if (!shrunk && request.shrinks) {
        if (const Result<ShrunkExample> result = shrink_briefly(example.folder, cause)) {
            files[scenarios::failure_files::shrunk] = without_paths_in_comments(result->scenario);
            shrunk = result->ingredients;
        } else if (!host::is_interrupted()) {
            print_err("warning: cannot shrink {}: {}\n", example.folder,
                      result.errors().front().message);
        }
    }
    if (!shrunk && !host::is_interrupted())
        print_err(
            "warning: without a shrunk run, this bug covers failures that begin with {}, whatever "
            "features they use\n",
            fmt::to_string(fmt::join(cause.symptoms, " or ")));
    // Without a search, there is only this one run.
    if (!example.found_cause && shrunk) cause.shared = *shrunk;
    cause.needs = scenarios::needed_among(cause.shared, shrunk);
    files[scenarios::known_bug_file] = known_bug_text(without_circumstances(cause));
    return files;
}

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

scenarios::Json with_only_fields(const scenarios::Json& json,
                                 std::initializer_list<const char*> fields) {
    scenarios::Json part = scenarios::Json::object();
    for (const char* field : fields)
        if (json.contains(field))
            part[field] = json[field].is_string()
                              ? scenarios::Json(without_paths(json[field].get<std::string>()))
                              : json[field];
    return part;
}

// Returns the field "raft_source" with paths relative to the project, so that `whitewater replay`
// finds the Raft in any clone.
scenarios::Json source_in_project(const scenarios::Project& project, const std::string& folder) {
    scenarios::Json json;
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
std::string old_version_in_project(const scenarios::FailureFolder& folder,
                                   const scenarios::Project& project) {
    namespace fs = std::filesystem;
    const Result<scenarios::SavedVerdict> saved = campaign::read_verdict(folder);
    if (!saved) return {};
    const std::string& name = saved->source.upgrade_from;
    const fs::path path =
        fs::path(campaign::directory_of(*saved, folder.path()).value_or(".")) / name;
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
    const scenarios::FailureFolder folder(from);
    PortableFiles files;
    for (const char* name : {scenarios::failure_files::scenario, scenarios::failure_files::shrunk,
                             scenarios::cause_file, scenarios::known_bug_file})
        if (folder.has(name)) files[name] = without_paths_in_comments(folder.text_of(name));
    const auto errors = campaign::read_json_file(
        folder.file(scenarios::failure_files::verdict), [&](const scenarios::Json& json) {
            scenarios::Json verdict = with_only_fields(
                json, {"format", "version", "raft", "seed", "options", "raft_flags", "raft_options",
                       "raft_defaults", "symptom", "exit_path", "storm_limit"});
            // Keep only the first finding, which is the failure that the folder is about.
            verdict["findings"].push_back(with_only_fields(
                json.at("findings").at(0),
                {"verdict", "id", "signature", "gravity", "sentence", "event", "line"}));
            // A project that names neither tests Whitewater's own Raft, which has no source to
            // find.
            if (project.raft || project.command) {
                verdict["raft_source"] = source_in_project(project, to);
                if (const std::string name = old_version_in_project(folder, project); !name.empty())
                    verdict["raft_source"]["upgrade_from"] = name;
            }
            files[scenarios::failure_files::verdict] = scenarios::readable_json(verdict);
        });
    if (!errors.empty()) return errors;
    return files;
}

}  // namespace whitewater::tools
