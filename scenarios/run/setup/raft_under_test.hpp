// The Raft that a run tests, ours or a guest: what it is called, and what it can do.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "kv/cluster/cluster.hpp"
#include "raft/invariants/judge/traits.hpp"
#include "scenarios/language/scenario.hpp"

namespace whitewater::raft::guest {
class Adapter;
}  // namespace whitewater::raft::guest

namespace whitewater::scenarios {

class GuestRaft;

// The default value stands for our own Raft. Each method answers for that, too, so its caller need
// not ask which Raft it has.
struct RaftUnderTest {
    std::string name{};  // as results store it: "libmine 1.4.0, 5f0c21ab"; empty for ours
    const GuestRaft* guest = nullptr;  // what its adapter declares; it must outlive this value
    std::vector<std::string> flags{};  // the options that have changed those declarations
    bool is_program = false;           // its servers run in another process

    // Only our own Raft has an audit, and tells the simulator what its servers do.
    bool is_ours() const { return name.empty(); }
    bool has_planted_bugs() const { return guest == nullptr; }
    // Returns "libmine 1.4.0" or "Whitewater's own Raft".
    std::string title() const;

    // Returns null for our own Raft.
    const raft::guest::Adapter* adapter() const;
    // Returns true if it has an adapter with this flag, such as WW_FORMS_CLUSTER.
    bool declares(std::uint64_t flag) const;
    raft::Traits traits() const;
    OptionValues option_defaults() const;
    // Returns the files that it declares as checked.
    sim::CheckedFiles checked_files() const;

    // Returns true if an older version can run beside it.
    bool has_old_version() const;
    // Returns the Raft that runs the scenario. If that upgrades a server, it can do only what both
    // versions can.
    RaftUnderTest as_in(const Scenario& scenario) const;
    // Returns false if the scenario runs two versions, and only one of them gets its `pre-vote` or
    // its `check-quorum`.
    bool has_same_switches(const Scenario& scenario) const;

    // Returns why it can't run the scenario, with the line and what to write instead; empty if it
    // can.
    std::string obstacle(const Scenario& scenario) const;
    // Returns false if no run may try the scenario. Our own Raft tries any, despite an obstacle.
    bool accepts(const Scenario& scenario) const;
    // Returns the setup with which it runs the scenario.
    Setup setup_for(const Scenario& scenario) const;
    // Adds what it declares to the settings of a cluster. `setup` is one of setup_for().
    void configure(kv::ClusterSettings& settings, const Setup& setup) const;
};

// Returns a stored name of a Raft, or "Whitewater's own Raft" for an empty one.
std::string name_for_people(const std::string& raft);

}  // namespace whitewater::scenarios
