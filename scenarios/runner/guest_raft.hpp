// Another Raft in place of ours: which scenarios it can run, and with which settings.
#pragma once

#include <set>
#include <string>

#include "kv/cluster/cluster.hpp"
#include "raft/guest/adapter.hpp"
#include "scenarios/language/features.hpp"
#include "scenarios/language/scenario.hpp"

namespace whitewater::scenarios {

class GuestRaft {
  public:
    // REQUIRES: raft::guest::Adapter::problem_with(&raft) is empty. `raft` must outlive this.
    explicit GuestRaft(const ww_raft& raft) : adapter_(raft) {}

    // Returns "libmine 1.4.0".
    std::string title() const;

    // Creates its servers. This object must outlive them.
    kv::ConsensusFactory factory();

    // Returns why it can't run the scenario; empty if it can.
    std::string obstacle(const Scenario& scenario) const;
    // Returns the settings that it can't switch.
    std::set<Setting> fixed_settings() const;
    std::set<Feature> unsupported_features() const;
    Duration min_election_timeout() const;
    // Changes the settings that it needs to be different. Returns a sentence for each change.
    std::set<std::string> adapt(Scenario& scenario) const;

  private:
    raft::guest::Adapter adapter_;
};

}  // namespace whitewater::scenarios
