// The way in which triage asks for further runs. The caller decides in which process they happen.
#pragma once

#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "scenarios/triage/causes/failed_runs.hpp"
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

// Passes trials on to another version, and remembers the IDs of its findings.
class ObservedVersion final : public RaftVersion {
  public:
    explicit ObservedVersion(RaftVersion& version) : version_(version) {}

    std::vector<RunResult> run(const std::vector<Trial>& trials) override {
        std::vector<RunResult> results = version_.run(trials);
        for (const RunResult& result : results)
            for (const Finding& finding : result.findings) ids_.insert(finding.id);
        return results;
    }
    std::string lack_in(const RunId& run) const override { return version_.lack_in(run); }
    bool has_shown(const std::string& id) const { return ids_.contains(id); }

  private:
    RaftVersion& version_;
    std::set<std::string> ids_;
};

// Repeats a trial that has reached its own, tighter limit of events, with the scenario's limit.
//
// A change lets a restarted server stay silent, so its run has 80 events. The healthy base ticks
// each millisecond, and is stopped after 50,320. That says nothing about the base, which passes if
// it may go on. See Classification.TheOtherVersionMayReachALimit.

class TrialRepeater {
  public:
    // A run that never ends takes minutes to reach the scenario's limit. So the repetitions stop
    // once such runs have wasted `budget` events, and later trials stay inconclusive.
    explicit TrialRepeater(std::uint64_t budget) : budget_(budget) {}

    // Replaces `result`, which is that of `trial`. Returns false if it is still cut short by the
    // trial's limit, because the budget is spent, or after Ctrl-C.
    bool complete(RaftVersion& version, Trial trial, RunResult& result) {
        if (!result.has(too_many_events) || result.figures.records < trial.most_events) return true;
        if (wasted_ >= budget_) return false;
        trial.most_events = no_tighter_limit;
        std::vector<RunResult> repeated = version.run({trial});
        if (repeated.empty()) return false;
        result = std::move(repeated.front());
        if (result.has(too_many_events)) wasted_ += result.figures.records;
        return true;
    }

  private:
    std::uint64_t budget_;
    std::uint64_t wasted_ = 0;
};

// Returns the budget for a comparison of which there are many, such as one for each failure of an
// upgrade in a search.
inline std::uint64_t brief_share_of(std::uint64_t budget) {
    return budget / 8;
}

// A change, and the version before it.
struct BaseVariants {
    RaftVersion& change;
    RaftVersion& base;
    std::uint64_t budget = 0;  // about the events for comparing all failures
};

// The three ways to run a scenario that has upgrades. To run a version alone, all servers get it,
// so that `upgrade n1` is only a restart.
struct UpgradeVariants {
    std::unique_ptr<RaftVersion> mixed;
    std::unique_ptr<RaftVersion> old_alone;
    std::unique_ptr<RaftVersion> new_alone;
    std::uint64_t budget = 0;  // about the events for comparing the first with one of the others
    bool is_brief = false;     // the comparison gets only a share of that
};

class Variants {
  public:
    virtual ~Variants() = default;

    // Returns nullopt if there is no base. REQUIRES: this is the first call.
    virtual std::optional<BaseVariants> for_base() = 0;
    // Builds the release that stands in for a base. Returns nullopt if there is none, or if it
    // can't be built. REQUIRES: there is no base, and this is the first call.
    virtual std::optional<BaseVariants> for_release() { return std::nullopt; }
    // Returns nullopt if the failure's run has only one version. A kept failure may have another
    // old version than the search, so each failure gets its own variants.
    virtual std::optional<UpgradeVariants> for_upgrade(const FailedRun& failed) = 0;
    virtual bool is_interrupted() const = 0;
};

}  // namespace whitewater::scenarios
