// The defaults of an adapter's options. A scenario names only the options that it changes, so a
// failure's folder remembers the others, and still fails after a default has changed.
#pragma once

#include <algorithm>

#include "scenarios/language/scenario.hpp"
#include "scenarios/runner/guest_raft.hpp"

namespace whitewater::scenarios {

// In both functions, `guest` is null for our own Raft, which has no options.
inline OptionValues defaults_of(const GuestRaft* guest) {
    OptionValues defaults;
    if (guest == nullptr) return defaults;
    for (const auto& option : guest->adapter().options()) defaults[option.name] = option.values[0];
    return defaults;
}

// Gives the scenario each saved default that the adapter still offers, but no longer as a default.
inline void keep_defaults(Scenario& scenario, const OptionValues& saved, const GuestRaft* guest) {
    if (guest == nullptr) return;
    for (const auto& option : guest->adapter().options())
        if (const auto old = saved.find(option.name);
            old != saved.end() &&
            std::count(option.values.begin() + 1, option.values.end(), old->second) > 0)
            scenario.setup.options.insert(*old);
}

}  // namespace whitewater::scenarios
