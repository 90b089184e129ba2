// Checks leases in true time, whatever the clocks of their holders show.
#include "raft/safety/checkers.hpp"

namespace whitewater::raft {

void Checkers::leased(ObservedServer& s, Time end) {
    s.lease_end = end;
    if (end <= now_) return;
    exclusive_lease(s, "two_leases", "had a lease");
    lease_holders_.insert(s.self);
}

// §6.4.1: a leader with a lease assumes that no other server acts as leader. This finds the overlap
// even if no client reads during it. Cost: one comparison for each server that ever had a lease.
void Checkers::exclusive_lease(const ObservedServer& s, const char* variant, const char* action) {
    for (const NodeId id : lease_holders_ - NodeSet::of(s.self)) {
        const ObservedServer& other = server(id);
        count_comparison(Check::exclusive_lease);
        if (other.lease_end <= now_) continue;
        report(Check::exclusive_lease, [&]() -> ViolationDetails {
            return {fmt::format(
                        "{0} {1} in term {2} while {3} had a lease in term {4}. {3} would answer "
                        "reads without asking anybody, and miss the writes of {0}.",
                        name_of(s.self), action, s.term.value, name_of(id), other.term.value),
                    variant,
                    {s.self, id}};
        });
    }
}

}  // namespace whitewater::raft
