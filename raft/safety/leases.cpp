// Checks leases in true time, whatever the clocks of their holders show.
#include "raft/safety/checkers.hpp"

namespace whitewater::raft {

void Checkers::leased(ObservedServer& s, Time end) {
    s.lease_end = end;
    if (end <= now_) return;
    for (const NodeId id : lease_holders_ - NodeSet::of(s.self)) exclusive_lease(s, server(id));
    lease_holders_.insert(s.self);
}

// §6.4.1: a leader with a lease assumes that no other server becomes leader. This finds the overlap
// even if no client reads during it. Cost: one comparison for each server that ever had a lease.
void Checkers::exclusive_lease(const ObservedServer& s, const ObservedServer& other) {
    count_comparison(Check::exclusive_lease);
    if (other.lease_end <= now_) return;
    report(Check::exclusive_lease, [&]() -> ViolationDetails {
        return {fmt::format("{} had a lease in term {} while {} had one in term {}. Both would "
                            "answer reads without asking anybody, and one would miss new writes.",
                            name_of(s.self), s.term.value, name_of(other.self), other.term.value),
                "two servers had a lease",
                {s.self, other.self}};
    });
}

}  // namespace whitewater::raft
