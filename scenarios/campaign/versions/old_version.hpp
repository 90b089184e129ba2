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
                                                          const std::string& directory = ".");

// Does that for `options.upgrade_from`, unless it is empty, or the guest has its old version.
std::vector<Diagnostic> add_old_version(SimulationOptions& options,
                                        const std::string& directory = ".");

}  // namespace whitewater::campaign
