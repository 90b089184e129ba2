// Reports the status of a guest whose log we can't see to the checkers.
#include "raft/guest/own_state/hidden_log.hpp"

#include <algorithm>

namespace whitewater::raft::guest {

void start_with_hidden_log(Context& context) {
    context.observer.recovered({}, context.disk.log());
    context.observer.missing(Evidence::votes);
    if (context.settings.incarnation > 1) return;  // the first start reported what else is missing
    for (auto i = static_cast<int>(Evidence::votes); i <= static_cast<int>(Evidence::changes); ++i)
        context.observer.missing(static_cast<Evidence>(i));
}

// Tells the checkers the role, the commit index, and the members from a status, which is all that
// they learn about such a server. It reports members only when a leader has applied all commits.
void report_hidden_log_status(const ww_status& status, Context& context, Applier& applier) {
    Observer& observer = context.observer;
    const bool leads = status.role == WW_LEADER;
    if (leads && status.term == 0) observer.missing(Evidence::roles);
    if (Term{status.term} != observer.term()) observer.step_down();
    observer.role(status);
    // An adapter may report only one of the two indexes, so each stands in for the other.
    const Index commit{std::max(status.commit_index, status.applied_index)};
    const Index applied = status.applied_index == 0 ? commit : Index{status.applied_index};
    observer.commit(commit, context.disk.log(), {});
    if (applied != applier.applied())
        // The entries are hidden, so one no-op stands for all that the server has applied.
        context.effects->applied.push_back({{{}, applied}, EntryKind::noop, {}});
    applier.jump_to(applied);

    // If n1 bootstraps alone, that doesn't remove n2 and n3. Restarts and spares come later.
    if (context.adapter.supports(WW_FORMS_CLUSTER) && !context.has_formed &&
        context.settings.incarnation == 1 &&
        !context.settings.spares.contains(context.settings.self))
        return;
    // A server that joins or replays its log passes through members that are long gone.
    if (!leads || applied != commit || !context.adapter.supports(WW_SUPPORTS_MEMBERSHIP)) return;
    if (status.members == nullptr) return observer.missing(Evidence::members);
    if (!observer.uses_members_of(status) || observer.configured().term != observer.term())
        observer.configuration(status, {observer.term(), commit});
}

}  // namespace whitewater::raft::guest
