// Tells the user that a failure is being shrunk, which may take minutes.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <optional>

namespace whitewater::testing {

// Prints a line to standard error every few seconds.
class ShrinkProgress {
  public:
    using Clock = std::chrono::steady_clock;

    void count_run(Clock::time_point now = Clock::now());
    void note_steps(std::size_t steps) { steps_ = steps; }

  private:
    Clock::time_point last_line_;
    std::uint64_t runs_ = 0;
    std::optional<std::size_t> steps_;  // of the shortest scenario so far
};

}  // namespace whitewater::testing
