// How often something happens, and whether it happens more often than it did.
#pragma once

#include <cstdint>

namespace whitewater::scenarios {

struct Rate {
    std::uint64_t runs = 0;
    std::uint64_t of = 0;  // 0: unknown
    friend bool operator==(const Rate&, const Rate&) = default;
};

// How clear a rise must be.
struct Rise {
    double factor = 1;  // a long search can prove a rise that is too small to matter
    double chance = 0;  // of so large a difference, if nothing has changed
};

// Returns false if a rate is unknown.
bool has_risen(Rate before, Rate now, Rise least);

}  // namespace whitewater::scenarios
