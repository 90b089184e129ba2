// Compares the IDs of findings, and the places of crashes.
#include "scenarios/triage/same_failure.hpp"

#include <algorithm>

#include "raft/invariants/safety/findings.hpp"

namespace whitewater::scenarios {

namespace {

bool is_id_of_crash(const std::string& id) {
    return finding_kind(id).has(Trait::named_by_place);
}

// Returns "append" for "exit.panic_no_entry_in_append_5c0e1f7a", or else an empty string.
std::string place_of_crash(const std::string& id) {
    constexpr std::string_view before = "_in_";
    constexpr std::size_t digits = 8;
    const std::size_t start = id.rfind(before);
    if (start == std::string::npos) return {};
    const std::string place = id.substr(start + before.size());
    const std::size_t end = place.find_last_not_of("0123456789abcdef");
    const bool has_hash =
        end + 1 + digits == place.size() && end < place.size() && place[end] == '_';
    return has_hash ? place.substr(0, end) : place;
}

}  // namespace

std::string group_id_of(const std::string& id) {
    return is_stall(id) ? "recovery" : id;
}

bool is_stall(const std::string& id) {
    const FindingKind kind = finding_kind(id);
    return kind.is(Family::recovery) || kind.is(Family::event_limit);
}

const Finding* match_in(const RunResult& run, const std::string& id) {
    for (const Finding& finding : run.findings) {
        if (finding.id == too_many_events && id != too_many_events) continue;
        if (group_id_of(finding.id) == group_id_of(id)) return &finding;
    }
    return nullptr;
}

// Returns the finding in the base's run that is the change's failure `id`, or null. A change may
// reword a crash's message, and so its ID. So two crashes also match if they once came at the same
// event, or if they are in the same function, unless the change has both.
const Finding* FailureMatcher::match_in_base(const RunResult& base, const std::string& id,
                                             sim::Seq event) {
    if (const Finding* same = match_in(base, id); same != nullptr || !is_id_of_crash(id))
        return same;
    for (const Finding& finding : base.findings) {
        if (!is_id_of_crash(finding.id) || ids_of_change_.contains(finding.id)) continue;
        if (event != 0 && finding.event == event) equivalent_crash_ids_.emplace(id, finding.id);
        const std::string place = place_of_crash(id);
        if (equivalent_crash_ids_.contains({id, finding.id}) ||
            (!place.empty() && place == place_of_crash(finding.id)))
            return &finding;
    }
    return nullptr;
}

// Tells a run that lacks a failure from one that never got far enough to have it.

namespace {

// A worker that was killed for lack of memory leaves an internal error.
bool is_limit_of_ours(const Finding& finding) {
    return finding.verdict == Verdict::undecided || finding.verdict == Verdict::internal_error;
}

// Returns true if `run` ended in another failure before it could have had `finding`. Say the old
// version crashes at 1 s, and the change fixes that, but loses a write at 3 s. The old one may have
// that bug, too, so this seed must not count against the change.
bool has_ended_before(const RunResult& run, const Finding& finding) {
    // A run that failed in a later step of the scenario did get far enough, even if it ended at an
    // earlier time. The other run may have waited long for its step to time out.
    const auto is_later_step = [&finding](const Finding& other) {
        return finding.is_of_step() && other.where.line > finding.where.line;
    };
    return !run.findings.empty() && run.figures.ended < finding.at &&
           std::ranges::none_of(run.findings, is_later_step);
}

// Returns true if a limit has cut short the check that finds `failure`, however late that was. A
// run at the event limit might still have stalled, and a history that is too hard for the checker
// might have a stale read.
bool has_unfinished_check(const RunResult& run, const Finding& failure) {
    return std::ranges::any_of(run.findings, [&](const Finding& finding) {
        return is_limit_of_ours(finding) &&
               (is_stall(failure.id) || raft::check_in(finding.id) == raft::check_in(failure.id));
    });
}

}  // namespace

bool is_inconclusive_about(const RunResult& run, const Finding& failure) {
    return match_in(run, failure.id) == nullptr &&
           (has_ended_before(run, failure) || has_unfinished_check(run, failure));
}

bool has_reached_a_limit(const RunResult& run) {
    return std::ranges::any_of(run.findings, is_limit_of_ours);
}

}  // namespace whitewater::scenarios
