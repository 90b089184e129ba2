// Writes and reads the files of a failure.
#include "tools/whitewater/campaign/failure/folder.hpp"

#include <chrono>
#include <filesystem>

#include "scenarios/failure/folder.hpp"
#include "scenarios/failure/found_with.hpp"
#include "scenarios/failure/harm/search.hpp"
#include "scenarios/shrink/shrunk_text.hpp"
#include "sim/base/hash.hpp"
#include "sim/base/printable.hpp"
#include "tools/whitewater/campaign/run_files.hpp"
#include "tools/whitewater/campaign/saved/json_input.hpp"
#include "tools/whitewater/campaign/workers/pool_executor.hpp"
#include "tools/whitewater/campaign/workers/recorded_calls.hpp"
#include "tools/whitewater/support/files.hpp"
#include "tools/whitewater/support/output/print.hpp"

namespace whitewater::tools {

using scenarios::RunResult;
using scenarios::Scenario;
using scenarios::Shrunk;
using scenarios::Verdict;

namespace {

// Most failures take a few seconds. A hang takes ten for each run that has it.
constexpr std::chrono::seconds time_to_shrink(60);
constexpr std::chrono::seconds time_for_harm(30);  // to find it, and again to shrink it

// Returns options whose runs count as interrupted after this time.
SimulationOptions limited_to(std::chrono::seconds time, SimulationOptions options) {
    options.is_interrupted = [by_user = options.is_interrupted,
                              deadline = std::chrono::steady_clock::now() + time] {
        return by_user() || std::chrono::steady_clock::now() > deadline;
    };
    return options;
}

// Runs in workers, so that a Raft may crash.
class WorkerHost final : public scenarios::FolderHost {
  public:
    explicit WorkerHost(const SimulationOptions& options) : options_(options) {}

    std::optional<RunResult> result(const Scenario& scenario) override {
        RunResult result = result_alone(scenario, options_);
        return was_interrupted(result) ? std::nullopt : std::optional(std::move(result));
    }
    Bytes record(scenarios::RecordedRun& run) override {
        return record_with_calls(run, run_options(options_));
    }
    bool write(const std::string& file, std::string_view content) override {
        return write_file(file, content);
    }
    std::string page(const Bytes& trace, const RunResult& result,
                     const std::string& command) override {
        return page_of_run(trace, result, command);
    }

  private:
    const SimulationOptions& options_;
};

scenarios::Finder finder_of(const SimulationOptions& options) {
    if (options.guest == nullptr) return {without_setup(options)};
    return {without_setup(options), options.raft(), options.guest->source(), options.terms.flags()};
}

SavedRaft saved_raft_in(const Json& json) {
    return {{json.value("file", ""),
             json.contains("file") ? "" : json.at("command").get<std::string>()},
            json.at("directory").get<std::string>(),
            json.at("directory_from_folder").get<std::string>(),
            json.at("needs").get<Words>()};
}

// Somebody may have edited the shrunk scenario, so one that differs stays under another name.
// Returns false if it could not be kept.
bool keep_earlier(const FailureFolder& folder, const Shrunk& shrunk, const std::string& raft) {
    if (!folder.has(failure_files::shrunk)) return true;
    const Result<Bytes> earlier = read_file(folder.file(failure_files::shrunk));
    if (!earlier) {
        print_unwritten(to_text(earlier.errors().front()));
        return false;
    }
    const std::string_view text = as_text(earlier.value());
    if (text == scenarios::with_found_with(to_text(shrunk), raft)) return true;
    for (int number = 1;; ++number) {
        const std::string name = fmt::format("earlier-{}.scenario", number);
        if (folder.has(name.c_str())) continue;
        if (!write_file(folder.file(name.c_str()), text)) return false;
        print_err("kept the earlier {} as {}\n", failure_files::shrunk, folder.file(name.c_str()));
        return true;
    }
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
    WorkerHost host(options);
    return scenarios::FolderWriter(path_, finder_of(options), host).save(scenario, result);
}

bool FailureFolder::add(const Shrunk& shrunk, const SimulationOptions& options) const {
    WorkerHost host(options);
    return keep_earlier(*this, shrunk, options.raft()) &&
           scenarios::FolderWriter(path_, finder_of(options), host).add(shrunk);
}

std::optional<Shrunk> FailureFolder::shrink(const Scenario& scenario,
                                            const SimulationOptions& options,
                                            std::function<void(const std::string&)> show) const {
    const SimulationOptions limited = limited_to(time_to_shrink, options);
    std::string line = "shrinking";
    PoolExecutor executor(limited, [&] { show(line); });
    scenarios::Shrinker shrinker(executor, [&](const Shrunk& best) {
        line =
            fmt::format("shrinking: {} steps, {} events", best.scenario.steps.size(), best.events);
    });
    std::optional<Shrunk> shrunk = shrinker.shrink(scenario);
    if (!shrunk || options.is_interrupted() || !add(*shrunk, options)) return std::nullopt;
    return shrunk;
}

bool FailureFolder::add_with_harm(const Scenario& found, const Shrunk& shrunk,
                                  const SimulationOptions& options,
                                  const std::function<void(const std::string&)>& show) const {
    scenarios::HarmQuestion question{hazard_word(shrunk.finding), {shrunk.scenario, found}};
    if (options.guest) question.missing = options.guest->raft().unsupported_features();
    SimulationOptions knowing = options;
    knowing.known.insert(question.word);
    const SimulationOptions to_search = limited_to(time_for_harm, knowing);
    PoolExecutor searcher(to_search, [&] { show("looking for the harm that it leads to"); });
    scenarios::HarmAnswer answer = search_harm(question, searcher);
    if (answer.harm) {
        const SimulationOptions to_shrink = limited_to(time_for_harm, knowing);
        PoolExecutor shrinker(to_shrink, [&] { show("shrinking " + answer.harm->finding.id); });
        answer.harm = shrink_harm(*answer.harm, question.word, shrinker);
    }
    if (options.is_interrupted() || !keep_earlier(*this, shrunk, options.raft())) return false;
    const FailureFolder inner(file(failure_files::harm));
    if (answer.harm && !keep_earlier(inner, *answer.harm, options.raft())) return false;
    WorkerHost host(options);
    return scenarios::FolderWriter(path_, finder_of(options), host)
        .add(shrunk, answer.harm, answer.runs);
}

std::string FailureFolder::harm_note() const {
    if (!has(failure_files::harm_note)) return {};
    const Result<Bytes> bytes = read_file(file(failure_files::harm_note));
    const std::string_view text = bytes ? as_text(bytes.value()) : "";
    return printable(text.substr(0, text.find_first_of("\r\n")));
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
        if (json.contains("raft_source")) saved.source = saved_raft_in(json["raft_source"]);
        saved.test_command = json.value("test_command", "");
        saved.terms = terms_in(json);
        saved.options = verdict_options_in(json.at("options"));
    });
    if (!errors.empty()) return errors;
    return saved;
}

// The name is the first word of the ID, and a hash of all of it.
FailureFolder failure_in(const std::string& directory, const std::string& id) {
    const std::string word = id.substr(0, id.find_first_not_of("abcdefghijklmnopqrstuvwxyz_"));
    return FailureFolder(std::filesystem::path(directory) / "failures" /
                         fmt::format("{}-{:06x}", word, hash_text(id) >> 40));
}

bool can_shrink(Verdict verdict) {
    return verdict != Verdict::undecided && verdict != Verdict::nondeterministic;
}

}  // namespace whitewater::tools
