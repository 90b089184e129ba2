// The verdict of a run, its exit code, and the findings behind it.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "raft/interface/types.hpp"
#include "raft/invariants/judge/fact_set.hpp"
#include "scenarios/language/written.hpp"
#include "scenarios/verdict/findings/kind.hpp"
#include "sim/base/time.hpp"
#include "sim/trace/trace.hpp"

namespace whitewater::scenarios {

// The value is the exit code.
enum class Verdict : std::uint8_t {
    passed = 0,
    safety = 1,  // a rule or a property other than linearizability was violated
    usage = 2,   // bad input
    not_linearizable = 3,
    liveness = 4,          // no leader, no progress, or no convergence in time
    expectation = 5,       // an expect, always, never, outcome, or selector failed
    nondeterministic = 6,  // two runs with the same seed differ
    vacuous = 7,           // something that the scenario asks for never happened
    undecided = 8,         // a budget or a limit ran out
    internal_error = 70,   // a CHECK outside of raft/ failed
    interrupted = 130,     // Ctrl-C, and nothing had failed before
};

// Returns the name for people and programs: "passed", "not linearizable".
const char* name_of(Verdict verdict);
// Returns the verdict with this name, or nullopt.
std::optional<Verdict> verdict_named(std::string_view name);
constexpr int exit_code(Verdict verdict) {
    return static_cast<int>(verdict);
}

// Tells findings apart that have the same ID, but that people know under different names.
enum class Subcase : std::uint8_t {
    plain,
    logged_read,     // the lost, endangered, or repeated entry is a read, so no data is at stake
    stale_read,      // the wrong answer is a value that was outdated before the read began
    lost_data,       // the same, after the cluster had recovered
    broken_promise,  // the library keeps running, but has violated its own interface
};

// What is known about a server that has stopped.
struct CrashDetails {
    std::string message{};  // the reason with which it stopped, such as its panic
    // For a server that exits or aborts without a message: the function that does so, after its
    // caller, as in "load_log > give_up". It tells apart bugs that share the ID.
    std::string exit_path{};
    // The most telling frames, the innermost first: "raft.(*Raft).restore raft.go:12".
    std::vector<std::string> stack{};
};

// The words besides its ID under which output, stored files, and --known name a finding.
struct Aliases {
    std::string name{};       // see Finding::name(); empty: the part of the ID before its dot
    std::string signature{};  // what earlier versions printed in place of the ID
    std::vector<std::string> former_ids{};  // of a crash
};

// One thing that went wrong in a run. make_finding() gives it the kind that belongs to its ID.
struct Finding {
    Verdict verdict{};
    FindingKind kind{};
    // Names the failure as `check.variant`, and never changes. Equal failures have equal IDs.
    std::string id{};
    Aliases aliases{};
    Subcase subcase{};
    raft::Gravity gravity{};
    raft::Facts facts{};  // for the judge

    std::string sentence{};  // what happened
    std::string summary{};   // if not empty, the sentence without the details at its end
    std::string hint{};      // a likely cause for which the run has evidence; it decides nothing
    CrashDetails crash{};

    Time at{};
    sim::Seq event = 0;  // the event at which it was detected
    Spot where{};        // the part of the scenario that failed; line 0 if there is none
    // Each of these lists starts with its main item, and may be empty.
    std::vector<NodeId> servers{};
    std::vector<raft::EntryId> entries{};  // a term of 0 is unknown
    std::vector<sim::Seq> events{};
    std::vector<OperationId> operations{};

    // Returns what failed, for output: "election_safety", "await", "invariant:raft/core/log.cpp".
    std::string name() const;
    // Returns true if a step of the scenario has failed, and no check of Whitewater.
    bool is_of_step() const { return where.line != 0; }
    // Returns true for a failure of a test's own property, which only that test can find again.
    bool is_of_property() const { return kind.is(Variant::property_failed); }
    // Returns true if a file of this or an earlier release may have stored the finding as `word`.
    bool is_stored_as(const std::string& word) const;
};

// Returns true if `first` sets the verdict of a run that also has `second`. By exit code, the order
// is 2, 70, 6, 1, 3, the earlier of 4 and 5, 8, 7, 130, 0.
bool outranks(const Finding& first, const Finding& second);

// Keeps the finding that outranks all others, over one or several runs.
class WorstFinding {
  public:
    void note(const Finding& finding);
    void note(Verdict verdict);
    // Returns Verdict::passed if nothing was noted.
    Verdict verdict() const { return worst_.has_value() ? worst_->verdict : Verdict::passed; }

  private:
    std::optional<Finding> worst_;
};

// Sorts the findings so that the one that sets the verdict comes first. Findings with the same
// verdict keep their order, except that earlier liveness and expectation failures come first.
void rank(std::vector<Finding>& findings);

}  // namespace whitewater::scenarios
