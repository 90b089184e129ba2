// Matches each failure of a run with the causes that the project has recorded.
#include "tools/whitewater/project/known_causes.hpp"

#include <algorithm>
#include <filesystem>

#include "tools/whitewater/campaign/failure/causes.hpp"

namespace whitewater::tools {

using scenarios::FailedRun;
using scenarios::KeptFailure;
using Status = ListedFailure::Status;

namespace {

// A new bug may look just like a known one, and only make it more frequent. So runs with a known
// cause fail again once they are this much more frequent than when it was saved. That is tested at
// each run, so the chance of a false alarm has to be small.
constexpr scenarios::RiseThreshold rise_of_known{.factor = 2.5, .chance = 1e-5};

}  // namespace

void KnownCauses::add(const KeptFailure& kept, const scenarios::KeptExample& example,
                      const scenarios::RetryResult& trial) {
    ListedFailure gone{.status = Status::gone, .finding = example.finding, .folder = kept.folder};
    if (kept.entry) {
        gone.reason = kept.entry->reason.text;
        gone.link = kept.entry->link.text;
    }
    ListedFailure& entry = covered_.try_emplace(&kept, CoveredRuns{gone}).first->second.entry;
    if (trial.cause || !trial.has_passed) entry.status = Status::known;
    if (!trial.cause) return;
    const auto wider =
        std::find_if(still_failing_.begin(), still_failing_.end(), [&](const StillFailing& each) {
            return each.cause.needs.size() < trial.cause->needs.size();
        });
    still_failing_.insert(wider, {&kept, *trial.cause});
    if (!entry.command.empty()) return;
    entry.command = "whitewater replay --explain " + shell_word(example.folder);
    entry.needs = scenarios::main_ingredient_phrases(trial.cause->needs);
    if (!kept.entry) entry.finding = trial.finding;
}

const KeptFailure* KnownCauses::kept_failure_covering(const FailedRun& failed) {
    // A rerun of a saved failure belongs to that failure first. Otherwise, a known failure with a
    // similar cause could hide a regression.
    for (const StillFailing& each : still_failing_)
        if (each.kept->folder == plan_.name_of_scenario(failed.run.scenario) &&
            has_cause(failed.pattern, each.cause))
            return each.kept;
    for (StillFailing& each : still_failing_) {
        if (!has_cause(failed.pattern, each.cause)) continue;
        if (!failed.is_drawn) return each.kept;
        if (has_risen(each.cause.rate, {each.random_runs + 1, random_runs_}, rise_of_known))
            continue;
        ++each.random_runs;
        return each.kept;
    }
    return nullptr;
}

void KnownCauses::apply_to(RunRecord& record) {
    if (record.is_of_search) ++random_runs_;
    std::set<const KeptFailure*> owners;
    std::vector<FailedRun> rest;
    scenarios::RunResult& result = record.result;
    for (FailedRun& failed : record.failures) {
        const KeptFailure* owner = kept_failure_covering(failed);
        if (owner != nullptr) {
            CoveredRuns& covered = covered_.at(owner);
            if (owners.insert(owner).second) ++covered.entry.runs;
            covered.ids.merge(ids_of(failed));
            covered.scenarios.insert(failed.run.scenario);
            failed.is_kept = true;
        }
        if (owner != nullptr && owner->entry)
            result.exemptions.push_back(exemption_for(failed.finding, *owner));
        else
            rest.push_back(failed);
    }
    if (!owners.empty())
        record.keep_only_failures(rest, "the known failure " + (*owners.begin())->folder);
}

std::vector<ListedFailure> KnownCauses::listed() const {
    std::vector<ListedFailure> entries;
    for (const auto& [kept, covered] : covered_) {
        ListedFailure entry = covered.entry;
        const bool still_fails = !entry.command.empty();
        if (!kept->entry && !still_fails) continue;
        if (!kept->entry) {
            entry.status = Status::is_new;
            entry.notes.emplace_back("It is kept without [[known]], so it must pass.");
        } else if (entry.status == Status::known && !still_fails) {
            entry.notes.emplace_back("Nothing shows if it is gone: none of its runs got that far.");
        }
        add_other_ids_and_scenarios(covered.ids, covered.scenarios, plan_, entry);
        std::erase(entry.other_scenarios, kept->folder);
        entries.push_back(std::move(entry));
    }
    return entries;
}

std::string KnownCauses::difference_from_kept(const scenarios::FailurePattern& pattern) const {
    const StillFailing* nearest = nullptr;
    for (const StillFailing& each : still_failing_)
        if (each.cause.symptoms.contains(pattern.symptom) &&
            (nearest == nullptr ||
             lacking(pattern, each.cause).size() < lacking(pattern, nearest->cause).size()))
            nearest = &each;
    if (nearest == nullptr) return {};
    const std::string name = std::filesystem::path(nearest->kept->folder).filename();
    const scenarios::Ingredients missing = lacking(pattern, nearest->cause);
    if (missing.empty())
        return fmt::format("It resembles {}, which had only {} of {} runs.", name,
                           nearest->cause.rate.runs, nearest->cause.rate.of);
    const auto telling = std::min_element(missing.begin(), missing.end(), [](auto& a, auto& b) {
        return scenarios::kind_of_ingredient(a) < scenarios::kind_of_ingredient(b);
    });
    return fmt::format("Unlike {}, it happens without {}.", name,
                       scenarios::ingredient_words(*telling));
}

}  // namespace whitewater::tools
