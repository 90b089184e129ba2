// The defaults of an adapter's options. A scenario names only the options that it changes, so a
// failure's folder remembers the others, and still fails after a default has changed.
#pragma once

#include <algorithm>
#include <string_view>

#include "scenarios/language/scenario.hpp"
#include "scenarios/run/setup/guest_raft.hpp"

namespace whitewater::scenarios {

// Returns the default of each option. `guest` is null for our own Raft, which has no options.
inline OptionValues defaults_of(const GuestRaft* guest) {
    OptionValues defaults;
    if (guest == nullptr) return defaults;
    for (const auto& option : guest->adapter().options()) defaults[option.name] = option.values[0];
    return defaults;
}

// Sets an option to its saved default if the adapter's default has changed since, the adapter still
// offers the old value, and the scenario doesn't set the option.
inline void keep_defaults(Scenario& scenario, const OptionValues& saved, const GuestRaft* guest) {
    if (guest == nullptr) return;
    for (const auto& option : guest->adapter().options()) {
        const auto old = saved.find(option.name);
        if (old == saved.end()) continue;
        // The first value is today's default.
        const bool is_other_value =
            std::count(option.values.begin() + 1, option.values.end(), old->second) > 0;
        if (is_other_value) scenario.setup.options.insert(*old);
    }
}

// Whitewater 0.5 ran hashicorp/raft 1.7 without pre-vote if the old version was 1.6, which lacks
// it. Writes that into the scenario of a failure that 0.5 has saved, so that its run stays the
// same. `saved_by` is a version of Whitewater. The earlier ones had no upgrades.
inline void keep_switches(Scenario& scenario, std::string_view saved_by, const GuestRaft* guest) {
    if (guest != nullptr && saved_by.starts_with("0.5.")) guest->use_common_switches(scenario);
}

}  // namespace whitewater::scenarios
