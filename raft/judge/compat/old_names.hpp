// Keeps the name that a type of raft/judge/fact_set.hpp had in earlier releases.
#pragma once

#include <cstdint>

namespace whitewater::raft {

enum class FindingFact : std::uint8_t;

using Fact = FindingFact;

}  // namespace whitewater::raft
