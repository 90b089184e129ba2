// Reads traces and scenarios, and tries their seeds.
#include "tools/whitewater/replay/to_shrink.hpp"

#include <algorithm>
#include <filesystem>

#include "scenarios/host/input.hpp"
#include "scenarios/host/library.hpp"
#include "scenarios/language/hints/hints.hpp"
#include "scenarios/language/lint/warnings.hpp"
#include "scenarios/run/missing_features.hpp"
#include "scenarios/run/setup/overrides.hpp"
#include "sim/trace/files/file.hpp"
#include "tools/whitewater/options/raft_choice.hpp"
#include "tools/whitewater/replay/folder_raft.hpp"
#include "tools/whitewater/support/output/print.hpp"

namespace whitewater::tools {

using scenarios::RunResult;
using scenarios::Scenario;
using scenarios::Verdict;

namespace {

// The number of seeds that are tried at a time.
constexpr std::uint64_t seeds_at_once = 64;

// A trace holds its scenario and its seed.
Result<FailureFile> read_from_trace(const Bytes& bytes, const std::string& file,
                                    const std::optional<campaign::Seeds>& seeds) {
    const Result<sim::Trace> trace = sim::read_trace(bytes, file);
    if (!trace) return trace.errors();
    if (seeds) return about("--seed", "a trace has its own seed; name the scenario file instead");
    Result<Scenario> scenario = scenarios::parse(trace->scenario, trace->scenario_file);
    if (!scenario) return scenario.errors();
    const std::uint64_t seed = trace->seed;
    const std::vector<std::string>& known = trace->known;
    FailureFile failure{std::move(*scenario), {seed, seed}, {}, file};
    failure.is_trace = true;
    failure.scenario.setup.seed = seed;
    failure.saved.saved_by = trace->version;
    failure.saved.raft = trace->raft;
    failure.saved.raft_flags = trace->raft_flags;
    failure.saved.options.known = {known.begin(), known.end()};
    failure.saved.options.fail_on = raft::gravity_named(trace->fail_on);
    return failure;
}

Result<FailureFile> read_from_scenario(const Bytes& bytes, const std::string& file) {
    Result<Scenario> scenario = scenarios::parse_with_hints(as_text(bytes), file);
    if (!scenario) return scenario.errors();
    return FailureFile{std::move(*scenario), {}, {}, {}};
}

Result<FailureFile> read_from_folder(const scenarios::FailureFolder& folder, const Words& setup,
                                     const std::optional<campaign::Seeds>& seeds) {
    if (const std::string lacking = folder.lack(); !lacking.empty())
        return about(folder.path(), lacking);
    if (!folder.has(scenarios::failure_files::verdict))
        return about(folder.path(),
                     "this is not a failure folder; a search saves those in failures/");
    const Result<scenarios::SavedVerdict> saved = campaign::read_verdict(folder);
    if (!saved) return saved.errors();
    Result<FailureFile> failure =
        read_failure(folder.file(scenarios::failure_files::scenario), setup, seeds);
    if (!failure) return failure;
    failure->saved = *saved;
    failure->folder = folder.path();
    if (folder.has(scenarios::failure_files::trace))
        failure->trace_file = folder.file(scenarios::failure_files::trace);
    return failure;
}

// Returns whether the run shows a failure that can be shrunk.
bool has_failed(const Scenario& scenario, const RunResult& result) {
    if (scenario.setup.must) return judge_must(scenario, result) == scenarios::MustResult::expected;
    return result.verdict != Verdict::passed && result.verdict != Verdict::vacuous &&
           result.verdict != Verdict::undecided;
}

}  // namespace

Result<FailureFile> read_failure(const std::string& word, const Words& setup,
                                 const std::optional<campaign::Seeds>& seeds) {
    if (std::error_code none; std::filesystem::is_directory(word, none))
        return read_from_folder(scenarios::FailureFolder(word), setup, seeds);
    const Result<std::vector<host::ScenarioFile>> files = host::find_scenarios({word}, console());
    if (!files) return files.errors();
    if (files->size() != 1) return about(word, "name one scenario at a time");
    const host::ScenarioFile& file = files->front();
    const Result<Bytes> bytes = host::read_input(file.path);
    if (!bytes) return bytes.errors();
    const bool is_saved =
        scenarios::FailureFolder(std::filesystem::path(file.path).parent_path()).is_complete();
    Result<FailureFile> failure = is_trace(*bytes) ? read_from_trace(*bytes, file.name, seeds)
                                                   : read_from_scenario(*bytes, file.name);
    if (!failure) return failure;
    Scenario& scenario = failure->scenario;
    if (!failure->is_trace && !is_saved)
        for (const Diagnostic& warning : warnings_about(scenario)) print_diagnostic(warning);
    scenario.source.is_of_failure = failure->is_trace || is_saved;
    if (auto errors = override_setup(scenario, setup); !errors.empty()) return errors;
    if (auto missing = missing_features(scenario); !missing.empty()) return missing;
    if (!failure->is_trace) failure->seeds = seeds.value_or(campaign::own_seeds(scenario));
    return failure;
}

Result<FailureFile> shrunk_form(const FailureFile& found, const Words& setup) {
    const scenarios::FailureFolder folder(found.folder);
    if (found.folder.empty() || !folder.has(scenarios::failure_files::shrunk) ||
        !folder.has(scenarios::failure_files::shrunk_trace))
        return found;
    Result<FailureFile> shrunk =
        read_failure(folder.file(scenarios::failure_files::shrunk), setup, std::nullopt);
    if (!shrunk) return shrunk;
    shrunk->saved = found.saved;
    shrunk->saved.finding.event = 0;
    shrunk->folder = found.folder;
    shrunk->trace_file = folder.file(scenarios::failure_files::shrunk_trace);
    return shrunk;
}

Result<void> adopt_options(const Parsed& parsed, const FailureFile& file, CommandOptions& options) {
    options.simulation.terms.add(file.saved.raft_flags);
    options.failure_saved_by = file.saved.saved_by;
    if (const auto opened = open_raft_for(file, parsed, options); !opened)
        return opened.errors().front();
    const scenarios::SavedOptions& saved = file.saved.options;
    scenarios::SavedOptions& today = options.simulation.saved;
    for (const std::string& id : saved.known)
        if (today.known.insert(id).second && file.saved.behind.contains(id))
            options.simulation.undeclared.insert(id);
    today.strict |= saved.strict;
    today.fail_idle |= saved.fail_idle;
    if (!today.fail_on) today.fail_on = saved.fail_on;
    if (!today.max_events) today.max_events = saved.max_events;
    today.settings.append_range(saved.settings);
    return campaign::check_inert_faults(saved.settings);
}

std::optional<Scenario> first_failure(const FailureFile& file, scenarios::Executor& executor) {
    std::optional<Scenario> found;
    std::optional<RunResult> last;
    for (std::uint64_t first = file.seeds.first; !found; first += seeds_at_once) {
        const std::uint64_t count = std::min(file.seeds.last - first, seeds_at_once - 1) + 1;
        std::vector<Scenario> runs(count, file.scenario);
        for (std::uint64_t i = 0; i < count; ++i) runs[i].setup.seed = first + i;
        std::size_t i = 0;
        executor.run(runs, {}, [&](const RunResult& result) {
            last = result;
            if (has_failed(file.scenario, result)) found = runs[i];
            ++i;
            return !found;
        });
        if (file.seeds.last - first < seeds_at_once || executor.is_interrupted()) break;
    }
    if (found || executor.is_interrupted()) return found;
    const std::string& name = file.scenario.source.file;
    const std::string seeds = campaign::to_text(file.seeds);
    if (file.seeds.first != file.seeds.last)
        print_err("{}: no run of {} fails, so there is nothing to shrink\n", name, seeds);
    else if (last && last->verdict != Verdict::passed)
        print_err("{}: {} is {}, which can't be shrunk: {}\n", name, seeds, name_of(last->verdict),
                  last->findings.front().sentence);
    else if (last && !last->advice().empty())
        print_err("{}: {} passes; to shrink its advice {}, add --fail-on advice\n", name, seeds,
                  last->advice().front().id);
    else
        print_err("{}: {} passes, so there is nothing to shrink\n", name, seeds);
    return std::nullopt;
}

}  // namespace whitewater::tools
