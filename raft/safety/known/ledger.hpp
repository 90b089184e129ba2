// Judges the violations of one run as the checkers report them.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>

#include "raft/judge/fact_set.hpp"
#include "raft/judge/traits.hpp"
#include "raft/safety/findings.hpp"
#include "raft/safety/known/known_hazards.hpp"

namespace whitewater::raft {

// Says why a violation can do no harm in its situation, which makes it advice. It continues the
// words "That is harmless". If it is empty, the violation has the gravity of its check.
using Excuse = std::string_view;

// This can't wait for the end of the run. A rule may break a million times, and whether a violation
// follows from a known one depends on the servers at that moment.
class Ledger {
  public:
    // Asks the table. Returns nullopt if that is no violation at all.
    std::optional<Excuse> excuse_for(Check check, Facts facts) const;
    // Returns true if add() should follow. Otherwise, it has seen enough of these, and only counts.
    bool wants(Check check, Excuse excuse);
    void add(Violation violation, Excuse excuse, const ObservedCluster& cluster);

    void restarted(NodeId server, CastVote found) { known_hazards_.restarted(server, found); }
    std::string known_cause_of(Symptom symptom, const ObservedCluster& cluster) const;

    Traits traits;
    Findings findings;

  private:
    KnownHazards known_hazards_;
    std::set<std::pair<Check, Excuse>> advised_;  // advice that doesn't fail is described once
};

}  // namespace whitewater::raft
