// Keeps long scenarios from using up the time of a search.
//
// Seven servers under a long chaos take a hundred times as long as a short game, but don't find a
// hundred times as much. So a scenario that would exceed its allowance of events is kept only by
// chance, and otherwise its seed plays a game with a single fault. A scenario of four allowances is
// kept by every fourth seed that draws it, so it gets as much time as one that just fits. No run is
// cut short, because only the time limit can tell a stall from a library that backs off.
//
// The events are estimated from the text, so a seed's scenario depends on no other run.
#pragma once

#include "scenarios/swarm/random_scenario.hpp"

namespace whitewater::scenarios {

inline bool is_for_guest(const Swarm& swarm) {
    return swarm.missing.contains(Feature::own_raft);
}

// Returns all features that the swarm's Raft lacks. A program that fills in a Swarm itself may say
// only through `has_files` and `has_threads` what it can meet.
inline std::set<Feature> lacking_features(const Swarm& swarm) {
    std::set<Feature> lacking = swarm.missing;
    lacking.erase(swarm.has_files ? Feature::files : Feature::rot);
    lacking.insert(swarm.has_files ? Feature::rot : Feature::files);
    if (!swarm.has_threads) lacking.insert(Feature::threads);
    return lacking;
}

// Decides at random whether to keep a drawn scenario. Above its allowance of events, the chance
// falls in proportion to its estimated length.
bool is_kept(const Scenario& scenario, const Draws& draws, const Swarm& swarm);

}  // namespace whitewater::scenarios
