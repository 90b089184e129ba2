// whitewater replay: repeats a saved failure with today's code, and says whether it is still there.
#include "scenarios/runner/report.hpp"
#include "sim/trace/file.hpp"
#include "tools/whitewater/campaign/failure/drift.hpp"
#include "tools/whitewater/campaign/failure/folder.hpp"
#include "tools/whitewater/campaign/failure/to_shrink.hpp"
#include "tools/whitewater/campaign/reproduction.hpp"
#include "tools/whitewater/campaign/run_files.hpp"
#include "tools/whitewater/campaign/workers/pool_executor.hpp"
#include "tools/whitewater/commands/commands.hpp"
#include "tools/whitewater/support/files.hpp"
#include "tools/whitewater/support/interrupt.hpp"
#include "tools/whitewater/support/output/print.hpp"
#include "tools/whitewater/support/outputs.hpp"
#include "tools/whitewater/traces/explanation_text.hpp"

namespace whitewater::tools {

namespace po = boost::program_options;
using scenarios::RunResult;
using scenarios::Scenario;
using scenarios::Verdict;

namespace {

// A change of the code may only have moved the failure to another seed.
constexpr std::uint64_t other_seeds = 500;

po::options_description replay_options() {
    po::options_description options("options");
    options.add_options()("explain", "explain step by step how the failure happened")(
        "html", po::value<std::string>()->value_name("FILE"),
        "write a web page that replays the run");
    add_simulation_options(options);
    return options;
}

// Adds the other forms of the failure that the folder has. The shrunk one comes last.
std::vector<Diagnostic> add_other_forms(const FailureFolder& folder, const Words& setup,
                                        std::vector<Scenario>& forms) {
    for (const char* name : {failure_files::plain, failure_files::shrunk}) {
        if (!folder.has(name)) continue;
        Result<FailureFile> form = read_failure(folder.file(name), setup, std::nullopt);
        if (!form) return form.errors();
        forms.push_back(std::move(form.value().scenario));
    }
    return {};
}

class Replay {
  public:
    Replay(const FailureFile& failure, const RunCommandOptions& options)
        : failure_(failure), options_(options) {}

    int run() {
        Scenario shown = options_.scenarios.front();
        RunResult result = result_alone(shown, options_);
        if (was_interrupted(result)) return exit_code(Verdict::interrupted);
        if (const auto errors = print_drift(shown); !errors.empty()) return report_errors(errors);
        if (!is_the_same(result) && options_.scenarios.size() > 1) try_other_forms(shown, result);
        if (is_interrupted()) return exit_code(Verdict::interrupted);
        show(shown, result);
        return exit_code(result.verdict);
    }

  private:
    bool is_the_same(const RunResult& result) const {
        return !result.findings.empty() &&
               result.findings.front().signature == failure_.saved.signature;
    }

    std::vector<Diagnostic> print_drift(const Scenario& scenario) {
        if (failure_.trace_file.empty()) return {};
        const Result<Bytes> bytes = read_file(failure_.trace_file);
        if (!bytes) return bytes.errors();
        const Result<sim::Trace> recorded = sim::read_trace(bytes.value(), failure_.trace_file);
        if (!recorded) return recorded.errors();
        const sim::Seq event = failure_.saved.event;
        const sim::Seq last = event == 0 ? recorded.value().records.size() : event;
        print_wrapped(
            tools::to_text(drift_between(recorded.value(), last, executor_.record(scenario))));
        return {};
    }

    // Replaces the scenario and its result if another form still has the failure.
    void try_other_forms(Scenario& shown, RunResult& result) {
        std::vector<Scenario> forms(options_.scenarios.begin() + 1, options_.scenarios.end());
        for (std::uint64_t seed = 1; seed <= other_seeds; ++seed)
            forms.emplace_back(options_.scenarios.back()).setup.seed = seed;
        std::size_t tried = 0;
        executor_.run(forms, {}, [&](const RunResult& other) {
            if (!is_the_same(other)) return ++tried < forms.size();
            shown = forms[tried];
            result = other;
            result.raft = options_.raft();
            return false;
        });
        if (is_the_same(result))
            print_out("the original run no longer fails in this way, but a simpler one does\n");
        else if (tried == forms.size())
            print_out("the failure is gone, also from {} runs of its simpler forms\n", tried);
    }

    void show(const Scenario& scenario, const RunResult& result) {
        const std::string command =
            command_to_run(options_, scenario.source.file, {result.seed, result.seed});
        const bool has_failed = result.verdict != Verdict::passed;
        print_wrapped(has_failed ? failure(scenario, result, command)
                                 : headline(scenario, result) + "\n");
        if (has_failed && !is_the_same(result) && !failure_.saved.signature.empty())
            print_out("the saved failure was another one: {}\n", failure_.saved.signature);
        if (!options_.explain && options_.html_file.empty()) return;
        const Bytes binary = trace_alone(scenario, options_);
        if (binary.empty())
            return print_err("the first event ended the process: nothing to show\n");
        const sim::Trace trace = trace_in(binary);
        if (options_.explain)
            print_lines(
                tools::to_text(explanation_of(trace), trace, title_of_explanation(has_failed)));
        if (!options_.html_file.empty())
            write_file(options_.html_file, page_of_run(binary, result, command));
    }

    const FailureFile& failure_;
    const RunCommandOptions& options_;
    PoolExecutor executor_{options_, [] {}};
};

}  // namespace

int replay_command(const Words& words) {
    Parsed parsed;
    const Help help{
        "usage: whitewater replay [OPTION]... FAILURE",
        "Repeats a failure with today's code, and says how many of the recorded decisions happened "
        "again. FAILURE is a folder that 'whitewater explore' left, or a trace. If the run in a "
        "folder no longer fails, its simpler forms are tried with many seeds. The exit code is the "
        "verdict, so 0 means that the failure is gone.\n"};
    if (const auto code = parse_words(words, replay_options(), help, parsed)) return *code;

    RunCommandOptions options;
    std::vector<Diagnostic> errors = read_simulation_options(parsed, options);
    if (parsed.files.size() > 1) errors.push_back(about("FAILURE", "replay one failure at a time"));
    options.explain = parsed.options.count("explain") != 0;
    if (errors.empty() && parsed.options.count("html") != 0) {
        options.html_file = text_of(parsed, "html");
        errors = output_errors(FailureFolder(parsed.files.front()).originals(),
                               {{"--html", options.html_file}});
    }
    if (!errors.empty()) return report_errors(errors);
    const std::string& word = parsed.files.front();
    const Result<FailureFile> failure = read_failure(word, options.setup, std::nullopt);
    if (!failure) return report_errors(failure.errors());
    options.scenarios = {failure.value().scenario};
    // Without the steps before it, a step may fail with any Raft.
    if (!failure.value().saved.is_of_step)
        errors = add_other_forms(FailureFolder(word), options.setup, options.scenarios);
    if (!errors.empty()) return report_errors(errors);
    if (const auto code = choose_raft(parsed, options, options.scenarios)) return *code;
    if (const auto error = adopt_options(failure.value(), options)) return report_errors({*error});
    catch_interrupts();
    return Replay(failure.value(), options).run();
}

}  // namespace whitewater::tools
