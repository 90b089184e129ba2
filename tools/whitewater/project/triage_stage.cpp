// Applies the verdicts of triage to the records of runs, and keeps the suspects on disk.
#include "tools/whitewater/project/triage_stage.hpp"

#include <algorithm>
#include <filesystem>

#include "tools/whitewater/project/keep.hpp"

namespace whitewater::tools {

using scenarios::Attribution;
using scenarios::FailedRun;

namespace {

// REQUIRES: the record still has its known failures.
scenarios::RunOfChange run_for_triage(const RunRecord& record) {
    const scenarios::RunResult& result = record.result;
    scenarios::RunOfChange run{record.run, result.figures.records};
    if (result.verdict == scenarios::Verdict::passed) run.fingerprint = result.fingerprint;
    for (const FailedRun& failed : record.failures) run.failure_ids.merge(ids_of(failed));
    return run;
}

scenarios::Exemption excuse_for(const FailedRun& failed, Attribution attribution) {
    if (attribution == Attribution::old)
        return {"base.old", failed.finding.id, "the base has it, too"};
    return {"base.unattributed", failed.finding.id,
            "the comparison with the base was inconclusive"};
}

}  // namespace

// Removes the run's known failures, and passes it on, or holds it until the comparison with the
// base has settled its other failures. When a batch is due, the base repeats the waiting failures.
// Those that it lacks are saved before the slower runs with other seeds begin, so that a kill
// during these runs loses nothing.
void TriageStage::count(RunRecord record) {
    pipeline_.label_failures(record);
    // run_for_triage() needs the known failures, too, so it comes before apply_to() removes them.
    const scenarios::RunOfChange run = run_for_triage(record);
    kept_.apply_to(record, pipeline_.upgrades());
    if (triage_ == nullptr) return pipeline_.admit(std::move(record));  // there is no base

    triage_->add(run, record.failures);
    HeldRun held{std::move(record)};
    pass_on(held);
    if (!held.record.failures.empty()) held_.push_back(std::move(held));
    if (!triage_->is_due()) return;
    triage_->repeat_with_base();
    update_saved_suspects();
    triage_->decide_blatant();
    pass_on_settled();
}

void TriageStage::finish() {
    triage_->repeat_with_base();
    update_saved_suspects();
    triage_->finish();
    pass_on_settled();
    std::error_code ignored;
    std::filesystem::remove(folder_, ignored);  // only if no suspect is left in it
}

void TriageStage::pass_on_settled() {
    for (HeldRun& held : held_) pass_on(held);
    held_.remove_if([](const HeldRun& held) { return held.record.failures.empty(); });
    pipeline_.save_and_announce(nullptr);
    update_saved_suspects();
}

// Passes a held run on to the pipeline as soon as one of its failures is new, or none can become
// new. Only new failures fail the run, and the others become exemptions. A run counts only once, so
// a failure that proves new later is added by itself. Only unsettled failures stay in `held`.
void TriageStage::pass_on(HeldRun& held) {
    std::vector<FailedRun>& failures = held.record.failures;
    const auto is_settled = [this](const FailedRun& failed) { return triage_->is_settled(failed); };
    std::vector<FailedRun> new_failures;
    std::vector<scenarios::Exemption> excuses;
    for (const FailedRun& failed : failures) {
        const Attribution attribution = triage_->attribution_of(failed);
        if (attribution == Attribution::is_new)
            new_failures.push_back(failed);
        else if (attribution == Attribution::old || is_settled(failed))
            excuses.push_back(excuse_for(failed, attribution));
    }
    if (new_failures.empty() && !std::all_of(failures.begin(), failures.end(), is_settled)) return;

    if (held.is_counted) {
        for (const FailedRun& failed : new_failures) pipeline_.admit_further(failed);
    } else {
        RunRecord record = held.record;  // a copy, because `held` keeps the unsettled failures
        for (const auto& excuse : excuses) record.result.exemptions.push_back(excuse);
        record.keep_only_failures(new_failures, "a failure that isn't new");
        pipeline_.admit(std::move(record));
    }
    held.is_counted = true;
    std::erase_if(failures, is_settled);
}

bool TriageStage::is_suspect(const FailedRun& failed) const {
    return triage_->attribution_of(failed) == Attribution::unattributed;
}

// Leaves one suspect on disk for each ID that has any, so that a test that is killed loses none. A
// suspect is a failure of which it is still open whether the base has it. Removes the folders of
// the failures that have since proved old or new.
void TriageStage::update_saved_suspects() {
    for (const auto& [key, compared] : triage_->failures()) {
        if (compared.suspect.attribution != Attribution::unattributed) continue;
        const FailedRun& failed = compared.failure;
        const auto saved = saved_suspects_.find(failed.finding.id);
        if (saved != saved_suspects_.end() && is_suspect(saved->second)) continue;
        // A failure like this one has already proved new, and has its own folder.
        if (pipeline_.has_saved_one_like(failed)) continue;
        save_suspect(failed);
        pipeline_.announce(failed, "unclassified: ");
    }
    std::erase_if(saved_suspects_, [this](const auto& saved) {
        if (is_suspect(saved.second)) return false;
        pipeline_.discard(saved.second.folder);
        return true;
    });
}

std::string TriageStage::save_suspect(FailedRun failed) {
    const auto [entry, is_first] = saved_suspects_.try_emplace(failed.finding.id);
    FailedRun& saved = entry->second;
    if (!is_first && saved.run == failed.run) return saved.folder;
    const std::string stem = folder_named_after(failed.finding, folder_);
    failed.folder = is_first ? pipeline_.unused_folder(failed, stem) : saved.folder;
    pipeline_.save_without_counting(failed);
    saved = std::move(failed);
    return saved.folder;
}

}  // namespace whitewater::tools
