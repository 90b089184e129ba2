// Describes a whole server to the checkers and the conditions, from nothing but its status.
#include <algorithm>

#include "raft/guest/guest.hpp"

namespace whitewater::raft::guest {

void Guest::start_hidden() {
    observer_.recovered({}, disk_.log());
    observer_.missing(Evidence::votes);
    if (settings_.incarnation > 1) return;  // the checkers know of the rest
    for (std::size_t i = 0; i < evidence_count; ++i)
        if (const auto each = static_cast<Evidence>(i);
            each != Evidence::roles && each != Evidence::members)
            observer_.missing(each);
}

// No check reads the indexes. They show in traces, and say when the cluster has converged.
void Guest::show_hidden(const ww_status& status) {
    const bool leads = status.role == WW_LEADER;
    if (leads && status.term == 0) observer_.missing(Evidence::roles);
    if (Term{status.term} != observer_.term()) observer_.step_down();
    observer_.role(status);
    const Index commit{std::max(status.commit_index, status.applied_index)};
    const Index applied = status.applied_index == 0 ? commit : Index{status.applied_index};
    observer_.commit(commit, disk_.log(), {});
    if (applied != applied_) effects_->applied.push_back({{{}, applied}, EntryKind::noop, {}});
    applied_ = offered_ = applied;

    // If n1 bootstraps alone, that doesn't remove n2 and n3. Restarts and spares come later.
    if (adapter_.supports(WW_FORMS_CLUSTER) && !has_formed_ && settings_.incarnation == 1 &&
        !settings_.spares.contains(settings_.self))
        return;
    // A server that joins or replays its log passes through members that are long gone.
    if (!leads || applied != commit || !adapter_.supports(WW_SUPPORTS_MEMBERSHIP)) return;
    if (status.members == nullptr) return observer_.missing(Evidence::members);
    if (!observer_.uses_members_of(status) || observer_.configured().term != observer_.term())
        observer_.configuration(status, {observer_.term(), commit});
}

}  // namespace whitewater::raft::guest
