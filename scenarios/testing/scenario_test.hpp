// Tests one scenario with given seeds.
#pragma once

#include <cstdint>
#include <vector>
#include <whitewater/detail/property_search.hpp>

#include "scenarios/language/scenario.hpp"

namespace whitewater::testing {

// Stops at the first seed that fails. If the scenario has a `must` line, one of the seeds has to
// break that property instead.
test::detail::Objection test_scenario(const scenarios::Scenario& scenario,
                                      const std::vector<std::uint64_t>& seeds,
                                      const test::detail::RunningTest& test);

}  // namespace whitewater::testing
