// Parses a test's setup, and adds the project's settings and options that it leaves open.
#include "scenarios/testing/start.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "scenarios/language/features.hpp"
#include "scenarios/language/hints/hints.hpp"
#include "scenarios/run/setup/overrides.hpp"
#include "scenarios/testing/raft_under_test.hpp"
#include "scenarios/testing/test_project.hpp"

namespace whitewater::test::detail {

namespace {

constexpr whitewater::Duration lifted_limit = seconds(86'400);  // a day

// Returns the settings of the project's `set` for which the scenario has no line.
std::vector<std::string> open_settings(const scenarios::Scenario& scenario) {
    std::vector<std::string> settings = testing::TestProject::current().settings();
    std::erase_if(settings, [&scenario](const std::string& text) {
        scenarios::Scenario scratch = scenario;
        std::set<scenarios::Setting> named;
        override_setup(scratch, {text}, &named);
        return std::ranges::any_of(
            named, [&scenario](scenarios::Setting setting) { return writes(scenario, setting); });
    });
    return settings;
}

}  // namespace

Result<scenarios::Scenario> start_of(const Options& options) {
    std::string setup = options.setup;
    if (options.client_timeout)
        setup += "\nclient timeout " + to_text(microseconds(options.client_timeout->count()));
    const std::string text = fmt::format("nodes {}\nclients {}\nseed 1\n{}\nwait 0s\n",
                                         options.nodes, options.clients, setup);
    Result<scenarios::Scenario> parsed = scenarios::parse_with_hints(text, "Options");
    if (!parsed) return parsed;
    scenarios::Scenario& start = *parsed;
    if (start.steps.size() > 1)
        return diagnostic_at(start, start.steps.front().at, "pass a step to Cluster::step()");
    if (start.setup.must)
        return diagnostic_at(start, {}, "'must violate' works only in a scenario file");
    if (auto errors = override_setup(start, open_settings(start)); !errors.empty()) return errors;
    if (auto mistakes = testing::fit_to_test(start); !mistakes.empty()) return mistakes;
    if (start.setup.limit == scenarios::Setup{}.limit) start.setup.limit = lifted_limit;
    start.steps.clear();
    start.source.lines.clear();
    for (scenarios::SetupLine& line : start.source.setup) line.at = {};
    return parsed;
}

void drop_needless_limit(scenarios::Scenario& recording, Time end) {
    const whitewater::Duration usual = scenarios::Setup{}.limit;
    if (recording.setup.limit == lifted_limit && end < Time{} + usual)
        recording.setup.limit = usual;
}

}  // namespace whitewater::test::detail
