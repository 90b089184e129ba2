// Executes the steps of a scenario in order, and waits where a step says so.
#pragma once

#include <algorithm>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "kv/cluster/cluster.hpp"
#include "kv/cluster/workload.hpp"
#include "scenarios/language/scenario.hpp"
#include "scenarios/run/conditions/conditions.hpp"
#include "scenarios/run/conditions/message_counts.hpp"
#include "scenarios/run/faults/chaos_run.hpp"
#include "scenarios/run/faults/elect.hpp"
#include "scenarios/run/faults/in_force.hpp"
#include "scenarios/run/faults/injector.hpp"
#include "scenarios/run/setup/selection.hpp"
#include "scenarios/run/setup/step_inputs.hpp"
#include "scenarios/run/steps/step_failures.hpp"
#include "scenarios/run/steps/step_sequence.hpp"
#include "scenarios/verdict/findings/verdict.hpp"

namespace whitewater::scenarios {

class RecoveryClients;

// Executes the steps and reports a step that fails. Other checks, such as safety, are not its job.
// Call advance() before every event from asleep_until() on, until is_over() returns true or
// failure() has a value.
//
// Only these steps make the next one wait: `wait`, `at`, `await`, `elect`, `stop`, `force`, a
// planned restart such as `upgrade`, an operation with `->`, and `always|never ... for`. Conditions
// are checked after every event. Once one holds, the next steps run before any other event, even
// one at the same time.
class StepRunner {
  public:
    // `scenario` and `cluster` must outlive this object.
    StepRunner(const Scenario& scenario, kv::Cluster& cluster, std::uint64_t seed);

    // Lets `at 2s`, which names no base, mean 2 s from now.
    void count_time_from_now() { named_.times[""] = cluster_.world().now(); }

    // Checks the active `always` and `never` conditions, and executes every step that can run now.
    void advance() {
        if (cluster_.world().now() >= asleep_until()) wake_up();
    }
    // Until then, advance() does nothing, unless a load ends the cluster's stretch.
    Time asleep_until() const {
        if (awaited_load_ == nullptr) return asleep_until_;
        return awaited_load_->is_over() ? Time{} : std::min(asleep_until_, awaited_load_->ends());
    }

    // Returns the time at which advance() must be called even if no event happens before.
    Time wakes_at() const {
        const auto* electing = cursor_.waits_for<Electing>();
        return electing != nullptr ? electing->campaign->wakes_at() : cursor_.deadline;
    }

    // Returns true if a further step could begin now.
    bool is_idle() const { return sequence_.is_over() && cursor_.waits_for<Nothing>() != nullptr; }
    // Returns true once all steps are done and no timed load, chaos, or operation is still running.
    bool is_over() const;

    // Returns the failure of a step. No step runs after it.
    const std::optional<Finding>& failure() const { return failures_.failure(); }
    const StepFailures& failures() const { return failures_; }
    // Returns how many of the scenario's first steps have begun at least once.
    std::size_t begun_count() const { return begun_count_; }
    // Returns the servers that the step's condition or `via` selects now.
    NodeSet servers_named_by(const Step& step) const;
    // Returns true if the step of failure() denies a leader or a term, before any step has
    // waited for one.
    bool has_failed_on_election() const;
    // Returns true if that step's wait would be over now. For an operation, `later` ones stand in.
    bool is_met_too_late(const RecoveryClients& later) const;

    // Says what the run is waiting for, as a clause that can follow "because".
    std::string what_is_running() const;

    // Stops all loads and chaos, and undoes the faults that chaos injected.
    void stop_everything();

    Injector& injector() { return injector_; }
    void make_lenient_before(int line) { failures_.make_lenient_before(line); }
    Conditions conditions() const;
    const std::vector<std::unique_ptr<ChaosRun>>& chaos_runs() const { return chaos_runs_; }
    // Returns the checks that looked at nothing and the loads that achieved nothing.
    std::vector<EmptyStep> empty_steps() const;
    Administrator& administrator() { return administrator_; }
    const Administrator& administrator() const { return administrator_; }
    OperationId last_operation() const { return last_operation_; }

  private:
    // The cursor waits for one of these.
    struct Nothing {};
    struct Until {};  // `wait`, `at`, `always|never ... for`
    struct Awaiting {
        const Await* await = nullptr;
        Key key;  // of the step; kept because the condition is checked after each event
    };
    struct Answer {  // an operation with `->`
        std::optional<kv::OperationResult> result;
    };
    struct Electing {
        std::unique_ptr<Campaign> campaign;
    };
    struct Stopping {
        NodeSet nodes;
        sim::Seq restart = 0;  // the request to start the nodes again; 0: they stay down
        bool are_faults_lifted = false;
    };
    struct Forcing {};
    struct Lagging {  // a `snapshot` of servers that have yet to apply their first entry
        NodeSet nodes;
    };
    struct Cursor {
        template <class Goal>
        const Goal* waits_for() const {
            return std::get_if<Goal>(&goal);
        }

        std::variant<Nothing, Until, Awaiting, Answer, Electing, Stopping, Forcing, Lagging> goal{};
        const Step* step = nullptr;  // that waits
        Time deadline = Time::never();
    };

    // Where a load comes from, and its outcome.
    struct LoadRecord {
        const Step* step = nullptr;
        bool ends_by_itself = false;
        std::string failure;  // what the first operation met if it failed
    };

    struct ActiveWatch {
        const Watch* watch = nullptr;
        const Step* step = nullptr;
        Key key;
        Time until;
        bool had_input = false;
    };

    // Returns the seed for random choices, which differs in each round of a `repeat` block.
    std::uint64_t seed() const { return sequence_.seed_in_round(seed_); }
    Key key_of(const Step& step) const;
    // Adds a step to the trace, or a round if `action` is null. It causes the next events.
    void announce(const std::string& text, int line, const Action* action);
    void wake_up();
    void run_due_steps();
    void fall_asleep();
    bool can_continue();
    bool is_met(const Awaiting& awaiting);
    bool is_answered(const Answer& answer);
    bool is_elected(const Electing& electing);
    bool has_stopped(Stopping& stopping);
    bool has_caught_up(const Lagging& lagging);
    // Takes a snapshot, or does an operation of the adapter, on each of the nodes.
    void operate(NodeSet nodes, const Step& step);
    // These four are in operator_steps.cpp.
    void begin_restart(const Administration& request, NodeSet servers, const Step& step);
    void end_restart(const Stopping& stopping);
    void force_cluster(NodeSet who, const Step& step);
    bool is_forced();
    void check_watches();
    // Returns false if the watch is violated now, and that ends the steps.
    bool check_watch(ActiveWatch& active);
    // Returns "'STEP' failed at TIME because ...", with `verb` for "failed". REQUIRES: the step has
    // a condition.
    std::string why_unmet(const Step& step, Key key, const char* verb, Time time) const;

    void execute(const Step& step);
    void execute(const Wait& wait, const Step& step);
    void execute(const At& at, const Step& step);
    void execute(const Await& await, const Step& step);
    void execute(const Elect& elect, const Step& step);
    void execute(const Let& let, const Step& step);
    void execute(const Expect& expect, const Step& step);
    void execute(const Watch& watch, const Step& step);
    void execute(const FaultStep& fault, const Step& step);
    void execute(const Administration& request, const Step& step);
    void execute(const ClientOperation& operation, const Step& step);
    void execute(const Load& load, const Step& step);
    void execute(const StopLoad& stop, const Step& step);
    void execute(const Chaos& chaos, const Step& step);
    void execute(const Repeat& repeat, const Step& step);
    std::optional<NodeId> one_node(const std::optional<Selector>& via, const Step& step);

    const Scenario& scenario_;
    StepSequence sequence_;
    kv::Cluster& cluster_;
    std::uint64_t seed_;
    Selection selection_;
    NamedValues named_;
    FaultsInForce active_faults_;
    StepFailures failures_{scenario_, sequence_, cluster_.world(), active_faults_};
    Injector injector_;
    Administrator administrator_{cluster_};
    MessageCounts messages_;
    std::vector<std::unique_ptr<kv::Workload>> loads_;
    std::vector<LoadRecord> load_records_;  // of each load in loads_
    std::vector<std::unique_ptr<ChaosRun>> chaos_runs_;
    std::vector<ActiveWatch> watches_;
    StepInputs inputs_{scenario_.steps};
    Cursor cursor_;
    Time asleep_until_;
    const kv::Workload* awaited_load_ = nullptr;  // whose end also wakes the steps
    const Step* last_step_ = nullptr;             // the latest one that has started
    sim::Seq last_step_event_ = 0;                // the trace event of the previous step
    // The cause of the next step: the event that the previous one waited for, or else that step.
    sim::Seq next_cause_ = 0;
    OperationId last_operation_;  // of the latest step of a client
    // The value of cluster.seen().changes when the watches were last checked.
    std::uint64_t checked_changes_ = ~std::uint64_t{0};
    std::uint32_t open_operations_ = 0;      // operations without `->` that have no result yet
    std::uint64_t answered_operations_ = 0;  // operations without `->`
    std::size_t begun_count_ = 0;
    bool was_write_interrupted_ = false;  // by a change of leaders; only for the latest outcome
};

}  // namespace whitewater::scenarios
