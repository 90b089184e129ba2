// Parses and prints a range of seeds.
#include "scenarios/campaign/options/seeds.hpp"

#include <fmt/format.h>

#include "scenarios/language/quantity.hpp"

namespace whitewater::campaign {

using scenarios::read_count;

Seeds own_seeds(const scenarios::Scenario& scenario) {
    if (scenario.setup.must) return {1, scenario.setup.must->seeds};
    return {scenario.setup.seed, scenario.setup.seed};
}

Result<Seeds> parse_seeds(const std::string& option, const std::string& text) {
    const std::size_t dots = text.find("..");
    const auto first = read_count(text.substr(0, dots)).value;
    const auto last = dots == std::string::npos ? first : read_count(text.substr(dots + 2)).value;
    if (!first.has_value() || !last.has_value())
        return about(option, fmt::format("'{}' is not a seed; write 7 or 1..1000", text));
    if (*first > *last)
        return about(option, fmt::format("'{}' is backwards; write {}..{}", text, *last, *first));
    return Seeds{*first, *last};
}

std::string to_text(const Seeds& seeds) {
    if (seeds.first == seeds.last) return fmt::format("seed {}", seeds.first);
    return fmt::format("seeds {}..{}", seeds.first, seeds.last);
}

}  // namespace whitewater::campaign
