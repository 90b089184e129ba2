// The result of one run: its verdict, its findings, what didn't count, and its statistics.
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <ranges>
#include <set>
#include <string>
#include <vector>

#include "raft/invariants/safety/findings.hpp"
#include "scenarios/language/out_of_line.hpp"
#include "scenarios/language/scenario.hpp"
#include "scenarios/verdict/exemption.hpp"
#include "scenarios/verdict/findings/verdict.hpp"
#include "scenarios/verdict/run_warning.hpp"

namespace whitewater::scenarios {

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
    std::set<std::string> omitted{};  // the IDs of the required fields that its adapter left out
    // How much it says that a feature didn't work: 5 without faults, 1 with random ones, and 0 with
    // faults that the scenario has chosen, perhaps to spoil a request.
    std::uint64_t fairness = 0;
};

// Why a finding doesn't fail its run.
enum class Ruling : std::uint8_t {
    advice,       // it is lighter than what fails a run
    known,        // --known names it
    consequence,  // --known names something that it follows from
};

struct RuledFinding {
    Finding finding;  // the first with its ID
    Ruling ruling{};
    std::string word{};             // the word of --known under which it is listed; advice has none
    std::set<std::string> names{};  // all words of --known that name it

    bool is_excused() const { return ruling != Ruling::advice; }
    bool is_consequence() const { return ruling == Ruling::consequence; }
};

// Judge::rule() makes this from the reports of a run's observers. A finding is either in `findings`
// or in `set_aside`, so code that looks for failures can't mistake an excused one for them.
struct RunResult {
    DECLARE_SPECIAL_MEMBERS(RunResult);

    std::uint64_t seed = 0;
    std::string raft;  // as in RunOptions
    Verdict verdict = Verdict::passed;
    std::vector<Finding> findings;  // those that fail the run; the first one sets the verdict
    std::vector<RuledFinding> set_aside{};
    // What wasn't checked or demanded, and why. Most of these never had a finding, such as a check
    // that lacked evidence, or more time for a recovery.
    std::vector<Exemption> exemptions{};
    std::vector<RunWarning> warnings;
    std::uint64_t fingerprint = 0;
    RunFigures figures;
    // The output of the Raft under test during a run with a finding. Only workers capture it.
    std::string standard_error{};
    // If something didn't happen in time: where the threads of another Raft wait. See stacks_of().
    std::string stacks{};

    // Returns true if a finding with this ID fails the run.
    bool has(std::string_view id) const {
        return std::ranges::contains(findings, id, &Finding::id);
    }
    std::vector<Finding> advice() const;
    // Returns a view of the known findings and their consequences.
    auto excused() const { return std::views::filter(set_aside, &RuledFinding::is_excused); }
    // Returns the words of --known that excused something.
    std::set<std::string> known_words() const;

    // Makes this the only finding that fails the run, with its verdict.
    void fail_only_by(Finding finding);
};

// Ranks the findings, sets aside those that `known` names, and sets the verdict. Judge::rule() ends
// with this. Call it again after adding a finding that no observer could report, such as the death
// of the run's process.
void ignore_known(RunResult& result, const std::set<std::string>& known);

// If a known finding cuts a run short, the run has neither failed nor passed. It is vacuous, and
// its finding has this ID.
inline constexpr const char* ended_by_known = "known.ended_run";
bool was_ended_by_known(const RunResult& result);

// Returns true if the run neither passed nor failed, because a step was not applicable, or a known
// finding ended it.
bool is_inconclusive(const RunResult& result);

// Returns whether Ctrl-C ended the run early. It may have failed before.
bool was_interrupted(const RunResult& result);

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
