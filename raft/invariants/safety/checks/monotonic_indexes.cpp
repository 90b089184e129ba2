// Checks that the commit index and the match indexes of a server never decrease.
#include "raft/invariants/safety/checks/checker.hpp"

namespace whitewater::raft {

// Figure 3.1: commitIndex "increases monotonically" until the process ends. Cost: one comparison.
template <>
void StandaloneChecks::check<Check::monotonic_commit>(const ObservedServer& s,
                                                      const Observation& o) {
    if (o.kind == ObservationKind::commit_advanced && ledger_.traits.hides_log) return;
    count_comparison(Check::monotonic_commit);
    if (o.entry.index >= s.commit) return;
    report(Check::monotonic_commit, [&] {
        return details({"decreased", {s.self}}, "{} lowered its commit index from {} to {}.",
                       s.self, s.commit, o.entry.index);
    });
}

// Figure 3.1: matchIndex "increases monotonically" until the next election. Cost: one comparison.
template <>
void StandaloneChecks::check<Check::monotonic_match>(const ObservedServer& s,
                                                     const Observation& o) {
    if (s.role != Role::leader || !is_node(o.peer)) return;
    count_comparison(Check::monotonic_match);
    const Index before = s.followers[o.peer].match;
    if (o.entry.index >= before) return;
    report(Check::monotonic_match, [&] {
        return details({"decreased", {s.self, o.peer}},
                       "{}, leader of term {}, lowered its match index for {} from {} to {}.",
                       s.self, s.term, o.peer, before, o.entry.index);
    });
}

}  // namespace whitewater::raft
