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

// Collects the violations of a run, and decides for each whether it fails the run, is advice, or
// follows from one that `--known` excuses. It decides at once, because a rule may break a million
// times, and because the decision depends on the servers' states at that moment.
class Ledger {
  public:
    // Looks up in raft/judge/table.cpp why a violation with these facts is harmless. Returns an
    // empty excuse if it isn't, and nullopt if the behavior is no violation at all.
    std::optional<Excuse> excuse_for(Check check, Facts facts) const;
    // Returns true if the caller should describe the violation and add() it. Returns false if
    // enough of its kind are recorded; then it is at most counted.
    bool wants(Check check, Excuse excuse);
    // Records the violation, as advice if `excuse` isn't empty, and excuses the violations that
    // follow from known ones.
    void add(Violation violation, Excuse excuse, const ObservedCluster& cluster);

    void restarted(NodeId server, CastVote found) { known_hazards_.restarted(server, found); }
    // Returns the `--known` value of a violation that explains the symptom, or an empty string.
    std::string known_cause_of(Symptom symptom, const ObservedCluster& cluster) const;

    Traits traits;
    Findings findings;

  private:
    KnownHazards known_hazards_;
    std::set<std::pair<Check, Excuse>> advised_;  // advice that doesn't fail is described once
};

}  // namespace whitewater::raft
