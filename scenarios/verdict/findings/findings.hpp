// Makes findings from what the checkers report, and stores them in traces.
#pragma once

#include <array>
#include <exception>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "kv/linearizability/checker.hpp"
#include "raft/interface/consensus.hpp"
#include "raft/invariants/safety/findings.hpp"
#include "scenarios/verdict/findings/verdict.hpp"
#include "sim/base/check_failure.hpp"
#include "sim/trace/trace.hpp"
#include "sim/world/world.hpp"

namespace whitewater::scenarios {

// The prefix of an adapter's reason for fail() if the library keeps running, but has violated its
// own interface. It selects the failure's common name, and is left out of the ID.
inline constexpr std::string_view broken_promise_prefix = "broken promise: ";

// The end of the sentence about a wrong answer that came after the recovery.
inline constexpr std::string_view after_recovery_suffix = "; the cluster had recovered by then";

// Returns a finding whose kind and signature follow from its ID, which is `check.variant`. Only
// the signatures in old_signatures.cpp need `parts`.
Finding make_finding(Verdict verdict, std::string id, std::string sentence,
                     const std::vector<std::string>& parts = {});

// Returns `stem` with a hash of `code`, such as a step or a C++ condition: "await.step_5c0e1f7a".
std::string id_for(std::string_view stem, std::string_view code);

// These return the finding for what ended a run. With Verdict::safety, a failed CHECK is a bug in
// the Raft under test.
Finding finding_of(const raft::ConsensusFailure& failure);
Finding finding_of(const CheckFailure& failure, Verdict verdict);
Finding finding_of(const std::exception& failure);

Finding finding_of(const raft::Violation& violation);
// Returns the violations as findings, with the one that sets the verdict first.
std::vector<Finding> findings_of(const raft::Findings& violations);

// Returns the finding for a history without a linearization. Its time and event are those of the
// wrong answer. `result_of` returns the answer to an operation, or an event with the number 0.
Finding finding_of(const linearizability::Violation& violation,
                   const std::function<sim::Record(OperationId)>& result_of);

// Returns "harm", "hazard", or "advice". Returns an empty string if the finding says nothing
// against the Raft, such as that of a vacuous run.
std::string_view gravity_of(const Finding& finding);

// Gives the trace its findings and the line of its verdict. REQUIRES: the worst finding is first.
void set_findings(sim::Trace& trace, const std::vector<Finding>& findings);

// Returns the findings in the trace's header, except those with an unknown verdict.
std::vector<Finding> findings_of(const sim::Trace& trace);

// Notes in the finding of a wrong answer that the cluster had recovered before it.
void mark_as_after_recovery(Finding& finding);

// Returns the finding with the present time and the latest event of the world.
Finding found_now(Finding finding, sim::World& world);

// The IDs of the liveness phase's findings.
inline constexpr std::array<std::string_view, 8> recovery_ids{
    "recovery.refused_files",  "recovery.no_leader_in_change",
    "recovery.no_leader",      "recovery.no_service",
    "recovery.no_reads",       "recovery.open_request",
    "recovery.no_convergence", "recovery.idle_stall"};

// Returns the word for the JSON field "subcase".
std::string_view name_of(Subcase subcase);

// Gives a finding that was read from a file its kind, its gravity, and its subcase. The arguments
// are the stored fields of those names, which older files lack. Then the gravity is the worst that
// the check can have, and the subcase follows from the sentence.
void resolve_stored(Finding& finding, std::string_view gravity, std::string_view subcase = {});

// Returns the headline of this violation of `check`. The check's own may be false of it: if n1 wins
// term 3 twice, that term doesn't have "two leaders". And some checks speak of a write, but they
// also fail if libraft loses the entry of "get x", in a run in which nobody writes.
std::string_view headline_of(raft::Check check, const Finding& violation);

}  // namespace whitewater::scenarios
