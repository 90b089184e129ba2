// Compares a changed Raft with its base, the version before the change. It finds out which failures
// the change has brought (suspect.hpp has the rule), and how many runs it has altered. All limits
// count events and not time, so each machine gets the same verdicts.
#pragma once

#include <functional>
#include <vector>

#include "tools/whitewater/campaign/base/trials.hpp"

namespace whitewater::tools {

// Returns how many simulated events `test` may spend on repeating failures with other seeds. That
// takes up to a minute of one core. A failure that looks new gets up to three times as many.
inline std::uint64_t events_to_compare(const Guest& guest) {
    return guest.is_program() ? 4'000'000 : 24'000'000;
}

// A run that the changed Raft has passed.
struct PassedRun {
    scenarios::RunId run;
    std::uint64_t fingerprint = 0;
    std::uint64_t events = 0;
};

// How many runs the version before the change has repeated, and how many went differently.
struct ChangedRunCount {
    std::uint64_t repeated = 0;  // runs
    std::uint64_t altered = 0;
};

class VersionComparison {
  public:
    // A callback for the progress, from 0 to 1.
    using Report = std::function<void(double)>;

    // Compares `options.guest`, the change, with `options.base`. REQUIRES: both are set, and
    // `options` outlives this object.
    VersionComparison(const SimulationOptions& options, const OriginalRunLookup& original_of,
                      Report report)
        : options_(options),
          original_of_(original_of),
          report_(std::move(report)),
          change_(options.guest, original_of, options),
          base_(options.base, original_of, options) {}

    // Decides for as many failures as possible whether the change has brought them, within about
    // `budget` simulated events.
    void attribute(const std::vector<Suspect*>& suspects, std::uint64_t budget);

    // Repeats the runs with the version before the change, and counts those that go differently. If
    // many do, it repeats only a sample.
    ChangedRunCount count_changed_runs(std::vector<PassedRun> runs);

  private:
    struct OpenSuspect;

    std::vector<OpenSuspect> repeat_with_base(const std::vector<Suspect*>& suspects,
                                              Scoreboard& board);
    std::vector<std::pair<OpenSuspect*, Trial>> next_round(std::vector<OpenSuspect>& undecided,
                                                           const Scoreboard& board,
                                                           std::uint64_t budget);

    const SimulationOptions& options_;
    OriginalRunLookup original_of_;
    Report report_;
    Trials change_;
    Trials base_;
    std::uint64_t spent_ = 0;  // events used of the budget
};

}  // namespace whitewater::tools
