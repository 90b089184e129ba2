// Applies the rules for a whole search to the cases of a test.
#include "scenarios/testing/evidence.hpp"

#include <fmt/format.h>

#include <cstdlib>

#include "scenarios/verdict/substance.hpp"
#include "scenarios/testing/raft_under_test.hpp"
#include "sim/base/printable.hpp"

namespace whitewater::test::detail {

Objection lack_of_evidence(const scenarios::Tally& runs, Author author, const SharedByCases& shared,
                           const std::string& command) {
    const auto failure = [&shared](const std::string& message) {
        return shared.about_test(Objection::Kind::failure, message);
    };
    // A program has other tests beside one that a known bug blocks. But if it blocks random
    // scenarios, too, nothing is left.
    const bool is_search = author == Author::swarm || author == Author::generator;
    if (have_all_ended(runs) && !is_search)
        return shared.about_test(Objection::Kind::skip,
                                 "a known failure ended every run, or none was applicable");
    const auto vacuous = runs.exemptions.find(scenarios::vacuous_run);
    if (vacuous != runs.exemptions.end() && vacuous->second.runs == runs.runs)
        return failure("vacuous: no case has tested what it was meant to: " +
                       printable(vacuous->second.example.reason));
    std::vector<scenarios::Finding> lacks =
        judge_vacuity(runs, testing::run_options().known).findings;
    if (const auto few = judge_share_of_passes(runs); few && is_search) lacks.push_back(*few);
    if (!lacks.empty())
        return failure(fmt::format("vacuous: {}: {}\n", lacks[0].id, lacks[0].sentence));
    for (const auto& [description, goal] : shared.goals)
        if (!goal.is_reached)
            return {
                Objection::Kind::failure,
                fmt::format(
                    "sometimes \"{}\" was true in none of {} cases\n  reproduce it with\n    {}",
                    printable(description), runs.runs, command),
                goal.caller.file, goal.caller.line};
    return {};
}

std::string remarks_on(scenarios::Tally runs) {
    const auto seed_of = [](scenarios::RunId run) { return fmt::format("seed {}", run.seed); };
    const std::string of_all_runs =
        exemption_lines(judge_vacuity(runs, testing::run_options().known).exemptions);
    const char* const verbose = std::getenv("WHITEWATER_VERBOSE");
    if ((verbose != nullptr && std::string_view(verbose) == "1") || have_all_ended(runs))
        return exemption_counts(runs, seed_of) + of_all_runs + coverage_and_advice(runs, seed_of);
    std::erase_if(runs.exemptions, [](const auto& keyed) {
        return !keyed.first.starts_with("known.") && !keyed.first.starts_with("kept.");
    });
    return exemption_counts(runs, seed_of) + of_all_runs;
}

}  // namespace whitewater::test::detail
