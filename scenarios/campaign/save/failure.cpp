// Takes a failure from one stage to the next.
#include "scenarios/campaign/save/failure.hpp"

#include <utility>

#include "scenarios/campaign/runs/pool_executor.hpp"
#include "scenarios/campaign/save/worker_folder_writer.hpp"
#include "scenarios/campaign/summarize/upstream_bugs.hpp"
#include "scenarios/host/interrupt.hpp"
#include "scenarios/shrink/shrunk_text.hpp"

namespace whitewater::campaign {

using scenarios::FailedRun;
using scenarios::RunResult;

namespace {

// Returns options whose runs outlast Ctrl-C for a moment, so that a failure still gets its files.
SimulationOptions outlasting_interrupts(SimulationOptions options) {
    options.is_interrupted = host::is_grace_over;
    return options;
}

// Returns the summary's entry for a failure alone. It counts no runs, because more may follow.
ListedFailure entry_so_far(const FailedRun& failed, const Summary& summary) {
    ListedFailure entry = summary.entry_for(failed, {&failed});
    entry.runs = 0;
    entry.folder = failed.folder;
    read_shrunk_hint(entry);
    entry.resembles = similar_upstream_bugs(summary.plan().raft_name, entry);
    return entry;
}

}  // namespace

bool has_scenario(const FailureFolder& folder, const scenarios::Scenario& scenario) {
    return folder.is_complete() &&
           folder.text_of(failure_files::scenario).ends_with(print(scenario));
}

// A later failure isn't shrunk, because fixing the first one of its run often removes it.
Failure::Failure(const SaveContext& context, FailedRun failed)
    : context_(&context),
      failed_(std::move(failed)),
      is_shrinkable_(context.options.shrinks && can_shrink(failed_.finding.verdict) &&
                     !failed_.is_later() && context.summary.expected_bugs_of(failed_).empty()) {}

bool Failure::was_finished_earlier() const {
    return context_->options.is_resumed &&
           folder().has(is_shrinkable_ ? failure_files::shrunk : failure_files::report);
}

void Failure::save(const RunResult* latest) {
    if (stage_ >= Stage::saved) return;
    original_ = context_->source.original(failed_.run);
    original_->options = with_known_ids(original_->options, failed_.behind);
    const scenarios::Scenario& scenario = original_->scenario;
    const bool has_earlier_report = context_->options.is_resumed &&
                                    folder().has(failure_files::report) &&
                                    has_scenario(folder(), scenario);
    // Saving would remove a shrunk scenario, which somebody may have edited.
    if (folder().has(failure_files::shrunk) || has_earlier_report) {
        stage_ = Stage::reported;
        return;
    }
    const SimulationOptions options = outlasting_interrupts(original_->options);
    const bool is_latest = latest != nullptr && latest->findings.front().id == failed_.finding.id;
    result_ = is_latest ? *latest : result_in_new_process(scenario, options);
    result_.raft = options.raft().name;
    // If it has passed this time, or was cut short, keep the original finding.
    if (result_.findings.empty() || was_interrupted(result_)) {
        result_.verdict = failed_.finding.verdict;
        result_.findings = {failed_.finding};
    }
    const std::string symptom = scenarios::id_without_hash(failed_.pattern.symptom);
    WorkerFolderWriter writer(options, context_->listener);
    const bool is_written = writer.save_without_report(folder(), scenario, result_, symptom);
    stage_ = is_written ? Stage::saved : Stage::reported;
}

// The report says whether the failure needs the upgrade, so the trials for that come first.
void Failure::report() {
    if (stage_ != Stage::saved) return;
    stage_ = Stage::reported;
    context_->listener.on_reporting(failed_);
    const auto upgrade = context_->classifier.classify_upgrade(failed_);
    context_->listener.on_idle();
    const SimulationOptions options = outlasting_interrupts(original_->options);
    WorkerFolderWriter writer(options, context_->listener);
    if (upgrade) {
        context_->summary.add_verdict(failed_, *upgrade);
        writer.write(folder().file(failure_files::upgrade), to_json(*upgrade));
    }
    if (!is_shrinkable_) writer.keep_original();
    writer.add_report(folder(), original_->scenario, std::exchange(result_, {}));
    note_changes(writer);
}

// The original run gets its report first, because shrinking may fail or be interrupted.
void Failure::shrink(ShrinkReason reason) {
    if (stage_ == Stage::shrunk) return;
    Listener& listener = context_->listener;
    listener.on_shrinking(failed_, reason);
    report();
    stage_ = Stage::shrunk;
    if (!folder().is_complete()) return;
    // Even a shrink that fails may change what the page has read in the folder.
    if (context_->page) context_->page->forget(failed_.folder);
    WorkerFolderWriter writer(original_->options, listener);
    auto shrunk = context_->classifier.shrink(failed_, [&](scenarios::Shrinker::Guard guard) {
        return writer.shrink(original_->scenario, std::move(guard), time_of_a_stage,
                             [&](const auto& best) { writer.announce_if_short(folder(), best); });
    });
    listener.on_idle();
    if (!shrunk || !writer.add_shrunk(folder(), *shrunk)) return;
    shrunk_ = std::move(shrunk);
    listener.on_shrunk(entry_so_far(failed_, context_->summary));
    if (shrunk_->cutoff != scenarios::Cutoff::none)
        listener.note("{}: {}", failed_.finding.id, cutoff_note(*shrunk_));
    note_changes(writer);
}

bool Failure::search_harm() {
    if (!is_shrinkable_ || !scenarios::may_lead_to_harm(failed_.finding.id) ||
        !folder().has(failure_files::shrunk))
        return false;
    // After --resume, only an earlier process may have had the result of shrinking.
    if (!shrunk_) {
        if (context_->options.is_resumed && folder().has(failure_files::harm_note)) return false;
        shrink(ShrinkReason::start_of_harm_search);
    }
    if (!shrunk_) return false;
    context_->listener.on_harm_search(shrunk_->finding);
    WorkerFolderWriter writer(original_->options, context_->listener);
    writer.search_harm_and_add(folder(), original_->scenario, *shrunk_, HarmEffort::brief);
    note_changes(writer);
    return true;
}

// Lets the page read the folder again, and passes a crash of the recording on to the summary.
void Failure::note_changes(const WorkerFolderWriter& writer) {
    if (context_->page) context_->page->forget(failed_.folder);
    if (writer.recording_error()) context_->summary.add_recording_error(*writer.recording_error());
}

}  // namespace whitewater::campaign
