// The options of a run, and the limits that end one which would never end or use up the memory.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <set>
#include <string>

#include "kv/cluster/cluster.hpp"
#include "kv/linearizability/checker.hpp"
#include "scenarios/run/setup/raft_under_test.hpp"
#include "scenarios/verdict/judge.hpp"
#include "sim/base/time.hpp"
#include "sim/trace/trace.hpp"
#include "sim/world/world.hpp"

namespace whitewater::scenarios {

// A run with a load needs about 50 bytes per event, and a run of this many events takes about half
// a minute. That is enough for two hours of a busy cluster, or for three days of an idle one.
inline constexpr std::uint64_t default_max_events = 100'000'000;

// The death of the process in which a run took place.
struct Abort {
    std::uint64_t steps = 0;  // events that the world had completed
    Finding finding;
};

struct RunOptions {
    std::uint64_t seed = 1;
    sim::Trace* trace = nullptr;  // if set, the run is recorded here
    // If set, receives every event as it happens. `trace` then gets everything except the events.
    sim::Sink* recording = nullptr;
    // If set, the run ends exactly at this time, no matter whether the steps are over by then.
    // It has no liveness phase and can't be vacuous. A longer run begins with the same events.
    std::optional<Time> until;
    std::set<FaultKind> inert;  // kinds of faults that do nothing, to test the vacuity check
    // After this many events, the run ends undecided, unless a violation was found before.
    std::uint64_t max_events = default_max_events;
    linearizability::SearchBudget budget;
    bool strict = false;  // also fail if the store broke real-time order without a client noticing
    std::set<std::string> known;  // findings to ignore: IDs, names of checks, or old signatures
    kv::ConsensusFactory consensus = kv::our_raft;  // creates the servers of `raft`
    RaftUnderTest raft;                             // each scenario is fitted to it

    // These callbacks may be empty.
    std::function<bool()> is_interrupted;             // called from time to time
    std::function<void(Time, std::uint64_t)> report;  // progress: simulated time, events so far
    std::function<void(const kv::Cluster&)> watch;    // called after each event of the world

    // The lightest kind of finding that fails the run. By default, that is advice for our own Raft,
    // and a hazard for another one.
    std::optional<raft::Gravity> fail_on{};
    // If set, the run ends just before it would kill its process again, and has that finding.
    std::optional<Abort> abort{};
    bool fail_idle = false;  // a fault that met nothing makes the run vacuous, and is no warning
    kv::ClusterObserver* observer = nullptr;
    // Returns the factory of one run's applications. Only a scenario with the line `application`
    // needs it.
    std::function<kv::ApplicationFactory()> application{};
    // If set, run_here() first asks it for the value of `abort`.
    std::function<std::optional<Abort>(const Scenario&, const RunOptions&)> foresee_abort{};
    // If not 0, the fault that would begin with this event hits nothing. See needed_faults.hpp.
    sim::Seq inert_fault = 0;
    int lenient_before = 0;  // the steps before this line run as with `lenient on`

    raft::Gravity lightest_failure() const {
        return fail_on.value_or(raft::default_fail_on(raft.name));
    }
};

Judge judge_for(const RunOptions& options);

// Watches the progress of one run. All limits depend only on the simulation, never on the speed of
// the machine.
class RunLimits {
  public:
    explicit RunLimits(std::uint64_t max_events) : max_events_(max_events) {}

    // Returns bounds within which the run can't pass a limit.
    sim::Horizon horizon(const sim::World& world) const;

    bool is_exceeded(sim::World& world) const;
    // Returns the finding for the limit that the run has reached. REQUIRES: is_exceeded().
    Finding exceeded(sim::World& world) const;

  private:
    std::uint64_t max_events_;
};

}  // namespace whitewater::scenarios
