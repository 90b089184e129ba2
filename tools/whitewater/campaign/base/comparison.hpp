// Runs two versions of a Raft side by side, to learn whose failures they are, and how many runs the
// change has altered. suspect.hpp has the rule. Its limits count events, and never time, so each
// machine gets the same verdicts.
#pragma once

#include <functional>
#include <vector>

#include "tools/whitewater/campaign/base/trials.hpp"

namespace whitewater::tools {

// Returns the events that a test spends on other seeds, which take up to a minute of one core.
// Suspects that are about to be new get more.
inline std::uint64_t events_to_compare(const Guest& guest) {
    return guest.is_program() ? 4'000'000 : 24'000'000;
}

// A run that the change has passed.
struct PassedRun {
    scenarios::RunId run;
    std::uint64_t fingerprint = 0;
    std::uint64_t events = 0;
};

struct AlteredRuns {
    std::uint64_t repeated = 0;  // runs
    std::uint64_t altered = 0;
};

class VersionComparison {
  public:
    // Gets the share of the work that is done.
    using Report = std::function<void(double)>;

    // The change is the guest of the options, which must outlive this object.
    // REQUIRES: they have a base.
    VersionComparison(const SimulationOptions& options, const OriginalOf& original_of,
                      Report report)
        : options_(options),
          original_of_(original_of),
          report_(std::move(report)),
          change_(options.guest, original_of, options),
          base_(options.base, original_of, options) {}

    // Attributes as many suspects as it can with about this many events.
    void attribute(const std::vector<Suspect*>& suspects, std::uint64_t budget);

    // Repeats the runs with the base. If the change has altered many, it repeats only a sample.
    AlteredRuns count_altered(std::vector<PassedRun> runs);

  private:
    struct OpenSuspect;

    std::vector<OpenSuspect> repeat_with_base(const std::vector<Suspect*>& suspects,
                                              Scoreboard& board);
    std::vector<std::pair<OpenSuspect*, Trial>> next_round(std::vector<OpenSuspect>& undecided,
                                                           const Scoreboard& board,
                                                           std::uint64_t budget);

    const SimulationOptions& options_;
    OriginalOf original_of_;
    Report report_;
    Trials change_;
    Trials base_;
    std::uint64_t spent_ = 0;  // events, with other seeds
};

}  // namespace whitewater::tools
