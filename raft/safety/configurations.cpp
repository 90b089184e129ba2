// Checks membership changes: which configuration may follow which, and which one a server uses.
#include <algorithm>

#include "raft/safety/checkers.hpp"

namespace whitewater::raft {

namespace {

// Each majority first takes the servers that only its own set has. Then both need the shared ones.
bool majorities_overlap(NodeSet a, NodeSet b) {
    const auto needs_shared = [](NodeSet own, NodeSet other) {
        const std::uint32_t majority = own.size() / 2 + 1;
        return majority - std::min(majority, (own - other).size());
    };
    return needs_shared(a, b) + needs_shared(b, a) > (a & b).size();
}

}  // namespace

// The checkers take a server's word only for the content of a new entry. Its log tells them which
// entry is in force. Cost: one lookup for each later configuration, and nearly always none.
const ConfigurationEntry& Checkers::configuration_at(const TermRuns& log, Index index) const {
    auto found = configurations_.rbegin();
    while (found + 1 != configurations_.rend() &&
           (found->id.index > index || !log.holds(found->id)))
        ++found;
    return *found;
}

void Checkers::configured(ObservedServer& s, const Observation& o) {
    for (const NodeId id : s.configuration.members() - o.configuration.members())
        s.followers[id].match = {};
    s.configuration = o.configuration;
    const auto place = std::partition_point(configurations_.begin(), configurations_.end(),
                                            [&o](const auto& each) { return each.id < o.entry; });
    if (place != configurations_.end() && place->id == o.entry) return;
    const ConfigurationEntry before = configuration_at(s.log, o.entry.index);
    overlapping_quorums(s, before.configuration);
    if (s.role == Role::leader) one_change_at_a_time(s, before.id);
    configurations_.insert(place, {o.entry, o.configuration});
}

// The new server has promised nothing.
void Checkers::replaced(ObservedServer& s) {
    const NodeId id = s.self;
    s = {};
    s.self = id;
}

// §4.1, Figure 4.3: servers switch at different times, so "any majority of the old cluster overlaps
// with any majority of the new cluster". For a joint configuration, one of its sets is enough.
// Cost: O(1) for each new configuration.
void Checkers::overlapping_quorums(const ObservedServer& s, const Configuration& before) {
    count_comparison(Check::overlapping_quorums);
    for (const NodeSet a : {before.new_voters(), before.old_voters()})
        for (const NodeSet b : {s.configuration.new_voters(), s.configuration.old_voters()})
            if (!a.is_empty() && !b.is_empty() && majorities_overlap(a, b)) return;
    report(Check::overlapping_quorums, [&]() -> ViolationDetails {
        return {fmt::format("{} changed the voters from {} to {} in one step. A majority of each "
                            "can now decide without the other.",
                            name_of(s.self), voters_in(before), voters_in(s.configuration)),
                "disjoint",
                {s.self}};
    });
}

// §4.1: only neighbors overlap. So a configuration must be out of use before the one after its
// successor begins. Cost: one lookup.
void Checkers::one_change_at_a_time(const ObservedServer& s, EntryId before) {
    count_comparison(Check::one_change_at_a_time);
    if (committed_.holds(before)) return;
    report(Check::one_change_at_a_time, [&]() -> ViolationDetails {
        return {fmt::format("{} began the configuration '{}' before the one in entry {} was "
                            "committed. Three configurations are now in use.",
                            name_of(s.self), describe(s.configuration), text(before)),
                "not_committed",
                {s.self},
                {before}};
    });
}

// §4.1: "each server always uses the latest configuration found in its log". That includes going
// back after a truncation, and reading it from a snapshot. Cost: one comparison for each write.
void Checkers::latest_configuration(const ObservedServer& s) {
    if (configurations_.size() == 1) return;
    count_comparison(Check::latest_configuration);
    if (s.configuration == configuration_of(s)) return;
    report(Check::latest_configuration, [&]() -> ViolationDetails {
        return {
            fmt::format("{} used the configuration '{}', but the latest one in its log and its "
                        "snapshot was '{}'. It may count the wrong servers.",
                        name_of(s.self), describe(s.configuration), describe(configuration_of(s))),
            "not_in_use",
            {s.self}};
    });
}

}  // namespace whitewater::raft
