// Decides when each failure is saved, reported, and shrunk, and which folders stay.
#include "scenarios/campaign/save/failure_store.hpp"

#include <algorithm>
#include <filesystem>
#include <set>
#include <utility>

#include "scenarios/host/folders.hpp"
#include "scenarios/host/interrupt.hpp"

namespace whitewater::campaign {

using scenarios::FailedRun;

namespace {

const std::string& path_of_folder(const Failure& failure) {
    return failure.run().folder;
}

// Returns true if the folder has nothing but the files of Failure::save(), and so none of a user's.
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
    if (!failed.is_kept && names_.assign(failed)) failures_.emplace_back(context_, failed);
}

std::vector<FailedRun> FailureStore::save_new(const scenarios::RunResult* latest) {
    std::vector<FailedRun> saved;
    for (Failure& failure : failures_) {
        if (failure.stage() != Failure::Stage::found) continue;
        const bool is_finished = failure.was_finished_earlier();
        if (is_finished || path_of_folder(failure).empty())
            failure.skip();
        else
            failure.save(latest);
        if (!is_finished) saved.push_back(failure.run());
    }
    return saved;
}

void FailureStore::report_all() {
    std::map<std::string, Failure*> by_folder;
    for (Failure& failure : failures_)
        if (failure.stage() == Failure::Stage::saved) by_folder[path_of_folder(failure)] = &failure;
    for (const auto& [folder, failure] : by_folder) failure->report();
}

std::vector<Failure*> FailureStore::unshrunk() {
    using enum Failure::Stage;
    std::vector<Failure*> waiting;
    // A failure that an earlier process has finished takes its ID, too. Otherwise, a resumed search
    // would shrink a second failure with that ID.
    std::set<std::string_view> ids;
    for (Failure& failure : failures_) {
        if (!failure.is_shrinkable() || !ids.insert(failure.run().finding.id).second) continue;
        if (failure.stage() == saved || failure.stage() == reported) waiting.push_back(&failure);
    }
    std::ranges::stable_sort(
        waiting, {}, [](const Failure* failure) { return urgency_of(failure->run().finding); });
    return waiting;
}

bool FailureStore::shrink_most_urgent() {
    const std::vector<Failure*> waiting = unshrunk();
    if (waiting.empty()) return false;
    waiting.front()->shrink(ShrinkReason::first_with_id);
    return true;
}

FailureFolder FailureStore::save_example(FailedRun failed, const std::function<bool()>& has_time) {
    if (!context_.options.has_fixed_folder_names) {
        // Only the first failure with this ID and symptom has a folder so far.
        if (!has_time() && !context_.classifier.blames_upgrade(failed))
            return FailureFolder(names_.first_folder_like(failed));
        failed.folder = folder_of_example(failed);
    }
    Failure& example = record_of_example(failed);
    example.save(nullptr);
    if (example.is_shrinkable() && !example.was_finished_earlier() && has_time())
        example.shrink(ShrinkReason::example_of_cause);
    return example.folder();
}

// Returns the folder for a cause's example. The first failure with this ID was saved only so that
// it couldn't get lost. A shorter run gives a better report, so the example takes over that folder,
// unless it already has another shrunk run.
std::string FailureStore::folder_of_example(const FailedRun& failed) {
    const FailureFolder first(std::exchange(names_.first_folder_like(failed), ""));
    if (has_scenario(first, context_.source.original(failed.run).scenario)) return first.path();
    if (first.path().empty() || first.has(failure_files::shrunk))
        return names_.reserve(failed, context_.source.folder_for(failed.finding));
    std::erase_if(failures_,
                  [&](const Failure& failure) { return path_of_folder(failure) == first.path(); });
    return first.path();
}

// Returns the record for the example's folder. A record that this process hasn't saved may be of
// another run, because an earlier process may have let the example take over the folder.
Failure& FailureStore::record_of_example(const FailedRun& failed) {
    const auto known = std::ranges::find(failures_, failed.folder, path_of_folder);
    if (known == failures_.end()) return failures_.emplace_back(context_, failed);
    if (known->stage() < Failure::Stage::saved) *known = Failure(context_, failed);
    return *known;
}

Failure* FailureStore::saved_in(const std::string& folder) {
    const auto known = std::ranges::find(failures_, folder, path_of_folder);
    const bool is_saved = known != failures_.end() && known->stage() >= Failure::Stage::saved;
    return is_saved ? &*known : nullptr;
}

// Say that seeds 3 and 8 fail with different IDs, but for one cause. Both were saved at once, in
// case the search is killed, but the summary names only seed 3. A shard can't know which of the two
// `merge` will name, so it completes both folders instead.
void FailureStore::remove_unlisted(const Digest& digest) {
    if (context_.summary.plan().shard.count > 1 && !host::is_interrupted()) return report_all();
    std::set<std::string> listed;
    for (const ListedFailure& failure : digest.failures) listed.insert(failure.folder);
    // An interrupted `explore` has yet to shrink these.
    if (context_.options.has_fixed_folder_names)
        for (const Failure* failure : unshrunk()) listed.insert(path_of_folder(*failure));
    for (const Failure& failure : failures_) {
        const std::string& folder = path_of_folder(failure);
        if (failure.stage() >= Failure::Stage::saved && !listed.contains(folder) &&
            has_only_first_files(folder))
            host::remove_at_once(folder);
    }
}

// If the saved suspect has proved old or new, the next suspect with its ID takes over the folder.
// If there is none, the folder goes.
void FailureStore::update_saved_suspects() {
    const auto is_suspect = [this](const FailedRun& failed) {
        return scenarios::FailureClassifier::is_unexplained(
            context_.classifier.compared().at({failed.run, failed.pattern.symptom}));
    };
    for (const auto& [key, compared] : context_.classifier.compared()) {
        const FailedRun& failed = compared.failure;
        // A failure like this one may already have proved new, and then it has its own folder.
        if (!scenarios::FailureClassifier::is_unexplained(compared) || names_.has_one_like(failed))
            continue;
        const auto saved = suspects_.find(failed.finding.id);
        if (saved != suspects_.end() && is_suspect(saved->second)) continue;
        save_suspect(failed);
        context_.listener.on_suspect(failed, context_.summary.plan());
    }
    std::erase_if(suspects_, [&](const auto& entry) {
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
    const auto [entry, is_first] = suspects_.try_emplace(failed.finding.id);
    FailedRun& saved = entry->second;
    if (!is_first && saved.run == failed.run) return saved.folder;
    failed.folder = is_first
                        ? names_.reserve(failed, context_.source.folder_for_suspect(failed.finding))
                        : saved.folder;
    Failure(context_, failed).save(nullptr);
    saved = std::move(failed);
    return saved.folder;
}

}  // namespace whitewater::campaign
