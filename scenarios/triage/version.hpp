// The way in which triage asks for further runs. The caller decides in which process they happen.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "scenarios/triage/suspect.hpp"

namespace whitewater::scenarios {

inline constexpr std::uint64_t no_tighter_limit = UINT64_MAX;

// One repetition of a run of the change, with any version.
struct Trial {
    RunId run{};
    std::set<std::string> known{};                 // further words for --known
    std::uint64_t most_events = no_tighter_limit;  // the scenario's own limit applies, too
    SeedChoice seeding{};
    std::uint64_t number = 0;  // makes the seed or the delays differ from trial to trial
    std::string scenario{};    // if not empty, this text takes the place of the run's scenario
};

// Returns the limit of events for repeating a run that had `events`. Another seed may make it
// longer, but a run that never ends must not use up the budget.
inline std::uint64_t event_limit_for_rerun(std::uint64_t events) {
    return 4 * events + 50'000;
}

// One version of the Raft under test.
class RaftVersion {
  public:
    virtual ~RaftVersion() = default;

    // Returns the results in order. After Ctrl-C, the last ones are missing. The runs leave out the
    // options and steps that this version lacks. If that isn't enough, a result has no events.
    virtual std::vector<RunResult> run(const std::vector<Trial>& trials) = 0;
    // Returns a sentence on an option or a feature of the run's scenario that this version lacks,
    // or an empty string.
    virtual std::string lack_in(const RunId& run) const = 0;
};

}  // namespace whitewater::scenarios
