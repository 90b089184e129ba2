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

using scenarios::Scenario;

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

// Returns the mistakes in the names of the JUnit and Markdown files, which must not replace
// `inputs` or a scenario.
std::vector<Diagnostic> report_file_errors(const Parsed& parsed, Words inputs) {
    const std::vector<host::OutputFile> outputs = outputs_given(parsed, {"junit", "markdown"});
    if (outputs.empty()) return {};
    const Words files = host::paths_of(host::find_scenarios(parsed.files, console()).value());
    inputs.append_range(files);
    return host::output_errors(inputs, outputs);
}

// Reads the scenarios and the Raft to test. Returns the exit code if there is nothing to run.
std::optional<int> read_scenarios(const Parsed& parsed, CommandOptions& options,
                                  campaign::Plan& plan) {
    const Result<std::vector<host::ScenarioFile>> files =
        host::find_scenarios(parsed.files, console());
    if (!files) return report_errors(files.errors());
    Result<std::vector<Scenario>> loaded = host::load_scenarios(
        *files, campaign::setup_overrides(options.simulation.saved), console());
    if (!loaded) return report_errors(loaded.errors());
    if (const auto code = choose_raft(parsed, options, *loaded)) return code;
    note_sources(parsed, options);
    plan = campaign::plan_of(options.simulation, *loaded, plan);
    if (plan.scenarios.empty() && !plan.left_out.empty()) {
        if (const auto errors = report_file_errors(parsed, {}); !errors.empty())
            return report_errors(errors);
        return report_nothing_applicable(options.simulation, options.digest);
    }
    if (plan.scenarios.empty() && plan.is_swarm) plan.scenarios.push_back({"the swarm", ""});
    return std::nullopt;
}

// Returns the mistakes if the requested campaign doesn't fit the one that the folder already holds.
std::vector<Diagnostic> fit_to_folder(const Parsed& parsed, campaign::Plan& plan) {
    if (parsed.has("resume")) {
        const campaign::CampaignFolder folder(text_of(parsed, "resume"));
        if (folder.has_plan() || plan.scenarios.empty()) return folder.complete(plan);
    } else if (parsed.has("out") && campaign::CampaignFolder(text_of(parsed, "out")).has_plan()) {
        return {about(
            text_of(parsed, "out"),
            "this folder already has a search; continue it with --resume, or name another folder")};
    }
    if (!plan.seeds && !plan.lasting) plan.lasting = seconds(60);
    return {};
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
    if (const auto locked = folder.lock(terminal); !locked) return report_errors(locked.errors());
    if (!folder.is_locked()) return 0;  // the lost output sets the exit code
    if (const auto errors = report_file_errors(parsed, folder.own_files()); !errors.empty())
        return report_errors(errors);
    campaign::Explorer explorer(runs, folder, terminal, {.shrinks = !parsed.has("no-shrink")});
    const Result<campaign::Digest> digest = explorer.run();
    if (!digest) return report_errors(digest.errors());
    write_output(folder.report_file(), to_text(*digest, campaign::Length::complete));
    const int code = explorer.finish(*digest);
    publish(*digest, options);
    return code;
}

}  // namespace

int explore_command(const Words& words) {
    Parsed parsed;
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
    if (const auto code = parse_words(words, explore_options(), help, parsed)) return *code;

    resume_coverage(parsed);
    CommandOptions options;
    campaign::Plan plan;
    if (const auto errors = read_options(parsed, options, plan); !errors.empty())
        return report_errors(errors);
    if (const auto code = read_scenarios(parsed, options, plan)) return *code;
    if (const auto errors = fit_to_folder(parsed, plan); !errors.empty())
        return report_errors(errors);
    if (plan.seeds && plan.seeds->last - plan.seeds->first < plan.shard.count - 1)
        return report_errors({about("--shard", "there are more shards than seeds")});
    options.simulation.saved = plan.options;  // a resumed search brings its own
    Result<campaign::Runs> runs = campaign::Runs::of(plan, options.simulation);
    if (!runs) return report_errors(runs.errors());
    runs->counts_situations = parsed.has("coverage");
    if (parsed.has("print")) {
        print_lines(print(runs->scenario({plan.at(0).seed, 0})));
        return 0;
    }
    host::catch_interrupts();
    return search(*runs, parsed, options.digest);
}

}  // namespace whitewater::tools
