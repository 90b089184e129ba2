// The failures that a project keeps in its repository, to try them again after each change.
//
//     whitewater/failures/NAME/      an example: its scenarios, its verdict, and its cause
//     whitewater/failures/NAME/2/    a further example of the same bug
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "scenarios/report/verdict_file.hpp"
#include "scenarios/run/setup/raft_under_test.hpp"
#include "scenarios/triage/causes/cause.hpp"
#include "scenarios/triage/project/project.hpp"

namespace whitewater::scenarios {

inline constexpr const char* kept_failures_folder = "whitewater/failures";

// Its `source.upgrade_from` is empty unless one of its scenarios has upgrades.
struct KeptExample : SavedVerdict {
    std::string folder{};
    std::vector<Scenario> forms{};  // its shrunk and original scenario, with the project's options
    std::optional<FailureCause> cause{};  // nullopt unless a search or `keep` has determined it
    std::optional<FailureCause> found_cause{};  // that of the search, whatever bug.txt says
    std::uint64_t patience = 1;                 // multiplies the number of other seeds that it gets
    ProjectValue written_needs{};               // as in KnownBug

    // Adds the `known`, `strict`, and `fail_on` with which the example failed to `today`, which is
    // a RunOptions or a SavedOptions.
    template <class Options>
    void add_options_to(Options& today) const {
        today.known.insert_range(options.known);
        today.strict |= options.strict;
        if (options.fail_on) today.fail_on = options.fail_on;
    }
};

struct KeptFailure {
    std::string folder{};
    std::vector<KeptExample> examples{};
    std::optional<Project::Known> entry{};  // its [[known]] entry; nullopt: it counts as fixed
};

Result<KeptExample> read_example(const std::string& folder);
// Returns the failures in whitewater/failures, and those that [[known]] entries name elsewhere.
Result<std::vector<KeptFailure>> read_kept_failures(const Project& project);
// Returns the wrong settings, and the options and failures that don't fit this Raft.
std::vector<Diagnostic> mistakes_in(const Project& project, const std::vector<KeptFailure>& kept,
                                    const RaftUnderTest& raft);

}  // namespace whitewater::scenarios
