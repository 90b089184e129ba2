// Matches failures with a list of known bugs, such as those of a bundled library.
//
// Unlike a kept failure, a listed bug isn't rerun, and several may fit one failure: three bugs of
// hashicorp/raft end in a stale read. So a failure gets a bug's name only if no other one fits.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "scenarios/failure/cause/failed_runs.hpp"
#include "scenarios/failure/project/known_bug.hpp"

namespace whitewater::scenarios {

using BugsByTitle = std::map<std::string, const KnownBug*>;  // a bug may have two scenarios

// The runs that fit one bug of the list, or that look alike and fit several.
struct BugSighting {
    BugsByTitle bugs{};
    std::map<std::string, FailedRun> examples{};  // the first with each worst finding, by its ID
    std::set<std::string> ids{};
    std::uint64_t runs = 0;
    std::optional<RunId> last_run{};
};

class BugList {
  public:
    explicit BugList(std::vector<KnownBug> bugs = {}) : bugs_(std::move(bugs)) {}

    bool is_empty() const { return bugs_.empty(); }

    // Counts a run of the search, whether it has failed or not, and the bugs that fit its failures.
    void count_random_run(const std::vector<FailedRun>& failures);
    // Returns true if a bug fits a failure of a random run, and none that fits is too frequent.
    bool fits(const FailurePattern& pattern) const;
    // Returns true, and notes a sighting, if the list excuses the failure: a bug fits it, or lists
    // it as a later failure and has excused an earlier one of this run. A bug of one version covers
    // no failure for which `is_of_upgrade` returns true. REQUIRES: a run's failures come in their
    // order.
    bool excuses(const FailedRun& failed, const std::function<bool()>& is_of_upgrade);
    // Notes a sighting if a bug fits the failure, without excusing it.
    void note(const FailedRun& failed);

    // By the bug's title or, if several fit, by the failure's common name, such as "stall".
    const std::map<std::string, BugSighting>& sightings() const { return sightings_; }
    // Returns the share of the random runs that fit each bug, by the bug's name.
    std::map<std::string, Rate> rates() const;
    // Returns a sentence on why a bug that fits the failure didn't excuse it, or an empty string.
    std::string why_not_excused(const FailurePattern& pattern) const;

  private:
    using Bugs = std::vector<const KnownBug*>;

    Bugs fitting(const FailurePattern& pattern) const;
    Rate rate_of(const KnownBug& bug) const;
    const KnownBug* too_frequent(const Bugs& bugs) const;
    BugSighting& add_sighting(const FailedRun& failed, const Bugs& bugs);

    std::vector<KnownBug> bugs_;
    std::map<std::string, BugSighting> sightings_;
    std::uint64_t random_runs_ = 0;
    std::map<std::string, std::uint64_t> random_runs_of_bug_;  // by its name
    // The bugs that have excused a failure of the latest run, and the sighting of each.
    RunId latest_run_{};
    std::vector<std::pair<const KnownBug*, BugSighting*>> earlier_in_run_;
};

}  // namespace whitewater::scenarios
