// Repeats runs in workers, with one version of a Raft, and with other seeds.
#pragma once

#include <functional>
#include <memory>
#include <vector>

#include "scenarios/triage/version.hpp"
#include "tools/whitewater/campaign/runs/run_source.hpp"

namespace whitewater::tools {

// Looks up a run's scenario and options. A forked worker calls it, and knows only the runs that
// were known at the first trial.
using OriginalRunLookup = std::function<OriginalRun(const scenarios::RunId&)>;

// Returns how many simulated events `test` may spend on comparing two versions. That takes up to a
// minute of one core.
inline std::uint64_t events_to_compare(const Guest& guest) {
    return guest.is_program() ? 4'000'000 : 24'000'000;
}

class Trials final : public scenarios::RaftVersion {
  public:
    // `options` gives the number of workers, and says if the user has interrupted.
    Trials(std::shared_ptr<Guest> version, OriginalRunLookup original_of, SimulationOptions options,
           std::function<void()> show_progress);

    // Lets each run save its coverage in this folder. REQUIRES: there was no run yet.
    void count_statements_in(const std::string& folder);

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
    Bytes answer(const Assignment& assignment) const;

    std::shared_ptr<Guest> version_;
    OriginalRunLookup original_of_;
    SimulationOptions options_;
    std::function<void()> show_progress_;
    WorkerTask task_;
    PersistentWorkers persistent_;  // used only if the version is a separate program
    bool has_lost_worker_ = false;
};

}  // namespace whitewater::tools
