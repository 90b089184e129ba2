// One case of a property test: a live run, its recording, and the test's predicates.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>
#include <whitewater/detail/property_search.hpp>
#include <whitewater/test.hpp>

#include "kv/cluster/cluster.hpp"
#include "scenarios/language/scenario.hpp"
#include "scenarios/run/run_loop.hpp"
#include "scenarios/testing/case_source.hpp"
#include "scenarios/testing/live/background.hpp"
#include "sim/base/ids.hpp"
#include "sim/base/time.hpp"

namespace whitewater::test::detail {

// The scenario that a test writes by its calls.
class Recording {
  public:
    // `start` has no steps. `text` always gets a scenario file with the steps so far, which a
    // signal handler may read. It must outlive this object.
    Recording(const scenarios::Scenario& start, std::string& text);

    // Parses the lines as if they came next, but doesn't add them.
    Result<std::vector<scenarios::Step>> parse(const std::string& lines) const;
    // Adds the step, with a comment that names the caller.
    void add(scenarios::Step step, Caller caller);
    // Lets the text end with this line, until the next step is added.
    void foresee(const std::string& line);
    // Makes the operation of an earlier step demand an outcome.
    void demand(std::size_t step, const scenarios::Outcome& outcome);
    void cut_after(std::size_t step);
    // Adds a step that demands the outcome of an earlier operation, which didn't wait.
    void expect(std::size_t step, const scenarios::Outcome& outcome, Caller caller);

    const scenarios::Scenario& scenario() const { return scenario_; }

  private:
    scenarios::Scenario scenario_;
    std::string definitions_;  // the steps that define names, which later ones may use
    std::string& text_;
    std::size_t added_size_;  // of the text without a foreseen line
    int lines_;               // likewise
};

// It shares nothing with the checkers, so that a test can state their properties independently.
class Observations final : public kv::ClusterObserver {
  public:
    void on_observation(const raft::Observation& said) override {
        using enum raft::ObservationKind;
        if (said.kind == recovered || said.kind == snapshot_loaded) logs_[said.node].clear();
        if (said.kind != appended && said.kind != truncated) return;
        Entries& log = logs_[said.node];
        log.resize(said.entry.index.value);
        if (said.kind == appended) log.emplace_back(LogEntry{said.entry.term.value, said.hash});
    }
    // The history calls such an outcome unknown, because a copy of the request may still arrive.
    void on_result(OperationId op, const kv::OperationResult& result, Time now) override {
        ended_.insert(op);
        if (result.ending == kv::OperationResult::Ending::refused) refusals_[op.value] = now;
    }

    std::optional<LogEntry> entry(NodeId node, std::uint64_t index) const {
        const auto log = logs_.find(node);
        if (log == logs_.end() || index >= log->second.size()) return std::nullopt;
        return log->second[index];
    }
    bool has_ended(OperationId op) const { return ended_.contains(op); }
    std::optional<Time> time_of_refusal(OperationId op) const {
        const auto refusal = refusals_.find(op.value);
        return refusal == refusals_.end() ? std::nullopt : std::optional(refusal->second);
    }

  private:
    using Entries = std::vector<std::optional<LogEntry>>;  // by index
    std::map<NodeId, Entries> logs_;
    std::map<std::uint64_t, Time> refusals_;  // by operation
    std::set<OperationId> ended_;
};

// No exception may pass through the simulator. So whatever goes wrong during an event is only
// noted, and the call that is waiting throws once its step is over.
class Case {
  public:
    // `start` has the seed, and no steps. `shared` must outlive this object.
    Case(scenarios::Scenario start, SharedByCases& shared);

    // Runs the body, and then the rest of the run. Call it once.
    CaseEnd run(const std::function<void(Cluster&)>& body);
    // Notes the objection with the present time, unless there is one already.
    void object(Objection objection);

    // The functions below are for Cluster. They end the body with an exception if the case is over.
    [[noreturn]] void end_with(Objection::Kind kind, const std::string& message, Caller caller);
    // Ends the test because the call is wrong.
    [[noreturn]] void refuse(const std::string& mistake, Caller caller) {
        end_with(Objection::Kind::mistake, mistake, caller);
    }
    void perform(const std::string& lines, Caller caller);
    // Returns the steps in these lines without running them. Skips the test unless the Raft could.
    std::vector<scenarios::Step> require(const std::string& lines, Caller caller);
    // Returns false after the timeout.
    bool wait_until(const Predicate& predicate, whitewater::Duration timeout, Caller caller);
    // Waits for operations to end, which their clients' timeouts make certain.
    void wait_for_clients(const Predicate& have_ended, Caller caller);
    // Makes an earlier operation demand the outcome, which it has had or not.
    void confirm(std::size_t step, const scenarios::Outcome& outcome);
    [[noreturn]] void refute(std::size_t step, const scenarios::Outcome& outcome, Caller caller);
    void always(const std::string& description, Predicate predicate, Caller caller);
    void sometimes(const std::string& description, Predicate predicate, Caller caller);
    void recover(Caller caller);

    Background& background() { return background_; }
    bool has_finished() const { return end_.result.has_value(); }
    const scenarios::RunLoop& loop() const { return loop_; }
    const kv::Cluster& cluster() const { return loop_.cluster(); }
    const Observations& observations() const { return observations_; }
    const scenarios::Scenario& recording() const { return recording_.scenario(); }

  private:
    struct Invariant {
        std::string description;
        Predicate holds;
        Caller caller;
    };
    struct OpenGoal {
        Goal* goal;
        Predicate holds;
    };

    scenarios::RunOptions watching_options();
    void begin_action(Caller caller);
    void end_if_over() const;
    void check_step(const scenarios::Step& step, Caller caller);
    void record_and_run(const scenarios::Step& step, Caller caller);
    void advance(const std::function<bool()>& goes_on);
    bool evaluate(const Predicate& predicate);
    void check_predicates();
    void note_exception();
    void play(const std::function<void(Cluster&)>& part);
    void finish();

    scenarios::Scenario start_;
    SharedByCases& shared_;
    Recording recording_;
    Observations observations_;
    Background background_{static_cast<int>(start_.setup.clients)};
    std::vector<Invariant> invariants_;
    std::vector<OpenGoal> goals_;
    bool is_in_predicate_ = false;
    bool has_run_ended_ = false;
    bool must_run_again_ = false;  // to get the result of the recording
    CaseEnd end_;
    scenarios::RunOptions options_;
    scenarios::RunLoop loop_;  // last, because its servers report to the members above at once
};

// Returns what it means if the Raft can't run the scenario. A test of Rafts is skipped, because
// another one may run it. But a service on our own Raft would never be tested.
Objection::Kind kind_of_obstacle(const scenarios::Scenario& scenario);

// Converts between the types of <whitewater/test.hpp> and those of the simulator.

inline Node node_of(NodeId id) {
    return static_cast<Node>(id.value);
}

// Returns "1.5s", as steps write it.
inline std::string text_of(Duration duration) {
    return to_text(microseconds(duration.count()));
}

// Returns the operation with this index in the history.
Operation operation_at(std::size_t index, const Case& live);

}  // namespace whitewater::test::detail
