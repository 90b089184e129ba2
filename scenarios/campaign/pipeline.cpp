// Hands each run from one stage to the next.
#include "scenarios/campaign/pipeline.hpp"

#include "scenarios/campaign/summarize/upstream_bugs.hpp"
#include "scenarios/host/files.hpp"
#include "scenarios/host/stopwatch.hpp"

namespace whitewater::campaign {

using scenarios::FailedRun;

Pipeline::Pipeline(const Plan& plan, const RunSource& source, Listener& listener,
                   PipelineOptions options)
    : source_(source), listener_(listener), options_(std::move(options)), summary_(plan) {}

WorkerVariants::Setup Pipeline::setup_of_variants() {
    using enum WorkerVariants::Effort;
    return {.original_of = [this](const RunId& run) { return source_.original(run); },
            .options = options_.simulation,
            .effort = options_.saving.has_causes ? brief : thorough,
            .show_comparison = [this] { options_.show_comparison(classifier_.progress()); },
            .open_release = options_.open_release};
}

void Pipeline::count(RunRecord record) {
    const Plan& plan = summary_.plan();
    if (!record.has_failed()) record.failures.clear();
    for (FailedRun& failed : record.failures) {
        failed.run = record.run;
        failed.is_drawn = plan.is_all_drawn(record.run.scenario);
        failed.command = source_.command_for(failed);
    }
    const std::uint64_t number = ++runs_;
    unclassified_.emplace(number, record);
    classifier_.add({number, record.run, record.result, std::move(record.failures),
                     plan.name_of_scenario(record.run.scenario), record.is_of_search},
                    *this);
}

void Pipeline::count_run(scenarios::ClassifiedRun run) {
    RunRecord record = std::move(unclassified_.extract(run.number).mapped());
    record.result.exemptions.append_range(run.exemptions);
    record.keep_only_failures(std::move(run.failures), run.excused);
    for (FailedRun& failed : record.failures) store_.add(failed);
    summary_.add(record);
}

void Pipeline::count_failure(const FailedRun& failed) {
    FailedRun with_folder = failed;
    store_.add(with_folder);
    summary_.add_failure(with_folder);
}

void Pipeline::save_progress() {
    save_and_announce(nullptr);
    store_.update_saved_suspects();
}

void Pipeline::save_and_announce(const scenarios::RunResult* found) {
    for (const FailedRun& failed : store_.save_new(found)) {
        listener_.on_failure(failed, summary_.plan());
        write_page();
    }
}

void Pipeline::finish_comparison() {
    if (has_failed_fast())
        classifier_.stop(*this);
    else
        classifier_.finish(*this);
    variants_.end_workers();
}

Digest Pipeline::summarize(const std::function<bool()>& has_time, const Amendment& amend) {
    const std::vector<FoundCause> causes =
        source_.can_repeat() ? find_causes(has_time) : find_saved_causes();
    std::vector<ListedFailure> entries = listed_causes(causes, summary_);
    if (amend) amend(causes, entries);
    search_harm(entries, has_time);
    summary_.list_causes(std::move(entries));
    Digest digest = summary_.digest();
    if (!classifier_.listed_bugs().is_empty()) return digest;  // the project's list names them
    const std::vector<std::string> notes =
        notes_on_upstream_bugs(summary_.plan().raft_name, possibly_known_failures());
    // With a base, all pre-existing failures share one line, so that a pull request stays short.
    std::vector<std::string>& lines = options_.simulation.base ? digest.reminders : digest.notes;
    lines.append_range(notes);
    if (!notes.empty() && !options_.simulation.base)
        digest.reminders.emplace_back("to accept known bugs, read 'whitewater explain known-bugs'");
    return digest;
}

// Searches for the harm of each failure that fails the campaign. One that resembles a known bug of
// the library needs no such proof. Many failures must not add up to a long wait, so no search
// begins after a while.
void Pipeline::search_harm(std::vector<ListedFailure>& entries,
                           const std::function<bool()>& has_time) {
    constexpr Duration latest_start = seconds(30);
    const host::Stopwatch watch;
    for (ListedFailure& entry : entries) {
        if (!has_time() || watch.elapsed() > latest_start) return;
        Failure* const failure = store_.saved_in(entry.folder);
        if (failure == nullptr || !entry.fails() ||
            !similar_upstream_bugs(summary_.plan().raft_name, entry).empty())
            continue;
        if (failure->search_harm()) entry.harm = failure->folder().harm_note();
    }
}

// A failure that is new against a base gets no name, which would suggest that the change is
// innocent.
scenarios::RunList Pipeline::possibly_known_failures() const {
    if (!options_.simulation.base) return summary_.failed_runs();
    scenarios::RunList failures;
    for (const auto& [key, compared] : classifier_.compared())
        if (compared.suspect.attribution == scenarios::Attribution::old)
            failures.push_back(&compared.failure);
    return failures;
}

// To tell causes apart, the grouping needs a shrunk example of each, so the store saves and shrinks
// one on demand. At last, each example gets its report, and its cause for `whitewater keep`.
std::vector<FoundCause> Pipeline::find_causes(const std::function<bool()>& has_time) {
    classifier_.sample_upgrades(summary_.failed_runs());
    listener_.on_idle();
    // A shorter run makes a better example, but it needs a new folder, and time to be shrunk.
    const bool prefers_saved = options_.saving.has_fixed_folder_names || !has_time();
    std::vector<FoundCause> causes = causes_in(
        summary_, [&](const FailedRun& failed) { return store_.save_example(failed, has_time); },
        classifier_, prefers_saved ? ExamplePreference::saved : ExamplePreference::short_runs);
    for (const FoundCause& cause : causes) {
        if (Failure* example = store_.saved_in(cause.folder.path())) example->report();
        if (cause.folder.is_complete())
            host::write_or_notify(cause.folder.file(scenarios::cause_file), to_json(cause.cause),
                                  listener_);
    }
    return causes;
}

// `merge` can't repeat runs, so it makes do with what the shards have saved.
std::vector<FoundCause> Pipeline::find_saved_causes() {
    const auto folder_of = [](const FailedRun& failed) { return FailureFolder(failed.folder); };
    for (const FailedRun* failed : summary_.failed_runs())
        if (failed->pattern.ingredients.contains("upgrade"))
            if (const auto verdict = upgrade_verdict_in(folder_of(*failed)))
                classifier_.recall(*failed, *verdict);
    return causes_in(summary_, folder_of, classifier_, ExamplePreference::saved);
}

void Pipeline::write_page() {
    using enum Summary::Stage;
    if (options_.page)
        options_.page->write(summary_.page(summary_.digest(running), running), listener_);
}

int Pipeline::finish(const Digest& digest) {
    store_.remove_unlisted(digest);
    listener_.on_idle();
    if (options_.page->write(summary_.page(digest, Summary::Stage::ended), listener_))
        listener_.note("wrote {} (open it in a browser)", options_.page->path());
    return summary_.finish(listener_);
}

}  // namespace whitewater::campaign
