// Another Raft in place of ours: which scenarios it can run, and with which settings.
#pragma once

#include <memory>
#include <set>
#include <string>
#include <vector>

#include "kv/cluster/cluster.hpp"
#include "raft/guest/adapter.hpp"
#include "scenarios/language/features.hpp"
#include "scenarios/language/scenario.hpp"

namespace whitewater::scenarios {

class CommonGround;

class GuestRaft {
  public:
    // REQUIRES: raft::guest::Adapter::problem_with(&raft) is empty. `raft` must outlive this.
    explicit GuestRaft(const ww_raft& raft) : adapter_(raft) {}

    // Replaces the adapter by one with the same declarations, such as the same one once it is
    // loaded.
    void use_functions_of(const ww_raft& raft) { adapter_ = raft::guest::Adapter(raft); }

    // Lets an older version run beside this one. The adapters of both must outlive this object.
    // REQUIRES: why_unmixable() in common_ground.hpp has no objection.
    void mix_with(const GuestRaft& old_version);
    // Returns a Raft that declares only what both versions can do; null without mix_with().
    const GuestRaft* mixed() const { return mixed_.get(); }
    // Returns true for such a Raft.
    bool is_mixed() const { return common_ != nullptr; }
    // Returns mixed() if the scenario upgrades or downgrades a server, and otherwise this Raft.
    const GuestRaft& as_in(const Scenario& scenario) const;
    // Returns the old and the new version if is_mixed(), and otherwise an empty list.
    const std::vector<GuestRaft>& versions() const { return versions_; }
    // Returns false if the scenario runs two versions, and only one of them gets its `pre-vote` or
    // its `check-quorum`.
    bool has_same_switches(const Scenario& scenario) const;
    // Changes such a setting to the value that both versions can run with.
    void use_common_switches(Scenario& scenario) const;

    // Returns "libmine 1.4.0".
    std::string title() const;

    const raft::guest::Adapter& adapter() const { return adapter_; }

    // Creates its servers. This object must outlive them.
    kv::ConsensusFactory factory();

    // Returns true if it has the feature with the default of each option.
    bool has(Feature feature) const;
    // Returns true if its own storage code runs with the options of this setup.
    bool has_files(const Setup& setup) const;
    // Returns the files that it declares as checked, whether or not an option lets them rot.
    sim::CheckedFiles checked_files() const;
    // Returns those that can rot with the options of this setup.
    sim::CheckedFiles rotting_files(const Setup& setup) const;
    std::set<Feature> unsupported_features() const;
    // Returns the features that it lacks with the options of this setup.
    std::set<Feature> unsupported_features(const Setup& setup) const;
    // Returns why it can't run the scenario, with the line and what to write instead; empty if it
    // can. A setting alone is no obstacle.
    std::string obstacle(const Scenario& scenario, Remedy remedy = Remedy::given) const;
    // Returns the settings that it can't switch.
    std::set<Setting> fixed_settings() const;
    Duration min_election_timeout() const;
    Duration min_heartbeat() const;
    std::uint32_t min_heartbeats_per_election() const;
    raft::QuorumSizes quorums() const;

    // Makes the setup say what this Raft does, and leaves out the steps that are `just with` a
    // feature that it lacks. Returns a sentence for each need that affects all runs. run() does
    // this itself if RunOptions::guest is set, and then also lists the exemptions.
    std::set<std::string> fit(Scenario& scenario) const;

    bool has_only_one_server = false;  // it is the example that `init` writes in C

  private:
    std::vector<std::string> values_in(const Setup& setup) const;
    std::set<std::string> lengthen_timeouts(Scenario& scenario) const;

    raft::guest::Adapter adapter_;
    std::shared_ptr<const GuestRaft> mixed_;
    std::shared_ptr<const CommonGround> common_;  // owns the declarations of a mixed Raft
    std::vector<GuestRaft> versions_;
};

// Removes a planted bug and the `must` that expects it, so that the scenario tests another Raft for
// that bug. Returns true if there was one.
bool drop_mutation(Scenario& scenario);

}  // namespace whitewater::scenarios
