// whitewater test: tests the Raft of a project, and fails only for what is new.
#include <filesystem>

#include "scenarios/host/interrupt.hpp"
#include "tools/whitewater/commands/commands.hpp"
#include "tools/whitewater/options/command_options.hpp"
#include "tools/whitewater/project/test/test_result.hpp"
#include "tools/whitewater/summary/terminal_listener.hpp"
#include "tools/whitewater/support/output/print.hpp"

namespace whitewater::tools {

namespace fs = std::filesystem;

namespace {

po::options_description test_options() {
    po::options_description options("options");
    auto add = options.add_options();
    add("base", text_value("BASE"),
        "fail only on failures that this version doesn't have; name a git revision, a folder, a "
        "release of the library, or 'none'");
    add("fail-fast", "stop after the first new failure");
    add("fail-unattributed",
        "fail if a comparison with the base is inconclusive, even if an old bug could explain the "
        "failure");
    add("no-coverage",
        "skip the check for changed functions that no run reaches (only done with a base)");
    add("profile", text_value("NAME"),
        "use this profile from whitewater.toml instead of 'default'");
    add("seeds", text_value("A..B"), "search these seeds instead of the profile's");
    add("for", text_value("TIME"),
        "search fresh seeds for this long instead, such as 30s, 10m, or 2h");
    add("save-baseline",
        "record how often each kind of advice occurs, so that later tests can report increases");
    add("out", text_value("DIR"), "write the results to this folder (default: whitewater-out/N)");
    add("resume", text_value("DIR"), "resume the test in this folder, or start one there");
    add("no-shrink", "save new failures without shrinking them");
    add_digest_options(options);
    add_simulation_options(options);
    return options;
}

// Makes the project's folder the working directory. The paths of the command line keep their
// meaning.
void enter_project(scenarios::Project& project, Parsed& parsed) {
    const auto make_absolute = [](std::string& path) {
        if (!path.empty() && !path.starts_with('@') && path != "-") path = fs::absolute(path);
    };
    for (std::string& file : parsed.files) make_absolute(file);
    for (const char* option : {"out", "resume", "junit", "markdown", "raft", "raft-source"})
        if (parsed.has(option)) make_absolute(parsed.options.at(option).as<std::string>());
    for (const char* option : {"base", "upgrade-from"})
        if (std::error_code ignored; fs::exists(text_of(parsed, option), ignored))
            make_absolute(parsed.options.at(option).as<std::string>());
    fs::current_path(project.path_of("."));
    project.file = scenarios::project_file;
    print_err("entering {}\n", fs::current_path().string());
}

// Returns true if the folder has failures that `test` didn't write, or is where
// `whitewater keep` saves failures. A folder that `test` has used has a file .lock.
bool has_foreign_files(const fs::path& folder) {
    std::error_code ignored;
    return !fs::exists(folder / ".lock", ignored) &&
           (fs::exists(folder / "failures", ignored) ||
            fs::proximate(folder / "failures", ignored) == scenarios::kept_failures_folder);
}

std::string folder_of_results(const Parsed& parsed) {
    for (const char* option : {"resume", "out"})
        if (parsed.has(option)) return text_of(parsed, option);
    const fs::path folder = campaign::CampaignFolder::create_numbered();
    const fs::path ignore = folder.parent_path() / ".gitignore";
    std::error_code ignored;
    if (fs::exists(folder, ignored) && !fs::exists(ignore, ignored)) write_output(ignore, "*\n");
    return folder;
}

// Takes the seeds and the time from the folder's search, unless the command line chooses them.
void resume(const Parsed& parsed, const campaign::CampaignFolder& folder, TestPlan& plan) {
    plan.is_resumed = true;
    if (!plan.searches || !folder.has_plan()) return;
    const bool is_chosen = parsed.has("seeds") || parsed.has("for") || parsed.has("profile");
    if (!is_chosen) plan.search.lasting.reset();
    if (!is_chosen || plan.has_fresh_seeds) plan.search.seeds.reset();
    const scenarios::SavedOptions options = plan.search.options;
    refuse_any(folder.complete(plan.search));
    if (plan.search.options != options)
        refuse(folder.path(), "this test had further options; pass them again");
    plan.has_fresh_seeds = plan.search.seeds.value_or(campaign::Seeds()).last == UINT64_MAX;
}

}  // namespace

bool is_option_of_test(const std::string& name) {
    return test_options().find_nothrow(name, false) != nullptr;
}

// Runs `whitewater test` in the project's folder, and returns the exit code. It builds the Raft and
// plans the runs, and then locks a folder for the results. It refuses one with files that it didn't
// write, and starts over unless --resume is given.
int test_command(const Words& words) {
    const Help help{
        .usage = "usage: whitewater test [OPTION]... [FILE|DIR]...",
        .about =
            "Builds and tests the Raft that whitewater.toml names. It replays the kept failures, "
            "runs the project's scenarios, and then fuzzes with random ones. Failures are listed "
            "as new, known, or gone. New ones fail the test, as do known ones that are provably "
            "fixed. With a base, a failure is new only if your change introduced it; otherwise it "
            "is pre-existing or inconclusive. If you name a FILE, it replaces the project's "
            "scenarios and the search.\n",
        .needs_file = false};
    Parsed parsed = parse_words(words, test_options(), help);
    const bool resumes = parsed.has("resume");
    if (resumes && parsed.has("out") && text_of(parsed, "out") != text_of(parsed, "resume"))
        refuse("--out", "a test stays in the folder that --resume names");
    scenarios::Project project = or_refuse(campaign::project_here());
    // The project's file has its bare name only if it is in the working directory.
    const bool is_elsewhere = project.file != scenarios::project_file;
    if (is_elsewhere) enter_project(project, parsed);

    TestPlan plan;
    plan.project = std::move(project);
    plan.fails_fast = parsed.has("fail-fast");
    complete(plan, parsed);
    // After a change of directory, use an absolute path, so that printed paths work in the user's
    // shell.
    const fs::path results = folder_of_results(parsed);
    TerminalListener terminal;
    campaign::CampaignFolder folder(is_elsewhere ? fs::current_path() / results : results,
                                    campaign::CampaignFolder::Owner::test);
    const bool is_of_explore =
        campaign::CampaignFolder(results, campaign::CampaignFolder::Owner::explore).has_plan();
    if (is_of_explore || has_foreign_files(results))
        refuse(folder.path(), "this folder is in use; name a new one");
    or_refuse(folder.lock(terminal));
    if (!folder.is_locked()) return 0;  // the lost output sets the exit code
    refuse_any(errors_in_outputs(parsed, plan));
    if (resumes) {
        resume(parsed, folder, plan);
    } else {
        folder.forget_results();
        folder.forget_plan();
    }
    host::catch_interrupts();
    return run_test(plan, folder, terminal);
}

}  // namespace whitewater::tools
