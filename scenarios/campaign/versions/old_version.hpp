// Puts the version that --upgrade-from names beside the Raft under test.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "scenarios/campaign/options/simulation_options.hpp"

namespace whitewater::campaign {

// Builds and opens the old version, and returns `options.guest` with that beside it. A git revision
// is built as the project in `directory` says, or else that of the working directory.
// REQUIRES: `options.guest` has no old version yet.
Result<std::shared_ptr<rafts::Guest>> guest_upgraded_from(const std::string& name,
                                                          const SimulationOptions& options,
                                                          host::Notifier& notifier,
                                                          const std::string& directory = ".");

// Returns a note on each file that differs between two checkouts of a library, but that its adapter
// never runs. REQUIRES: `upgraded` has an old version.
std::vector<std::string> notes_on_untested_changes(const rafts::Guest& upgraded);

}  // namespace whitewater::campaign
