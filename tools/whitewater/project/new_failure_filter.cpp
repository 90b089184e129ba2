// Has each failure compared with the version before the change, and keeps only the new ones in the
// runs' records.
#include "tools/whitewater/project/new_failure_filter.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "scenarios/runner/findings.hpp"
#include "tools/whitewater/support/text_lines.hpp"

namespace whitewater::tools {

using scenarios::FailedRun;
using scenarios::Verdict;

namespace {

// The most passed runs to remember for the old version to repeat. A long search has millions.
constexpr std::size_t most_runs_to_repeat = 10'000;

// Returns false if the failure counts even if the version before the change has it. That holds for
// a failure saved by `whitewater keep` that is back, and for verdicts such as `nondeterministic`,
// which make a comparison meaningless.
bool needs_comparison(const FailedRun& failed) {
    const Verdict verdict = failed.finding.verdict;
    return !failed.is_kept && verdict != Verdict::usage && verdict != Verdict::internal_error &&
           verdict != Verdict::nondeterministic && verdict != Verdict::interrupted;
}

Suspect suspect_of(const FailedRun& failed) {
    const std::string id = scenarios::id_without_hash(failed.pattern.symptom);
    return {.run = failed.run,
            .id = id,
            .event = id == failed.finding.id ? failed.finding.event : 0,
            .known = failed.behind,
            .events = failed.pattern.events};
}

// Returns the run and the ID with which the failure began, which together identify a failure.
std::pair<RunId, std::string> key_of(const FailedRun& failed) {
    return {failed.run, failed.pattern.symptom};
}

}  // namespace

bool NewFailureFilter::should_defer(const RunRecord& record) {
    const scenarios::RunResult& result = record.result;
    ++runs_;
    for (const scenarios::Exemption& each : result.exemptions)
        has_kept_causes_ |= each.id == "kept.known_cause";
    if (std::any_of(record.failures.begin(), record.failures.end(), needs_comparison)) {
        held_.push_back(record);
        return true;
    }
    // Remember the run only if its fingerprint, the hash of its events, can be compared. A run from
    // a resumed log has none. A run with a known failure has that of a repetition that ignored the
    // failure.
    const bool is_plain = result.verdict == Verdict::passed && !record.passes_if_ignored;
    if (is_plain && result.fingerprint != 0 && passed_.size() < most_runs_to_repeat)
        passed_.push_back({record.run, result.fingerprint, result.figures.records});
    return false;
}

std::vector<RunRecord> NewFailureFilter::decide(VersionComparison& comparison,
                                                std::uint64_t budget) {
    std::vector<Suspect*> suspects;
    for (const RunRecord& record : held_)
        for (const FailedRun& each : record.failures)
            if (needs_comparison(each)) failures_.insert({key_of(each), {each, suspect_of(each)}});
    for (auto& each : failures_) suspects.push_back(&each.second.suspect);
    std::vector<std::pair<Suspect, SuspectedFailure*>> consequences = frequent_consequences();
    for (auto& each : consequences) suspects.push_back(&each.first);
    comparison.attribute(suspects, budget);
    for (const auto& [consequence, origin] : consequences)
        if (consequence.attribution == Attribution::is_new &&
            origin->suspect.attribution != Attribution::is_new)
            origin->suspect = consequence;

    changed_passed_runs_ = comparison.count_changed_runs(passed_);
    for (RunRecord& record : held_) remove_excused(record);
    return std::exchange(held_, {});
}

// Returns the findings that followed at least three failures, so that they are compared, too. A new
// bug may begin with the same finding as an old one, but then go on to lose a write. Comparing only
// first findings would call it old.
std::vector<std::pair<Suspect, NewFailureFilter::SuspectedFailure*>>
NewFailureFilter::frequent_consequences() {
    constexpr std::size_t often = 3;
    std::map<std::string, std::multimap<std::uint64_t, SuspectedFailure*>>
        cases;  // the shortest runs first
    for (auto& [key, each] : failures_)
        for (const std::string& id : each.failure.pattern.later)
            cases[id].emplace(each.suspect.events, &each);
    std::vector<std::pair<Suspect, SuspectedFailure*>> consequences;
    for (const auto& [id, all] : cases)
        for (auto each = all.begin(); all.size() >= often && each != std::next(all.begin(), often);
             ++each) {
            Suspect consequence = each->second->suspect;
            consequence.id = id;
            consequence.event = 0;
            consequence.is_consequence = true;
            consequences.emplace_back(consequence, each->second);
        }
    return consequences;
}

ChangedRunCount NewFailureFilter::count_changed_failed_runs() const {
    std::map<RunId, bool> is_altered;
    for (const auto& [key, each] : failures_)
        is_altered[each.suspect.run] |=
            !each.suspect.base_fails_with_same_seed || each.suspect.base_fails_at_other_event;
    ChangedRunCount sum{is_altered.size()};
    for (const auto& each : is_altered) sum.altered += each.second ? 1 : 0;
    return sum;
}

void NewFailureFilter::remove_excused(RunRecord& record) const {
    std::vector<FailedRun> rest;
    std::vector<scenarios::Exemption>& excuses = record.result.exemptions;
    for (const FailedRun& each : record.failures) {
        const Attribution attribution = needs_comparison(each)
                                            ? failures_.at(key_of(each)).suspect.attribution
                                            : Attribution::is_new;
        if (attribution == Attribution::is_new)
            rest.push_back(each);
        else if (attribution == Attribution::old)
            excuses.push_back({"base.old", each.finding.id, "the base has it, too"});
        else
            excuses.push_back(
                {"base.unattributed", each.finding.id, "it is open whether the base has it"});
    }
    record.keep_only_failures(rest, "a failure that isn't new");
}

std::vector<AttributedFailures> NewFailureFilter::excused() const {
    std::map<std::pair<Attribution, std::string>, std::vector<const SuspectedFailure*>> groups;
    for (const auto& [key, each] : failures_)
        if (each.suspect.attribution != Attribution::is_new)
            groups[{each.suspect.attribution, each.failure.finding.id}].push_back(&each);
    const auto rank = [](const SuspectedFailure* each) {
        return std::pair(urgency_of(each->failure.finding), -each->suspect.pairs.score());
    };
    std::vector<AttributedFailures> all;
    for (const auto& [key, members] : groups) {
        const auto& [example, suspect] = **std::min_element(
            members.begin(), members.end(), [&](auto* a, auto* b) { return rank(a) < rank(b); });
        std::set<std::string> ids;
        for (const SuspectedFailure* each : members) ids.merge(ids_of(each->failure));
        ids.erase(example.finding.id);
        const bool is_old = key.first == Attribution::old;
        all.push_back(
            {example,
             evidence_for(suspect),
             {.status = is_old ? ListedFailure::Status::old : ListedFailure::Status::unattributed,
              .finding = example.finding,
              .other_ids = {ids.begin(), ids.end()},
              .runs = members.size(),
              .command = example.command}});
    }
    return all;
}

std::string NewFailureFilter::evidence_that_new(const std::string& symptom) const {
    for (const auto& [key, each] : failures_) {
        const Suspect& suspect = each.suspect;
        if (suspect.attribution != Attribution::is_new || key.second != symptom) continue;
        const bool is_symptom = suspect.id == scenarios::id_without_hash(symptom);
        return (is_symptom ? "" : "It leads to " + suspect.id + ". ") + evidence_for(suspect);
    }
    return {};
}

std::string NewFailureFilter::changed_runs_text() const {
    const ChangedRunCount of_failed = count_changed_failed_runs();
    // If the old version repeated only a sample of the passed runs, count the failed runs apart.
    // They differ between the versions more often, and would distort the share.
    if (changed_passed_runs_.repeated < passed_.size() && of_failed.altered > 0)
        return fmt::format("the change altered {} of {}, and {} of a sample of {} others",
                           of_failed.altered, counted(of_failed.repeated, "failed run"),
                           changed_passed_runs_.altered, changed_passed_runs_.repeated);
    const std::uint64_t repeated = changed_passed_runs_.repeated + of_failed.repeated;
    const std::uint64_t altered = changed_passed_runs_.altered + of_failed.altered;
    const std::string runs =
        counted(repeated, "run") + (repeated < runs_ ? " that the base has repeated" : "");
    if (altered > 0 || has_kept_causes_ || repeated == 0)
        return fmt::format("the change altered {} of {}", altered, runs);
    return fmt::format(
        "the change altered none of {}: either it changes no behavior, no run reaches it, or the "
        "base already has it",
        runs);
}

}  // namespace whitewater::tools
