// whitewater replay: repeats a failure or a seed with today's code, and says whether it still
// fails.
#include "tools/whitewater/replay/replay.hpp"

#include <filesystem>

#include "scenarios/campaign/plan/reproduction.hpp"
#include "scenarios/campaign/runs/runs.hpp"
#include "scenarios/campaign/versions/base.hpp"
#include "scenarios/host/interrupt.hpp"
#include "scenarios/host/outputs.hpp"
#include "scenarios/language/quantity.hpp"
#include "tools/whitewater/commands/commands.hpp"
#include "tools/whitewater/options/raft_choice.hpp"
#include "tools/whitewater/replay/whose_failure.hpp"
#include "tools/whitewater/run/run_files.hpp"
#include "tools/whitewater/support/output/print.hpp"

namespace whitewater::tools {

namespace {

po::options_description replay_options() {
    po::options_description options("options");
    auto add = options.add_options();
    add("seed", text_value("N"),
        "use this seed for SCENARIO or, without one, to generate a random scenario");
    add("explain", "explain step by step how the failure happened");
    add("trace", text_value("FILE"), "write the run's trace to this file");
    add("html", text_value("FILE"), "write the run's replay page to this file");
    add("original", "replay the original run instead of the shrunk one");
    add("debug",
        "run in this process, and break just before the call in which the Raft makes its first "
        "wrong decision: gdb --args whitewater replay FOLDER --debug");
    add("stop-at", text_value("EVENT"),
        "break as with --debug, but before the call that produces this event");
    add("base", text_value("BASE"),
        "first compare with this version to tell whether the failure is new, as 'test --base' "
        "does");
    add_verbose_option(options);
    add_project_options(options);
    add_simulation_options(options);
    return options;
}

// Returns the scenario that a search draws for this seed. It uses only the features of the Raft, so
// this opens the Raft first.
FailureFile random_run(const Parsed& parsed, campaign::Seeds seed, CommandOptions& options) {
    or_refuse(open_chosen_raft(parsed, options));
    or_refuse(add_old_version(options));
    for (const std::string& setting : options.simulation.saved.settings)
        if (setting.starts_with("mutation") && !options.simulation.raft().has_planted_bugs())
            refuse("--set", "bugs can be planted only in Whitewater's own Raft");
    campaign::Plan plan;
    plan.is_swarm = true;
    plan.scenarios = {{campaign::random_scenario_name, ""}};
    const campaign::Runs runs = or_refuse(campaign::Runs::of(plan, options.simulation));
    return FailureFile{runs.scenario({seed.first, 0}), seed, {}, {}};
}

// Returns the run that the command line names.
FailureFile named_run(const Parsed& parsed, std::optional<campaign::Seeds> seed,
                      CommandOptions& options) {
    if (parsed.files.empty()) return random_run(parsed, seed.value(), options);
    const Words overrides = campaign::setup_overrides(options.simulation.saved);
    FailureFile found = or_refuse(read_failure(parsed.files.front(), overrides, seed));
    if (seed) found.scenario.setup.seed = seed->first;
    return found;
}

// Refuses a mistake in what the command line names, or in its output files.
void check_replay_files(const Parsed& parsed, std::optional<campaign::Seeds> seed) {
    if (parsed.files.size() > 1) refuse("FAILURE", "replay one failure at a time");
    const bool is_number = !parsed.files.empty() && scenarios::read_count(parsed.files[0]).value &&
                           !std::filesystem::exists(parsed.files[0]);
    if ((parsed.files.empty() || is_number) && !seed)
        refuse("whitewater replay", "name a failure folder or a trace, or add --seed N");
    if (seed && seed->first != seed->last)
        refuse("--seed", "name one seed; for many, use 'whitewater test --seeds A..B'");
    const scenarios::FailureFolder folder(parsed.files.empty() ? "" : parsed.files.front());
    if (seed && !parsed.files.empty() && folder.is_complete())
        refuse("--seed", "a failure folder has its own seed; name a scenario in it");
    refuse_any(host::output_errors(parsed.files.empty() ? Words() : folder.originals(),
                                   outputs_given(parsed, {"html", "trace"})));
}

// One run that passes doesn't show that the failure of a folder is gone.
int debug_saved_run(const FailureFile& saved, const RunCommandOptions& options,
                    std::optional<sim::Seq> event) {
    const int code = debug_failure(options, event);
    if (code != 0 || saved.folder.empty()) return code;
    print_err("to learn whether the failure is gone, run {}\n", saved.saved.finding.is_of_property()
                                                                    ? saved.saved.test_command
                                                                    : "replay without a debugger");
    return exit_code(scenarios::Verdict::undecided);
}

// Loads the failure that the command line names, with its saved options and its Raft, and then
// replays it, or runs it for a debugger. With --base, it first says whether the failure is new.
// Returns the exit code.
int replay_or_debug(const Parsed& parsed, std::optional<campaign::Seeds> seed,
                    CommandOptions& options) {
    std::vector<Diagnostic> errors;
    const auto event = count_of(parsed, "stop-at", errors);
    const bool debugs = parsed.has("debug") || parsed.has("stop-at");
    if (debugs && (parsed.has("explain") || parsed.has("html") || parsed.has("trace")))
        errors.push_back(about("--debug", "cannot be combined with --explain, --html, or --trace"));
    const bool has_base = parsed.has("base") && text_of(parsed, "base") != campaign::no_base;
    if (debugs && has_base) errors.push_back(about("--debug", "cannot be combined with --base"));
    refuse_any(errors);
    const FailureFile found = named_run(parsed, seed, options);
    const Words overrides = campaign::setup_overrides(options.simulation.saved);
    const FailureFile shrunk =
        parsed.has("original") ? found : or_refuse(shrunk_form(found, overrides));
    if (has_base && found.folder.empty()) refuse("--base", "needs a failure folder");
    if (has_base) refuse_any(campaign::error_for_property(found.saved, found.folder));
    // A debugger gets only the shrunk run. replay() expects the run as it was found first, and the
    // shrunk one last. A trace or a seed has no folder, and so no other scenarios.
    std::vector forms{(debugs ? shrunk : found).scenario};
    if (!debugs && !parsed.has("original") && !found.folder.empty())
        add_other_scenarios(scenarios::FailureFolder(found.folder), overrides, forms);
    or_refuse(adopt_options(parsed, found, options));
    or_refuse(choose_raft(parsed, options, forms));
    // choose_raft() has removed the scenarios that this Raft can't run.
    if (forms.empty()) return report_nothing_applicable(options.simulation, options.digest);
    options.simulation.persistent_workers.reset();  // each run of a replay gets a fresh program
    const RunCommandOptions run{.simulation = options.simulation,
                                .digest = options.digest,
                                .scenarios = forms,
                                .trace_file = text_of(parsed, "trace"),
                                .html_file = text_of(parsed, "html"),
                                .explain = parsed.has("explain")};
    if (found.folder.empty()) refuse_any(mistakes_in_lessons(run));
    if (debugs) return debug_saved_run(found, run, event);
    host::catch_interrupts();
    if (has_base)
        errors = print_verdict_on_base(text_of(parsed, "base"), found, forms.front(),
                                       options.simulation);
    if (host::is_interrupted()) return exit_code(scenarios::Verdict::interrupted);
    refuse_any(errors);
    // For another Raft, replay() compares the two. With --base, the user has chosen the comparison.
    const bool is_other = !has_base && is_other_raft(found, parsed, options);
    return replay(found, shrunk, run, is_other ? ReplayedRaft::other : ReplayedRaft::of_failure);
}

}  // namespace

// Checks the parsed command line of `replay`, reads the options, and replays the failure or the
// seed. Returns the exit code.
int replay_as_parsed(Parsed parsed) {
    std::vector<Diagnostic> errors;
    const std::optional<campaign::Seeds> seed = seeds_given(parsed, errors);
    refuse_any(errors);
    check_replay_files(parsed, seed);
    if (seed) prefer_project(parsed);
    if (parsed.has("base")) rafts::Guest::keep_versions_apart();
    CommandOptions options;
    refuse_any(read_options_and_project(parsed, options));
    // Say which Raft ran. Outside the project's folder, the seed runs with our own Raft, and a pass
    // would suggest that the user's bug is fixed.
    if (seed && !names_raft(parsed)) options.digest.ending = "; tested Whitewater's own Raft";

    return replay_or_debug(parsed, seed, options);
}

// Runs `whitewater replay`, and returns the exit code. With --seed, it needs no file.
int replay_command(const Words& words) {
    const Help help{
        .usage =
            "usage: whitewater replay [OPTION]... FAILURE\n"
            "       whitewater replay [OPTION]... [SCENARIO] --seed N",
        .about =
            "Reproduces a saved failure or a seed against the current code.\n"
            "FAILURE is a failure folder or a trace. If the saved run no longer fails, many other "
            "seeds are tried, so exit code 0 means that the failure is gone, and 8 that they can't "
            "tell. A trace, or a folder with --original, is run only once.\n"
            "With --seed, it runs SCENARIO with that seed or, without SCENARIO, the random "
            "scenario that 'test' generates from it.\n"
            "Inside a project, it builds and tests the project's Raft. Elsewhere, it tests the "
            "folder's Raft if that is bundled; name any other with --raft or --raft-command.\n",
        .needs_file = false};
    return replay_as_parsed(parse_words(words, replay_options(), help));
}

}  // namespace whitewater::tools
