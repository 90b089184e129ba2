// Adapts a scenario to the Raft under test, and lists the settings and steps that had to be left
// out.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <vector>

#include "kv/cluster/cluster.hpp"
#include "scenarios/language/print/print.hpp"
#include "scenarios/language/scenario.hpp"
#include "scenarios/verdict/exemption.hpp"
#include "scenarios/verdict/findings/verdict.hpp"

namespace whitewater::scenarios {

class Administrator;
class GuestRaft;

// The runner keeps pointers to its steps, so a live run reserves their memory at once.
inline constexpr std::size_t max_live_steps = 20'000;

class FittedScenario {
  public:
    // `guest` is null for our own Raft. Both arguments must outlive this object.
    FittedScenario(const Scenario& written, const GuestRaft* guest);

    // Fits one more step of a live run, and appends it to scenario().
    // REQUIRES: the written scenario has no steps, and this is called at most `max_live_steps`
    // times.
    void append(const Step& written);

    const Scenario& scenario() const { return fitted_ ? *fitted_ : written_; }
    // Returns the setup with which the servers begin. If steps change the settings of some, that of
    // scenario() has the weakest values instead, on which the checks may rely.
    const Setup& first_setup() const { return first_setup_ ? *first_setup_ : scenario().setup; }
    std::set<Feature> lacking() const;
    // Returns a factory that gives each server its election timeout. If one server has its own
    // timeout, scenario() has a `raft election` range that covers all, because the checks compute
    // their time limits from it. The factory gives the other servers the original range.
    kv::ConsensusFactory with_timeouts(kv::ConsensusFactory factory) const;

    // Begins the sentence of a failed step with the settings that this Raft didn't get. They excuse
    // nothing, because a scenario that relies on one can say so with `requires`.
    void name_ignored_settings(Finding& finding) const;
    // Returns a note for each setting, step, or request that this Raft didn't get.
    std::vector<Exemption> exemptions(const Administrator& administrator) const;
    // Returns a warning for each line of a chaos block that was left out, unless it was optional.
    const std::vector<std::string>& warnings() const { return warnings_; }

  private:
    void leave_out_clauses(const std::set<Feature>& lacking);
    void cover_own_election();
    void cover_versions();
    void cover_restarts();
    void note_settings();
    void note_timeouts();
    void note_needs();
    bool note_steps(const std::set<Feature>& lacking);

    const Scenario& written_;
    const GuestRaft* guest_;
    std::optional<Scenario> fitted_;
    std::optional<Setup> first_setup_;
    std::optional<Range<Duration>> usual_election_;  // the others' timeout, if one has its own
    std::vector<Exemption> exemptions_;
    std::vector<std::string> warnings_;
    Labeler labeler_;                            // of the appended steps
    std::vector<std::string> ignored_settings_;  // each in quotes
};

}  // namespace whitewater::scenarios
