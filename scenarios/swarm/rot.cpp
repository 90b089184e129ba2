// Draws the steps that damage a guest's own files.
#include "scenarios/swarm/rot.hpp"

#include <fmt/format.h>

#include <vector>

namespace whitewater::scenarios {

namespace {

// Returns an area that the adapter declares. Logs and snapshots have more kinds of bytes to hit.
DiskRots::Area some_area(const Draws& draws, const Swarm& swarm) {
    std::vector<DiskRots::Area> areas;
    for (const auto& [area, patterns] : swarm.checked_files)
        areas.insert(areas.end(), area == DiskRots::Area::meta ? 1 : 3, area);
    return areas[draws["area"].index_below(areas.size())];
}

// Returns steps that try the clause once. Unlike a step, a clause spares a server that the majority
// needs, and asks nothing of one that is down.
std::string clause_once(const std::string& clause) {
    return fmt::format("chaos for 15us\n    {} every 10us just in case\nwait 15us\n", clause);
}

}  // namespace

bool has_rotting_files(const Swarm& swarm, const Setup& setup) {
    if (swarm.checked_files.empty()) return false;
    if (!swarm.missing.contains(Feature::rot)) return true;
    const auto chosen = setup.options.find(swarm.rot_option);
    return chosen != setup.options.end() &&
           chosen->second != swarm.options.at(swarm.rot_option).front();
}

std::string some_checked_files(const Draws& draws, const Swarm& swarm) {
    const std::vector<std::string>& patterns = swarm.checked_files.at(some_area(draws, swarm));
    const std::string& pattern = patterns[draws["pattern"].index_below(patterns.size())];
    return pattern.size() > FilePattern::longest ? "" : FilePattern(pattern).in_quotes();
}

std::string rot_and_restart(const Draws& draws, const Swarm& swarm, const Setup& setup) {
    const std::string victim = name_of(node(draws["victim"].between(1, setup.nodes)));
    const DiskRots::Area area = some_area(draws, swarm);
    const std::string pause = fmt::format("wait {}\n", to_text(setup.raft.election.max));
    std::string steps = fmt::format("restart {} just in case\n", victim);
    const bool may_ask_for_snapshot = !swarm.missing.contains(Feature::snapshots) &&
                                      !swarm.fixed.contains(Setting::raft_snapshot_every);
    if (area == DiskRots::Area::snapshot && may_ask_for_snapshot)
        steps += pause + clause_once("snapshot " + victim) + pause;
    steps += fmt::format("{} {} just in case\n", draws["end"].any_of({"crash", "kill"}), victim);
    steps += clause_once(to_text(DiskRots{area}, victim));
    return steps + fmt::format("restart {} just in case\n", victim) + pause;
}

}  // namespace whitewater::scenarios
