// Shrinks a failure and writes its folder without any other process.
#include "scenarios/testing/counterexample.hpp"

#include <fmt/format.h>

#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <string>

#include "scenarios/language/vocabulary.hpp"
#include "scenarios/report/folder_writer.hpp"
#include "scenarios/report/markdown/course_lab.hpp"
#include "scenarios/report/saved/found_files.hpp"
#include "scenarios/report/saved_explanation.hpp"
#include "scenarios/testing/raft_under_test.hpp"
#include "scenarios/testing/test_project.hpp"
#include "sim/base/text.hpp"
#include "sim/base/words.hpp"
#include "sim/trace/files/binary.hpp"

namespace whitewater::testing {

using scenarios::RunResult;
using scenarios::Scenario;

namespace {

// Runs the candidates of the shrinker in the test's own process.
class TestExecutor final : public scenarios::LocalExecutor {
  public:
    TestExecutor(const TestJudge& judged, ShrinkProgress& progress)
        : LocalExecutor(run_options()), judged_(judged), progress_(progress) {}

    void run(const std::vector<Scenario>& candidates, const Bounds& bounds,
             const std::function<bool(const RunResult&)>& next) override {
        LocalExecutor::run(candidates, bounds, [&](const RunResult& result) {
            progress_.count_run();
            return next(judged_(result));
        });
    }

  private:
    const TestJudge& judged_;
    ShrinkProgress& progress_;
};

class TestFolderWriter final : public scenarios::FolderWriter {
  public:
    TestFolderWriter(scenarios::FailureOrigin origin, const FailedTest& test)
        : FolderWriter(std::move(origin)), test_(test) {}

    bool write(const std::string& file, std::string_view content) override {
        const std::string unfinished = file + ".new";
        std::ofstream out(unfinished, std::ios::binary);
        out.write(content.data(), static_cast<std::streamsize>(content.size()));
        out.close();
        std::error_code problem;
        if (out) std::filesystem::rename(unfinished, file, problem);
        return out && !problem;
    }

  private:
    std::optional<RunResult> result_of(const Scenario& scenario) override {
        RunResult result = test_.judged(run_here(scenario, run_options()));
        result.raft = name_of_raft();
        return result;
    }
    Bytes record(scenarios::RecordedRun& run) override {
        scenarios::RunOptions options = run_options();
        options.trace = &run.trace;
        const scenarios::CallTap tap(
            options, [&run](const scenarios::CallPart& part) { run.calls.push_back(part); });
        run_here(run.scenario, options);
        if (test_.calls != nullptr) run.service_calls = test_.calls->list_of_calls();
        set_findings(run.trace, run.result.findings);  // includes a failed test property
        run.trace.version = WHITEWATER_VERSION;
        return to_binary(run.trace);
    }
    void repeat(const Scenario& scenario, scenarios::FoundFiles& files) override {
        run_here(scenario, files.watching(run_options()));
    }

    const FailedTest& test_;
};

// Returns what the failure's folder must record so that the run can be repeated: the options, the
// Raft, and the test's command. REQUIRES: `result` has a finding.
scenarios::FailureOrigin origin_of_test(const FailedTest& test, const RunResult& result) {
    const scenarios::RunOptions& run = run_options();
    scenarios::FailureOrigin origin{{{}, std::nullopt, run.known, run.strict, run.fail_on}};
    for (const scenarios::FaultKind kind : run.inert)
        origin.options.settings.push_back(fmt::format("inert={}", word_for(kind)));
    if (run.max_events != scenarios::default_max_events) origin.options.max_events = run.max_events;
    origin.raft = name_of_raft();
    origin.defaults = run.raft.option_defaults();
    origin.is_course_lab = is_course_lab(run.raft);
    origin.source = raft_under_test().source;
    origin.test_command = test.command;
    // The command line has no Raft, state machine, or property that is linked into the test.
    const bool lacks_raft = !origin.raft.empty() && origin.source.is_empty();
    origin.needs_test = lacks_raft || run.application || result.findings.front().is_of_property();
    return origin;
}

// Explains the shrunk run, whose finding is `finding`. `folder` is null if it wasn't saved.
scenarios::ShortExplanation opening_of(const scenarios::Finding& finding,
                                       const scenarios::FailureFolder* folder) {
    // We can't know which events a user's property depends on, so any cause would be a guess.
    if (finding.is_of_property())
        return {.losses = {"The property doesn't hold: " + finding.sentence}};
    const auto opening = folder == nullptr ? std::nullopt : explanation_in(*folder).opening;
    return opening ? *opening : scenarios::short_explanation({finding}, {}, {});
}

// Indents the lines, and cuts those with a large command. The folder has them whole.
std::string for_terminal(const std::string& lines, std::size_t indent) {
    constexpr std::size_t longest_line = 1'000;
    std::string text;
    for (const std::string_view line : lines_of(lines))
        text += std::string(indent, ' ') + cut_to(line, longest_line) + '\n';
    return text;
}

}  // namespace

std::string finding_text(const Scenario& scenario, const RunResult& result) {
    const scenarios::Finding& finding = result.findings.front();
    std::string text =
        fmt::format("{} fails with seed {}: {}: {}: {}\n", scenario.source.file, result.seed,
                    name_of(result.verdict), finding.name(), finding.sentence);
    if (!gravity_of(finding).empty()) text += fmt::format("  severity: {}\n", gravity_of(finding));
    return text + fmt::format("  id: {}\n", finding.id);
}

std::optional<scenarios::Shrunk> shrink_with_progress(const Scenario& scenario,
                                                      const TestJudge& judged) {
    ShrinkProgress progress;
    TestExecutor executor(judged, progress);
    const auto note_improvement = [&progress](const scenarios::Shrunk& best) {
        progress.note_steps(best.scenario.steps.size());
    };
    return scenarios::Shrinker(executor, note_improvement)
        .shrink(scenario, scenarios::beginning_of);
}

std::string folder_of_test(const std::string& name) {
    const char* const parent = std::getenv("WHITEWATER_COUNTEREXAMPLES");
    const auto folder =
        std::filesystem::path(parent == nullptr ? "" : parent) / ("failure_of_" + name);
    std::error_code ignored_error;
    return std::filesystem::absolute(folder, ignored_error).lexically_normal();
}

std::optional<std::filesystem::path> folder_to_replay() {
    const char* const given = std::getenv("WHITEWATER_REPLAY");
    if (given == nullptr) return std::nullopt;
    return (std::filesystem::path(given) / "").lexically_normal().parent_path();
}

std::optional<std::string> content_of(const std::filesystem::path& file) {
    std::error_code ignored;
    std::ifstream in(file, std::ios::binary);
    if (!in || std::filesystem::is_directory(file, ignored)) return std::nullopt;
    return std::string(std::istreambuf_iterator<char>(in), {});
}

std::string command_of_test(const std::string& rapidcheck_params, const std::string& choice) {
    namespace fs = std::filesystem;
    std::error_code ignored;
    std::string command;
    // The project decides which Raft is tested.
    if (const std::string project = file_of_project(); !project.empty())
        command += fmt::format("WHITEWATER_PROJECT={} ",
                               shell_word(fs::absolute(project, ignored).lexically_normal()));
    if (!rapidcheck_params.empty()) command += "RC_PARAMS=" + shell_word(rapidcheck_params) + " ";
    if (!choice.empty()) command += choice + " ";
    command += shell_word(fs::read_symlink("/proc/self/exe", ignored));
    const auto current_test = test::detail::googletest().current_test;
    const std::string test = current_test == nullptr ? "" : current_test().name;
    return test.empty() ? command : command + " " + shell_word("--gtest_filter=" + test);
}

std::string save_counterexample(scenarios::JudgedRun found, scenarios::Shrunk shrunk,
                                const FailedTest& test) {
    const std::string folder = folder_of_test(test.name);
    const scenarios::FailureOrigin origin = origin_of_test(test, found.result);
    if (test.calls != nullptr) {
        test.calls->add_descriptions(found.scenario);
        test.calls->add_descriptions(shrunk.scenario);
        shrunk.is_verbatim = true;
    }
    TestFolderWriter writer(origin, test);
    const std::string text = writer.text_of(shrunk);
    found.result.raft = origin.raft;
    const scenarios::FailureFolder saved(folder);
    const bool has_original = writer.save(saved, found.scenario, found.result);
    const bool is_saved = has_original && writer.add(saved, shrunk);
    std::string message;
    if (!test.is_explained)
        message = to_text(opening_of(shrunk.finding, is_saved ? &saved : nullptr), 0);
    message += test.opening;
    // The latest run was the shrunk one.
    const std::string calls = test.calls != nullptr && is_saved ? test.calls->list_of_calls() : "";
    if (!calls.empty()) message += "The calls, in the order of the log:\n" + for_terminal(calls, 2);
    message += "\n" + for_terminal(without_first_comment(text), 0);
    message += fmt::format("\n  id: {}\n", shrunk.finding.id);
    if (!has_original) return message + fmt::format("It could not be saved in {}.\n", folder);
    if (!is_saved)
        message += "  Only the original run is saved. This one may not fail every time.\n";
    message += fmt::format("  report: {}\n", saved.file(scenarios::failure_files::report));
    message += fmt::format("  view it with\n    whitewater view {}\n", shell_word(folder));
    return message + fmt::format("  reproduce it with\n    {}\n", origin.test_command);
}

std::string save_unrepeatable(const scenarios::JudgedRun& found, const FailedTest& test) {
    const scenarios::FailureFolder folder(folder_of_test(test.name));
    TestFolderWriter writer(origin_of_test(test, found.result), test);
    const bool is_saved = writer.save_without_report(folder, found.scenario, found.result, "");
    return fmt::format(
        "{}It passes if it runs again, so the code keeps some state, or isn't deterministic.\n  "
        "{}: {}\n  try it again with\n    {}\n",
        finding_text(found.scenario, found.result),
        is_saved ? "its steps" : "its steps could not be saved as",
        folder.file(scenarios::failure_files::scenario), test.command);
}

void ShrinkProgress::count_run(Clock::time_point now) {
    constexpr std::chrono::seconds interval{3};
    if (runs_ == 0) last_line_ = now;
    ++runs_;
    if (now - last_line_ < interval) return;
    last_line_ = now;
    std::string line = fmt::format("  shrinking: {} runs so far", runs_);
    if (steps_) line += fmt::format(", {} left", counted(*steps_, "step"));
    fmt::print(stderr, "{}\n", line);
}

}  // namespace whitewater::testing
