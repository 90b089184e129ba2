// Matches failures with a list of known bugs, such as those of a bundled library.
//
// Unlike a kept failure, a listed bug isn't rerun, and several may fit one failure: three bugs of
// hashicorp/raft end in a stale read. So a failure gets a bug's name only if no other one fits.
//
// A bug that the user has listed is consent, and excuses what fits it. A bundled one only names a
// failure, which the library's release then has to reproduce (base_rules.cpp).
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "scenarios/triage/causes/failed_runs.hpp"
#include "scenarios/triage/project/known_bug.hpp"

namespace whitewater::scenarios {

using BugsByTitle = std::map<std::string, const KnownBug*>;  // a bug may have two scenarios

// The listed bugs that fit a failure.
struct BugMatch {
    std::string name{};  // the bug's title or, if several fit, the failure's common name
    BugsByTitle bugs{};
    bool is_consent = false;  // one of them isn't bundled
};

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
    // Returns the bugs that fit the failure, or else the one that lists it as a later failure and
    // has matched an earlier one of this run. Returns nullopt if there is none, or if one has
    // become too frequent. A bug of one version covers no failure for which `is_of_upgrade` returns
    // true. REQUIRES: a run's failures come in their order.
    std::optional<BugMatch> match(const FailedRun& failed,
                                  const std::function<bool()>& is_of_upgrade);
    // Returns the bugs that account for the whole failure: they fit it, and list its worst finding.
    // Returns none for a failed step, whose ID says nothing about the run. Other runs don't
    // matter, so shards and a resumed search agree.
    BugsByTitle accounting_for(const FailedRun& failed) const;
    // Counts the failure for these bugs. REQUIRES: the failures of one run come together.
    void add_sighting(const FailedRun& failed, const BugMatch& match);
    // Adds a sighting if a bug fits the failure, however frequent that is.
    void note(const FailedRun& failed);

    // By BugMatch::name.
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

    std::vector<KnownBug> bugs_;
    std::map<std::string, BugSighting> sightings_;
    std::uint64_t random_runs_ = 0;
    std::map<std::string, std::uint64_t> random_runs_of_bug_;  // by its name
    // The bugs that have matched a failure of the latest run, each with that match.
    RunId latest_run_{};
    std::vector<std::pair<const KnownBug*, BugMatch>> earlier_in_run_;
};

}  // namespace whitewater::scenarios
