// Runs the search of `explore`, adds its coverage, and prints the command that resumes it.
#include "scenarios/campaign/explorer.hpp"

#include <filesystem>

#include "scenarios/campaign/plan/reproduction.hpp"
#include "scenarios/campaign/search.hpp"
#include "scenarios/campaign/summarize/upstream_bugs.hpp"
#include "scenarios/rafts/build/coverage.hpp"
#include "scenarios/rafts/guest.hpp"
#include "sim/base/text.hpp"
#include "tools/whitewater/summary/digest_forms.hpp"
#include "tools/whitewater/support/output/print.hpp"

namespace whitewater::campaign {

using scenarios::Verdict;

namespace {

// Only an adapter that Whitewater builds can count its library's statements.
bool counts_statements(const SimulationOptions& options) {
    return options.guest != nullptr && options.guest->built();
}

// Returns the task of `runs`, which also saves its coverage in the folder `counters` if it can.
workers::WorkerTask with_coverage(const Runs& runs, const std::string& counters) {
    // The folder also tells --resume to go on counting.
    std::error_code reported_at_the_end;
    std::filesystem::create_directory(counters, reported_at_the_end);
    if (!counts_statements(runs.options())) return runs.task();
    return saving_coverage(runs.task(), runs.options().guest, counters, tools::console());
}

void add_coverage(const rafts::Guest& guest, const CampaignFolder& folder, Digest& digest) {
    const Result<std::string> text = rafts::report_coverage(
        *guest.built(), folder.counters_folder(), folder.coverage_file(), tools::console());
    if (!text) return tools::print_unwritten("--coverage: " + text.errors().front().message);
    for (const std::string_view line : lines_of(*text)) digest.notes.emplace_back(line);
}

}  // namespace

// Executes the runs of `explore` that the folder hasn't logged, groups their failures by cause, and
// prints and saves the report. If the time limit or Ctrl-C ends the search early, the report has
// the command that resumes it. Returns the exit code.
int run_search(const Plan& plan, const Runs& runs, CampaignFolder& folder,
               const ExploreOptions& options) {
    const SearchSource source(plan, folder.path(), &runs);
    // With fixed names, `merge` can find the folder of each failure.
    const SaveOptions saving{.has_fixed_folder_names = true,
                             .is_resumed = folder.has_plan(),
                             .shrinks = options.shrinks,
                             .announces_shrinking = options.digest.verbose};
    Pipeline pipeline(plan, source, {saving, PageFile(folder.page_file()), options.simulation});
    Summary& summary = pipeline.summary();
    summary.expect_bugs(bugs_of_unchanged_release(plan));
    if (const auto errors = summary.add_times_of(folder); !errors.empty())
        return tools::report_errors(errors);

    ResumableSearch search(runs, folder, pipeline, ResumableSearch::Shrinking::each_id);
    const workers::WorkerTask task =
        options.has_coverage ? with_coverage(runs, folder.counters_folder()) : runs.task();
    if (const auto code = search.run(task)) return *code;
    const std::string resume_command =
        "whitewater explore --resume " + shell_word(folder.path()) + options.simulation.raft_option;
    if (pipeline.store().unshrunk() > 0 && search.is_complete())
        tools::print_err(
            "{} before {} of the failures could be shrunk; to shrink them, run\n  {}\n",
            options.simulation.is_interrupted() ? "interrupted" : "time ran out",
            pipeline.store().unshrunk(), resume_command);
    if (!search.is_complete())
        summary.note_early_end(
            options.simulation.is_interrupted() ? Verdict::interrupted : Verdict::undecided,
            "continue with --resume");

    // An incomplete search shrinks no further examples, because --resume groups its runs again.
    const auto has_time = [&] { return search.is_complete() && search.has_time_to_shrink(); };
    Digest digest = pipeline.summarize(has_time);
    if (!search.is_complete()) digest.next = next_step("resume the search", resume_command);
    if (options.has_coverage && counts_statements(options.simulation))
        add_coverage(*options.simulation.guest, folder, digest);
    if (options.has_coverage) digest.notes.push_back(search.situations().text());
    tools::write_output(folder.report_file(), tools::to_text(digest, Length::complete));
    folder.write_times(summary.times());
    return pipeline.finish(digest, options.digest);
}

}  // namespace whitewater::campaign
