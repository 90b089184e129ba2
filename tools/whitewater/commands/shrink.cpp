// whitewater shrink: finds the shortest scenario that fails in the same way.
#include "tools/whitewater/campaign/failure/to_shrink.hpp"
#include "tools/whitewater/campaign/summary.hpp"
#include "tools/whitewater/commands/commands.hpp"
#include "tools/whitewater/support/files.hpp"
#include "tools/whitewater/support/interrupt.hpp"
#include "tools/whitewater/support/library.hpp"
#include "tools/whitewater/support/outputs.hpp"

namespace whitewater::tools {

namespace po = boost::program_options;

namespace {

po::options_description shrink_options() {
    po::options_description options("options");
    options.add_options()("output,o", po::value<std::string>()->value_name("FILE"),
                          "write the scenario to this file (default: standard output)");
    add_seed_options(options);
    add_simulation_options(options);
    return options;
}

}  // namespace

int shrink_command(const Words& words) {
    Parsed parsed;
    const Help help{
        "usage: whitewater shrink [OPTION]... FAILURE",
        "Finds the shortest scenario that fails in the same way. FAILURE is the folder or the "
        "trace "
        "of a failed run, or a scenario; then the first seed that fails counts. In the result, "
        "each fault and each operation has its own line. Without --output, a folder gets the "
        "result "
        "and a new REPORT.md.\n" +
            std::string(about_names)};
    if (const auto code = parse_words(words, shrink_options(), help, parsed)) return *code;

    SimulationOptions options;
    std::vector<Diagnostic> errors = read_simulation_options(parsed, options);
    const std::optional<Seeds> seeds = seeds_given(parsed.options, errors);
    if (parsed.files.size() > 1) errors.push_back(about("FAILURE", "shrink one failure at a time"));
    if (!errors.empty()) return report_errors(errors);
    const std::string output = text_of(parsed, "output");
    if (!output.empty())
        if (const auto clashes = output_errors(FailureFolder(parsed.files.front()).originals(),
                                               {{"--output", output}});
            !clashes.empty())
            return report_errors(clashes);
    Result<FailureFile> file = read_failure(parsed.files.front(), options.setup, seeds);
    if (!file) return report_errors(file.errors());
    std::vector<scenarios::Scenario> runnable{file.value().scenario};
    if (const auto error = adopt_options(parsed, file.value(), options))
        return report_errors({*error});
    if (const auto code = choose_raft(parsed, options, runnable)) return *code;
    if (runnable.empty()) return report_nothing_applicable(options, "");
    file.value().scenario = std::move(runnable.front());
    catch_interrupts();
    return shrink_failure(file.value(), options, output);
}

}  // namespace whitewater::tools
