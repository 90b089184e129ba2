// One case of a property test: a live run, its recording, and the test's predicates.
#pragma once

#include <string>
#include <vector>
#include <whitewater/detail/property_search.hpp>
#include <whitewater/test.hpp>

#include "scenarios/run/run_loop.hpp"
#include "scenarios/testing/case_source.hpp"
#include "scenarios/testing/live/observations.hpp"
#include "scenarios/testing/live/recording.hpp"

namespace whitewater::test::detail {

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
    void perform(const std::string& lines, Caller caller);
    // Skips the test unless the Raft could run this step.
    void require(const std::string& line, Caller caller);
    // Returns false after the timeout.
    bool wait_until(const Predicate& predicate, whitewater::Duration timeout, Caller caller);
    // Makes an earlier operation demand the outcome, which it has had or not.
    void confirm(std::size_t step, const scenarios::Outcome& outcome);
    [[noreturn]] void refute(std::size_t step, const scenarios::Outcome& outcome, Caller caller);
    void always(const std::string& description, Predicate predicate, Caller caller);
    void sometimes(const std::string& description, Predicate predicate, Caller caller);
    void recover(Caller caller);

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
    std::vector<scenarios::Step> checked_steps(const std::string& lines, Caller caller);
    void check_step(const scenarios::Step& step, Caller caller);
    void record_and_run(const scenarios::Step& step, Caller caller);
    void advance(const std::function<bool()>& goes_on);
    bool evaluate(const Predicate& predicate);
    void check_predicates();
    void note_exception();
    void finish();

    scenarios::Scenario start_;
    SharedByCases& shared_;
    Recording recording_;
    Observations observations_;
    std::vector<Invariant> invariants_;
    std::vector<OpenGoal> goals_;
    bool is_in_predicate_ = false;
    bool has_run_ended_ = false;
    bool must_run_again_ = false;  // to get the result of the recording
    CaseEnd end_;
    scenarios::RunOptions options_;
    scenarios::RunLoop loop_;  // last, because its servers report to the members above at once
};

}  // namespace whitewater::test::detail
