// Writes and reads the files of a failure.
#include "tools/whitewater/campaign/failure/folder.hpp"

#include <chrono>
#include <filesystem>

#include "scenarios/runner/report.hpp"
#include "scenarios/shrink/shrunk_text.hpp"
#include "tools/whitewater/campaign/reproduction.hpp"
#include "tools/whitewater/campaign/run_files.hpp"
#include "tools/whitewater/campaign/saved/json_input.hpp"
#include "tools/whitewater/campaign/workers/pool_executor.hpp"
#include "tools/whitewater/support/files.hpp"

namespace whitewater::tools {

using scenarios::RunResult;
using scenarios::Scenario;
using scenarios::Shrunk;
using scenarios::Verdict;

namespace {

// Most failures take a few seconds. A hang takes ten for each run that has it.
constexpr std::chrono::seconds time_to_shrink(60);

// Returns the scenario as it will be read from the file, so that line numbers refer to that.
Scenario as_saved(const std::string& text, const std::string& file) {
    return scenarios::parse(text, file).value();
}

std::string verdict_text(const Scenario& scenario, const RunResult& result,
                         const SimulationOptions& options) {
    Json json = Json::parse(to_json(scenario, result, WHITEWATER_VERSION, nullptr));
    json["format"] = folder_format_version;
    json["options"] = json_of(without_setup(options));
    if (options.guest != nullptr) write_terms(options.terms, json);
    return json_line(json);
}

// Returns the run as plain steps, if they fail in the same way.
std::optional<Scenario> plain_form(const Scenario& scenario, const Bytes& trace,
                                   const scenarios::Finding& failure,
                                   const SimulationOptions& options) {
    auto plain = plain_steps(scenario, trace_in(trace), failure, scenarios::Loads::kept);
    if (!plain) return std::nullopt;
    const RunResult result = result_alone(*plain, options);
    if (result.findings.empty() || result.findings.front().id != failure.id) return std::nullopt;
    return plain;
}

}  // namespace

std::string FailureFolder::file(const char* name) const {
    return std::filesystem::path(path_) / name;
}

Words FailureFolder::originals() const {
    return {path_, file(failure_files::scenario), file(failure_files::trace),
            file(failure_files::verdict)};
}

bool FailureFolder::has(const char* name) const {
    std::error_code none;
    return std::filesystem::exists(file(name), none);
}

bool FailureFolder::save(const Scenario& scenario, const RunResult& result,
                         const SimulationOptions& options) const {
    std::error_code reported_below;
    std::filesystem::create_directories(path_, reported_below);
    const std::string text = print(scenario);
    const Scenario saved = as_saved(text, file(failure_files::scenario));
    const std::string command = command_to_run_saved(options, saved.source.file, result.seed);
    if (!write_file(saved.source.file, text) ||
        !write_file(file(failure_files::reproduce), command + "\n") ||
        !write_file(file(failure_files::verdict), verdict_text(scenario, result, options)))
        return false;
    if (!result.standard_error.empty())
        write_file(file(failure_files::standard_error), result.standard_error);
    // An undecided run may have a hundred million events.
    if (result.verdict == Verdict::undecided) return true;
    const Bytes trace = trace_alone(saved, options);
    if (trace.empty()) return true;  // its first event ended the process
    if (const auto plain = plain_form(saved, trace, result.findings.front(), options))
        write_file(file(failure_files::plain), print(*plain));
    return write_file(file(failure_files::trace), as_text(ByteView(trace))) &&
           write_file(file(failure_files::page), page_of_run(trace, result, command));
}

std::optional<Shrunk> FailureFolder::shrink(const Scenario& scenario,
                                            const SimulationOptions& options,
                                            std::function<void(const std::string&)> show) const {
    const auto deadline = std::chrono::steady_clock::now() + time_to_shrink;
    SimulationOptions limited = options;
    limited.is_interrupted = [&] {
        return options.is_interrupted() || std::chrono::steady_clock::now() > deadline;
    };
    std::string line = "shrinking";
    PoolExecutor executor(limited, [&] { show(line); });
    scenarios::Shrinker shrinker(executor, [&](const Shrunk& best) {
        line =
            fmt::format("shrinking: {} steps, {} events", best.scenario.steps.size(), best.events);
    });
    std::optional<Shrunk> shrunk = shrinker.shrink(scenario);
    if (!shrunk || options.is_interrupted()) return std::nullopt;

    const std::string text = scenarios::to_text(*shrunk);
    const Scenario saved = as_saved(text, file(failure_files::shrunk));
    const RunResult result = result_alone(saved, options);
    if (was_interrupted(result)) return std::nullopt;
    const std::string command = command_to_run_saved(options, saved.source.file, result.seed);
    if (const Bytes trace = trace_alone(saved, options); !trace.empty())
        write_file(file(failure_files::page), page_of_run(trace, result, command));
    write_file(saved.source.file, text);  // last, because it says that the folder is complete
    return shrunk;
}

Result<SavedVerdict> FailureFolder::read_verdict() const {
    const std::string name = file(failure_files::verdict);
    const Result<Bytes> bytes = read_file(name);
    if (!bytes) return bytes.errors();
    SavedVerdict saved;
    auto errors = read_json(as_text(bytes.value()), {name, 1, 1}, [&](const Json& json) {
        const Json& finding = json.at("findings").at(0);
        finding.at(finding.contains("id") ? "id" : "signature").get_to(saved.id);
        saved.event = count_in(finding.at("event"));
        saved.is_of_step = count_in(finding.at("line")) != 0;
        saved.raft = json.value("raft", "");
        saved.terms = terms_in(json);
        saved.options = verdict_options_in(json.at("options"));
    });
    if (!errors.empty()) return errors;
    return saved;
}

bool can_shrink(Verdict verdict) {
    return verdict != Verdict::undecided && verdict != Verdict::nondeterministic;
}

}  // namespace whitewater::tools
