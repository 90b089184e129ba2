// whitewater replay: repeats a saved failure with today's code, and says whether it is still there.
#include "tools/whitewater/campaign/failure/replay.hpp"
#include "tools/whitewater/campaign/base/base.hpp"
#include "tools/whitewater/campaign/failure/whose_failure.hpp"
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
        "write a web page that replays the run")(
        "original", "repeat the run of a folder as it was found, and not the shrunk one")(
        "debug",
        "run in this process, and stop for a debugger before the call to the Raft with the first "
        "wrong decision: gdb --args whitewater replay FOLDER --debug")(
        "stop-at", po::value<std::string>()->value_name("EVENT"),
        "do the same before the call in which this event happens")(
        "base", po::value<std::string>()->value_name("BASE"),
        "first say whether the failure is new against this version, as 'test --base' does");
    add_verbose_option(options);
    add_simulation_options(options);
    return options;
}

// Runs the failure once its options are read.
int replay_or_debug(const Parsed& parsed, RunCommandOptions& options) {
    std::vector<Diagnostic> errors;
    const auto event = parsed.has("stop-at") ? count_of(parsed, "stop-at", errors) : std::nullopt;
    const bool debugs = parsed.has("debug") || parsed.has("stop-at");
    if (debugs && (parsed.has("explain") || parsed.has("html")))
        errors.push_back(about("--debug", "cannot be combined with --explain or --html"));
    const bool has_base = parsed.has("base") && text_of(parsed, "base") != no_base;
    if (debugs && has_base) errors.push_back(about("--debug", "cannot be combined with --base"));
    if (!errors.empty()) return report_errors(errors);
    const Result<FailureFile> found =
        read_failure(parsed.files.front(), options.setup, std::nullopt);
    if (!found) return report_errors(found.errors());
    const Result<FailureFile> shrunk =
        parsed.has("original") ? found : shrunk_form(found.value(), options.setup);
    if (!shrunk) return report_errors(shrunk.errors());
    if (has_base && found.value().folder.empty())
        return report_errors({about("--base", "needs the folder of a failure")});
    options.scenarios = {(debugs ? shrunk : found).value().scenario};
    if (!debugs && !parsed.has("original") && !found.value().folder.empty())
        errors =
            add_other_forms(FailureFolder(found.value().folder), options.setup, options.scenarios);
    if (!errors.empty()) return report_errors(errors);
    if (const auto error = adopt_options(parsed, found.value(), options))
        return report_errors({*error});
    if (const auto code = choose_raft(parsed, options, options.scenarios)) return *code;
    if (options.scenarios.empty()) return report_nothing_applicable(options, "");
    options.crew.reset();  // a replay confirms a failure, which takes a fresh program
    if (debugs) return debug_failure(options, event);
    catch_interrupts();
    if (has_base)
        errors = print_verdict_on_base(text_of(parsed, "base"), found.value(),
                                       options.scenarios.front(), options);
    if (is_interrupted()) return exit_code(scenarios::Verdict::interrupted);
    if (!errors.empty()) return report_errors(errors);
    const bool is_other = !has_base && is_other_raft(found.value(), parsed, options);
    return replay(found.value(), shrunk.value(), options,
                  is_other ? ReplayedRaft::other : ReplayedRaft::of_failure);
}

}  // namespace

int replay_command(const Words& words) {
    Parsed parsed;
    const Help help{
        "usage: whitewater replay [OPTION]... FAILURE",
        "Repeats a failure with today's code, and says how many of the recorded decisions happened "
        "again. FAILURE is a failure's folder or a trace. A folder names its Raft, which is loaded "
        "or executed unless you name another one. If its run no longer fails, many other seeds "
        "are tried, so the exit code 0 means that the failure is gone. A trace, or --original, "
        "gets "
        "only one run.\n"};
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
    return replay_or_debug(parsed, options);
}

}  // namespace whitewater::tools
