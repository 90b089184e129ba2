// The base of a change: the version of the Raft with which it is compared.
#pragma once

#include <memory>
#include <string>

#include "scenarios/campaign/options/simulation_options.hpp"
#include "scenarios/campaign/versions/base_files.hpp"
#include "scenarios/host/notifier.hpp"
#include "scenarios/triage/project/project.hpp"

namespace whitewater::campaign {

// `--base none` turns off the comparison, even if whitewater.toml names a base.
inline constexpr std::string_view no_base = "none";

struct Base {
    struct Sources {
        BaseFiles base;
        BaseFiles change;
    };

    std::shared_ptr<rafts::Guest> guest;
    std::string name;           // as for --base
    std::string title;          // "origin/main (1a2b3c4)"
    std::string in_place_of{};  // the base that the user has named, if that can't be built
    // Those of the named base. A shared object or a release from a registry has none.
    std::optional<Sources> sources{};
    bool is_unchanged_head = false;  // the base is HEAD, and no tracked file has changed
};

// Returns a project that names this Raft and has no `build`, as if ./whitewater.toml said only
// that.
scenarios::Project project_for_raft(const scenarios::RaftSource& raft);

// Returns the project of the working directory if it names this Raft, or else project_for_raft().
scenarios::Project project_of(const scenarios::RaftSource& raft);

// Opens the Raft, after building it if it is a library. A program starts in `directory`.
Result<std::shared_ptr<rafts::Guest>> open_raft_at(const scenarios::RaftSource& raft,
                                                   rafts::Guest::Terms terms,
                                                   const std::string& directory,
                                                   host::Notifier& notifier);
// Opens the Raft that the project names, without running the project's `build`.
Result<std::shared_ptr<rafts::Guest>> open_raft_of(const scenarios::Project& project,
                                                   rafts::Guest::Terms terms,
                                                   host::Notifier& notifier);

// Opens the base, the version to compare the project's Raft with, and builds it unless the cache
// has it. `name` is a git revision, a folder, a shared object, or a released version, in this order
// of preference.
// REQUIRES: `options` has the project's own Raft, which was opened after
// Guest::keep_versions_apart().
Result<Base> open_base(const std::string& name, const scenarios::Project& project,
                       const SimulationOptions& options, host::Notifier& notifier);
// Does the same for --upgrade-from. That may name the project's Raft itself, and has no fallback.
Result<Base> open_old_version(const std::string& name, const scenarios::Project& project,
                              const SimulationOptions& options, host::Notifier& notifier);

}  // namespace whitewater::campaign
