// Tells the user of a test about a failure before and while it is shrunk.
#include <fmt/format.h>

#include "scenarios/testing/scenario_test.hpp"

namespace whitewater::testing::detail {

void announce_failure(const std::string& name, std::uint64_t seed, const std::string& id) {
    fmt::print(stderr, "{} fails with seed {} ({}); shrinking it\n", name, seed, id);
}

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

}  // namespace whitewater::testing::detail
