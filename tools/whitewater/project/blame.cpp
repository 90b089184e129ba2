// Makes a suspect of each failure, and applies the verdicts to the records.
#include "tools/whitewater/project/blame.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "scenarios/runner/findings.hpp"
#include "tools/whitewater/support/text_lines.hpp"

namespace whitewater::tools {

using scenarios::FailedRun;
using scenarios::Verdict;

namespace {

// A long search passes millions.
constexpr std::size_t most_runs_to_repeat = 10'000;

// A regression test fails at once. So does a run that shows that runs can't be compared.
bool needs_comparison(const FailedRun& failed) {
    const Verdict verdict = failed.finding.verdict;
    return !failed.is_kept && verdict != Verdict::usage && verdict != Verdict::internal_error &&
           verdict != Verdict::nondeterministic && verdict != Verdict::interrupted;
}

// The judge says that the rest of a failure follows from its symptom, so that stands for all of it.
Suspect suspect_of(const FailedRun& failed) {
    const std::string id = scenarios::id_in(failed.signs.symptom);
    return {.run = failed.run,
            .id = id,
            .event = id == failed.finding.id ? failed.finding.event : 0,
            .known = failed.behind,
            .events = failed.signs.events};
}

}  // namespace

bool Blame::holds(const RunRecord& record) {
    const scenarios::RunResult& result = record.result;
    ++runs_;
    for (const scenarios::Exemption& each : result.exemptions)
        has_kept_causes_ |= each.id == "kept.known_cause";
    if (std::any_of(record.failures.begin(), record.failures.end(), needs_comparison)) {
        held_.push_back(record);
        return true;
    }
    // A run from a log has no fingerprint. One with a known cause has that of its repetition.
    const bool is_plain = result.verdict == Verdict::passed && !record.passes_behind;
    if (is_plain && result.fingerprint != 0 && passed_.size() < most_runs_to_repeat)
        passed_.push_back({record.run, result.fingerprint, result.figures.records});
    return false;
}

std::vector<RunRecord> Blame::decide(VersionComparison& comparison, std::uint64_t budget) {
    for (const RunRecord& record : held_)
        for (const FailedRun& each : record.failures) {
            if (!needs_comparison(each)) continue;
            suspects_.push_back(suspect_of(each));
            failures_.push_back(each);
        }
    const std::vector<std::size_t> owners = suspect_consequences();
    comparison.attribute(suspects_, budget);
    for (std::size_t i = 0; i < owners.size(); ++i)
        if (const Suspect& each = suspects_[failures_.size() + i];
            each.attribution == Attribution::is_new)
            suspects_[owners[i]] = each;
    suspects_.resize(failures_.size());
    alteration_ = comparison.count_altered(passed_);
    // The failed runs count only if all passed ones do, because they are altered more often.
    const bool is_sample = alteration_.repeated < passed_.size();
    std::map<RunId, bool> is_altered;
    for (const Suspect& each : suspects_)
        if (!is_sample) is_altered[each.run] |= !each.is_in_same_run || each.is_moved;
    for (const auto& each : is_altered)
        alteration_ = {alteration_.repeated + 1, alteration_.altered + (each.second ? 1 : 0)};

    std::size_t position = 0;
    for (RunRecord& record : held_) take_out_excused(record, position);
    return std::exchange(held_, {});
}

// A new bug may begin like an old one, and do worse. So what often follows from a symptom is a
// suspect, too. Returns the position of its failure for each that is added.
std::vector<std::size_t> Blame::suspect_consequences() {
    constexpr std::size_t often = 3;
    std::map<std::string, std::multimap<std::uint64_t, std::size_t>> runs;  // the shortest first
    for (std::size_t i = 0; i < failures_.size(); ++i)
        for (const std::string& id : failures_[i].signs.later)
            runs[id].emplace(suspects_[i].events, i);
    std::vector<std::size_t> owners;
    for (const auto& [id, all] : runs)
        for (auto each = all.begin(); all.size() >= often && each != std::next(all.begin(), often);
             ++each) {
            const Suspect owner = suspects_[each->second];
            suspects_.push_back(
                {.run = owner.run, .id = id, .known = owner.known, .events = owner.events});
            owners.push_back(each->second);
        }
    return owners;
}

// `position` is that of the record's first suspect, and then that of the next record's.
void Blame::take_out_excused(RunRecord& record, std::size_t& position) {
    std::vector<FailedRun> rest;
    for (const FailedRun& each : record.failures) {
        const Suspect* suspect = needs_comparison(each) ? &suspects_[position++] : nullptr;
        if (suspect == nullptr || suspect->attribution == Attribution::is_new)
            rest.push_back(each);
        else if (suspect->attribution == Attribution::old)
            record.result.exemptions.push_back(
                {"base.old", each.finding.id, "the base has it, too"});
        else
            record.result.exemptions.push_back(
                {"base.unattributed", each.finding.id, "it is open whether the base has it"});
    }
    record.fail_only_for(rest, "a failure that isn't new");
}

std::vector<AttributedFailures> Blame::excused() const {
    std::map<std::pair<Attribution, std::string>, std::vector<std::size_t>> groups;
    for (std::size_t i = 0; i < suspects_.size(); ++i)
        if (suspects_[i].attribution != Attribution::is_new)
            groups[{suspects_[i].attribution, failures_[i].finding.id}].push_back(i);
    std::vector<AttributedFailures> all;
    for (const auto& [key, members] : groups) {
        const auto rank = [this](std::size_t i) {
            return std::tuple(urgency_of(failures_[i].finding), -suspects_[i].pairs.score(), i);
        };
        const std::size_t first = *std::min_element(
            members.begin(), members.end(), [&](auto a, auto b) { return rank(a) < rank(b); });
        const FailedRun& example = failures_[first];
        std::set<std::string> ids;
        for (const std::size_t i : members) ids.merge(ids_of(failures_[i]));
        ids.erase(example.finding.id);
        const bool is_old = key.first == Attribution::old;
        all.push_back(
            {key.first,
             example,
             evidence_for(suspects_[first]),
             {.status = is_old ? ListedFailure::Status::old : ListedFailure::Status::unattributed,
              .finding = example.finding,
              .other_ids = {ids.begin(), ids.end()},
              .runs = members.size(),
              .command = example.command}});
    }
    return all;
}

std::string Blame::evidence_against(const std::string& symptom) const {
    for (std::size_t i = 0; i < suspects_.size(); ++i) {
        const Suspect& each = suspects_[i];
        if (each.attribution != Attribution::is_new || failures_[i].signs.symptom != symptom)
            continue;
        return (each.id == scenarios::id_in(symptom) ? "" : "It leads to " + each.id + ". ") +
               evidence_for(each);
    }
    return {};
}

std::string Blame::alteration() const {
    const auto [repeated, altered] = alteration_;
    const std::string runs =
        counted(repeated, "run") + (repeated < runs_ ? " that the base has repeated" : "");
    if (altered > 0 || has_kept_causes_ || repeated == 0)
        return fmt::format("the change altered {} of {}", altered, runs);
    return fmt::format(
        "the change altered none of {}: it is a pure refactoring, no run reaches it, or the base "
        "runs its code",
        runs);
}

}  // namespace whitewater::tools
