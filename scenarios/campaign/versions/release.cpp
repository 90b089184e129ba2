// Reads the release of a checkout from its tags, or from what its adapter reports.
#include "scenarios/campaign/versions/release.hpp"

#include <algorithm>
#include <filesystem>

#include "scenarios/campaign/versions/base_files.hpp"
#include "scenarios/rafts/build/builder.hpp"

namespace whitewater::campaign {

namespace {

// Returns "3.6.0" for "v3.6.0", and for "v3.6.0-rc.1", because a project that releases from
// branches has only such tags on its main branch. Returns "" for a tag such as "v1.7.3-acme.2".
std::string release_of_tag(std::string_view tag) {
    tag = rafts::without_v(tag);
    const std::string_view numbers = tag.substr(0, tag.find_first_not_of("0123456789."));
    const std::string_view rest = tag.substr(numbers.size());
    const bool is_upstream = rest.empty() || rest.starts_with("-alpha") ||
                             rest.starts_with("-beta") || rest.starts_with("-rc");
    return is_upstream ? std::string(numbers) : "";
}

}  // namespace

std::vector<std::string> releases_behind(const rafts::Guest& guest,
                                         const rafts::LibraryManifest& manifest,
                                         host::Notifier& notifier) {
    constexpr std::size_t most_tries = 5;
    const scenarios::RaftSource& source = guest.source();
    if (!source.version.empty()) return {source.version};
    if (source.checkout.empty()) return {manifest.version};
    std::vector<std::string> clues;
    // If the library is only a folder of a repository, the tags are those of another product.
    if (std::filesystem::exists(std::filesystem::path(source.checkout) / ".git"))
        clues = releases_in("HEAD", source.checkout);
    // A crate or a Maven project names its version, even in a clone without tags.
    if (const char* reported = guest.raft().adapter().functions().version)
        clues.emplace_back(reported);
    std::vector<std::string> releases;
    for (const std::string& clue : clues) {
        const std::string numbers = release_of_tag(clue);
        const std::string release = (manifest.version.starts_with('v') ? "v" : "") + numbers;
        if (!numbers.empty() && !rafts::is_untried(manifest, release) &&
            releases.size() < most_tries && !std::ranges::contains(releases, release))
            releases.push_back(release);
    }
    if (!releases.empty()) return releases;
    notifier.note(
        "no tag tells which release {} descends from, so known-bugs compares with {}; "
        "'git fetch --tags --unshallow' may fetch one",
        source.checkout, manifest.version);
    return {manifest.version};
}

}  // namespace whitewater::campaign
