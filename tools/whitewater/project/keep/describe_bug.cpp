// Shrinks a failure briefly, and takes the needs of its bug from the result.
#include "tools/whitewater/project/keep/describe_bug.hpp"

#include <fmt/ranges.h>

#include "scenarios/triage/project/known_bug.hpp"
#include "tools/whitewater/campaign/classify/shrink_alone.hpp"
#include "tools/whitewater/campaign/versions/raft_choice.hpp"
#include "tools/whitewater/campaign/replay/to_shrink.hpp"
#include "tools/whitewater/campaign/save/worker_folder_writer.hpp"
#include "tools/whitewater/campaign/summarize/causes.hpp"
#include "tools/whitewater/campaign/runs/pool_executor.hpp"
#include "tools/whitewater/support/files.hpp"
#include "tools/whitewater/support/output/interrupt.hpp"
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
Result<scenarios::Scenario> prepare(const std::string& folder, SimulationOptions& options) {
    Parsed parsed;
    parsed.files = {folder};
    parsed.options.try_emplace("project");
    if (auto errors = read_options_and_project(parsed, options); !errors.empty()) return errors;
    const Result<FailureFile> file = read_failure(folder, options.setup, std::nullopt);
    if (!file) return file.errors();
    if (const auto error = adopt_options(parsed, file.value(), options)) return *error;
    std::vector<scenarios::Scenario> runnable{file.value().scenario};
    if (choose_raft(parsed, options, runnable) || runnable.empty())
        return about(folder, "the project's Raft can't run it");
    runnable.front().setup.seed = file.value().seeds.first;
    return runnable.front();
}

Result<ShrunkExample> shrink_briefly(const std::string& folder, const FailureCause& cause) {
    SimulationOptions options;
    const Result<scenarios::Scenario> scenario = prepare(folder, options);
    if (!scenario) return scenario.errors();
    catch_interrupts();
    const scenarios::RunResult original = result_in_new_process(scenario.value(), options);
    if (original.findings.empty() || !cause.symptoms.contains(symptom_in(original)))
        return about(folder, "it doesn't fail like this with the project's Raft");

    print_err("shrinking {} for up to {}s; --no-shrink skips that\n", folder,
              time_to_shrink.count());
    const Stopwatch watch;
    SimulationOptions hurried = options;
    hurried.is_interrupted = [&] {
        return is_interrupted() || watch.elapsed() >= seconds(time_to_shrink.count());
    };
    ProgressLine progress;
    WorkerFolderWriter writer(hurried, progress);
    const auto shrunk = shrink_alone(
        {scenario.value(), hurried, folder}, progress, [&](scenarios::Shrinker::Guard guard) {
            return writer.shrink(scenario.value(), std::move(guard), time_to_shrink);
        });
    progress.clear();
    const bool is_unfinished =
        hurried.is_interrupted() || (shrunk && shrunk->cutoff != scenarios::Cutoff::none);
    const scenarios::RunResult result =
        shrunk ? result_in_new_process(shrunk->scenario, options) : scenarios::RunResult();
    if (result.findings.empty() || is_interrupted())
        return about(folder, "shrinking gave no result in time");
    if (is_unfinished)
        print_err(
            "warning: shrinking didn't finish, so the bug may list needs that it doesn't have; "
            "remove those from its {}\n",
            scenarios::known_bug_file);
    const sim::Trace trace = PoolExecutor(options, [] {}).record(shrunk->scenario);
    Ingredients ingredients =
        ingredients_of(result, trace, shrunk->scenario.setup, /*guest=*/nullptr);
    ingredients.merge(ingredients_of(earliest_finding(result)));
    return ShrunkExample{writer.text_of(*shrunk), ingredients};
}

}  // namespace

PortableFiles files_of_known_bug(const KeptExample& example, const KeepRequest& request) {
    const FailureFolder folder(example.folder);
    const bool has_symptom = example.found_cause || !example.symptom.empty();
    if (is_about_steps(example.finding) || !has_symptom || folder.has(scenarios::known_bug_file))
        return {};
    FailureCause cause = example.found_cause.value_or(FailureCause{{example.symptom}});

    PortableFiles files;
    std::optional<Ingredients> shrunk = shrunk_ingredients(folder, example.symptom);
    // A kept or an old folder may have a shrunk scenario without a trace. Its cause has the needs.
    if (!shrunk && folder.has(failure_files::shrunk)) {
        if (!example.found_cause) return {};
        shrunk = cause.needs;
    }
    if (!shrunk && request.shrinks) {
        if (const Result<ShrunkExample> result = shrink_briefly(example.folder, cause)) {
            files[failure_files::shrunk] = without_paths_in_comments(result.value().scenario);
            shrunk = result.value().ingredients;
        } else if (!is_interrupted()) {
            print_err("warning: cannot shrink {}: {}\n", example.folder,
                      result.errors().front().message);
        }
    }
    if (!shrunk && !is_interrupted())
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

}  // namespace whitewater::tools
