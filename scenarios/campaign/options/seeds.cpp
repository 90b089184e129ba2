// Reads --seed and --seeds.
#include "scenarios/campaign/options/seeds.hpp"

#include <fmt/format.h>

#include "scenarios/host/files.hpp"
#include "scenarios/language/quantity.hpp"
#include "tools/whitewater/support/options.hpp"
#include "tools/whitewater/support/output/print.hpp"

namespace whitewater::campaign {

namespace po = boost::program_options;
using scenarios::read_count;

void add_seed_options(po::options_description& options) {
    options.add_options()("seed", tools::text_value("N"),
                          "run with this seed (default: the scenario's)")(
        "seeds", tools::text_value("A..B"), "run every seed in this range, such as 1..1000");
}

std::optional<Seeds> seeds_given(const po::variables_map& given, std::vector<Diagnostic>& errors) {
    const bool is_range = given.contains("seeds");
    if (!is_range && !given.contains("seed")) return std::nullopt;
    if (is_range && given.contains("seed")) {
        errors.push_back(about("--seed", "cannot be combined with --seeds"));
        return std::nullopt;
    }
    const std::string name = is_range ? "seeds" : "seed";
    const Result<Seeds> seeds = parse_seeds("--" + name, given[name].as<std::string>());
    // People write --seeds 100 and expect a hundred seeds.
    if (seeds && is_range && seeds->last > 1 && read_count(given[name].as<std::string>()).value)
        tools::print_err("--seeds {0} runs only seed {0}; for {0} seeds, write --seeds 1..{0}\n",
                         seeds->last);
    if (seeds) return *seeds;
    errors.append_range(seeds.errors());
    return std::nullopt;
}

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
