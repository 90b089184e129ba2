// Finding the first use of each feature that is still missing.
#include "scenarios/run/missing_features.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <string>

#include "raft/invariants/safety/names.hpp"
#include "scenarios/bugs/planted.hpp"
#include "scenarios/language/parse/suggest.hpp"
#include "scenarios/run/liveness/service_check.hpp"
#include "scenarios/verdict/findings/findings.hpp"
#include "scenarios/verdict/findings/verdict.hpp"

namespace whitewater::scenarios {

namespace {

bool names_liveness(std::string_view word) {
    return word == scenarios::name_of(Verdict::liveness) ||
           std::ranges::contains(recovery_ids, word) || std::ranges::contains(service_ids, word);
}

std::vector<std::string_view> names_to_violate() {
    std::vector<std::string_view> names(raft::check_names().begin(), raft::check_names().end());
    names.append_range(recovery_ids);
    names.emplace_back(scenarios::name_of(Verdict::liveness));
    return names;
}

// There are too many names to print, so this gives the nearest one, or the command that lists them.
std::string hint_for(std::string_view word, const std::vector<std::string_view>& names,
                     std::string_view command) {
    const std::string hint = did_you_mean(word, names);
    return hint.empty() ? fmt::format("; 'whitewater {}' lists all names", command) : hint;
}

}  // namespace

std::vector<Diagnostic> missing_features(const Scenario& scenario) {
    std::vector<Diagnostic> found;
    const auto report = [&](const Spot& at, const std::string& message) {
        found.push_back(diagnostic_at(scenario, at, message));
    };
    const Setup& setup = scenario.setup;
    if (setup.mutation && bugs::names().empty())
        report(setup.mutation_at,
               "only the program whitewater has the planted bugs, and not its C++ libraries");
    else if (setup.mutation && !bugs::is_known(*setup.mutation))
        report(setup.mutation_at,
               fmt::format("there is no mutation called '{}'{}", *setup.mutation,
                           hint_for(*setup.mutation, {bugs::names().begin(), bugs::names().end()},
                                    "list @bugs")));
    if (setup.application) {
        report(spot_of(scenario, Setting::application),
               fmt::format("only a C++ test has the state machine '{}'; run that test, with "
                           "WHITEWATER_REPLAY=FOLDER for a saved failure",
                           *setup.application));
    }
    if (setup.must) {
        std::vector<std::string> checks = setup.must->alternatives;
        std::erase(checks, scenarios::name_of(Verdict::liveness));
        if (!names_liveness(setup.must->property))
            checks.insert(checks.begin(), setup.must->property);
        for (const std::string& name : checks)
            if (!raft::check_named(name))
                report(setup.must->at,
                       fmt::format("nothing called '{}' is checked{}", name,
                                   hint_for(name, names_to_violate(), "explain --all")));
    }
    return found;
}

}  // namespace whitewater::scenarios
