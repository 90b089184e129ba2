// The failures that a project keeps in its repository, to try them again after each change.
//
//     whitewater/failures/NAME/      an example: its scenarios, its verdict, and its cause
//     whitewater/failures/NAME/2/    a further example of the same bug
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "scenarios/triage/causes/cause.hpp"
#include "scenarios/triage/project/project.hpp"

namespace whitewater::scenarios {

inline constexpr const char* kept_failures_folder = "whitewater/failures";

struct KeptExample {
    std::string folder{};
    Finding finding{};
    std::string raft{};             // the Raft with which it was found; empty for our own
    SavedOptions options{};         // only `known`, `strict`, and `fail_on`
    std::vector<Scenario> forms{};  // its shrunk and original scenario, with the project's options
    std::optional<FailureCause> cause{};  // nullopt unless a search or `keep` has determined it
    std::uint64_t patience = 1;           // multiplies the number of other seeds that it gets
    std::string symptom{};                // the ID with which the failure began; empty if unknown
    OptionValues defaults{};              // the defaults of the adapter's options when it was found
    std::string upgrade_from{};           // the old version, if one of its scenarios has upgrades
    std::string saved_by{};               // the version of Whitewater that has found it
    std::optional<FailureCause>
        found_cause{};             // that of the search, whatever `known_bug_file` says
    ProjectValue written_needs{};  // as in KnownBug
    bool has_storm_limit = false;  // as in Source

    // Adds the `known`, `strict`, and `fail_on` with which the example failed to `today`, which is
    // a RunOptions or a SavedOptions.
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
    std::optional<Project::Known> entry{};  // its [[known]] entry; nullopt: it counts as fixed
};

Result<KeptExample> read_example(const std::string& folder);
// Returns the failures in whitewater/failures, and those that [[known]] entries name elsewhere.
Result<std::vector<KeptFailure>> read_kept_failures(const Project& project);
// Returns the wrong settings, and the options and failures that don't fit this Raft. `guest` is
// null for ours.
std::vector<Diagnostic> mistakes_in(const Project& project, const std::vector<KeptFailure>& kept,
                                    const GuestRaft* guest);

}  // namespace whitewater::scenarios
