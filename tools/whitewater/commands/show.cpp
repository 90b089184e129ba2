// whitewater show: prints a trace as text.
#include "tools/whitewater/traces/show.hpp"

#include <utility>

#include "scenarios/host/load.hpp"
#include "tools/whitewater/commands/commands.hpp"
#include "tools/whitewater/support/options.hpp"
#include "tools/whitewater/support/output/print.hpp"
#include "tools/whitewater/support/output/style.hpp"
#include "tools/whitewater/support/output/wrap.hpp"
#include "tools/whitewater/traces/trace_options.hpp"

namespace whitewater::tools {

namespace {

po::options_description show_options() {
    po::options_description options("options");
    add_filter_options(options);
    options.add_options()("to", text_value("TIME"), "same as --until");
    add_width_option(options);
    return options;
}

// The other options select events from the whole chain of causes.
bool asks_only_why(scenarios::EventFilter filter) {
    const bool has_why = std::exchange(filter.why, std::nullopt).has_value();
    return has_why && filter.detail == scenarios::EventFilter::Detail::standard &&
           filter.selects_everything();
}

std::vector<Diagnostic> show_one(const std::string& file, const ShowOptions& options) {
    const Result<sim::Trace> trace = host::load_trace(file);
    if (!trace) return trace.errors();
    if (auto errors = scenarios::filter_errors(*trace, options, file); !errors.empty())
        return errors;
    const auto write = asks_only_why(options) ? write_reasons : write_events;
    write(*trace, options, options.has_colors ? print_bytes : print_lines);
    return {};
}

}  // namespace

int show_command(const Words& words) {
    const Help help{
        "usage: whitewater show [OPTION]... TRACE|FOLDER...",
        "Prints a run, one event per line: time, event number, one column per node, and what "
        "happened. Timers, disk traffic, and routine heartbeats are hidden by default.\n\n"
        "A column shows the node's role and term: L leader, c candidate, p pre-candidate, . "
        "follower, o learner, z paused, x down. [Brackets] mark the node where the event "
        "happened.\n\n"
        "--why summarizes an event's causes in at most ten lines, including the faults that "
        "dropped or delayed messages. With --all or another filter, it prints the full causal "
        "chain and what each event changed.\n"};
    Parsed parsed = parse_words(words, show_options(), help);
    refuse_any(use_traces_of_folders(parsed.files));
    ShowOptions options;
    // --to is an older name of --until.
    if (const auto to = parsed.options.find("to"); to != parsed.options.end())
        parsed.options.insert({"until", to->second});
    std::vector<Diagnostic> errors = read_filter_options(parsed.options, options);
    options.width = count_of(parsed, "width", errors).value_or(0);
    refuse_any(errors);
    if (options.width == 0) options.wrap = terminal_width();
    options.has_colors = has_colors(1);
    int code = 0;
    for (const std::string& file : parsed.files)
        if (const auto problems = show_one(file, options); !problems.empty())
            code = report_errors(problems);
    return code;
}

}  // namespace whitewater::tools
