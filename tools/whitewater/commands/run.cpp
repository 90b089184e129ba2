// whitewater run: runs scenarios and checks the results.
#include "scenarios/host/interrupt.hpp"
#include "scenarios/host/load.hpp"
#include "scenarios/host/outputs.hpp"
#include "tools/whitewater/commands/commands.hpp"
#include "tools/whitewater/options/raft_choice.hpp"
#include "tools/whitewater/replay/to_shrink.hpp"
#include "tools/whitewater/run/run_scenarios.hpp"
#include "tools/whitewater/support/options.hpp"
#include "tools/whitewater/support/output/print.hpp"

namespace whitewater::tools {

namespace {

po::options_description run_options() {
    po::options_description options("options");
    add_seed_options(options);
    auto add = options.add_options();
    add("trace", text_value("FILE"),
        "write the run's trace to this file (JSON Lines if it ends in .jsonl); with several runs, "
        "trace the first failure or, if there is none, the first expected violation");
    add("html", text_value("FILE"),
        "write the run's replay page to this file; with several runs, choose the same one as "
        "--trace");
    add("out", text_value("DIR"),
        "shrink the first failure of each kind, and save it in DIR/failures");
    add("twice", "check determinism: run each seed twice and compare the events");
    add("explain",
        "explain step by step how a failure happened or, if the run passed, what happened to the "
        "unconfirmed writes; with --json, include the explanation in the JSON");
    add("quiet,q", "print exactly one line for each scenario that passes");
    add_digest_options(options, "print one line of JSON per run on standard output");
    add_project_options(options);
    add_simulation_options(options);
    return options;
}

// Replaces a failure's folder by its shrunk scenario, and adds the folder's seed, options, and
// Raft.
void use_failure_folder(Parsed& parsed, CommandOptions& options,
                        std::optional<campaign::Seeds>& seeds) {
    const FailureFile found = or_refuse(read_failure(parsed.files.front(), {}, std::nullopt));
    const FailureFile shrunk = or_refuse(shrunk_form(found, {}));
    refuse_any(campaign::error_for_property(found.saved, found.folder));
    or_refuse(adopt_options(parsed, shrunk, options));
    const scenarios::Scenario& scenario = shrunk.scenario;
    parsed.files = {scenario.source.file};
    if (!seeds) seeds = campaign::Seeds{scenario.setup.seed, scenario.setup.seed};
}

}  // namespace

int run_command(const Words& words) {
    const Help help{
        "usage: whitewater run [OPTION]... FILE...",
        "Runs scenarios in the simulator and checks safety, liveness, and "
        "linearizability. Inside a project, it builds and tests the project's Raft, and elsewhere "
        "Whitewater's own, unless you pass --raft or --raft-command. The exit code is that of the "
        "worst verdict.\n" +
            std::string(about_names)};
    Parsed parsed = parse_words(words, run_options(), help);

    CommandOptions options;
    std::vector<Diagnostic> mistakes = read_options_and_project(parsed, options);
    std::optional<campaign::Seeds> seeds = seeds_given(parsed, mistakes);
    if (parsed.has("out") && text_of(parsed, "out").empty())
        mistakes.push_back(about("--out", "the name of the folder is empty"));
    refuse_any(mistakes);
    options.simulation.twice = parsed.has("twice");
    const scenarios::FailureFolder folder(parsed.files.front());
    if (parsed.files.size() == 1 && folder.is_complete())
        use_failure_folder(parsed, options, seeds);
    if (const std::string lacking = folder.lack(); !lacking.empty())
        print_diagnostic(about(parsed.files.front(), "warning: " + lacking));
    const auto files = or_refuse(host::find_scenarios(parsed.files, console()));
    const auto outputs = outputs_given(parsed, {"trace", "html", "junit", "markdown"});
    refuse_any(host::output_errors(host::paths_of(files), outputs));
    const Words overrides = campaign::setup_overrides(options.simulation.saved);
    auto loaded = or_refuse(host::load_scenarios(files, overrides, console()));

    or_refuse(choose_raft(parsed, options, loaded));
    host::catch_interrupts();
    return run_scenarios({.simulation = options.simulation,
                          .digest = options.digest,
                          .scenarios = std::move(loaded),
                          .seeds = seeds,
                          .trace_file = text_of(parsed, "trace"),
                          .html_file = text_of(parsed, "html"),
                          .out_folder = text_of(parsed, "out"),
                          .explain = parsed.has("explain"),
                          .quiet = parsed.has("quiet")});
}

}  // namespace whitewater::tools
