// Repeats runs in workers, with one version of a Raft, and with other seeds.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <vector>

#include "scenarios/campaign/events/listener.hpp"
#include "scenarios/campaign/options/simulation_options.hpp"
#include "scenarios/campaign/runs/runs.hpp"
#include "scenarios/triage/failure_classifier.hpp"
#include "scenarios/triage/version.hpp"

namespace whitewater::campaign {

// Looks up a run's scenario and options. A forked worker calls it, and knows only the runs that
// were known at the first trial.
using OriginalRunLookup = std::function<OriginalRun(const scenarios::RunId&)>;

// Returns how many simulated events `test` may spend on comparing two versions. That takes up to a
// minute of one core.
inline std::uint64_t events_to_compare(const rafts::Guest& guest) {
    return guest.is_program() ? 4'000'000 : 24'000'000;
}

class Trials final : public scenarios::RaftVersion {
  public:
    // `options` gives the number of workers, and says if the user has interrupted.
    Trials(std::shared_ptr<rafts::Guest> version, OriginalRunLookup original_of,
           SimulationOptions options, std::function<void()> show_progress);

    // Lets each run save its coverage in this folder. REQUIRES: there was no run yet.
    void count_statements_in(const std::string& folder, host::Notifier& notifier);

    std::vector<scenarios::RunResult> run(const std::vector<scenarios::Trial>& trials) override;
    std::string lack_in(const RunId& run) const override;

    // Returns true if a run has killed its worker.
    bool has_lost_worker() const { return has_lost_worker_; }
    // Ends the programs that wait for further trials, which frees their memory.
    void end_workers() { persistent_.set_task(task_); }

  private:
    struct Prepared {
        scenarios::Scenario scenario;
        scenarios::RunOptions options;
        bool lacks_steps = false;
    };

    Prepared prepare(const scenarios::Trial& trial) const;
    Bytes answer(const workers::Assignment& assignment) const;

    std::shared_ptr<rafts::Guest> version_;
    OriginalRunLookup original_of_;
    SimulationOptions options_;
    std::function<void()> show_progress_;
    workers::WorkerTask task_;
    workers::PersistentWorkers persistent_;  // used only if the version is a separate program
    bool has_lost_worker_ = false;
};

// Builds and opens the release that stands in for a base. Returns null if that fails.
using ReleaseOpener = std::function<std::shared_ptr<rafts::Guest>()>;

class WorkerVariants final : public scenarios::Variants {
  public:
    // A search has many failures of upgrades to compare, so it gives each less time than `run`.
    enum class Effort : std::uint8_t { brief, thorough };

    // `options` has the base, if any. `show_comparison` is called while that is compared.
    // `listener` must outlive this object.
    struct Setup {
        OriginalRunLookup original_of;
        SimulationOptions options{};
        Effort effort = Effort::thorough;
        std::function<void()> show_comparison{};
        ReleaseOpener open_release{};
    };
    WorkerVariants(Setup setup, Listener& listener);

    std::optional<scenarios::BaseVariants> for_base() override;
    std::optional<scenarios::BaseVariants> for_release() override;
    std::optional<scenarios::UpgradeVariants> for_upgrade(
        const scenarios::FailedRun& failed) override;
    bool is_interrupted() const override { return setup_.options.is_interrupted(); }

    // Ends the workers of the change and the base. They hold memory, and as forks of this process,
    // they don't know a run that has been added since.
    void end_workers();

  private:
    std::optional<scenarios::BaseVariants> compare_with(const std::shared_ptr<rafts::Guest>& base);

    Setup setup_;
    Listener& listener_;
    std::optional<Trials> change_;
    std::optional<Trials> base_;
    std::set<std::pair<RunId, std::string>> announced_;  // the failures of upgrades, by run and ID
};

// Shrinks a failure outside a campaign, which would have classified it.

struct FailureToShrink {
    const scenarios::Scenario& scenario;
    const SimulationOptions& options;
    std::string folder{};  // may be empty
};

// Calls `shrink_with`. With two versions, it first finds out whether the failure needs the upgrade,
// unless its folder says so already, and keeps the shrinker from losing that.
std::optional<scenarios::Shrunk> shrink_alone(
    const FailureToShrink& failure, Listener& listener,
    const scenarios::FailureClassifier::Shrink& shrink_with);

}  // namespace whitewater::campaign
