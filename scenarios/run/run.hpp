// Runs a scenario with one seed, from the first boot to the verdict.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "kv/cluster/cluster.hpp"
#include "kv/linearizability/checker.hpp"
#include "scenarios/language/scenario.hpp"
#include "scenarios/run/setup/run_options.hpp"
#include "scenarios/verdict/exemption.hpp"
#include "scenarios/verdict/verdict.hpp"
#include "sim/trace/trace.hpp"

namespace whitewater::scenarios {

class GuestRaft;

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
    kv::ConsensusFactory consensus = kv::our_raft;
    std::string raft;  // names the Raft under test: "libmine 1.4.0, 5f0c21ab"; empty: ours

    // These callbacks may be empty.
    std::function<bool()> is_interrupted;             // called from time to time
    std::function<void(Time, std::uint64_t)> report;  // progress: simulated time, events so far
    std::function<void(const kv::Cluster&)> watch;    // called after each event of the world

    // The lightest kind of finding that fails the run. By default, that is advice for our own Raft,
    // and a hazard for another one.
    std::optional<raft::Gravity> fail_on{};
    // If set, the run ends just before it would kill its process again, and has that finding.
    std::optional<Abort> abort{};
    // The declarations of another Raft, to which each scenario is fitted. Null: the Raft is ours.
    const GuestRaft* guest = nullptr;
    std::vector<std::string> raft_flags{};  // that have changed `guest`; only for the trace
    bool fail_idle = false;  // a fault that met nothing makes the run vacuous, and is no warning
    kv::ClusterObserver* observer = nullptr;

    raft::Gravity lightest_failure() const { return fail_on.value_or(raft::default_fail_on(raft)); }
};

// Statistics of a run.
struct RunFigures {
    Time ended;                 // simulated time
    std::uint64_t steps = 0;    // events that the world executed
    std::uint64_t records = 0;  // events in the trace
    std::uint64_t elections = 0;
    std::uint64_t committed = 0;  // index of the last entry that any server committed
    std::uint64_t operations = 0;
    std::uint64_t answered = 0;
    std::optional<Duration> recovery;  // how long the liveness phase took
    std::vector<std::string> faults;   // "crash 12" for each kind that took effect
    std::string linearizability;       // how the history was judged: "witness", "blocks", "search"
    std::map<FaultKind, std::uint64_t> fault_counts{};  // the same as `faults`, for programs
    std::optional<raft::CheckSet> checked{};            // those that compared something, if known
    // Only for another Raft: the optional features that the run asked for, and those that worked.
    std::set<std::string> asked{};
    std::set<std::string> worked{};
    // How much it says that a feature didn't work: 5 without faults, 1 with random ones, and 0 with
    // faults that the scenario has chosen, perhaps to spoil a request.
    std::uint64_t fairness = 0;
};

// A finding that doesn't count.
struct ExcusedFinding {
    Finding finding;              // the first with its ID
    std::string word;             // of RunOptions::known
    bool is_consequence = false;  // the word doesn't name it, but something that it follows from
};

struct RunResult {
    std::uint64_t seed = 0;
    std::string raft;  // as in RunOptions
    Verdict verdict = Verdict::passed;
    std::vector<Finding> findings;      // most important first; the first one sets the verdict
    std::vector<std::string> warnings;  // these don't affect the verdict
    std::set<std::string> known;        // the words of RunOptions::known that excused something
    std::vector<raft::SkippedCheck> skipped;  // checks that lacked evidence
    std::string void_reason;                  // see void_checks.hpp; empty: no check is void
    std::uint64_t fingerprint = 0;
    RunFigures figures;
    // Everything that didn't count. `known`, `skipped`, and `void_reason` are parts of it.
    std::vector<Exemption> exemptions{};
    std::vector<Finding> advice{};  // the first of each ID, unless it failed the run
    std::vector<ExcusedFinding> excused{};
    // The output of the Raft under test during a run with a finding. Only workers capture it.
    std::string standard_error{};
    // If something didn't happen in time: where the threads of another Raft wait. See stacks_of().
    std::string stacks{};
};

// Runs the scenario. REQUIRES: missing_features(scenario) is empty.
RunResult run(const Scenario& scenario, const RunOptions& options);

// Removes the findings that `known` excuses, notes its words in `result.known`, and names the
// verdict again. run() does this; call it for results that no run returned, such as that of a
// crash.
void ignore_known(RunResult& result, const std::set<std::string>& known);

// If a known finding cuts a run short, the run has neither failed nor passed. It is vacuous, and
// its finding has this ID.
inline constexpr const char* ended_by_known = "known.ended_run";
bool was_ended_by_known(const RunResult& result);

// Returns whether Ctrl-C ended the run early. It may have failed before.
bool was_interrupted(const RunResult& result);

// Runs the scenario twice and compares the traces. If they differ, the result has a finding that
// shows the first different event. If the second run is interrupted, there is nothing to compare,
// and the result is that of the first if it failed, or else that of the second.
RunResult run_twice(const Scenario& scenario, const RunOptions& options);

// Describes the first difference between two traces. Returns nullopt if they are equal.
std::optional<std::string> first_difference(const sim::Trace& first, const sim::Trace& second);

// The result of one run of a scenario with `must violate P or Q`. If P is a property, broken rules
// don't count. If P is a rule, broken properties don't count. P can also be `liveness`, or the ID
// of a failure of the liveness phase.
enum class MustResult : std::uint8_t {
    expected,      // P was violated first
    inconclusive,  // nothing was violated, or an alternative was violated first; try other seeds
    unexpected,    // anything else was violated first, so the scenario fails
};
// Compares a run with the scenario's `must`. REQUIRES: the scenario has one.
MustResult judge_must(const Scenario& scenario, const RunResult& result);

}  // namespace whitewater::scenarios
