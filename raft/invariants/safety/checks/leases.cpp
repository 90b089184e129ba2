// Checks leases in true time, whatever the clocks of their holders show.
#include <algorithm>

#include "raft/invariants/safety/checkers.hpp"
#include "raft/invariants/safety/checks/sentences.hpp"

namespace whitewater::raft {

namespace {

ViolationDetails overlap(const char* variant, const ObservedServer& s, const char* action,
                         const ObservedServer& holder) {
    return details({variant, {s.self, holder.self}},
                   "{} {} in term {} while {} had a lease in term {}.", s.self, action, s.term,
                   holder.self, holder.lease_term)
        .with_danger(
            fmt::format("{} would answer reads without asking anybody, and miss the writes of {}.",
                        name_of(holder.self), name_of(s.self)));
}

}  // namespace

void Checkers::leased(ObservedServer& s, Time end) {
    s.lease_end = end;
    s.lease_term = s.term;
    if (end <= now_) return;
    exclusive_lease_of_holders(s);
    lease_holders_.insert(s.self);
}

// §6.4.1: a leader with a lease assumes that no later leader commits anything. This finds the
// overlap even if no client reads during it.
// Cost: one comparison for each server that ever had a lease.
void Checkers::exclusive_lease_at_commit(const ObservedServer& s, Term in) {
    for (const NodeId id : lease_holders_ - NodeSet::of(s.self)) {
        const ObservedServer& other = server(id);
        count_comparison(Check::exclusive_lease);
        if (other.lease_end <= now_ || other.lease_term >= in) continue;
        report(Check::exclusive_lease,
               [&] { return overlap("commit", s, "committed an entry", other); });
    }
}

void Checkers::exclusive_lease_of_holders(const ObservedServer& s) {
    for (const NodeId id : lease_holders_ - NodeSet::of(s.self)) {
        const ObservedServer& other = server(id);
        count_comparison(Check::exclusive_lease);
        if (other.lease_end <= now_) continue;
        const bool is_one_behind = std::min(s.term, other.lease_term) < committed_in_.last().term;
        const Facts facts{{FindingFact::no_commit_between, !is_one_behind}};
        report_with(Check::exclusive_lease, facts,
                    [&] { return overlap("two_leases", s, "had a lease", other); });
    }
}

}  // namespace whitewater::raft
