// Turns a failed assertion of GoogleTest or RapidCheck into the sentence of a finding.
#pragma once

#include <string>

#include <whitewater/detail/property_search.hpp>

namespace whitewater::testing {

// RapidCheck has no field for the place of an RC_ASSERT, but begins its message with "FILE:LINE:".
// Moves that to the fields.
void find_place_in_message(test::detail::Objection& assertion);

// Returns "raft_test.cpp:12".
std::string place_text(const std::string& file, int line);

// Returns "in raft_test.cpp:12: Expected: (elections) < (3), actual: 4 vs 3".
std::string in_one_line(const test::detail::Objection& assertion);

}  // namespace whitewater::testing
