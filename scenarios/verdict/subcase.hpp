// Names the subcase of a finding, and restores it from a file.
#pragma once

#include <string_view>

#include "scenarios/verdict/verdict.hpp"

namespace whitewater::scenarios {

// Returns the word for the JSON field "subcase".
std::string_view name_of(Subcase subcase);

// Returns the subcase of a finding that was read from a file. `name` is its field "subcase". Traces
// and older folders have no such field, so with an empty name, the stored sentence decides.
Subcase stored_subcase(const Finding& finding, std::string_view name = {});

// Returns the headline of a violation. Two checks speak of a write, but they also fail if libraft
// loses the entry of "get x", in a run in which nobody writes.
std::string_view headline_of(raft::Check check, Subcase subcase);
// Returns the headline of this violation of `check`. The check's own may be false of it: if n1 wins
// term 3 twice, that term doesn't have "two leaders".
std::string_view headline_of(raft::Check check, const Finding& violation);

}  // namespace whitewater::scenarios
