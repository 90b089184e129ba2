// Finds the release of a bundled library from which a project's Raft descends.
#pragma once

#include <string>
#include <vector>

#include "scenarios/host/notifier.hpp"
#include "scenarios/rafts/build/manifest.hpp"
#include "scenarios/rafts/guest.hpp"

namespace whitewater::campaign {

// Returns the release that the guest runs, or those on which its checkout may build, with the
// newest first. A later release would make each bug that upstream has fixed since look like the
// fork's. Without any clue, this notes that, and returns the default.
std::vector<std::string> releases_behind(const rafts::Guest& guest,
                                         const rafts::LibraryManifest& manifest,
                                         host::Notifier& notifier);

}  // namespace whitewater::campaign
