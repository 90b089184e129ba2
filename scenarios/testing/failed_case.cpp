// Ranks a built-in check above a step, and both above the test's own assertion.
#include "scenarios/testing/failed_case.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "scenarios/failure/words.hpp"
#include "scenarios/runner/findings.hpp"
#include "scenarios/testing/assertion.hpp"
#include "scenarios/testing/counterexample.hpp"
#include "scenarios/testing/live/start.hpp"
#include "scenarios/testing/raft_under_test.hpp"
#include "scenarios/testing/test_project.hpp"
#include "sim/base/lines.hpp"
#include "sim/base/printable.hpp"

namespace whitewater::test::detail {

using scenarios::Finding;
using scenarios::RunResult;
using scenarios::Verdict;

namespace {

bool has_failed(const RunResult& result) {
    return !result.findings.empty() && result.verdict != Verdict::vacuous;
}

bool is_of_step(const Finding& finding) {
    return finding.where.line != 0;
}

// Returns the ID of the first harm that came no later than the assertion, or "". A known stale read
// explains why the test has seen an old value. A known hazard, such as a vote that was sent before
// it was saved, doesn't: it may be in every run, and would hide all assertions.
std::string harm_before(const Finding& assertion, const RunResult& result) {
    std::vector<Finding> findings = result.findings;
    for (const scenarios::ExcusedFinding& known : result.excused) findings.push_back(known.finding);
    for (const Finding& finding : findings) {
        const bool is_harm = gravity_of(finding) == name_of(raft::Gravity::harm);
        if (is_harm && !is_of_step(finding) && finding.event <= assertion.event) return finding.id;
    }
    return "";
}

void fail_by(const Finding& assertion, RunResult& result) {
    result.verdict = assertion.verdict;
    result.findings = {assertion};
}

// Lets the assertion fail the run, unless a check has failed, or a known failure explains it.
void add_assertion(const Finding& assertion, const std::string& harm, RunResult& result) {
    // An `always` may fail during an `await` that then times out.
    if (has_failed(result) && !is_of_step(result.findings.front())) return;
    fail_by(assertion, result);
    if (harm.empty()) return ignore_known(result, testing::run_options().known);
    result.exemptions.push_back({"known.before_assertion", assertion.sentence,
                                 fmt::format("the known failure {} came first", harm)});
    end_as_accepted(harm, result);
}

std::string indented(const std::string& lines) {
    std::string text;
    for (const std::string_view line : lines_of(lines))
        if (!line.empty()) text += fmt::format("  {}\n", line);
    return text;
}

// Returns what the test has to say about its failure, before Whitewater's own account.
std::string opening_of(const FailedCase& failed, const SmallestCase& smallest) {
    constexpr std::size_t most_bytes_of_values = 1'000;
    const Finding& finding = failed.result.findings.front();
    std::string text;
    if (finding.id == scenarios::failed_property)
        text = fmt::format("The test failed at {} of simulated time:\n{}", to_text(finding.at),
                           indented(printable_lines(failed.objection.message)));
    if (!smallest.values.empty())
        text += "The generated values were:\n" +
                indented(printable_lines(scenarios::cut_to(smallest.values, most_bytes_of_values)));
    return text;
}

}  // namespace

// The ID of a failed step depends on its text, which may name another server after shrinking.
std::string FailedCase::kind() const {
    const Finding& finding = result.findings.front();
    if (!is_of_step(finding) && finding.id != scenarios::failed_property) return finding.id;
    return fmt::format("{} at {}", finding.name,
                       testing::place_text(objection.file, objection.line));
}

std::optional<FailedCase> judge(CaseEnd end) {
    RunResult result =
        end.result ? std::move(*end.result) : run_here(end.recording, testing::run_options());
    const bool has_assertion = end.objection.kind == Objection::Kind::failure;
    const std::string harm = has_assertion ? harm_before(end.assertion, result) : "";
    drop_needless_limit(end.recording, result.figures.ended);
    excuse_vacuous(result);
    const std::set<std::string> behind =
        testing::TestProject::current().excuse(end.recording, result);
    if (!behind.empty())
        result = run_here(end.recording, with_known_ids(testing::run_options(), behind));
    if (has_assertion) add_assertion(end.assertion, harm, result);
    testing::recent_runs().add(result);
    if (!has_failed(result)) return std::nullopt;

    Objection objection{Objection::Kind::failure, "", end.last_call.file, end.last_call.line};
    if (result.findings.front().id == scenarios::failed_property) {
        objection.message = end.objection.message;
        if (!end.objection.file.empty()) objection = end.objection;
    }
    return FailedCase{std::move(end.recording), std::move(result), behind, objection};
}

std::string save_and_describe(const FailedCase& failed, const std::string& name,
                              const SmallestCase& smallest) {
    const Finding& finding = failed.result.findings.front();
    // Parsing gives the steps the lines that they have in the file.
    const scenarios::Scenario scenario = scenarios::parse(print(failed.recording), name).value();
    if (failed.result.verdict == Verdict::undecided)
        return testing::finding_text(scenario, failed.result);

    const testing::FurtherKnownIds known(failed.behind);
    // A run with the same fingerprint has shown the test the same things.
    const auto with_assertion = [&](RunResult result) {
        const bool is_same_run = result.fingerprint == failed.result.fingerprint;
        if (finding.id == scenarios::failed_property && is_same_run) fail_by(finding, result);
        return result;
    };
    const RunResult result = with_assertion(run_here(scenario, testing::run_options()));
    if (!has_failed(result))
        return testing::finding_text(scenario, failed.result) +
               "It passes if it runs again, so the code keeps some state.\n";

    // Checks hold for any scenario. The test's own demands may hold only for those that it writes,
    // so Whitewater's shrinker, which might remove two of three servers, must leave them alone.
    const bool is_check = !is_of_step(finding) && finding.id != scenarios::failed_property;
    std::optional<scenarios::Shrunk> shrunk;
    if (is_check) shrunk = testing::shrink_with_progress(scenario, {});
    const std::string opening = shrunk ? "" : opening_of(failed, smallest);
    if (!shrunk)
        shrunk = {.scenario = scenario, .finding = result.findings.front(), .is_verbatim = true};
    return testing::save_counterexample(
        {scenario, result}, *shrunk, {name, with_assertion, smallest.rapidcheck_params, opening});
}

}  // namespace whitewater::test::detail
