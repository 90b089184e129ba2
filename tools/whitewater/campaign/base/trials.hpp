// Repeats runs with one of two versions of a Raft, and with other seeds.
#pragma once

#include <functional>
#include <memory>
#include <vector>

#include "tools/whitewater/campaign/base/suspect.hpp"
#include "tools/whitewater/campaign/simulation_options.hpp"

namespace whitewater::tools {

// A run of the changed Raft, as it first happened.
struct OriginalRun {
    scenarios::Scenario scenario;  // with its seed
    SimulationOptions options;
};
// Looks up a run's scenario and options. Forked workers call it, so it must know all runs before
// the first trial starts.
using OriginalRunLookup = std::function<OriginalRun(const scenarios::RunId&)>;

// One repetition of a run of the change, with either version.
struct Trial {
    scenarios::RunId run{};
    std::set<std::string> known{};  // further words for --known
    std::uint64_t most_events = 0;
    SeedChoice seeding{};
    std::uint64_t number = 0;  // makes the seed or the delays differ from trial to trial
};

// Returns why this Raft can't run the scenario as it is, such as a missing feature or option.
// Returns an empty string if it can.
std::string why_cannot_run(const Guest& guest, const scenarios::Scenario& scenario);

class Trials {
  public:
    // `options` gives the number of workers, and says if the user has interrupted.
    Trials(std::shared_ptr<Guest> version, OriginalRunLookup original_of,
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
    OriginalRunLookup original_of_;
    const SimulationOptions& options_;
    PersistentWorkers persistent_;  // used only if the version is a separate program
};

}  // namespace whitewater::tools
