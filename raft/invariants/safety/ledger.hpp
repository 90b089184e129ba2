// Judges the violations of one run as the checkers report them.
#pragma once

#include <array>
#include <cstdint>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include "raft/invariants/judge/fact_set.hpp"
#include "raft/invariants/judge/traits.hpp"
#include "raft/invariants/safety/findings.hpp"
#include "raft/invariants/safety/known.hpp"

namespace whitewater::raft {

class Causes;

// Says why a violation can do no harm in its situation, worded to follow "That is harmless". Such a
// violation is only advice. If this is empty, the violation is as severe as its check says.
using Excuse = std::string_view;

// Collects the violations of a run, and decides for each whether it fails the run, is only advice,
// or follows from one listed with `--known`. It decides at once, because a rule may break a million
// times, and because the decision depends on the servers' states at that moment.
class Ledger {
  public:
    // Looks up in raft/invariants/judge/table.cpp why a violation with these facts is harmless.
    // Returns an empty reason if it isn't, and nullopt if the behavior is no violation at all.
    std::optional<Excuse> excuse_for(Check check, Facts facts) const;
    // Returns true if the caller should describe the violation and add() it. Returns false if
    // enough of its kind are recorded; then it is at most counted.
    bool wants(Check check, Excuse excuse);
    // Records the violation, as mere advice if `excuse` says why it is harmless. Sets aside the
    // violations that follow from ones listed with `--known`.
    void add(Violation violation, Excuse excuse, const ObservedCluster& cluster);

    void restarted(NodeId server, CastVote found);
    // Returns the `--known` value of a violation that explains a stop, a stall, or an unexpected
    // state; or an empty string.
    std::string known_cause_of(Symptom symptom, const ObservedCluster& cluster) const;

    Traits traits;
    Findings findings;
    std::array<std::uint64_t, check_count> comparisons{};  // see SafetyChecker::comparisons()
    std::shared_ptr<Causes> causes;                        // null unless a run is being explained

  private:
    KnownHazards known_hazards_;
    // The harmless violations already described, so that each is described once.
    std::set<std::pair<Check, Excuse>> advised_;
};

}  // namespace whitewater::raft
