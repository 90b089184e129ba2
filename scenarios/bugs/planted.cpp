// Planting one bug at a time.
#include "scenarios/bugs/planted.hpp"

#include <algorithm>
#include <cstring>

#include "sim/base/check.hpp"

namespace whitewater::bugs {

unsigned long long memory[64][64];  // of the planted bug in each server; see weave/weave.cpp

// The number of the planted bug: its position in names(), from 1. 0: none. The woven sources read
// it.
extern int planted;

bool is_known(std::string_view name) {
    return std::ranges::contains(names(), name);
}

Planted::Planted(std::string_view name) {
    if (planted != 0) outer_memory_.assign_range(std::as_bytes(std::span(memory)));
    if (name.empty()) return;
    CHECK(planted == 0, "cannot plant {}: there is another bug already", name);
    CHECK(is_known(name), "there is no bug called {}", name);
    planted = static_cast<int>(std::ranges::find(names(), name) - names().begin()) + 1;
}

Planted::~Planted() {
    if (outer_memory_.empty())
        planted = 0;
    else
        std::memcpy(memory, outer_memory_.data(), sizeof memory);
}

}  // namespace whitewater::bugs
