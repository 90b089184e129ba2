// Keeps one suspect on disk for each ID that has any, so that a test that is killed loses none.
#include "tools/whitewater/campaign/save/failure_store.hpp"
#include "tools/whitewater/support/folders.hpp"

namespace whitewater::tools {

using scenarios::FailedRun;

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
        remove_at_once(saved.folder);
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

}  // namespace whitewater::tools
