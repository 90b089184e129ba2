// Runs the search of `explore`, and adds its coverage and the command that resumes it.
#include "scenarios/campaign/explorer.hpp"

#include <filesystem>

#include "scenarios/campaign/plan/reproduction.hpp"
#include "scenarios/campaign/summarize/upstream_bugs.hpp"
#include "scenarios/rafts/build/coverage.hpp"
#include "sim/base/text.hpp"

namespace whitewater::campaign {

using scenarios::Verdict;

// With fixed names, `merge` can find the folder of each failure.
Explorer::Explorer(const Runs& runs, CampaignFolder& folder, Listener& listener, Options options)
    : runs_(runs),
      folder_(folder),
      listener_(listener),
      pipeline_(runs.plan(), source_, listener,
                {.saving = {.has_fixed_folder_names = true,
                            .is_resumed = folder.has_plan(),
                            .shrinks = options.shrinks},
                 .page = PageFile(folder.page_file()),
                 .simulation = runs.options()}) {}

Result<Digest> Explorer::run() {
    Summary& summary = pipeline_.summary();
    summary.expect_bugs(bugs_of_unchanged_release(runs_.plan()));
    if (auto errors = folder_.add_times_to(summary.times()); !errors.empty()) return errors;
    if (const Result<void> searched = search_.run(task()); !searched) return searched.errors();
    const std::string resume_command =
        "whitewater explore --resume " + shell_word(folder_.path()) + options_.raft_option;
    if (!search_.is_complete())
        summary.note_early_end(
            options_.is_interrupted() ? Verdict::interrupted : Verdict::undecided,
            "continue with --resume");
    else if (const std::size_t unshrunk = pipeline_.store().unshrunk().size(); unshrunk > 0)
        listener_.note("{} before {} of the failures could be shrunk; to shrink them, run\n  {}",
                       options_.is_interrupted() ? "interrupted" : "time ran out", unshrunk,
                       resume_command);

    // An incomplete search shrinks no further examples, because --resume groups its runs again.
    const auto has_time = [this] { return search_.is_complete() && search_.has_time_to_shrink(); };
    Digest digest = pipeline_.summarize(has_time);
    if (!search_.is_complete()) digest.next = next_step("resume the search", resume_command);
    if (counts_statements()) add_coverage(digest);
    if (runs_.counts_situations) digest.notes.push_back(search_.situations().text());
    return digest;
}

int Explorer::finish(const Digest& digest) {
    folder_.write_times(pipeline_.summary().times());
    return pipeline_.finish(digest);
}

// Only an adapter that Whitewater builds can count its library's statements.
bool Explorer::counts_statements() const {
    return runs_.counts_situations && options_.guest != nullptr && options_.guest->built();
}

// Returns the task of the runs. With --coverage, it also saves their counters if it can.
workers::WorkerTask Explorer::task() const {
    if (!runs_.counts_situations) return runs_.task();
    // The folder also tells --resume to go on counting.
    std::error_code reported_at_the_end;
    std::filesystem::create_directory(folder_.counters_folder(), reported_at_the_end);
    if (!counts_statements()) return runs_.task();
    return saving_coverage(runs_.task(), options_.guest, folder_.counters_folder(), listener_);
}

void Explorer::add_coverage(Digest& digest) const {
    const Result<std::string> text = rafts::report_coverage(
        *options_.guest->built(), folder_.counters_folder(), folder_.coverage_file(), listener_);
    if (!text) return listener_.on_lost_file("--coverage: " + text.errors().front().message);
    for (const std::string_view line : lines_of(*text)) digest.notes.emplace_back(line);
}

}  // namespace whitewater::campaign
