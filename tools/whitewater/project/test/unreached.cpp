// Repeats a test's runs with a build that counts, until they have reached all changed code.
#include "tools/whitewater/project/test/unreached.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <memory>
#include <vector>

#include "scenarios/campaign/versions/project_copy.hpp"
#include "scenarios/host/files.hpp"
#include "scenarios/host/folders.hpp"
#include "scenarios/report/markdown/course_lab.hpp"
#include "sim/base/text.hpp"
#include "sim/base/words.hpp"
#include "tools/whitewater/project/test/changed_code.hpp"
#include "tools/whitewater/project/test/test_plan.hpp"
#include "tools/whitewater/support/output/print.hpp"

namespace whitewater::tools {

namespace fs = std::filesystem;

namespace {

// A second build of the Raft under test, which counts the statements that it executes.
//
// The test itself doesn't use it. It is slower, and a failure has to replay with the user's build.

struct CountingBuild {
    std::shared_ptr<rafts::Guest> guest;
    rafts::BuiltAdapter adapter;  // its builder reads the counters
    std::shared_ptr<campaign::ProjectCopy>
        copy{};  // in which the project's `build` has run, if it had to
};

Result<CountingBuild> build_library_for_counting(const campaign::SimulationOptions& options) {
    const scenarios::RaftSource& source = options.guest->source();
    const rafts::BuildRequest request{
        .version = source.version, .checkout = source.checkout, .has_coverage = true};
    const Result<std::shared_ptr<rafts::Guest>> guest =
        rafts::Guest::build(source.file, request, options.terms, console());
    if (!guest) return guest.errors();
    return CountingBuild{*guest, *guest.value()->built()};
}

bool names_absolute_path_in(const fs::path& folder, const scenarios::Project& project) {
    const std::string path = (fs::weakly_canonical(folder) / "").string();
    return (project.build.text + " " + project.command.text + " " + project.raft.text)
        .contains(path);
}

// Returns the only ChangedFile::language that such an adapter can count.
std::string language_of_adapter(const rafts::Guest& guest) {
    if (guest.is_program()) return "go";
    // The messages of Rust's standard library name its sources, even in a stripped file.
    return has_any(campaign::content_of(fs::canonical(guest.source().file)), {"library/core/src/"})
               ? "rust"
               : "c";
}

// Builds the changed Raft once more, so that it counts the statements that it executes. A library's
// builder can do that itself. Otherwise the project's `build` runs in a copy of the project, with
// compilers that add counters, so the user's own build stays as it is. An error says why the
// changed code can't be counted.
// Throws std::system_error if the cache can't be written.
// REQUIRES: the plan's base has sources.
Result<CountingBuild> build_for_counting(const TestPlan& plan,
                                         const std::vector<ChangedFile>& files) {
    const rafts::Guest& tested = *plan.options.guest;
    if (tested.built()) return build_library_for_counting(plan.options);
    scenarios::Project project = plan.project;
    const campaign::BaseFiles& sources = plan.base.sources->change;
    if (!project.build || !campaign::is_raft_of(project, tested.source()))
        return about(project.file, "whitewater.toml has no 'build' for this Raft");
    // With such a path, the copy would build or run the original files, which don't count.
    if (names_absolute_path_in(sources.folder(), project))
        return about(project.file, "whitewater.toml has an absolute path");
    const std::string language = language_of_adapter(tested);
    const auto has_language = [&](const ChangedFile& file) { return file.language == language; };
    if (std::ranges::none_of(files, has_language))
        return about(project.file, "this kind of adapter can't count the changed code");

    const fs::path builder = host::installed_folder("guests") / "coverage/builder";
    const std::string script =
        fmt::format(R"({} build "$WHITEWATER_COPY" {} {})", shell_word(builder), language,
                    single_quoted(project.build.text));
    const campaign::ProjectCopy::Recipe recipe{sources.below, script,
                                               campaign::ProjectCopy::Purpose::coverage};
    const auto copy = std::make_shared<campaign::ProjectCopy>(files_of(sources), recipe, console());
    if (!copy->is_whole()) {  // otherwise, the cache has this build from an earlier test
        print_err("building the change for coverage in {}\n", copy->folder().string());
        if (const rafts::BuildOutcome build = copy->build(); !build)
            return about(project.file, "the coverage build failed" + build.error());
    }
    // The project's paths are relative to its file, so this makes them point into the copy.
    project.file = copy->folder() / scenarios::project_file;
    const Result<std::shared_ptr<rafts::Guest>> guest =
        campaign::open_raft_of(project, plan.options.terms, console());
    if (!guest) return guest.errors();
    // The kit for Rust looks for the adapter where its own builds have it.
    const fs::path link = copy->entry() / "adapter.so";
    fs::remove(link);
    if (!tested.is_program()) fs::create_symlink(raft_of(project).file, link);
    copy->mark_whole();
    return CountingBuild{*guest, {rafts::LibraryManifest{"", copy->folder(), builder}, link}, copy};
}

struct ChangeCoverage {
    std::size_t changed = 0;  // the changed functions that are part of the adapter
    std::vector<campaign::UnreachedFunction> unreached{};
    std::size_t runs = 0;
    bool lacks_crashes = false;  // a crash has lost the counters of its run

    std::size_t uncalled() const {
        return static_cast<std::size_t>(
            std::ranges::count(unreached, false, &campaign::UnreachedFunction::was_called));
    }
};

scenarios::Trial whole_trial_of(const scenarios::RunOfChange& run) {
    // The log of a resumed test lacks the lengths of its runs.
    const std::uint64_t limit =
        run.events == 0 ? UINT64_MAX : scenarios::event_limit_for_rerun(run.events);
    return {run.run, run.failure_ids, limit};
}

// Most changes have a line that no run can reach, such as a panic, and repeating all runs for it
// would double the cost of the test. So this returns evenly spaced runs, and one of each scenario.
std::vector<scenarios::RunOfChange> sample_of(const std::vector<scenarios::RunOfChange>& runs) {
    constexpr std::size_t spaced_runs = 300;
    std::vector<scenarios::RunOfChange> sample;
    std::set<std::size_t> sampled_scenarios;
    for (std::size_t i = 0; i < runs.size(); ++i) {
        const bool is_first = sampled_scenarios.insert(runs[i].run.scenario).second;
        const bool is_due = i * spaced_runs % runs.size() < spaced_runs;
        if (is_first || is_due) sample.push_back(runs[i]);
    }
    return sample;
}

// Repeats a sample of the test's runs with the counting build, and returns the changed functions
// and lines that none has reached. It stops once all are reached. Reading the counters takes about
// a second, and a few runs reach most changes. So each step has four times the runs of the one
// before.
Result<ChangeCoverage> count_reached(const CountingBuild& build,
                                     const std::vector<ChangedFile>& files, TestRuns& test,
                                     const fs::path& counters) {
    const std::vector<scenarios::RunOfChange> runs =
        sample_of(test.pipeline().classifier().effects().runs());
    ChangeCoverage coverage;
    campaign::Trials version = test.trials_with(build.guest, [&] {
        test.show_progress(host::fraction_of(coverage.runs, runs.size()),
                           "looking for unreached code");
    });
    version.count_statements_in(counters, console());
    constexpr std::size_t runs_of_first_step = 20;
    for (std::size_t step = runs_of_first_step; coverage.runs < runs.size(); step *= 4) {
        std::vector<scenarios::Trial> trials;
        for (std::size_t i = coverage.runs; i < runs.size() && trials.size() < step; ++i)
            trials.push_back(whole_trial_of(runs[i]));
        if (version.run(trials).size() < trials.size())
            return about("", "the test was interrupted");
        coverage.runs += trials.size();
        if (fs::is_empty(counters)) return about("", "no run has saved its counters");
        // The counters add up over all steps, so this result replaces that of the step before.
        const Result<std::vector<rafts::CoveredFunction>> functions =
            rafts::read_coverage(build.adapter, counters);
        if (!functions) return functions.errors();
        const std::vector<rafts::CoveredFunction> changed = changed_functions(files, *functions);
        coverage.changed = changed.size();
        coverage.unreached.clear();
        for (const rafts::CoveredFunction& function : changed) {
            const bool was_called = function.executed > 0;
            if (was_called && function.missed_lines.empty()) continue;
            coverage.unreached.push_back(
                {function.file, function.line, function.name, was_called, function.missed_lines});
        }
        if (coverage.unreached.empty()) break;
    }
    coverage.lacks_crashes = version.has_lost_worker();
    return coverage;
}

// Returns "step (line 12)" or "step (3 lines from 12)", or only the name if no run has called it.
std::string name_with_lines(const campaign::UnreachedFunction& function) {
    if (!function.was_called) return function.name;
    const std::set<std::uint64_t>& lines = function.missed_lines;
    if (lines.size() == 1) return fmt::format("{} (line {})", function.name, *lines.begin());
    return fmt::format("{} ({} lines from {})", function.name, lines.size(), *lines.begin());
}

// Adds notes on which changed functions no run has reached, by file, because the test says nothing
// about those. The wording admits it if only a sample of the runs was counted, or crashes were not.
void add_to_digest(const ChangeCoverage& coverage, campaign::Digest& digest) {
    constexpr std::size_t room_for_names = 300;
    digest.unreached = coverage.unreached;
    if (coverage.changed == 0) {
        digest.notes.emplace_back("the change touches no function that is built into the adapter");
        return;
    }
    const std::string changed = counted(coverage.changed, "changed function");
    if (coverage.unreached.empty()) {
        digest.notes.push_back(fmt::format("the runs reached {} of {}", coverage.changed, changed));
        return;
    }
    std::string subject = "no run";
    if (coverage.lacks_crashes) subject += " without a crash";
    if (coverage.runs < digest.runs) subject += fmt::format(" in a sample of {}", coverage.runs);
    // This gives "of 5 changed functions, no run reached 2, or some changed lines in 1".
    std::vector<std::string> parts;
    if (coverage.uncalled() > 0) parts.push_back(std::to_string(coverage.uncalled()));
    if (const std::size_t partly = coverage.unreached.size() - coverage.uncalled(); partly > 0)
        parts.push_back(fmt::format("some changed lines in {}", partly));
    digest.notes.push_back(
        fmt::format("of {}, {} reached {}; the adapter may need an option or a call for:", changed,
                    subject, fmt::join(parts, ", or ")));
    std::map<std::string, std::vector<std::string>> names_by_file;
    for (const campaign::UnreachedFunction& function : coverage.unreached)
        names_by_file[function.file].push_back(name_with_lines(function));
    for (const auto& [file, names] : names_by_file)
        digest.notes.push_back(
            fmt::format("  {}: {}", file, campaign::abbreviated_list(names, room_for_names)));
}

// Finds the changed code that no run has reached, and adds it to the digest. Returns why it
// couldn't, or an empty string. It replaces the folder `scratch`.
std::string try_to_add(const TestPlan& plan, TestRuns& runs, const fs::path& scratch,
                       campaign::Digest& digest) {
    const fs::path counters = scratch / "counters";
    fs::remove_all(scratch);  // a killed test may have left counters of other code
    fs::create_directories(counters);
    const auto files = changed_files(plan.base.sources->base, plan.base.sources->change, scratch);
    if (files.empty()) return {};
    const Result<CountingBuild> build = build_for_counting(plan, files);
    if (!build) return build.errors().front().message;
    const Result<ChangeCoverage> coverage = count_reached(*build, files, runs, counters);
    if (!coverage) return coverage.errors().front().message;
    add_to_digest(*coverage, digest);
    return {};
}

}  // namespace

// Adds to the summary which changed functions the test's runs never reached. That is only a hint,
// so any obstacle becomes a note, and never fails the test.
void add_unreached_changes(const TestPlan& plan, TestRuns& runs,
                           const campaign::CampaignFolder& folder, campaign::Digest& digest) {
    if (!plan.base.sources || digest.runs == 0 || plan.options.is_interrupted()) return;
    if (is_course_lab(plan.options.raft())) return;  // its builder can't count
    const fs::path scratch = fs::absolute(folder.path()) / ".whitewater-coverage";
    std::string obstacle;
    try {
        obstacle = try_to_add(plan, runs, scratch, digest);
        fs::remove_all(scratch);
    } catch (const std::system_error& error) {
        obstacle = error.what();
    }
    runs.pipeline().listener().on_idle();
    if (obstacle.empty()) return;
    // Ctrl-C also ends the build, which then seems to have failed.
    if (plan.options.is_interrupted()) obstacle = "the test was interrupted";
    digest.notes.push_back("it is unknown which changed functions the runs reached: " + obstacle);
}

}  // namespace whitewater::tools
