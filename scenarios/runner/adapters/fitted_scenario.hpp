// A scenario as the Raft under test runs it, and what doesn't count because of that.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <vector>

#include "kv/cluster/cluster.hpp"
#include "scenarios/language/scenario.hpp"
#include "scenarios/runner/exemption.hpp"
#include "scenarios/runner/verdict.hpp"

namespace whitewater::scenarios {

class Administrator;
class GuestRaft;

class FittedScenario {
  public:
    // `guest` is null for our own Raft, which runs each scenario as it is written. Both arguments
    // must outlive this object.
    FittedScenario(const Scenario& written, const GuestRaft* guest);

    const Scenario& scenario() const { return fitted_ ? *fitted_ : written_; }
    std::set<Feature> lacking() const;
    // Returns a factory that gives each server its election timeout. If one has its own, the `raft
    // election` of scenario() covers them all, because the time limits of the checks depend on it.
    kv::ConsensusFactory with_timeouts(kv::ConsensusFactory factory) const;

    // Says how the run differed from the one that the scenario describes.
    raft::Facts differences(const Administrator& administrator, const kv::Cluster& cluster) const;
    // Adds everything that didn't count.
    void exempt(const Administrator& administrator, std::vector<Exemption>& list) const;

  private:
    void cover_own_election();
    void note_settings();
    void note_timeouts();
    void note_steps();

    const Scenario& written_;
    const GuestRaft* guest_;
    std::optional<Scenario> fitted_;
    std::optional<Range<Duration>> usual_election_;  // if one server has another
    std::vector<Exemption> exemptions_;
    bool has_missed_setting_ = false;  // one on which steps may rely, such as `raft pre-vote`
};

}  // namespace whitewater::scenarios
