// The Raft lab of MIT 6.5840: its four parts, and its words for our findings.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "scenarios/language/scenario.hpp"
#include "scenarios/run/setup/guest_raft.hpp"
#include "scenarios/run/setup/raft_under_test.hpp"
#include "scenarios/verdict/findings/verdict.hpp"

namespace whitewater::scenarios {

// The parts build on each other, in this order.
enum class LabPart : std::uint8_t { elections, log, persistence, snapshots };

// Returns the part with this number, where part A has the number 1. Returns nullopt if there is no
// such part.
std::optional<LabPart> lab_part_numbered(std::uint64_t number);

// Returns the last part that the adapter of a student's solution declares as finished. Returns
// nullopt for any other Raft.
std::optional<LabPart> declared_lab_part(const GuestRaft& guest);

// Returns true if the part after the last finished one doesn't work, although the student hasn't
// left it out with `parts=`.
bool has_failing_lab_part(const GuestRaft& guest);
// Returns the finding that keeps the tests of such a solution from passing.
Finding failing_part_after(LabPart last_finished);

bool is_course_lab(const RaftUnderTest& raft);

// Returns the last part that a solution has finished. Any other Raft counts as complete.
LabPart last_finished_part(const RaftUnderTest& raft);

// Returns a sentence such as "part C (persistence) is unfinished" if the scenario needs a later
// part than `last`, or else an empty string. Before part B, it also turns off the liveness phase,
// which has clients.
std::string fit_to_lab(Scenario& scenario, LabPart last);

// Returns a sentence with the rule of the paper that a finding points to. It is empty if there is
// none, as for a panic.
std::string rule_for_student(const std::string& id);

// Returns the lines that tell a student the part and the rule behind a failure. `needs` has the
// phrases for its ingredients, and `run` is a name such as "seed 1 of @mit/3b_backup". The part
// that it names is never later than `last_finished`.
std::vector<std::string> notes_for_student(LabPart last_finished, const std::string& id,
                                           const std::vector<std::string>& needs,
                                           const std::string& run);

}  // namespace whitewater::scenarios
