// The Raft lab of MIT 6.5840: its four parts, and its words for our findings.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "scenarios/language/scenario.hpp"

namespace whitewater::scenarios {

// The parts build on each other, in this order.
enum class LabPart : std::uint8_t { elections, log, persistence, snapshots };

// `raft_title` is the adapter's name and version, as in a summary: "6.5840 lab to part C".
bool is_course_lab(std::string_view raft_title);

// Returns the last part that a solution has finished. Any other Raft counts as complete.
LabPart last_finished_part(std::string_view raft_title);

// Returns a sentence such as "part C (persistence) is unfinished" if the scenario needs a later
// part than `last`, or else an empty string. Before part B, it also turns off the liveness phase,
// which has clients.
std::string fit_to_lab(Scenario& scenario, LabPart last);

// Returns a sentence with the rule of the paper that a finding points to. It is empty if there is
// none, as for a panic.
std::string rule_for_student(const std::string& id);

// Returns the lines that tell a student the part and the rule behind a failure. `needs` has the
// phrases for its ingredients, and `run` is a name such as "seed 1 of @mit/3b_backup". Any other
// Raft gets no lines.
std::vector<std::string> notes_for_student(std::string_view raft_title, const std::string& id,
                                           const std::vector<std::string>& needs,
                                           const std::string& run);

}  // namespace whitewater::scenarios
