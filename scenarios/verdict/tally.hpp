// Counts the results of many runs, and groups their failures and exemptions (what didn't count) by
// ID. The order of the results doesn't matter, and the memory doesn't grow with their number.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/verdict/run_result.hpp"

namespace whitewater::scenarios {

// One of many runs. Runs are ordered by their seeds.
struct RunId {
    std::uint64_t seed = 0;
    std::size_t scenario = 0;  // the scenario's index, if there are several
    friend auto operator<=>(const RunId&, const RunId&) = default;
};

// The runs that share the ID of a finding, or of a note about something that didn't count.
template <class Example>
struct Group {
    Example example{};  // from the first run
    RunId first{};
    std::uint64_t runs = 0;
};

struct Tally {
    // The runs that asked for a feature.
    struct FeatureRequests {
        std::uint64_t runs = 0;
        // The runs' total weight as evidence: 5 for each without faults, else 1 or 0.
        std::uint64_t fairness = 0;
    };

    std::uint64_t runs = 0;
    std::uint64_t failed = 0;
    std::uint64_t ended = 0;         // runs that a known finding ended
    std::uint64_t inapplicable = 0;  // runs in which a step needed a missing feature
    std::uint64_t passed = 0;        // runs that passed and were not vacuous
    std::map<std::string, Group<Finding>> failures;  // each run counts with its first finding
    std::map<std::string, Group<Exemption>> exemptions;
    std::vector<RunWarning> warnings;  // those that every run had, and an adapter's from any run
    Group<Finding> worst;              // the failure that outranks the others
    std::map<std::string, Group<Finding>> advice;
    // The findings and parts of runs that didn't count because of a known finding. The keys are the
    // ID of the note about that finding, and then their own ID.
    std::map<std::string, std::map<std::string, Group<Exemption>>> consequences;

    // The statistics of all runs together.
    std::uint64_t operations = 0;
    std::uint64_t answered = 0;
    std::uint64_t committed = 0;  // entries
    std::optional<raft::CheckSet> checked;
    std::map<std::string, FeatureRequests> asked;
    std::set<std::string> worked;
    std::set<std::string> omitted;

    // Counts a run. Returns true if it failed, and has the lowest seed so far among those with its
    // ID.
    bool add(const RunResult& result, std::size_t scenario = 0);
    // Returns the runs with such an exemption, or null if there are none.
    const Group<Exemption>* exempt(ExemptionKind kind, std::string_view subject = {}) const;
};

// Returns a line for each kind of thing that didn't count: in how many runs, and why in the first.
// Kinds with the same runs and reason share a line. A known finding's consequences are under it.
std::string exemption_counts(const Tally& tally, const std::function<std::string(RunId)>& name_of);

// Lets a run pass that shows what the scenario's `must violate` expects or allows, and notes that
// in the result. Changes nothing if there is no such line.
void excuse_expected(const Scenario& scenario, RunResult& result);
// Lets a run that tested nothing pass with a note, because the scenario's other runs may test more.
void excuse_vacuous(RunResult& result);

}  // namespace whitewater::scenarios
