// Decides which failures have the same cause as one that `whitewater keep` has saved.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "scenarios/triage/causes/failed_runs.hpp"
#include "scenarios/triage/project/retry.hpp"

namespace whitewater::scenarios {

// The state of a kept failure, as far as a test has found it out.
struct KeptStatus {
    // An example that still fails as it did.
    struct Failing {
        std::string folder;
        Finding finding;
        FailureCause cause;
    };

    const KeptFailure* kept = nullptr;
    bool is_gone = true;               // until an example still fails, or can't show that it passes
    std::optional<Failing> failing{};  // the first one
    // These are about the runs with its cause.
    std::uint64_t runs = 0;
    std::optional<std::uint64_t> last_run{};
    std::set<std::string> ids{};
    std::set<std::size_t> scenarios{};
};

class KnownCauses {
  public:
    // Notes how the rerun of an example has ended. If it no longer fails, other runs with its cause
    // aren't known. `kept` must outlive this object.
    void add(const KeptFailure& kept, const KeptExample& example, const RetryResult& rerun);
    // Notes a known example that can't be rerun. Nothing shows that it is gone, so its saved cause
    // stays known. `kept` must outlive this object.
    void add_untried(const KeptFailure& kept, const KeptExample& example);
    // Counts a run of the search, whether it has failed or not.
    void count_random_run(const std::vector<FailedRun>& failures);
    // Returns a sentence if the search shows that this known failure is fixed, or an empty string.
    std::string evidence_of_fix(const KeptFailure& kept) const;

    // Returns the kept failure that covers this one, or null, and counts it. `scenario` is the name
    // of the run's scenario, which for the rerun of a kept failure is its folder. A bug of one
    // version covers no failure for which `is_of_upgrade` returns true.
    const KeptFailure* owner_of(const FailedRun& failed, const std::string& scenario,
                                const std::function<bool()>& is_of_upgrade = {});
    // Returns the kept failure that lists this failure as a later one, or null. `earlier` has the
    // folders of those that have excused an earlier failure of the run.
    const KeptFailure* owner_of_later(const FailedRun& failed,
                                      const std::set<std::string>& earlier) const;
    // Adds a failure of the run with this number to the status of its owner.
    void count_for(const KeptFailure& owner, const FailedRun& failed, std::uint64_t run);

    const std::vector<KeptStatus>& statuses() const { return statuses_; }
    // Returns a sentence on how a new failure differs from a saved one that began with the same ID.
    // Returns an empty string if there is none.
    std::string difference_from_kept(const FailurePattern& pattern) const;

  private:
    // An example that still fails as it did, or that can't be rerun.
    struct StillFailing {
        const KeptFailure* kept = nullptr;
        FailureCause cause;
        std::uint64_t random_runs = 0;  // the random runs that failed with its cause
    };

    KeptStatus& status_of(const KeptFailure& kept);
    void add_cause(const KeptFailure& kept, const FailureCause& cause);

    std::vector<KeptStatus> statuses_;
    std::vector<StillFailing> still_failing_;   // the most specific cause first
    std::vector<StillFailing> not_reproduced_;  // they excuse nothing
    std::uint64_t random_runs_ = 0;
};

}  // namespace whitewater::scenarios
