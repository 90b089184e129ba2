// whitewater explore: searches many runs for failures, and shrinks the first of each kind.
#include "scenarios/campaign/explorer.hpp"
#include "scenarios/host/interrupt.hpp"
#include "scenarios/host/load.hpp"
#include "scenarios/host/outputs.hpp"
#include "tools/whitewater/commands/commands.hpp"
#include "tools/whitewater/options/raft_choice.hpp"
#include "tools/whitewater/summary/digest_forms.hpp"
#include "tools/whitewater/summary/terminal_listener.hpp"
#include "tools/whitewater/support/output/print.hpp"

namespace whitewater::tools {

namespace {

po::options_description explore_options() {
    po::options_description options("options");
    auto add = options.add_options();
    add("swarm",
        "generate a random cluster, settings, faults, and workload for each seed (swarm testing); "
        "a FILE keeps its own steps and settings");
    add("seed", text_value("N"), "run only this seed");
    add("seeds", text_value("A..B"), "run these seeds (default: 1 and up)");
    add("for", text_value("TIME"),
        "stop after this much wall-clock time, such as 30s, 10m, or 2h (default without --seeds: "
        "60s)");
    add("fail-fast", "stop after the first failure");
    add("out", text_value("DIR"), "write the results to this folder (default: whitewater-out/N)");
    add("resume", text_value("DIR"),
        "resume the search in this folder; with FILE or --swarm, start one there if none exists");
    add("shard", text_value("I/N"), "run shard I of N: every Nth seed, starting with the Ith");
    add("planned-failure",
        "add one run that fails on purpose, to verify that your CI reports failures");
    add("no-shrink", "save failures without shrinking them");
    add("coverage",
        "count the distinct situations that the runs reach; if Whitewater builds the adapter, also "
        "list the functions that never ran");
    add("print", "print the first run's scenario and exit");
    add_digest_options(options);
    add_project_options(options);
    add_simulation_options(options);
    return options;
}

// Reads everything except the scenarios and the Raft. Returns the mistakes.
std::vector<Diagnostic> read_options(const Parsed& parsed, CommandOptions& options,
                                     campaign::Plan& plan) {
    std::vector<Diagnostic> errors = read_options_and_project(parsed, options);
    plan.options = options.simulation.saved;
    plan.is_swarm = parsed.has("swarm");
    plan.has_planned_failure = parsed.has("planned-failure");
    plan.ends_at_failure = parsed.has("fail-fast");
    plan.seeds = seeds_given(parsed, errors);
    if (parsed.has("for")) {
        const Result<Duration> time = campaign::parse_real_time(text_of(parsed, "for"));
        if (time) plan.lasting = *time;
        if (!time) errors.push_back(time.errors().front());
    }
    if (parsed.has("shard")) {
        const Result<campaign::Shard> shard = campaign::parse_shard(text_of(parsed, "shard"));
        if (shard) plan.shard = *shard;
        if (!shard) errors.push_back(shard.errors().front());
    }
    if (parsed.has("out") && parsed.has("resume") &&
        text_of(parsed, "out") != text_of(parsed, "resume"))
        errors.push_back(about("--out", "a search stays in the folder that --resume names"));
    if (parsed.files.empty() && !plan.is_swarm && !parsed.has("resume"))
        errors.push_back(about("whitewater explore", "name scenarios, or add --swarm"));
    return errors;
}

// Refuses a JUnit or Markdown file that would replace `inputs` or a scenario.
void check_report_files(const Parsed& parsed, Words inputs) {
    const std::vector<host::OutputFile> outputs = outputs_given(parsed, {"junit", "markdown"});
    if (outputs.empty()) return;
    inputs.append_range(host::paths_of(host::find_scenarios(parsed.files, console()).value()));
    refuse_any(host::output_errors(inputs, outputs));
}

// Opens the Raft to test, and adds the scenarios that it can run to the plan.
void read_scenarios(const Parsed& parsed, CommandOptions& options, campaign::Plan& plan) {
    const auto files = or_refuse(host::find_scenarios(parsed.files, console()));
    const Words overrides = campaign::setup_overrides(options.simulation.saved);
    auto loaded = or_refuse(host::load_scenarios(files, overrides, console()));
    or_refuse(choose_raft(parsed, options, loaded));
    note_sources(parsed, options);
    plan = campaign::plan_of(options.simulation, loaded, plan);
}

// Completes the plan from a search that is resumed. Refuses a folder that holds another search.
void fit_to_folder(const Parsed& parsed, campaign::Plan& plan) {
    if (parsed.has("resume")) {
        const campaign::CampaignFolder folder(text_of(parsed, "resume"));
        if (folder.has_plan() || plan.scenarios.empty()) return refuse_any(folder.complete(plan));
    } else if (parsed.has("out") && campaign::CampaignFolder(text_of(parsed, "out")).has_plan()) {
        refuse(
            text_of(parsed, "out"),
            "this folder already has a search; continue it with --resume, or name another folder");
    }
    if (!plan.seeds && !plan.lasting) plan.lasting = seconds(60);
}

// Turns on --coverage if the resumed search was started with it. Otherwise, its counts would miss
// the remaining runs.
void resume_coverage(Parsed& parsed) {
    if (!parsed.has("resume")) return;
    std::error_code none;
    if (std::filesystem::exists(
            campaign::CampaignFolder(text_of(parsed, "resume")).counters_folder(), none))
        parsed.options.try_emplace("coverage");
}

std::string folder_for(const Parsed& parsed) {
    for (const char* option : {"resume", "out"})
        if (parsed.has(option)) return text_of(parsed, option);
    return campaign::CampaignFolder::create_numbered();
}

// Locks the folder, executes the runs, and prints and saves the summary. Returns the exit code.
int search(const campaign::Runs& runs, const Parsed& parsed, const DigestOptions& options) {
    TerminalListener terminal({.verbose = options.verbose});
    campaign::CampaignFolder folder(folder_for(parsed));
    or_refuse(folder.lock(terminal));
    if (!folder.is_locked()) return 0;  // the lost output sets the exit code
    check_report_files(parsed, folder.own_files());
    campaign::Explorer explorer(runs, folder, terminal, {.shrinks = !parsed.has("no-shrink")});
    const campaign::Digest digest = or_refuse(explorer.run());
    write_output(folder.report_file(), to_text(digest, campaign::Length::complete));
    const int code = explorer.finish(digest);
    publish(digest, options);
    return code;
}

}  // namespace

int explore_command(const Words& words) {
    const Help help{
        .usage = "usage: whitewater explore [OPTION]... [FILE|DIR]...",
        .about =
            "Fuzzes a Raft by running scenarios with many seeds on all cores. Failures are grouped "
            "by ID, and the first in each group is saved in a failure folder. It is shrunk after "
            "the search, unless it matches a listed bug of an unchanged library. With "
            "--swarm, the scenarios are generated at random, so no FILE is needed. Inside a "
            "project, it builds and tests the project's Raft.\n" +
            std::string(about_names),
        .needs_file = false};
    Parsed parsed = parse_words(words, explore_options(), help);

    resume_coverage(parsed);
    CommandOptions options;
    campaign::Plan plan;
    refuse_any(read_options(parsed, options, plan));
    read_scenarios(parsed, options, plan);
    if (plan.scenarios.empty() && !plan.left_out.empty()) {
        check_report_files(parsed, {});
        return report_nothing_applicable(options.simulation, options.digest);
    }
    if (plan.scenarios.empty() && plan.is_swarm) plan.scenarios.push_back({"the swarm", ""});
    fit_to_folder(parsed, plan);
    if (plan.seeds && plan.seeds->last - plan.seeds->first < plan.shard.count - 1)
        refuse("--shard", "there are more shards than seeds");
    options.simulation.saved = plan.options;  // a resumed search brings its own
    campaign::Runs runs = or_refuse(campaign::Runs::of(plan, options.simulation));
    runs.counts_situations = parsed.has("coverage");
    if (parsed.has("print")) {
        print_lines(print(runs.scenario({plan.at(0).seed, 0})));
        return 0;
    }
    host::catch_interrupts();
    return search(runs, parsed, options.digest);
}

}  // namespace whitewater::tools
