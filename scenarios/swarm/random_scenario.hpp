// Draws whole scenarios at random: the cluster, its settings, its faults, and its load.
//
// Each scenario leaves out most kinds of faults, and repeats the others at its own pace. Together,
// such scenarios find more than a single one with all faults, where each hides the consequences of
// the others (Groce et al., "Swarm Testing", 2012). Other scenarios are chains of operations
// (chain.hpp), are the games of an opponent (opponent.hpp), or begin like one of
// the library (openings.hpp). Long ones are drawn less often (shares.hpp).
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "scenarios/language/features.hpp"
#include "scenarios/language/scenario.hpp"
#include "scenarios/swarm/draws.hpp"

namespace whitewater::scenarios {

// A `snapshot-every` that comes with a large load, so that a log grows long after a compaction.
inline constexpr std::uint64_t rare_snapshots = 1'300;

// The parts that all scenarios of a swarm have in common. By default, there are none.
struct Swarm {
    Scenario base;                // its steps stay, and random ones are added
    std::set<Setting> fixed;      // these keep the value that they have in `base`
    Duration min_election;        // the shortest election timeout that the Raft can work with
    std::set<Feature> missing{};  // those that the Raft lacks
    Duration min_heartbeat{};     // REQUIRES: at most a third of `min_election`
    // The values of each option of its adapter, first the default. Those that `base` sets stay.
    std::map<std::string, std::vector<std::string>> options{};
    bool has_threads = false;  // so that yields and stalls have an effect
    // Its servers go on while their state machine is slow. For other guests, that fault is a pause.
    bool applies_late = false;
    bool has_files = false;                 // its own storage code runs on the simulated disk
    std::vector<std::string> operations{};  // that its adapter declares
    std::uint32_t min_heartbeats_per_election = 0;
    // The patterns of its own files in which it detects a flipped bit, and the option that lets
    // them rot. Without such an option, `missing` tells whether they do.
    std::map<DiskRots::Area, std::vector<std::string>> checked_files{};
    std::string rot_option{};
    bool has_upgrades = false;  // each scenario begins on an old version, and upgrades servers
    bool can_force_cluster = false;
    bool can_shut_down = false;  // so that `stop` is more than a `kill`
};

class GuestRaft;
// Takes over all that the guest declares. REQUIRES: the base has its options.
void fit_to_guest(Swarm& swarm, const GuestRaft& guest);

// Returns the scenario for this seed, which also runs with it. A correct Raft passes, unless a step
// of the base expects something that the random faults prevent. The scenario is built without any
// text, so it has line numbers, but no columns or source lines.
Scenario random_scenario(std::uint64_t seed, const Swarm& swarm = {});

// Return the two parts of such a scenario. The last step is a `wait`.
Setup random_setup(const Draws& draws, const Swarm& swarm);
std::vector<Step> random_steps(const Draws& draws, const Setup& setup, const Swarm& swarm);

// Returns true if the scenario of these draws uses the feature.
bool uses(Feature feature, const Draws& draws, const Swarm& swarm);

// Returns the features that the Raft lacks, or that this scenario doesn't use.
std::set<Feature> unused_features(const Draws& draws, const Swarm& swarm);

// Returns a game of an opponent against this cluster, which uses none of the `missing` features.
Scenario game_of_opponent(const Draws& draws, const Setup& setup, const std::set<Feature>& missing);

// Returns how long a request and its answer usually take at most, with a sync on each side.
Duration round_trip(const Setup& setup);

}  // namespace whitewater::scenarios
