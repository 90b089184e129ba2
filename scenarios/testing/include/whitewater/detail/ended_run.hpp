// A run, as the property of a holds_for_* function sees it.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace whitewater::testing {

struct SimulatedTime {
    std::int64_t us = 0;
};

struct EndedRun {
    struct Figures {
        SimulatedTime ended;
        std::uint64_t steps = 0;    // events that the simulator executed
        std::uint64_t records = 0;  // events in the trace
        std::uint64_t elections = 0;
        std::uint64_t committed = 0;  // the index of the last entry that any server committed
        std::uint64_t operations = 0;
        std::uint64_t answered = 0;
        std::optional<SimulatedTime> recovery;  // how long that took after the last fault
        std::vector<std::string> faults;        // "crash 12" for each kind that took effect
    };

    std::uint64_t seed = 0;
    Figures figures;
};

}  // namespace whitewater::testing
