// The failures that a project keeps in its repository, to try them again after each change.
//
//     whitewater/failures/NAME/      an example: its scenarios, its verdict, and its cause
//     whitewater/failures/NAME/2/    a further example of the same bug
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "scenarios/cause/cause.hpp"
#include "scenarios/project/project.hpp"
#include "scenarios/shrink/shrinker.hpp"

namespace whitewater::scenarios {

inline constexpr const char* kept_failures_folder = "whitewater/failures";

struct KeptExample {
    std::string folder{};
    Finding finding{};
    std::string raft{};             // with which it was found; empty: ours
    SavedOptions options{};         // only `known`, `strict`, and `fail_on`
    std::vector<Scenario> forms{};  // the shortest first, with the options of the project
    std::optional<Cause> cause{};   // only a search can tell
    std::uint64_t patience = 1;     // multiplies the number of other seeds that it gets

    // Adds what the example needs to fail, to RunOptions or SavedOptions.
    template <class Options>
    void add_options_to(Options& today) const {
        today.known.insert(options.known.begin(), options.known.end());
        today.strict |= options.strict;
        if (options.fail_on) today.fail_on = options.fail_on;
    }
};

struct KeptFailure {
    std::string folder{};
    std::vector<KeptExample> examples{};
    std::optional<Project::Known> entry{};  // nullopt: it must pass
};

Result<KeptExample> read_example(const std::string& folder);
// Returns those in the project's folder of failures, and those that its entries name.
Result<std::vector<KeptFailure>> read_kept_failures(const Project& project);
// Returns the wrong settings, and the options and failures that don't fit this Raft. `guest` is
// null for ours.
std::vector<Diagnostic> mistakes_in(const Project& project, const std::vector<KeptFailure>& kept,
                                    const GuestRaft* guest);

// The run that says most about a kept example today.
struct Retrial {
    Scenario scenario{};
    RunResult result{};
    Signs signs{};                 // if it has failed, perhaps in another way
    std::optional<Cause> cause{};  // nullopt: no run has failed as it did
    bool has_passed = false;       // in any run; if not, another failure may hide the kept one
};

// Runs each form, and then the shortest with other seeds, until one fails as the example did. A
// change of the code may only have moved the failure.
Retrial try_again(const KeptExample& example, Executor& executor, const GuestRaft* guest);

// Turns a failed run into one that the known failure has ended: it neither passes nor fails.
void excuse_as_known(RunResult& result, const KeptFailure& known);

}  // namespace whitewater::scenarios
