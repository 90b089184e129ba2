// Checks that servers with their own state machine report the same value at each position.
#include <algorithm>

#include "raft/invariants/safety/checks/subjects.hpp"

namespace whitewater::raft {

// Checks State Machine Safety (§3.6.3) for a state that we can't read. If n1 reports "put x 1" at
// revision 3, n2 must report the same there. That finds a server that has skipped an entry, even if
// a later write hides the gap from every client. Cost: two lookups.
void SequenceChecker::agreed_observations(const SequenceItem& item) {
    if (item.subscriber != 0) agreed_observations_of_subscriber(item);
    // A report of progress has no value to compare.
    if (item.is_progress) return;
    const auto [known, is_first_report] =
        positions_.try_emplace({item.sequence, item.position},
                               FirstSeen{item.node, item.hash, item.shown, cluster_.event});
    if (is_first_report) return;
    const FirstSeen& first = known->second;
    // n1 and n2 both report, without data, that they took a snapshot at 20. That compares no state.
    if (first.hash == item.hash && item.shown.empty()) return;
    count_comparison(Check::agreed_observations);
    if (first.hash == item.hash) return;
    report(Check::agreed_observations, [&] {
        return details(
            {"differs", {item.node, first.by}, {}, first.event},
            "{} observed \"{}\" at position {} of '{}', but {} had observed \"{}\" there.",
            item.node, item.shown, item.position, item.sequence,
            first.by == item.node ? std::string("it") : name_of(first.by), first.shown);
    });
}

// Checks that a subscriber, such as a watch of etcd, gets each position once and in order. A report
// of progress must not claim a position that the subscriber hasn't got yet.
void SequenceChecker::agreed_observations_of_subscriber(const SequenceItem& item) {
    Subscriber& subscriber =
        subscribers_[item.node]
            .try_emplace({item.sequence, item.subscriber}, Subscriber{item.from})
            .first->second;
    const Subscriber before = subscriber;
    if (item.is_progress)
        subscriber.next = std::max(before.next, item.position + 1);
    else
        subscriber = {item.position + 1, cluster_.event};
    // A new subscriber that has named no position may begin anywhere.
    if (before.next == 0) return;
    count_comparison(Check::agreed_observations);
    const bool is_in_order =
        item.is_progress ? item.position < before.next : item.position == before.next;
    if (is_in_order) return;
    // `event` is 0 until the subscriber has got its first item.
    const char* variant = before.event == 0 ? "missed_first" : "gap";
    if (item.position < before.next) variant = "out_of_order";
    if (item.is_progress) variant = "early_progress";
    report(Check::agreed_observations, [&] {
        return details(
            {variant, {item.node}, {}, before.event},
            "A subscriber of '{}' at {} {} position {}, but its {} one should have been {}.",
            item.sequence, item.node,
            item.is_progress ? "was told that it had everything up to" : "got", item.position,
            before.event == 0 ? "first" : "next", before.next);
    });
}

}  // namespace whitewater::raft
