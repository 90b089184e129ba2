// Our own Raft under the declarations of an adapter, to test what the runner makes of those.
#pragma once

#include <cstdint>
#include <string>

#include "scenarios/run/run.hpp"
#include "scenarios/run/setup/guest_raft.hpp"

namespace whitewater::scenarios {

inline constexpr std::uint64_t all_changes =
    WW_SUPPORTS_MEMBERSHIP | WW_SUPPORTS_LEARNERS | WW_SUPPORTS_JOINT_CONSENSUS;

// Returns an adapter without functions.
inline ww_raft declaring(std::uint64_t supports, std::uint64_t needs = 0) {
    ww_raft raft{};
    raft.struct_size = sizeof raft;
    raft.name = "declared";
    raft.supports = supports;
    raft.needs = needs;
    return raft;
}

inline RunResult run_as(const ww_raft& raft, const Scenario& scenario, RunOptions options = {}) {
    const GuestRaft guest(raft);
    options.raft.guest = &guest;
    return run(scenario, options);
}

// Returns the IDs of the exemptions, each with a space after it.
inline std::string exempt(const RunResult& result) {
    std::string ids;
    for (const Exemption& exemption : result.exemptions) ids += exemption.id + " ";
    return ids;
}

}  // namespace whitewater::scenarios
