// How steps are merged, sorted and selected.
#include "scenarios/explain/builder/builder.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

#include "kv/store/trace_schema.hpp"

namespace whitewater::kv {

namespace {

// Returns true for two crashes, or two restarts, at one instant. So a power cut is one step.
bool are_simultaneous(const Step& before, const Step& after) {
    const auto* first = std::get_if<EventClaim>(&before.claims.front());
    const auto* second = std::get_if<EventClaim>(&after.claims.front());
    if (first == nullptr || second == nullptr) return false;
    const sim::Record& a = first->record;
    const sim::Record& b = second->record;
    const bool is_crash_or_restart =
        a.kind == sim::Kind::crash || has_kind(a, TraceKind::recovered);
    return is_crash_or_restart && a.kind == b.kind && a.time == b.time;
}

// Claims about the consequences of an event belong to the step of that event.
bool belong_together(const Step& before, const Step& after) {
    const Claim& first = after.claims.front();
    const bool is_consequence = std::holds_alternative<FateClaim>(first) ||
                                std::holds_alternative<RemainingCopiesClaim>(first) ||
                                std::holds_alternative<RepeatedExecutionClaim>(first) ||
                                std::holds_alternative<ContradictionClaim>(first);
    return are_simultaneous(before, after) || (is_consequence && seq_of(before) == seq_of(after));
}

// Claims of one kind about the same events and entries say the same, unless they are about
// different servers or checks.
bool say_the_same(const Claim& a, const Claim& b) {
    if (a.index() != b.index()) return false;
    if (const auto* belief = std::get_if<BeliefClaim>(&a))
        if (belief->node != std::get<BeliefClaim>(b).node) return false;
    if (const auto* violation = std::get_if<ViolationClaim>(&a))
        if (violation->check != std::get<ViolationClaim>(b).check) return false;
    return events_of(a) == events_of(b) && entries_of(a) == entries_of(b);
}

// An operation takes effect when its entry is applied.
bool is_implied(const Claim& claim, const Claim& earlier) {
    const auto* fate = std::get_if<FateClaim>(&claim);
    const auto* event = std::get_if<EventClaim>(&earlier);
    return say_the_same(claim, earlier) ||
           (fate != nullptr && fate->fate == FateClaim::Fate::took_effect && event != nullptr &&
            event->record.seq == fate->seq);
}

bool is_about(const Step& step, const Step& violation) {
    return !step.claims.empty() && seq_of(step) == seq_of(violation);
}

// Moves the claims to the front of the violation's, except those that its sentence repeats.
void take_over(Step& step, Step& violation) {
    std::erase_if(step.claims, [&](const Claim& claim) {
        const auto* event = std::get_if<EventClaim>(&claim);
        if (event == nullptr || event->record.seq != seq_of(violation)) return false;
        const auto kind = static_cast<TraceKind>(event->record.kind);
        return kind == TraceKind::configured || kind == TraceKind::snapshot_taken ||
               kind == TraceKind::committed || kind == TraceKind::voted;
    });
    // The first claim must be about the step's event.
    // (std::stable_partition would do, but takes seconds to compile for a variant this large.)
    std::vector<Claim> claims;
    for (const Claim& claim : step.claims)
        if (events_of(claim).front() == seq_of(violation)) claims.push_back(claim);
    for (const Claim& claim : violation.claims) claims.push_back(claim);
    for (const Claim& claim : step.claims)
        if (events_of(claim).front() != seq_of(violation)) claims.push_back(claim);
    violation.claims = std::move(claims);
    step.claims.clear();
}

// The verdict comes last.
std::size_t rank_of(const Step& step) {
    const Claim& first = step.claims.front();
    return std::holds_alternative<VerdictClaim>(first) ? std::variant_size_v<Claim> : first.index();
}

}  // namespace

sim::Seq seq_of(const Step& step) {
    return events_of(step.claims.front()).front();
}

std::vector<Step> without_repetition(std::vector<Step> steps) {
    for (std::size_t i = 1; i < steps.size(); ++i) {
        const bool is_violation = std::holds_alternative<ViolationClaim>(steps[i].claims.front());
        for (std::size_t j = i; is_violation && j > 0 && is_about(steps[j - 1], steps[i]); --j)
            take_over(steps[j - 1], steps[i]);
    }
    std::vector<Claim> made;
    for (Step& step : steps) {
        std::erase_if(step.claims, [&](const Claim& claim) {
            const bool is_made = std::any_of(made.begin(), made.end(), [&](const Claim& earlier) {
                return is_implied(claim, earlier);
            });
            made.push_back(claim);
            return is_made;
        });
    }
    std::erase_if(steps, [](const Step& step) { return step.claims.empty(); });
    return steps;
}

void Steps::add(Step::Importance importance, std::vector<Claim> claims) {
    const Step added{std::move(claims), importance};
    const auto same = std::find_if(steps_.begin(), steps_.end(), [&](const Step& step) {
        return seq_of(step) == seq_of(added) &&
               step.claims.front().index() == added.claims.front().index();
    });
    if (same == steps_.end()) return steps_.push_back(added);
    same->importance = std::max(same->importance, importance);
    for (const Claim& claim : added.claims) {
        const bool is_new =
            std::none_of(same->claims.begin(), same->claims.end(),
                         [&](const Claim& known) { return say_the_same(known, claim); });
        if (is_new) same->claims.push_back(claim);
    }
}

std::vector<Step> Steps::in_order() const {
    std::vector<Step> sorted = steps_;
    std::stable_sort(sorted.begin(), sorted.end(), [](const Step& a, const Step& b) {
        return std::pair(seq_of(a), rank_of(a)) < std::pair(seq_of(b), rank_of(b));
    });
    std::vector<Step> merged;
    for (Step& step : sorted) {
        const auto part_of = [this](const Step& each) {
            return std::lower_bound(borders_.begin(), borders_.end(), seq_of(each));
        };
        if (merged.empty() || !belong_together(merged.back(), step) ||
            part_of(merged.back()) != part_of(step)) {
            merged.push_back(std::move(step));
            continue;
        }
        Step& last = merged.back();
        last.importance = std::max(last.importance, step.importance);
        std::move(step.claims.begin(), step.claims.end(), std::back_inserter(last.claims));
    }
    return merged;
}

std::vector<Step> Steps::most_important(std::size_t max) const {
    std::vector<Step> steps = in_order();
    using enum Step::Importance;
    for (const Step::Importance importance : {context, detail, essential}) {
        while (steps.size() > max) {
            const auto last = std::find_if(steps.rbegin(), steps.rend(), [&](const Step& step) {
                return step.importance == importance;
            });
            if (last == steps.rend()) break;
            steps.erase(std::next(last).base());
        }
    }
    return steps;
}

}  // namespace whitewater::kv
