// Saves a failure with few files at first, and later adds its report and its shrunk run.
#include "scenarios/campaign/save/failure_store.hpp"

#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <filesystem>

#include "scenarios/campaign/runs/pool_executor.hpp"
#include "scenarios/campaign/save/worker_folder_writer.hpp"
#include "scenarios/campaign/summarize/upstream_bugs.hpp"
#include "scenarios/host/files.hpp"
#include "scenarios/host/folders.hpp"
#include "scenarios/host/interrupt.hpp"
#include "scenarios/host/text_lines.hpp"
#include "scenarios/shrink/shrunk_text.hpp"
#include "tools/whitewater/summary/digest_forms.hpp"
#include "tools/whitewater/support/output/style.hpp"
#include "tools/whitewater/support/output/wrap.hpp"

namespace whitewater::campaign {

using scenarios::FailedRun;
using scenarios::RunResult;

namespace {

// Returns options whose runs outlast Ctrl-C for a moment, so that a failure still gets its files.
SimulationOptions outlasting_interrupts(SimulationOptions options) {
    options.is_interrupted = host::is_grace_over;
    return options;
}

// Returns true if the folder has nothing but the files of save(), and so none of a user's.
bool has_only_first_files(const std::string& folder) {
    const auto is_first_file = [](const std::filesystem::path& file) {
        using namespace failure_files;
        const std::string name = file.filename();
        return name == scenario || name == verdict || name == standard_error;
    };
    const Result<std::vector<std::string>> files = host::entries_of(folder);
    return files && std::ranges::all_of(*files, is_first_file);
}

}  // namespace

void FailureStore::add(FailedRun& failed) {
    if (!failed.is_kept && names_.assign(failed)) unsaved_.push_back(failed);
}

// Returns the folder for a cause's example. The first failure with this ID was saved only so that
// it couldn't get lost. A shorter run gives a better report, so the example takes over that folder,
// unless it already has another shrunk run.
std::string FailureStore::folder_of_example(const FailedRun& failed) {
    const FailureFolder first(std::exchange(names_.first_folder_like(failed), ""));
    if (has_scenario_of(first, failed)) return first.path();
    if (first.path().empty() || first.has(failure_files::shrunk))
        return names_.reserve(failed, source_.folder_for(failed.finding));
    examples_.erase(first.path());
    return first.path();
}

bool FailureStore::has_scenario_of(const FailureFolder& folder, const FailedRun& failed) const {
    return folder.is_complete() && folder.text_of(failure_files::scenario)
                                       .ends_with(print(source_.original(failed.run).scenario));
}

FailureStore::Example& FailureStore::example_of(const FailedRun& failed) {
    if (const auto known = examples_.find(failed.folder); known != examples_.end())
        return known->second;
    const OriginalRun original = source_.original(failed.run);
    Example example{original.scenario, with_known_ids(original.options, failed.behind), failed};
    return examples_.emplace(failed.folder, std::move(example)).first->second;
}

// A later failure isn't shrunk, because fixing the first one of its run often removes it.
bool FailureStore::shrinks(const FailedRun& failed) const {
    return options_.shrinks && can_shrink(failed.finding.verdict) && !failed.is_later() &&
           campaign_.summary.expected_bugs_of(failed).empty();
}

// Returns true if, before --resume, an earlier process has saved and shrunk this failure. It may
// have been killed meanwhile.
bool FailureStore::is_finished(const FailedRun& failed) const {
    const char* last = shrinks(failed) ? failure_files::shrunk : failure_files::report;
    return options_.is_resumed && FailureFolder(failed.folder).has(last);
}

// Saves the queued failures, except those that an earlier process has finished. The first with each
// ID is also queued for shrinking. Returns the failures that it hasn't skipped.
std::vector<FailedRun> FailureStore::save_new(const RunResult* found) {
    std::vector<FailedRun> saved;
    for (FailedRun& failed : std::exchange(unsaved_, {})) {
        // A finished failure takes its ID, too. Otherwise, a resumed search would shrink a second
        // failure with that ID.
        const bool is_due = shrinks(failed) && queued_ids_.insert(failed.finding.id).second;
        if (is_finished(failed)) continue;
        if (is_due && !failed.folder.empty()) unshrunk_.emplace(urgency_of(failed.finding), failed);
        saved.push_back(std::move(failed));
    }
    for (const FailedRun& failed : saved)
        if (!failed.folder.empty()) save(failed, found);
    return saved;
}

void FailureStore::announce(const FailedRun& failed, const char* opening) {
    line_.clear();
    const Plan& plan = campaign_.summary.plan();
    const std::size_t index = failed.run.scenario;
    tools::print_err("{}seed {}{} {}fails: {}\n", opening, failed.run.seed,
                     plan.is_all_drawn(index) ? "" : " of " + plan.name_of_scenario(index),
                     failed.is_later() ? "also " : "", failed.finding.id);
    last_announced_id_ = failed.finding.id;
}

// Writes the few files that repeat a failure into its folder. The report is slow to make, so
// add_report() writes it later. `found` is the result of the latest run, or null. If that isn't
// about this failure, the run is repeated.
void FailureStore::save(const FailedRun& failed, const RunResult* found) {
    if (examples_.contains(failed.folder)) return;  // this process has already saved it
    Example& example = example_of(failed);
    const scenarios::Scenario& scenario = example.scenario;
    // Saving would remove a shrunk scenario, which somebody may have edited.
    const FailureFolder folder(failed.folder);
    if (folder.has(failure_files::shrunk)) return;
    const bool was_saved_before_resume =
        options_.is_resumed && folder.has(failure_files::report) && has_scenario_of(folder, failed);
    if (was_saved_before_resume) return;
    const SimulationOptions options = outlasting_interrupts(example.options);
    const bool is_as_found = found != nullptr && found->findings.front().id == failed.finding.id;
    RunResult result = is_as_found ? *found : result_in_new_process(scenario, options);
    result.raft = options.raft().name;
    // If it has passed this time, or was cut short, keep the original finding.
    if (result.findings.empty() || was_interrupted(result)) {
        result.verdict = failed.finding.verdict;
        result.findings = {failed.finding};
    }
    line_.clear();
    const std::string symptom = scenarios::id_without_hash(failed.pattern.symptom);
    if (WorkerFolderWriter(options, line_).save_without_report(folder, scenario, result, symptom))
        example.unreported = std::move(result);
}

void FailureStore::add_report(const std::string& folder) {
    const auto saved = examples_.find(folder);
    if (saved == examples_.end() || !saved->second.unreported) return;
    print_shrunk();
    Example& example = saved->second;
    const RunResult result = *std::exchange(example.unreported, std::nullopt);
    const SimulationOptions options = outlasting_interrupts(example.options);
    line_.clear();
    const auto verdict = campaign_.classifier.classify_upgrade(example.failure);
    line_.clear();
    WorkerFolderWriter writer(options, line_);
    if (verdict) {
        campaign_.summary.add_verdict(example.failure, *verdict);
        writer.write(FailureFolder(folder).file(failure_files::upgrade), to_json(*verdict));
    }
    writer.add_report(FailureFolder(folder), example.scenario, result);
    note_recording_error(writer);
    if (campaign_.page) campaign_.page->forget(folder);
}

void FailureStore::add_reports() {
    for (const auto& [folder, example] : examples_) add_report(folder);
}

// Say that seeds 3 and 8 fail with different IDs, but for one cause. Both were saved at once, in
// case the search is killed, but the summary names only seed 3. A shard can't know which of the two
// `merge` will name, so it completes both folders instead.
void FailureStore::remove_unlisted(const Digest& digest) {
    if (campaign_.summary.plan().shard.count > 1 && !host::is_interrupted()) return add_reports();
    std::set<std::string> listed;
    for (const ListedFailure& failure : digest.failures) listed.insert(failure.folder);
    // An interrupted `explore` has yet to shrink these.
    if (options_.has_fixed_folder_names)
        for (const auto& [urgency, failed] : unshrunk_) listed.insert(failed.folder);
    std::erase_if(examples_, [&listed](const auto& saved) {
        const std::string& folder = saved.first;
        if (listed.contains(folder) || !has_only_first_files(folder)) return false;
        host::remove_at_once(folder);
        return true;
    });
}

void FailureStore::shrink_most_severe() {
    const FailedRun failed = unshrunk_.extract(unshrunk_.begin()).mapped();
    const std::string& id = failed.finding.id;
    print_shrunk();
    line_.clear();
    const bool was_just_announced = std::exchange(last_announced_id_, id) == id;
    if (!was_just_announced && options_.announces_shrinking && options_.has_causes)
        tools::print_err("shrinking {}\n", id);
    shrink(failed);
}

// Shrinks a saved failure, and adds the result to its folder. Each folder is tried only once. The
// original run gets its report first, because shrinking may fail or be interrupted.
void FailureStore::shrink(const FailedRun& failed) {
    const FailureFolder folder(failed.folder);
    if (!folder.is_complete() || !shrunk_folders_.insert(failed.folder).second) return;
    add_report(failed.folder);
    // The page remembers what it has read in the folder, and shrinking is about to change that.
    if (campaign_.page) campaign_.page->forget(failed.folder);
    const scenarios::Scenario& scenario = example_of(failed).scenario;
    const SimulationOptions& options = example_of(failed).options;
    WorkerFolderWriter writer(options, line_);
    const auto shrunk = campaign_.classifier.shrink(failed, [&](scenarios::Shrinker::Guard guard) {
        return writer.shrink(scenario, std::move(guard), time_of_a_stage,
                             [&](const auto& best) { writer.announce_if_short(folder, best); });
    });
    line_.clear();
    if (!shrunk || !writer.add_shrunk(folder, *shrunk)) return;
    example_of(failed).shrunk = shrunk;
    if (options_.has_causes) unprinted_ = failed;  // `run` has printed the failure already
    if (shrunk->cutoff != scenarios::Cutoff::none)
        tools::print_err("{}: {}\n", failed.finding.id, cutoff_note(*shrunk));
    note_recording_error(writer);
    line_.clear();
}

void FailureStore::print_shrunk() {
    if (!unprinted_) return;
    const FailedRun failed = *std::exchange(unprinted_, std::nullopt);
    ListedFailure entry = campaign_.summary.entry_for(failed, {&failed});
    entry.runs = 0;  // further runs may have it
    entry.folder = failed.folder;
    entry.resembles = similar_upstream_bugs(campaign_.summary.plan().raft_name, entry);
    line_.clear();
    tools::print_err_wrapped("\n" +
                             tools::paragraph_of(entry, tools::terminal_width(STDERR_FILENO)));
    last_announced_id_.clear();
}

bool FailureStore::search_harm(const std::string& path) {
    const auto saved = examples_.find(path);
    if (saved == examples_.end()) return false;
    const Example& example = saved->second;
    const FailureFolder folder(path);
    if (!shrinks(example.failure) || !scenarios::may_lead_to_harm(example.failure.finding.id) ||
        !folder.has(failure_files::shrunk))
        return false;
    if (options_.is_resumed && !example.shrunk && folder.has(failure_files::harm_note))
        return false;
    print_shrunk();
    // After --resume, only an earlier process may have had the result of shrinking.
    if (!example.shrunk) shrink(example.failure);
    if (!example.shrunk) return false;
    print_shrunk();
    WorkerFolderWriter writer(example.options, line_);
    writer.search_harm_and_add(folder, example.scenario, *example.shrunk, HarmEffort::brief);
    note_recording_error(writer);
    if (campaign_.page) campaign_.page->forget(path);
    return true;
}

// One crash of the recording usually hits every report, so the summary lists only the first.
void FailureStore::note_recording_error(const WorkerFolderWriter& writer) {
    if (writer.recording_error() && !std::exchange(has_recording_error_, true))
        campaign_.summary.add_problem(*writer.recording_error());
}

FailureFolder FailureStore::save_example(FailedRun failed, const std::function<bool()>& has_time) {
    if (!options_.has_fixed_folder_names) {
        // Only the first failure with this ID and symptom has a folder so far.
        if (!has_time() && !campaign_.classifier.blames_upgrade(failed))
            return FailureFolder(names_.first_folder_like(failed));
        failed.folder = folder_of_example(failed);
    }
    save(failed, nullptr);
    const bool is_due = shrinks(failed) && !is_finished(failed);
    if (is_due && !shrunk_folders_.contains(failed.folder) && has_time()) {
        print_shrunk();
        tools::print_err("shrinking {}\n", failed.folder);
        shrink(failed);
    }
    return FailureFolder(failed.folder);
}

// Keeps one suspect on disk for each ID that has any, so that a test that is killed loses none.

// If the saved suspect has proved old or new, the next suspect with its ID takes over the folder.
// If there is none, the folder goes.
void FailureStore::update_saved_suspects() {
    const auto is_suspect = [this](const FailedRun& failed) {
        return scenarios::FailureClassifier::is_unexplained(
            campaign_.classifier.compared().at({failed.run, failed.pattern.symptom}));
    };
    for (const auto& [key, compared] : campaign_.classifier.compared()) {
        const FailedRun& failed = compared.failure;
        // A failure like this one may already have proved new, and then it has its own folder.
        if (!scenarios::FailureClassifier::is_unexplained(compared) || names_.has_one_like(failed))
            continue;
        const auto saved = saved_suspects_.find(failed.finding.id);
        if (saved != saved_suspects_.end() && is_suspect(saved->second)) continue;
        save_suspect(failed);
        announce(failed, "unclassified: ");
    }
    std::erase_if(saved_suspects_, [&](const auto& entry) {
        const FailedRun& saved = entry.second;
        if (is_suspect(saved)) return false;
        // Somebody may have shrunk the failure, and edited that, before the test was resumed.
        if (FailureFolder(saved.folder).has(failure_files::shrunk)) return true;
        host::remove_at_once(saved.folder);
        names_.release(saved.folder);
        return true;
    });
}

std::string FailureStore::save_suspect(FailedRun failed) {
    const auto [entry, is_first] = saved_suspects_.try_emplace(failed.finding.id);
    FailedRun& saved = entry->second;
    if (!is_first && saved.run == failed.run) return saved.folder;
    failed.folder = is_first ? names_.reserve(failed, source_.folder_for_suspect(failed.finding))
                             : saved.folder;
    save(failed, nullptr);
    examples_.erase(failed.folder);  // so that it gets no report, and another run can replace it
    saved = std::move(failed);
    return saved.folder;
}

// Names a folder after its failure, and adds a seed or a number if that name is taken.

bool FolderNames::assign(FailedRun& failed) {
    const auto [first, is_first] = first_folders_.try_emplace(kind_of(failed));
    if (options_.has_fixed_folder_names)
        failed.folder = fixed_folder(failed);
    else if (is_first)
        first->second = failed.folder = reserve(failed, source_.folder_for(failed.finding));
    return is_first;
}

// Returns the folder for a failure of a search. The first run with an ID gets failures/ID, and
// later ones get their seed as a suffix.
std::string FolderNames::fixed_folder(const FailedRun& failed) {
    std::string path = source_.folder_for(failed.finding);
    if (taken_folders_.insert(path).second) return path;
    return fmt::format("{}-seed-{}{}", path, failed.run.seed,
                       failed.run.scenario == 0 ? "" : fmt::format("-{}", failed.run.scenario));
}

std::string FolderNames::reserve(const FailedRun& failed, const std::string& stem) {
    const auto is_of_same_failure = [&](const FailureFolder& folder) {
        const Result<SavedVerdict> saved = read_verdict(folder);
        return options_.is_resumed && saved && saved->finding.id == failed.finding.id;
    };
    for (int number = 1; !stem.empty(); ++number) {
        const FailureFolder folder(number == 1 ? stem : fmt::format("{}-{}", stem, number));
        if ((!folder.has(".") || is_of_same_failure(folder)) &&
            taken_folders_.insert(folder.path()).second)
            return folder.path();
    }
    return {};
}

}  // namespace whitewater::campaign
