// Describes a guest to the swarm.
#include "scenarios/run/setup/options.hpp"
#include "scenarios/run/setup/guest_raft.hpp"
#include "scenarios/swarm/random_scenario.hpp"

namespace whitewater::scenarios {

void fit_to_guest(Swarm& swarm, const GuestRaft& guest) {
    if (guest.mixed() != nullptr) return fit_to_guest(swarm, *guest.mixed());
    swarm.has_upgrades = guest.is_mixed();
    swarm.fixed.merge(guest.fixed_settings());
    swarm.missing = guest.unsupported_features(swarm.base.setup);
    swarm.options = option_choices(guest.adapter());
    swarm.operations = guest.adapter().operations();
    swarm.min_election = guest.min_election_timeout();
    swarm.min_heartbeat = guest.min_heartbeat();
    swarm.min_heartbeats_per_election = guest.min_heartbeats_per_election();
    swarm.has_files = guest.has_files(swarm.base.setup);
    if (swarm.has_files) swarm.checked_files = guest.checked_files();
    if (const char* option = guest.adapter().functions().rot_option) swarm.rot_option = option;
    swarm.has_threads = guest.has(Feature::threads);
    swarm.can_force_cluster = guest.has(Feature::forced_cluster);
    swarm.can_shut_down = guest.adapter().supports(WW_SUPPORTS_SHUTDOWN);
    swarm.applies_late = guest.adapter().supports(WW_SUPPORTS_LATE_APPLYING);
    if (!guest.has(Feature::sessions)) swarm.fixed.insert(Setting::raft_session_expiry);
    // No permanent loss for a guest that uses TCP streams. Each lost segment stalls its stream,
    // which adds a latency that our time limits don't allow for. Chaos still drops messages for a
    // while.
    if (guest.adapter().supports(WW_SUPPORTS_STREAMS)) swarm.fixed.insert(Setting::network_loss);
}

}  // namespace whitewater::scenarios
