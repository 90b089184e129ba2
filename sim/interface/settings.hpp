// The settings of the simulated hardware: the network, the disks, and the clocks.
#pragma once

#include <cstdint>

#include "sim/base/ratio.hpp"
#include "sim/base/time.hpp"
#include "sim/faults/kinds.hpp"

namespace whitewater::sim {

enum class Distribution : std::uint8_t { uniform, exponential };

struct NetworkSettings {
    Duration latency_min = milliseconds(1);
    Duration latency_max = milliseconds(5);
    // exponential: latency_min plus an exponential with mean (max - min) / 2, which is capped at
    // 10 (max - min).
    Distribution distribution = Distribution::uniform;
    Ratio loss;
    Ratio duplicate;
    Ratio reorder;  // the share of messages that may overtake others on their link
};

// The number of messages on which each of the NetworkSettings had an effect.
struct NetworkEffects {
    std::uint64_t delayed = 0;
    std::uint64_t lost = 0;
    std::uint64_t duplicated = 0;
    std::uint64_t reordered = 0;  // they overtook an earlier one
};

struct DiskSettings {
    Duration sync_min = milliseconds(1);
    Duration sync_max = milliseconds(4);
    CrashStyle crash = CrashStyle::any;
    std::uint64_t sector = 512;  // in bytes
    bool is_posix = false;       // a program's own files get only what POSIX promises
};

// Each server draws its values from these ranges.
struct ClockSettings {
    Duration offset_min, offset_max;
    Ratio drift_min, drift_max;
};

}  // namespace whitewater::sim
