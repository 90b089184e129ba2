// Puts the status of each kept failure into words.
#include "tools/whitewater/project/test/kept_entries.hpp"

#include "tools/whitewater/campaign/summarize/causes.hpp"

namespace whitewater::tools {

namespace {

ListedFailure entry_for_kept(const scenarios::KeptStatus& status) {
    const scenarios::KeptFailure& kept = *status.kept;
    ListedFailure entry{.status = ListedFailure::Status::is_new,
                        .finding = kept.examples.front().finding,
                        .runs = status.runs,
                        .folder = kept.folder};
    if (status.failing) {
        entry.command = "whitewater replay --explain " + shell_word(status.failing->folder);
        entry.needs = scenarios::main_ingredient_phrases(status.failing->cause.needs);
    }
    if (!kept.entry) {
        entry.finding = status.failing->finding;  // today's, and not the saved one
        entry.notes.emplace_back("It is kept without [[known]], so it must pass.");
        return entry;
    }
    entry.status = status.is_gone ? ListedFailure::Status::gone : ListedFailure::Status::known;
    entry.reason = kept.entry->reason.text;
    entry.link = kept.entry->link.text;
    if (!status.is_gone && !status.failing)
        entry.notes.emplace_back(
            "It is unknown whether it is gone, because none of its runs got that far.");
    return entry;
}

}  // namespace

std::vector<ListedFailure> listed_kept(const scenarios::KnownCauses& known, const Plan& plan) {
    std::vector<ListedFailure> entries;
    for (const scenarios::KeptStatus& status : known.statuses()) {
        if (!status.kept->entry && !status.failing) continue;
        ListedFailure& entry = entries.emplace_back(entry_for_kept(status));
        add_other_ids_and_scenarios(status.ids, status.scenarios, plan, entry);
        // The reruns of a kept failure count as a scenario that is named after its folder.
        std::erase(entry.other_scenarios, status.kept->folder);
    }
    return entries;
}

}  // namespace whitewater::tools
