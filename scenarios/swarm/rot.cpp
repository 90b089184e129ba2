// Draws the steps that damage a guest's own files.
#include "scenarios/swarm/rot.hpp"

#include <vector>

#include "scenarios/swarm/step_writer.hpp"

namespace whitewater::scenarios {

namespace {

// Returns an area that the adapter declares. Logs and snapshots have more kinds of bytes to hit.
DiskRots::Area some_area(const Draws& draws, const Swarm& swarm) {
    std::vector<DiskRots::Area> areas;
    for (const auto& [area, patterns] : swarm.checked_files)
        areas.insert(areas.end(), area == DiskRots::Area::meta ? 1 : 3, area);
    return areas[draws["area"].index_below(areas.size())];
}

// Adds steps that try the clause once. Unlike a step, a clause spares a server that the majority
// needs, and asks nothing of one that is down.
void try_once(const ChaosAction& action, StepWriter& steps) {
    steps.chaos(microseconds(15), {optional_clause(action, microseconds(10))});
    steps.add(Wait{microseconds(15)});
}

}  // namespace

bool has_rotting_files(const Swarm& swarm, const Setup& setup) {
    if (swarm.checked_files.empty()) return false;
    if (!swarm.missing.contains(Feature::rot)) return true;
    const auto chosen = setup.options.find(swarm.rot_option);
    return chosen != setup.options.end() &&
           chosen->second != swarm.options.at(swarm.rot_option).front();
}

FilePattern some_checked_files(const Draws& draws, const Swarm& swarm) {
    const std::vector<std::string>& patterns = swarm.checked_files.at(some_area(draws, swarm));
    const std::string& pattern = patterns[draws["pattern"].index_below(patterns.size())];
    return pattern.size() > FilePattern::longest ? FilePattern() : FilePattern(pattern);
}

std::vector<Step> rot_and_restart(const Draws& draws, const Swarm& swarm, const Setup& setup) {
    const Who victim = node(draws["victim"].between(1, setup.nodes));
    const DiskRots::Area area = some_area(draws, swarm);
    const Wait pause{setup.raft.election.max};
    StepWriter steps;
    steps.restart(victim).just_in_case();
    const bool may_ask_for_snapshot = !swarm.missing.contains(Feature::snapshots) &&
                                      !swarm.fixed.contains(Setting::raft_snapshot_every);
    if (area == DiskRots::Area::snapshot && may_ask_for_snapshot) {
        steps.add(pause);
        try_once(ChaosRequest{ChaosRequest::Kind::snapshot, victim}, steps);
        steps.add(pause);
    }
    steps.crash(victim, draws["end"].any_of<Crash>({{}, {CrashStyle::killed}})).just_in_case();
    try_once(ChaosOnMachines{victim, DiskRots{area}}, steps);
    steps.restart(victim).just_in_case();
    steps.add(pause);
    return steps.take_steps();
}

}  // namespace whitewater::scenarios
