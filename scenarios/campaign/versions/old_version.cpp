// Finds the project that builds an old version, and a name for that version which can be saved.
#include "scenarios/campaign/versions/old_version.hpp"

#include <fmt/ranges.h>

#include <filesystem>

#include "scenarios/campaign/versions/base.hpp"
#include "scenarios/campaign/versions/project_copy.hpp"
#include "scenarios/rafts/build/coverage.hpp"

namespace whitewater::campaign {

namespace {

scenarios::Project project_that_builds(const scenarios::RaftSource& raft,
                                       const std::filesystem::path& directory) {
    const Result<scenarios::Project> there =
        scenarios::read_project((directory / scenarios::project_file).lexically_normal());
    return there && is_raft_of(*there, raft) ? *there : project_of(raft);
}

// Returns a name that still means this version once "HEAD" or "main" has moved on.
std::string lasting_name_of(const Base& old_version) {
    if (!old_version.sources) {
        const std::string& release = old_version.guest->source().version;
        return release.empty() ? old_version.name : release;
    }
    const std::string& commit = old_version.sources->base.commit;
    return commit.empty() ? old_version.name : commit;
}

}  // namespace

Result<std::shared_ptr<rafts::Guest>> guest_upgraded_from(const std::string& name,
                                                          const SimulationOptions& options,
                                                          host::Notifier& notifier,
                                                          const std::string& directory) {
    rafts::Guest::keep_versions_apart();
    const scenarios::RaftSource source = options.source();
    const Result<Base> opened =
        open_old_version(name, project_that_builds(source, directory), options, notifier);
    if (!opened) return opened.errors();
    const rafts::Guest& old_version = *opened->guest;
    // The hash of a command covers only the files that it names, and not what those import.
    if (source.command.empty() && old_version.title_and_hash() == options.raft().name)
        notifier.note("note: the adapter of {} is the same file as the new one", name);
    return options.guest->upgraded_from(old_version, lasting_name_of(*opened));
}

// The adapter of hashicorp/raft has its own transport, so an upgrade passes even if
// net_transport.go has changed the format on the wire. Only the builder sees the files of a
// release.
std::vector<std::string> notes_on_untested_changes(const rafts::Guest& upgraded) {
    if (!upgraded.built() || upgraded.built()->manifest.unused.empty()) return {};
    const auto& unused = upgraded.built()->manifest.unused;
    const std::filesystem::path old_checkout = upgraded.old_version().source().checkout;
    const std::string& checkout = upgraded.source().checkout;
    if (old_checkout.empty() || checkout.empty())
        return {fmt::format("not compared without two checkouts, and never run by the adapter: {}",
                            fmt::join(unused, ", "))};
    std::vector<std::string> notes;
    for (const auto& [name, file] : files_of({checkout}))
        if (rafts::matches_any(unused, name) && content_of(file) != content_of(old_checkout / name))
            notes.push_back(fmt::format(
                "the two versions differ in {}, which the adapter never runs", name.string()));
    return notes;
}

}  // namespace whitewater::campaign
