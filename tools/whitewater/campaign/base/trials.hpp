// Repeats runs with one of two versions of a Raft, and with other seeds.
#pragma once

#include <functional>
#include <memory>
#include <vector>

#include "tools/whitewater/campaign/base/suspect.hpp"
#include "tools/whitewater/campaign/simulation_options.hpp"

namespace whitewater::tools {

// A run that the change has made.
struct OriginalRun {
    scenarios::Scenario scenario;  // with its seed
    SimulationOptions options;
};
// Workers call this, so it must know all runs before the first trial.
using OriginalOf = std::function<OriginalRun(const scenarios::RunId&)>;

struct Trial {
    scenarios::RunId run{};
    std::set<std::string> known{};  // further words for --known
    std::uint64_t most_events = 0;
    Seeding seeding{};
    std::uint64_t number = 0;  // chooses the seed, unless that is the original one
};

// Returns why this Raft can't run the scenario as the change does; empty if it can. It still runs
// the scenario if it only lacks an option.
std::string obstacle_for(const Guest& guest, const scenarios::Scenario& scenario);

class Trials {
  public:
    // `options` gives the number of workers, and says if the user has interrupted.
    Trials(std::shared_ptr<Guest> version, OriginalOf original_of,
           const SimulationOptions& options);

    // Returns the results in order. After Ctrl-C, the last ones are missing. A scenario that this
    // version can't run has a result without events.
    std::vector<scenarios::RunResult> run(const std::vector<Trial>& trials,
                                          const std::function<void()>& report);

  private:
    struct Prepared {
        scenarios::Scenario scenario;
        scenarios::RunOptions options;
    };

    Prepared prepare(const Trial& trial) const;
    Task task() const;

    std::shared_ptr<Guest> version_;
    OriginalOf original_of_;
    const SimulationOptions& options_;
    PersistentWorkers persistent_;  // only for a program
};

}  // namespace whitewater::tools
