// Compares two versions of a Raft for a single saved failure.
#include "tools/whitewater/replay/whose_failure.hpp"

#include <fmt/format.h>

#include <array>
#include <utility>

#include "scenarios/campaign/runs/pool_executor.hpp"
#include "scenarios/campaign/save/first_difference.hpp"
#include "scenarios/campaign/trials/trials.hpp"
#include "scenarios/campaign/versions/base.hpp"
#include "scenarios/campaign/versions/project_build.hpp"
#include "scenarios/triage/comparison.hpp"
#include "tools/whitewater/options/raft_choice.hpp"
#include "tools/whitewater/replay/folder_raft.hpp"
#include "tools/whitewater/support/output/print.hpp"
#include "tools/whitewater/support/progress.hpp"

namespace whitewater::tools {

using scenarios::Project;
using scenarios::Scenario;
using scenarios::Suspect;

namespace {

// Finds out whether `options.base`, the version to compare with, has the failure, too. It may use
// `budgets` times the events that `test` has for all its comparisons.
Suspect compare_failure(const scenarios::SavedVerdict& saved, const Scenario& original,
                        const campaign::SimulationOptions& options, std::uint64_t budgets) {
    const scenarios::RunResult result = campaign::result_in_new_process(original, options);
    // Compare by the symptom, the ID with which the failure began, if the folder has saved one.
    Suspect suspect{.id = saved.symptom.empty() ? saved.finding.id : saved.symptom,
                    .events = result.figures.records};
    const scenarios::Finding* const found = match_in(result, suspect.id);
    if (found != nullptr) {
        suspect.event = found->event;
        suspect.time = found->at;
    }
    // If the original run no longer has the failure, it was probably fixed. Then many seeds would
    // show nothing, so use only a small budget.
    const std::uint64_t events = campaign::events_to_compare(*options.guest);
    const std::uint64_t budget = found == nullptr ? events / 16 : budgets * events;
    ProgressLine line;
    const auto original_of = [&](const scenarios::RunId&) {
        return campaign::OriginalRun{original, options};
    };
    // The comparison needs the trials, whose callback needs the comparison, so it is made last.
    std::optional<scenarios::VersionComparison> comparison;
    const auto show_progress = [&] {
        const double done = std::min(1.0, host::fraction_of(comparison->events_spent(), budget));
        line.show(fmt::format("comparing, {:.0f}%", 100 * done));
    };
    campaign::Trials change(options.guest, original_of, options, show_progress);
    campaign::Trials base(options.base, original_of, options, show_progress);
    comparison.emplace(change, base, budget);
    comparison->add({&suspect});
    comparison->decide_rest();
    line.clear();
    return suspect;
}

// Opens the Raft that had the failure, if it may run.
Result<std::shared_ptr<rafts::Guest>> open_failed_raft(const FailureFile& failure,
                                                       rafts::Guest::Terms terms) {
    const Result<Project> project = campaign::project_here();
    const scenarios::RaftSource& source = failure.saved.source;
    if (!project || source.is_empty() || is_bundled_release(source) ||
        !names_raft_of(*project, failure))
        return open_saved_raft(failure, {}, terms);
    if (const auto done = campaign::build_project(*project, console()); !done) return done.errors();
    return campaign::open_raft_of(*project, terms, console());
}

}  // namespace

bool is_other_raft(const FailureFile& failure, const Parsed& parsed,
                   const CommandOptions& options) {
    const scenarios::SavedVerdict& saved = failure.saved;
    const scenarios::RaftUnderTest raft = options.simulation.raft();
    if (raft.is_ours() || saved.raft == raft.name) return false;
    const scenarios::RaftSource& source = saved.source;
    // A folder that a kit's unit test has written doesn't say where its Raft is, or names a copy of
    // the project's.
    if (!saved.raft.empty() && source.is_empty()) return false;
    const bool is_by_project = options.project != nullptr && uses_raft_of_project(parsed);
    if (is_by_project && !source.file.starts_with('@'))
        return !campaign::has_same_name(saved.raft, raft.name);
    const rafts::BuildRequest request = build_request_of(parsed);
    const bool is_chosen = names_raft(parsed) || is_by_project;
    if (!is_chosen && request.version.empty() && request.checkout.empty()) return false;
    return !campaign::is_raft_of(campaign::project_for_raft(source), options.simulation.source());
}

// Compares the Raft of `options`, as the base, with the one that had the failure.
OtherRaftVerdict verdict_on_other_raft(const FailureFile& failure, const Scenario& original,
                                       const campaign::SimulationOptions& options) {
    using scenarios::Attribution;
    Result<std::shared_ptr<rafts::Guest>> failed_raft = open_failed_raft(failure, options.terms);
    if (failed_raft) failed_raft = failed_raft.value()->upgraded_like(*options.guest);
    if (!failed_raft)
        return {Attribution::unattributed,
                "Different timing may just hide it. To compare the two, replay the folder with its "
                "own Raft, and name this one with --base."};
    // The folder's Raft takes the place of the change, so a "new" failure is one that only it has.
    campaign::SimulationOptions both = options;
    both.base = std::exchange(both.guest, *failed_raft);
    const Suspect suspect = compare_failure(failure.saved, original, both, /*budgets=*/1);
    return {suspect.attribution, evidence_for(suspect, "the folder's Raft", "this one")};
}

// Opens the version that `base` names, and prints whether it has the failure, too, with the
// evidence. For a new failure, it adds the first call that the two versions answer differently.
std::vector<Diagnostic> print_verdict_on_base(const std::string& base, const FailureFile& failure,
                                              const Scenario& original,
                                              campaign::SimulationOptions options) {
    // `test` suggests this command if it couldn't tell whether a failure is new. It may have spent
    // its whole budget of events on that failure, so this needs a larger one.
    constexpr std::uint64_t budgets = 4;
    const Project project = campaign::project_of(options.source());
    const Result<campaign::Base> opened = campaign::open_base(base, project, options, console());
    if (!opened) return opened.errors();
    options.base = opened->guest;
    print_err("comparing with the base {}\n", opened->title);
    const Suspect suspect = compare_failure(failure.saved, original, options, budgets);
    // In the order of scenarios::Attribution.
    constexpr std::array verdicts{"can't tell whether the base has the failure",
                                  "the failure is new", "the failure is pre-existing"};
    print_wrapped(printable_lines(fmt::format(
        "{}\n  {}\n", verdicts[std::to_underlying(suspect.attribution)], evidence_for(suspect))));
    if (suspect.attribution != scenarios::Attribution::is_new) return {};
    const scenarios::RunResult result = campaign::result_in_new_process(original, options);
    if (const auto difference = campaign::first_difference_in(original, result, options))
        print_lines("the first difference in the original run:\n" + difference->lines + "\n");
    return {};
}

}  // namespace whitewater::tools
