// Finds the earliest violation that shares a term, a vote, an entry, or a configuration with
// another.
#include "raft/invariants/safety/causes.hpp"

#include <algorithm>
#include <set>
#include <string>

namespace whitewater::raft {

namespace {

// `hazards_` knows each violation by its position, written as a number. "" stands for none.
std::optional<std::size_t> position_named(const std::string& name) {
    return name.empty() ? std::nullopt : std::optional<std::size_t>(std::stoul(name));
}

}  // namespace

void Causes::add(const Violation& violation, const ObservedCluster& cluster) {
    if (!has_room()) return;
    Linked added{violation, position_named(hazards_.first_cause_of(violation, cluster)), {}, {}};
    if (!violation.involved.empty()) {
        const ObservedServer& server = cluster.servers[violation.involved.front().value];
        added.term = server.term;
        added.configuration = server.configuration;
    }
    if (!added.cause) added.cause = wrong_configuration_behind(added, cluster);
    if (!added.cause) added.cause = wrong_snapshot_behind(violation, cluster);
    // Wrong configurations and snapshots are linked by the two stricter rules above.
    if (const AtRisk stake = stake_of(violation);
        stake != AtRisk::everything && stake != AtRisk::snapshot)
        hazards_.note(violation, std::to_string(violations_.size()), cluster);
    violations_.push_back(std::move(added));
}

// A wrong configuration puts everything at risk, which `--known` accepts as a link to anything. For
// blame, the effect must concern that term, or the server must still use that configuration.
//
// The term alone is no link. The removed n3 campaigns in term 2, and nobody votes for it. If n1
// then wins term 2 twice, n3 has had no part in that.
Causes::Position Causes::wrong_configuration_behind(const Linked& effect,
                                                    const ObservedCluster& cluster) const {
    for (std::size_t position = 0; position < violations_.size(); ++position) {
        const Linked& earlier = violations_[position];
        const Violation& hazard = earlier.violation;
        if (hazard.gravity != Gravity::hazard || stake_of(hazard) != AtRisk::everything) continue;
        if (!can_lead_to(hazard.check, effect.violation.check)) continue;
        if (hazard.involved.empty() || effect.violation.involved.empty()) continue;
        const NodeId culprit = hazard.involved.front();
        const std::vector<EntryId>& entries = effect.violation.entries;
        const std::vector<NodeId>& involved = effect.violation.involved;
        const bool is_same_term =
            effect.term == earlier.term || (!entries.empty() && entries[0].term == earlier.term);
        const bool culprit_has_part = std::ranges::contains(involved, culprit) ||
                                      cluster.servers[culprit.value].elected_in >= earlier.term ||
                                      hazard.check == Check::entries_from_winner;
        const bool is_still_in_use =
            involved.front() == culprit && effect.configuration == earlier.configuration;
        if ((is_same_term && culprit_has_part) || is_still_in_use) return position;
    }
    return std::nullopt;
}

// A snapshot with the wrong members is to blame only for what a server does that has loaded it.
Causes::Position Causes::wrong_snapshot_behind(const Violation& effect,
                                               const ObservedCluster& cluster) const {
    if (effect.involved.empty() || !can_lead_to(Check::snapshot_members, effect.check))
        return std::nullopt;
    const Index loaded = cluster.servers[effect.involved[0].value].loaded;
    for (std::size_t position = 0; position < violations_.size(); ++position) {
        const Violation& hazard = violations_[position].violation;
        if (stake_of(hazard) == AtRisk::snapshot && hazard.entries.at(0).index == loaded)
            return position;
    }
    return std::nullopt;
}

void Causes::stopped(const ObservedCluster& cluster) {
    cause_of_stop_ = position_named(hazards_.cause_of(Symptom::stop, cluster));
}

std::vector<Violation> Causes::leading_to(std::uint64_t event) const {
    std::vector<Position> effects;
    for (std::size_t position = 0; position < violations_.size(); ++position)
        if (violations_[position].violation.event == event) effects.emplace_back(position);
    return chains_from(effects);
}

std::vector<Violation> Causes::chains_from(const std::vector<Position>& effects) const {
    std::set<std::size_t> positions;
    for (Position link : effects)
        for (; link; link = violations_[*link].cause) positions.insert(*link);
    std::vector<Violation> chains;
    chains.reserve(positions.size());
    for (const std::size_t position : positions) chains.push_back(violations_[position].violation);
    return chains;
}

}  // namespace whitewater::raft
