// whitewater replay: repeats a saved failure with today's code, and says whether it is still there.
#include "tools/whitewater/campaign/failure/replay.hpp"
#include "tools/whitewater/campaign/summary.hpp"
#include "tools/whitewater/commands/commands.hpp"
#include "tools/whitewater/support/files.hpp"
#include "tools/whitewater/support/interrupt.hpp"
#include "tools/whitewater/support/outputs.hpp"

namespace whitewater::tools {

namespace po = boost::program_options;

namespace {

po::options_description replay_options() {
    po::options_description options("options");
    options.add_options()("explain", "explain step by step how the failure happened")(
        "html", po::value<std::string>()->value_name("FILE"),
        "write a web page that replays the run");
    add_simulation_options(options);
    return options;
}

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
    if (const auto error = adopt_options(parsed, failure.value(), options))
        return report_errors({*error});
    if (const auto code = choose_raft(parsed, options, options.scenarios)) return *code;
    if (options.scenarios.empty()) return report_nothing_applicable(options, "");
    catch_interrupts();
    return replay(failure.value(), options);
}

}  // namespace whitewater::tools
