// Counts violations, keeps the first few of each check, and ignores those of skipped checks.
#include "raft/invariants/safety/findings.hpp"

#include <algorithm>
#include <utility>

#include "raft/invariants/safety/known.hpp"
#include "raft/invariants/safety/old_signatures.hpp"
#include "sim/base/check.hpp"

namespace whitewater::raft {

namespace {

// Pairs a finding with the ID that an earlier version reported in its place.
struct Successor {
    std::string_view former;
    std::string_view signature;  // empty: old_signature() still knows it
    std::string_view now;
};

constexpr std::string_view odd_log = "impossible log";
constexpr Successor successors[] = {
    // The disks of guests used to refuse an odd log. Now they store it, and the checks judge it.
    {"impossible_log.gap", odd_log, "contiguous_log.gap"},
    {"impossible_log.gap", odd_log, "leader_append_only.removed_own_entries"},
    {"impossible_log.term", odd_log, "contiguous_log.falling_term"},
    {"impossible_log.snapshot", odd_log, "state_machine_safety.snapshot_not_committed"},
    {"impossible_log.snapshot", odd_log, "impossible_state.beyond_log"},
    {"impossible_log.snapshot", odd_log, "monotonic_commit.decreased"},
    {"impossible_log.snapshot", odd_log, "keeps_committed.removed"},
    {"impossible_log.snapshot", odd_log, "removes_only_conflicts.matching_entries"},
    {"impossible_log.before_snapshot", odd_log, "keeps_committed.removed"},
    {"impossible_log.before_snapshot", odd_log, "removes_only_conflicts.matching_entries"},
    {"impossible_log.before_snapshot", odd_log, "leader_append_only.removed_own_entries"},
    // The liveness phase used to have one ID for both.
    {"recovery.no_leader", "recovery: had not elected a leader", "recovery.no_leader_in_change"},
    // Stored results have this ID for an adapter that doesn't report its members.
    {"members.unknown", "", "missing_field.members"},
    // These rules notice a bug before the checks that used to.
    {"linearizability.no_order", "", "read_covers_writes.stale_index"},
    {"unobserved_violation.real_time_order", "", "read_covers_writes.stale_index"},
    {"read_covers_writes.stale_index", "", "read_is_confirmed.no_quorum"},
    {"read_covers_writes.stale_index", "", "read_is_confirmed.early_reply"},
    {"vote_once_per_term.two_votes", "", "keeps_saved_vote.changed"},
    {"vote_once_per_term.two_votes", "", "keeps_saved_vote.erased"},
    {"latest_configuration.not_in_use", "", "snapshot_members.not_in_force"},
    // A server that doesn't wait for its term as a leader hasn't waited as a candidate either.
    {"persisted_before_sent.replication", "", "persisted_before_sent.vote_request"},
};

}  // namespace

Violation violation_of(Check check, std::string_view variant, std::string sentence) {
    Violation violation;
    violation.check = check;
    violation.id = fmt::format("{}.{}", name_of(check), variant);
    violation.signature = old_signature(violation.id);
    violation.sentence = std::move(sentence);
    violation.gravity = check_row(check).gravity;
    return violation;
}

std::set<std::string> excuses_for(std::string_view id, std::string_view signature,
                                  const std::set<std::string>& known) {
    std::set<std::string> excuses;
    for (const std::string& word : known)
        if (!word.empty() && (word == id || word == check_in(id) || word == signature))
            excuses.insert(word);
    for (const auto& [former, frozen, now] : successors)
        if (now == id)
            excuses.merge(
                excuses_for(former, frozen.empty() ? old_signature(former) : frozen, known));
    return excuses;
}

void Findings::add(Violation violation) {
    const Check check = violation.check;
    if (is_skipped(check)) return;
    violation.gravity = std::max(violation.gravity, check_row(check).gravity);
    if (std::string word = word_for(violation); !word.empty()) {
        std::set<std::string> names = excuses_for(violation.id, violation.signature, known_);
        return excuse({std::move(violation), std::move(word), false, std::move(names)});
    }
    if (std::string word = harm_behind(violation, excused_); !word.empty())
        return excuse({std::move(violation), std::move(word), true});
    if (!fails(violation.gravity)) {
        const auto is_same = [&](const Violation& each) { return each.id == violation.id; };
        if (std::ranges::none_of(advice_, is_same)) advice_.push_back(std::move(violation));
        return;
    }
    const bool is_kept = has_room(check, violation.gravity);
    count_only(check);
    if (!is_kept) return;
    kept_.push_back(std::move(violation));
    find_the_first();
}

bool Findings::has_room(Check check, Gravity gravity) const {
    if (gravity == Gravity::advice || has_room(check) || is_skipped(check)) return has_room(check);
    std::uint32_t grave = 0;
    for (const Violation& each : kept_)
        if (each.check == check && each.gravity != Gravity::advice) ++grave;
    return grave < kept_per_check;
}

void Findings::find_the_first() {
    first_property_ = first_rule_ = std::nullopt;
    for (std::size_t i = 0; i < kept_.size(); ++i) {
        const Violation& each = kept_[i];
        std::optional<std::size_t>& first = is_property(each.check) ? first_property_ : first_rule_;
        const bool is_graver = first && kept_[*first].gravity == Gravity::advice &&
                               each.gravity != Gravity::advice && each.check == kept_[*first].check;
        const bool is_older_rule =
            first && check_row(each.check).precedence < check_row(kept_[*first].check).precedence;
        if (!first || is_graver || is_older_rule) first = i;
    }
}

std::string Findings::word_for(const Violation& violation) const {
    const std::set<std::string> words = excuses_for(violation.id, violation.signature, known_);
    return words.empty() ? "" : *words.begin();
}

void Findings::excuse(ExcusedViolation added) {
    const std::vector<NodeId> involved = added.violation.involved;
    const auto same = std::ranges::find_if(excused_, [&](const auto& each) {
        return each.violation.id == added.violation.id && each.word == added.word &&
               each.violation.gravity == added.violation.gravity;
    });
    if (same != excused_.end()) same->names.merge(added.names);
    ExcusedViolation& kept =
        same == excused_.end() ? excused_.emplace_back(std::move(added)) : *same;
    for (const NodeId id : involved) kept.servers.insert(id);
}

void Findings::excuse_consequences(
    std::uint64_t event, const std::function<std::string(const Violation&)>& hazard_behind) {
    for (std::size_t i = kept_.size(); i > 0 && kept_[i - 1].event >= event;) {
        Violation& violation = kept_[--i];
        std::string word = harm_behind(violation, excused_);
        if (word.empty()) word = hazard_behind(violation);
        if (word.empty()) continue;
        --counts_[std::to_underlying(violation.check)];
        excuse({std::move(violation), std::move(word), true});
        kept_.erase(kept_.begin() + static_cast<std::ptrdiff_t>(i));
        i = kept_.size();  // it may explain those after it
    }
    find_the_first();
}

void Findings::skip_without(Evidence evidence) {
    CHECK(static_cast<std::size_t>(evidence) < evidence_count, "there is no evidence {}",
          static_cast<int>(evidence));
    missing_.insert(evidence);
    for (const SkippedCheck& each : skipped())
        is_skipped_.set(static_cast<std::size_t>(each.check));
}

const Violation* Findings::verdict() const {
    return first_property_ ? first_property() : first_rule();
}

}  // namespace whitewater::raft
