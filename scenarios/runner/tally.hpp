// Counts the results of many runs, and groups their failures and exemptions by ID. The order of the
// results doesn't matter, and the memory doesn't grow with their number.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "scenarios/runner/run.hpp"

namespace whitewater::scenarios {

// One of many runs. Runs are ordered by their seeds.
struct RunId {
    std::uint64_t seed = 0;
    std::size_t scenario = 0;  // an index, if there are several
    friend auto operator<=>(const RunId&, const RunId&) = default;
};

// The runs that have a finding or an exemption with the same ID.
template <class Example>
struct Group {
    Example example{};  // from the first run
    RunId first{};
    std::uint64_t runs = 0;
};

struct Tally {
    // The runs that asked for a feature.
    struct Demand {
        std::uint64_t runs = 0;
        std::uint64_t fairness = 0;  // the sum of RunFigures::fairness
    };

    std::uint64_t runs = 0;
    std::uint64_t failed = 0;
    std::uint64_t ended = 0;         // runs that a known finding ended
    std::uint64_t inapplicable = 0;  // runs in which a step needed a missing feature
    std::uint64_t passed = 0;        // runs that passed and were not vacuous
    std::map<std::string, Group<Finding>> failures;  // each run counts with its first finding
    std::map<std::string, Group<Exemption>> exemptions;
    std::vector<std::string> warnings;  // that every run had
    Group<Finding> worst;               // the failure that outranks the others
    std::map<std::string, Group<Finding>> advice;
    // The exemptions that result from another one, by the ID of that one and then by their own.
    std::map<std::string, std::map<std::string, Group<Exemption>>> consequences;

    // These add up the figures of the runs.
    std::uint64_t operations = 0;
    std::uint64_t answered = 0;
    std::optional<raft::CheckSet> checked;
    std::map<std::string, Demand> asked;
    std::set<std::string> worked;

    // Counts a run. Returns true if it failed, and has the lowest seed so far among those with its
    // ID.
    bool add(const RunResult& result, std::size_t scenario = 0);
};

// Returns a line for each ID: how many runs had that exemption, and why the first one did. IDs
// with the same runs and the same reason share a line. What a known finding led to is under it.
std::string exemption_counts(const Tally& tally, const std::function<std::string(RunId)>& name_of);

// The IDs of exemptions that are added when many runs are judged together, and never by a run
// itself.
inline constexpr const char* expected_violation = "must.expected";
inline constexpr const char* vacuous_run = "vacuous.run";
inline constexpr const char* not_applicable = "not_applicable.scenario";

// Lets a run pass that shows what the scenario's `must violate` expects or allows, and gives it an
// exemption for that. Changes nothing if there is no such line.
void excuse_expected(const Scenario& scenario, RunResult& result);
// Lets a vacuous run pass with an exemption, because other runs of a search may test something.
void excuse_vacuous(RunResult& result);

}  // namespace whitewater::scenarios
