// Names and ranks verdicts.
#include "scenarios/verdict/findings/verdict.hpp"

#include <algorithm>

#include "raft/invariants/safety/findings.hpp"

namespace whitewater::scenarios {

namespace {

// NOLINTNEXTLINE(clang-analyzer-optin.performance.Padding): the table has 11 rows
struct VerdictRow {
    Verdict verdict;
    const char* name;
    int precedence;  // the lowest sets the verdict of a run
};

constexpr VerdictRow verdict_rows[] = {
    {Verdict::usage, "bad input", 0},
    {Verdict::internal_error, "internal error", 1},
    {Verdict::nondeterministic, "nondeterministic", 2},
    {Verdict::safety, "safety", 3},
    {Verdict::not_linearizable, "not linearizable", 4},
    {Verdict::liveness, "liveness", 5},
    {Verdict::expectation, "expectation", 5},
    {Verdict::undecided, "undecided", 6},
    {Verdict::vacuous, "vacuous", 7},
    {Verdict::interrupted, "interrupted", 8},
    {Verdict::passed, "passed", 9},
};

VerdictRow row_of(Verdict verdict) {
    for (const VerdictRow& row : verdict_rows)
        if (row.verdict == verdict) return row;
    return {verdict, "unknown", 9};
}

}  // namespace

const char* name_of(Verdict verdict) {
    return row_of(verdict).name;
}

std::optional<Verdict> verdict_named(std::string_view name) {
    for (const VerdictRow& row : verdict_rows)
        if (row.name == name) return row.verdict;
    return std::nullopt;
}

std::string Finding::name() const {
    return aliases.name.empty() ? std::string(raft::check_in(id)) : aliases.name;
}

bool Finding::is_stored_as(const std::string& word) const {
    return word == id || word == aliases.signature ||
           std::ranges::contains(aliases.former_ids, word);
}

bool outranks(const Finding& first, const Finding& second) {
    const int a = row_of(first.verdict).precedence;
    const int b = row_of(second.verdict).precedence;
    const bool is_timed =
        first.verdict == Verdict::liveness || first.verdict == Verdict::expectation;
    return a != b ? a < b : is_timed && first.at < second.at;
}

void WorstFinding::note(const Finding& finding) {
    if (!worst_.has_value() || outranks(finding, *worst_)) worst_ = finding;
}

void WorstFinding::note(Verdict verdict) {
    note(Finding{.verdict = verdict});
}

void rank(std::vector<Finding>& findings) {
    std::ranges::stable_sort(findings, outranks);
}

}  // namespace whitewater::scenarios
