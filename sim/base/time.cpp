// Prints times and durations.
#include "sim/base/time.hpp"

#include <fmt/format.h>

#include <cstdlib>

namespace whitewater {

std::string to_text(Duration d) {
    if (d.us % 1'000'000 == 0) return fmt::format("{}s", d.us / 1'000'000);
    if (d.us % 1'000 == 0) return fmt::format("{}ms", d.us / 1'000);
    return fmt::format("{}us", d.us);
}

std::string to_text(Time t) {
    const char* sign = t.us < 0 ? "-" : "";  // the clock of a recorded history may start anywhere
    const std::int64_t whole = std::abs(t.us / 1'000'000);
    const std::int64_t rest = std::abs(t.us % 1'000'000);
    if (rest % 1'000 == 0) return fmt::format("{}{}.{:03}s", sign, whole, rest / 1'000);
    return fmt::format("{}{}.{:06}s", sign, whole, rest);
}

}  // namespace whitewater
