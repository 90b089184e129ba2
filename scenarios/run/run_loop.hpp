// The main loop of a run, which hands all that its observers find to the judge.
#pragma once

#include <cstddef>
#include <functional>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "raft/invariants/audit/audit.hpp"
#include "scenarios/bugs/planted.hpp"
#include "scenarios/run/liveness/liveness_phase.hpp"
#include "scenarios/run/liveness/service_check.hpp"
#include "scenarios/run/observers/feature_watch.hpp"
#include "scenarios/run/observers/state_differences.hpp"
#include "scenarios/run/run.hpp"
#include "scenarios/run/setup/run_options.hpp"
#include "scenarios/run/steps/fitted_scenario.hpp"
#include "scenarios/run/steps/step_runner.hpp"
#include "scenarios/verdict/judge.hpp"
#include "sim/base/activity.hpp"

namespace whitewater::scenarios {

// A written scenario needs only begin() and finish(). A live run starts with a scenario that has no
// steps, and gets them one at a time in between. It has the same events as the scenario with all
// those steps.
class RunLoop {
  public:
    // Boots the servers. The scenario and the options must outlive this object. If the audit finds
    // a wrong step, the run ends there, unless `will_violate` foresees a violation.
    RunLoop(const Scenario& scenario, const RunOptions& options,
            std::function<bool()> will_violate = {});

    // Waits until the first step may begin. This and the next two return false if the run has
    // ended. Only finish() may follow then.
    bool begin();
    // Appends a step, and advances the time until a further one could begin.
    // REQUIRES: the run is live, has fewer than `max_live_steps`, and the step needs no look-ahead.
    bool perform(const Step& step);
    // Advances the time until `is_met` returns true after an event, or until `end`. That is no
    // step, so an `at` step must follow, which stands for this wait.
    bool wait_until(const std::function<bool()>& is_met, Time end);
    // Runs the remaining steps and the liveness phase, and judges the run. Call it only once.
    RunResult finish();

    const kv::Cluster& cluster() const { return cluster_; }
    // Returns the finding with the present time and the latest event.
    Finding found_now(Finding finding);
    // Returns the time from which `at` counts.
    Time origin() const { return formed_at_.value_or(Time{}); }
    // Returns the operation of the latest step of a client.
    OperationId last_operation() const { return steps_.last_operation(); }
    // Returns true if the liveness phase has started the operation with this index in the history.
    bool is_of_liveness_phase(std::size_t operation) const {
        return phase_ && operation >= operations_of_steps_;
    }

  private:
    kv::ClusterSettings settings();
    bool await_formation();
    template <class Predicate>
    bool run_steps(const Predicate& is_enough, Time wake = Time::never());
    void run_to_the_end();
    void run_until(Time end);
    void advance_steps();
    sim::Horizon horizon(Time end) const;
    void advance(Time wake, Time asleep_until = {});
    bool is_aborted() const;
    bool has_failed() const;
    bool has_reached_limit();
    bool is_storm();
    bool is_finished();
    bool is_interrupted();

    // The liveness phase, and the checks that follow it
    bool begin_liveness_phase(const Setup& setup);
    void check_liveness();
    void check_calm();
    void look_for_known_stall();
    std::optional<Finding> await_recovery(const std::function<bool()>& is_needless);
    bool await(ServiceCheck& check);
    bool passes(ServiceCheck& check);

    void report(Report report) { reports_.push_back(std::move(report)); }
    std::vector<Finding> failures() const { return judge_.failures_in(reports_); }

    // These are in conclusion.cpp.
    Finding failed_now(Finding finding);
    void report(Verdict verdict, std::string id, std::string sentence);
    void report_failed_step(const Finding& finding);
    void report_step(Finding finding, raft::Facts facts = {});
    void report_with(raft::FindingFact fact, Finding finding);
    void report_warnings(const std::vector<std::string>& texts);
    bool goes_on_after(const raft::ConsensusFailure& wrong_step);
    bool has_waited_in_vain() const;
    RunResult conclude();
    void report_safety();
    void report_history();
    void report_if_nothing_failed();
    void report_exemptions();
    RunContext context() const;
    RunFigures figures();

    FittedScenario fitted_;
    const Scenario& scenario_;
    const RunOptions& options_;
    Judge judge_;
    Reports reports_;
    StateDifferences differences_;
    std::function<bool()> will_violate_;
    raft::audit::Audit audit_{std::bind_front(&RunLoop::goes_on_after, this)};
    std::optional<Finding> wrong_step_;  // that the run went on after
    raft::TermNotation notation_{judge_.traits};
    Activity& activity_ = activity();
    bugs::Planted planted_;  // before the cluster, whose servers have the bug from the start
    sim::Trace discarded_;
    sim::Collector collector_;
    FeatureWatch features_{options_.raft.traits(), scenario_};
    kv::Cluster cluster_;
    StepRunner steps_;
    std::optional<LivenessPhase> phase_;
    sim::Seq recovered_ = 0;         // the last event of the recovery; 0: there was none
    std::optional<Time> formed_at_;  // when the steps began, if the cluster had to form first
    RunFigures figures_;
    RunLimits limits_{options_.max_events};
    bool has_begun_ = false;
    bool is_storm_ = false;
    bool have_steps_ended_ = false;
    Time limit_of_steps_;
    std::size_t operations_of_steps_ = 0;  // in the history, when the liveness phase began
};

}  // namespace whitewater::scenarios
