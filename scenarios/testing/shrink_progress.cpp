// Counts the runs of a shrinker, and prints them now and then.
#include "scenarios/testing/shrink_progress.hpp"

#include <fmt/format.h>

#include <string>

namespace whitewater::testing {

void ShrinkProgress::count_run(Clock::time_point now) {
    constexpr std::chrono::seconds interval{3};
    if (runs_ == 0) last_line_ = now;
    ++runs_;
    if (now - last_line_ < interval) return;
    last_line_ = now;
    std::string line = fmt::format("  shrinking: {} runs so far", runs_);
    if (steps_) line += fmt::format(", {} step{} left", *steps_, *steps_ == 1 ? "" : "s");
    fmt::print(stderr, "{}\n", line);
}

}  // namespace whitewater::testing
