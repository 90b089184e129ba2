// Finds the release of a bundled library from which a project's Raft descends.
#pragma once

#include <string>

#include "tools/whitewater/adapters/build/manifest.hpp"
#include "tools/whitewater/adapters/guest.hpp"

namespace whitewater::tools {

// Returns the release that the guest runs, or on which its checkout builds. A later release would
// make each bug that upstream has fixed since look like the fork's. Without any clue, this prints a
// note, and returns the default.
std::string release_behind(const Guest& guest, const LibraryManifest& manifest);

}  // namespace whitewater::tools
