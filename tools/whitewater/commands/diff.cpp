// whitewater diff: compares two traces.

#include "tools/analysis/diff/diff.hpp"
#include "scenarios/host/load.hpp"
#include "scenarios/verdict/findings/verdict.hpp"
#include "tools/whitewater/commands/commands.hpp"
#include "tools/whitewater/support/options.hpp"
#include "tools/whitewater/support/output/print.hpp"
#include "tools/whitewater/support/output/wrap.hpp"
#include "tools/whitewater/traces/diff/comparison_text.hpp"
#include "tools/whitewater/traces/trace_options.hpp"

namespace whitewater::tools {

namespace {

constexpr int differ_code = 1;

}  // namespace

int diff_command(const Words& words) {
    po::options_description descriptions("options");
    add_limit_option(descriptions, DiffOptions().most,
                     "print at most this many differences per list");
    add_width_option(descriptions);
    descriptions.add_options()("quiet,q",
                               "print nothing; the exit code says whether the runs differ");
    const Help help{"usage: whitewater diff [OPTION]... TRACE_A TRACE_B",
                    "Shows where two runs diverge, for example with and without a fault, or before "
                    "and after a code change. Each run is a trace or a failure folder. The output "
                    "gives the first difference field by field, then its consequences, then any "
                    "unrelated differences. Events are matched by identity (the same message, "
                    "operation, or log entry), not by event number.\n"
                    "Exit codes: 0 the runs are the same, 1 they differ, 2 bad input.\n"};
    Parsed parsed = parse_words(words, descriptions, help);
    refuse_any(use_traces_of_folders(parsed.files));
    if (parsed.files.size() != 2) {
        print_err("whitewater: diff needs two traces, not {}\n{}\n", parsed.files.size(),
                  help.usage);
        return exit_code(scenarios::Verdict::usage);
    }
    DiffOptions options;
    std::vector<Diagnostic> errors;
    options.most = limit_of(parsed, errors);
    options.width = count_of(parsed, "width", errors).value_or(0);
    refuse_any(errors);
    const Result<sim::Trace> a = host::load_trace(parsed.files[0]);
    const Result<sim::Trace> b = host::load_trace(parsed.files[1]);
    if (!a) report_errors(a.errors());
    if (!b) return report_errors(b.errors());
    if (!a) return exit_code(scenarios::Verdict::usage);
    const analysis::Comparison comparison = analysis::compare(*a, *b);
    const int code = comparison.differences.empty() ? 0 : differ_code;
    if (parsed.has("quiet")) return code;
    if (options.width == 0) options.wrap = terminal_width();
    options.name_a = parsed.files[0];
    options.name_b = parsed.files[1];
    print_lines(format_comparison(*a, *b, comparison, options));
    return code;
}

}  // namespace whitewater::tools
