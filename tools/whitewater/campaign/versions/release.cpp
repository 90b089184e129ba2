// Reads the release of a checkout from its tags, or from what its adapter reports.
#include "tools/whitewater/campaign/versions/release.hpp"

#include <filesystem>
#include <vector>

#include "tools/whitewater/adapters/build/builder.hpp"
#include "tools/whitewater/campaign/versions/base_files.hpp"
#include "tools/whitewater/support/output/print.hpp"

namespace whitewater::tools {

std::string release_behind(const Guest& guest, const LibraryManifest& manifest) {
    const scenarios::RaftSource& source = guest.source();
    if (!source.version.empty()) return source.version;
    if (source.checkout.empty()) return manifest.version;
    std::vector<std::string> clues;
    // If the library is only a folder of a repository, the tags are those of another product.
    if (std::filesystem::exists(std::filesystem::path(source.checkout) / ".git"))
        clues = releases_in("HEAD", source.checkout);
    // A crate or a Maven project names its version, even in a clone without tags.
    if (const char* reported = guest.raft().adapter().functions().version)
        clues.emplace_back(reported);
    // A fork has tags of its own, such as "v1.7.3-acme.2" or "v12.0.0", which no registry knows.
    for (const std::string& clue : clues)
        if (without_v(clue).find_first_not_of("0123456789.") == std::string_view::npos &&
            !clue.empty() && !is_untried(manifest, clue))
            return (manifest.version.starts_with('v') ? "v" : "") + std::string(without_v(clue));
    print_err(
        "no tag tells which release {} descends from, so known-bugs compares with {}; "
        "'git fetch --tags --unshallow' may fetch one\n",
        source.checkout, manifest.version);
    return manifest.version;
}

}  // namespace whitewater::tools
