// The limits that end a run which would never end, or which would use up the memory.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>

#include "sim/base/time.hpp"
#include "sim/world/world.hpp"

namespace whitewater::scenarios {

// A run with a load needs about 50 bytes per event, and a run of this many events takes about half
// a minute. That is enough for two hours of a busy cluster, or for three days of an idle one.
inline constexpr std::uint64_t default_max_events = 100'000'000;

// Watches the progress of one run. All limits depend only on the simulation, never on the speed of
// the machine.
class RunLimits {
  public:
    explicit RunLimits(std::uint64_t max_events) : max_events_(max_events) {}

    // Call this before each event.
    void note_time(const sim::World& world) {
        if (world.now() == instant_) return;
        instant_ = world.now();
        steps_before_ = world.steps();
    }

    struct Exceeded {
        std::string name;  // of the finding
        std::string sentence;
        std::string id{};
    };
    bool is_exceeded(sim::World& world) const;
    // Returns the limit that the run has reached. REQUIRES: is_exceeded().
    Exceeded exceeded(sim::World& world) const;

  private:
    std::uint64_t max_events_;
    Time instant_;                    // the current time of the world
    std::uint64_t steps_before_ = 0;  // world.steps() when that time began
};

}  // namespace whitewater::scenarios
