// The defaults of an adapter's options. A scenario names only the options that it changes, so a
// failure's folder remembers the others, and still fails after a default has changed.
#pragma once

#include <algorithm>
#include <string_view>

#include "scenarios/language/scenario.hpp"
#include "scenarios/run/setup/guest_raft.hpp"
#include "scenarios/run/setup/raft_under_test.hpp"

namespace whitewater::scenarios {

// Makes the scenario run as it did when the version `saved_by` of Whitewater saved it, and the
// options had the defaults `saved`. It sets an option to its saved default if the adapter's default
// has changed since, the adapter still offers the old value, and the scenario doesn't set it.
inline void keep_defaults(Scenario& scenario, const OptionValues& saved, std::string_view saved_by,
                          const RaftUnderTest& raft) {
    if (raft.guest == nullptr) return;
    for (const auto& option : raft.guest->adapter().options()) {
        const auto old = saved.find(option.name);
        if (old == saved.end()) continue;
        // The first value is today's default.
        const bool is_other_value =
            std::count(option.values.begin() + 1, option.values.end(), old->second) > 0;
        if (is_other_value) scenario.setup.options.insert(*old);
    }
    // Whitewater 0.5 ran hashicorp/raft 1.7 without pre-vote if the old version was 1.6, which
    // lacks it. The earlier ones had no upgrades.
    if (saved_by.starts_with("0.5.")) raft.guest->use_common_switches(scenario);
}

}  // namespace whitewater::scenarios
