// Counts the runs of each kept failure, and takes the known ones out of their records.
#include "tools/whitewater/project/kept_list.hpp"

#include "tools/whitewater/campaign/failure/causes.hpp"

namespace whitewater::tools {

using scenarios::FailedRun;
using scenarios::KeptFailure;
using Status = ListedFailure::Status;

// Notes how the rerun of a kept example has ended. The failure counts as gone until one of its
// examples still fails, or can't show that it passes. One that still fails teaches `causes_` its
// cause, and the first of those gives the entry its command.
void KeptList::add(const KeptFailure& kept, const scenarios::KeptExample& example,
                   const scenarios::RetryResult& trial) {
    ListedFailure gone{.status = Status::gone, .finding = example.finding, .folder = kept.folder};
    if (kept.entry) {
        gone.reason = kept.entry->reason.text;
        gone.link = kept.entry->link.text;
    }
    ListedFailure& entry = covered_.try_emplace(&kept, CoveredRuns{gone}).first->second.entry;
    if (trial.cause || !trial.has_passed) entry.status = Status::known;
    if (!trial.cause) return;
    causes_.add(kept, *trial.cause);
    if (!entry.command.empty()) return;
    entry.command = "whitewater replay --explain " + shell_word(example.folder);
    entry.needs = scenarios::main_ingredient_phrases(trial.cause->needs);
    // listed() reports such a failure as new, so show today's finding, and not the saved one.
    if (!kept.entry) entry.finding = trial.finding;
}

// Counts each of the run's failures for the kept failure with the same cause, if there is one. If
// that has a [[known]] entry, the failure becomes an exemption. Otherwise it still fails the run,
// because a bug that was kept as fixed is back.
void KeptList::apply_to(RunRecord& record, UpgradeTriage& upgrades) {
    if (record.is_of_search) causes_.count_random_run();
    std::set<const KeptFailure*> owners;
    std::vector<FailedRun> still_failing;
    scenarios::RunResult& result = record.result;
    for (FailedRun& failed : record.failures) {
        const auto is_of_upgrade = [&] { return upgrades.only_looks_known(failed); };
        const KeptFailure* owner =
            causes_.owner_of(failed, plan_.name_of_scenario(failed.run.scenario), is_of_upgrade);
        if (owner != nullptr) {
            CoveredRuns& covered = covered_.at(owner);  // add() has put each owner there
            // Several failures of this run may have the same owner, but the run counts once.
            if (owners.insert(owner).second) ++covered.entry.runs;
            covered.ids.merge(ids_of(failed));
            covered.scenarios.insert(failed.run.scenario);
            failed.is_kept = true;
        }
        if (owner != nullptr && owner->entry)
            result.exemptions.push_back(exemption_for(failed.finding, *owner));
        else
            still_failing.push_back(failed);
    }
    // The folder is named only if no failure is left, and then each owner has a [[known]] entry.
    if (!owners.empty())
        record.keep_only_failures(still_failing, "the known failure " + (*owners.begin())->folder);
}

// Returns the summary's entries for the kept failures. One without a [[known]] entry must pass, so
// it is listed only if it fails again, and then as new.
std::vector<ListedFailure> KeptList::listed() const {
    std::vector<ListedFailure> entries;
    for (const auto& [kept, covered] : covered_) {
        ListedFailure entry = covered.entry;
        const bool still_fails = !entry.command.empty();  // add() sets a command only then
        if (!kept->entry && !still_fails) continue;
        if (!kept->entry) {
            entry.status = Status::is_new;
            entry.notes.emplace_back("It is kept without [[known]], so it must pass.");
        } else if (entry.status == Status::known && !still_fails) {
            entry.notes.emplace_back(
                "It is unknown whether it is gone, because none of its runs got that far.");
        }
        add_other_ids_and_scenarios(covered.ids, covered.scenarios, plan_, entry);
        // The reruns of a kept failure count as a scenario that is named after its folder.
        std::erase(entry.other_scenarios, kept->folder);
        entries.push_back(std::move(entry));
    }
    return entries;
}

}  // namespace whitewater::tools
