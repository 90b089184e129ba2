// Ranks a built-in check above a step, and both above the test's own assertion.
#include "scenarios/testing/failed_case.hpp"

#include <fmt/format.h>

#include "scenarios/testing/assertion.hpp"
#include "scenarios/testing/counterexample.hpp"
#include "scenarios/testing/raft_under_test.hpp"
#include "scenarios/testing/start.hpp"
#include "scenarios/testing/test_project.hpp"
#include "scenarios/verdict/findings/findings.hpp"
#include "sim/base/text.hpp"
#include "sim/base/words.hpp"

namespace whitewater::test::detail {

using scenarios::Finding;
using scenarios::RunResult;
using scenarios::Verdict;

namespace {

bool has_failed(const RunResult& result) {
    return !result.findings.empty() && !is_inconclusive(result);
}

// Returns the ID of the first harm that came no later than the assertion, or "". A known stale read
// explains why the test has seen an old value. A known hazard, such as a vote that was sent before
// it was saved, doesn't: it may be in every run, and would hide all assertions.
std::string harm_before(const Finding& assertion, const RunResult& result) {
    std::vector<Finding> findings = result.findings;
    for (const scenarios::RuledFinding& known : result.excused()) findings.push_back(known.finding);
    for (const Finding& finding : findings) {
        const bool is_harm = gravity_of(finding) == name_of(raft::Gravity::harm);
        if (is_harm && !finding.is_of_step() && finding.event <= assertion.event) return finding.id;
    }
    return "";
}

// Lets the assertion fail the run, unless a check has failed, or a known failure explains it.
void add_assertion(const Finding& assertion, const std::string& harm, RunResult& result) {
    // An `always` may fail during an `await` that then times out.
    if (has_failed(result) && !result.findings.front().is_of_step()) return;
    result.fail_only_by(assertion);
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

// Returns what a body has to say about its failure, before Whitewater's own account.
std::string opening_of(const FailedCase& failed, const SearchEnd& end) {
    constexpr std::size_t most_bytes_of_values = 1'000;
    const Finding& finding = failed.result.findings.front();
    std::string text;
    if (finding.is_of_property())
        text = fmt::format("The test failed at {} of simulated time:\n{}", to_text(finding.at),
                           indented(printable_lines(failed.objection.message)));
    if (!end.values.empty())
        text += "The generated values were:\n" +
                indented(printable_lines(cut_to(end.values, most_bytes_of_values)));
    return text;
}

// RapidCheck puts the log behind the description of the failure, which is empty.
std::string log_in(const SearchEnd& end) {
    const std::size_t title = end.log.find("Log:\n");
    if (title == std::string::npos) return "";
    return "The log was:\n" + indented(printable_lines(end.log.substr(end.log.find('\n', title))));
}

// The ID of a failed step depends on its text, in which a body may name another server after
// shrinking.
std::string kind_of(const Finding& finding, const Objection& objection, Author author) {
    if (is_built_in_check(finding) || (finding.is_of_step() && author != Author::body))
        return finding.id;
    return fmt::format("{} at {}", finding.name(),
                       testing::place_text(objection.file, objection.line));
}

// Checks hold for any scenario. But the demands of a body or a generator may hold only for those
// that it writes, so our shrinker, which might remove two of three servers, must leave them alone.
bool may_shrink_further(const Finding& finding, Author author) {
    return is_built_in_check(finding) || author == Author::swarm || author == Author::user;
}

// Returns the scenario with which shrinking begins. Most bugs of a service need only its calls, and
// a scenario without the rest lists them in the order of the log.
// REQUIRES: `found` was the latest run.
scenarios::Scenario simplest_start(const scenarios::JudgedRun& found, const CaseSource& cases) {
    if (cases.call_report() == nullptr) return found.scenario;
    const scenarios::Scenario plain = cases.call_report()->as_plain_calls(found.scenario);
    if (!testing::run_options().raft.obstacle(plain).empty()) return found.scenario;
    const RunResult result = run_here(plain, testing::run_options());
    const bool fails_alike =
        has_failed(result) && result.findings.front().id == found.result.findings.front().id;
    return fails_alike ? plain : found.scenario;
}

// Returns the function that gives a repetition of the case the test's own failure. A body doesn't
// run again, but a run with the same fingerprint would have shown it the same things.
testing::TestJudge judge_of_repetitions(const FailedCase& failed, const ReportedTest& reported) {
    return [&](RunResult result) {
        if (reported.cases.author() != Author::body)
            return reported.cases.judged(std::move(result), reported.shared);
        const Finding& finding = failed.result.findings.front();
        if (finding.is_of_property() && result.fingerprint == failed.result.fingerprint)
            result.fail_only_by(finding);
        return result;
    };
}

// Returns the message for a body whose steps are no valid scenario.
std::string unsavable_text(const FailedCase& failed, const SearchEnd& end,
                           const Diagnostic& reason) {
    const Finding& finding = failed.result.findings.front();
    std::string text = opening_of(failed, end) + log_in(end);
    if (!finding.is_of_property())
        text += fmt::format("{}: {}\n", finding.id, printable(cut_to(finding.sentence, 1'000)));
    return text + fmt::format("The run can't be saved as a scenario: {}\n", reason.message);
}

}  // namespace

bool is_built_in_check(const Finding& finding) {
    return !finding.is_of_step() && !finding.is_of_property();
}

std::optional<FailedCase> judge(CaseEnd end, Author author, scenarios::Tally& runs) {
    RunResult result =
        end.result ? std::move(*end.result) : run_here(end.recording, testing::run_options());
    const bool has_assertion = end.objection.kind == Objection::Kind::failure;
    const std::string harm = has_assertion ? harm_before(end.assertion, result) : "";
    if (author == Author::body) drop_needless_limit(end.recording, result.figures.ended);
    if (author != Author::user) excuse_vacuous(result);  // a random scenario needn't have an effect
    const std::set<std::string> behind =
        testing::TestProject::current().excuse(end.recording, result);
    if (!behind.empty())
        result = run_here(end.recording, with_known_ids(testing::run_options(), behind));
    if (has_assertion) add_assertion(end.assertion, harm, result);
    if (end.objection.kind != Objection::Kind::discard) runs.add(result);
    if (!has_failed(result)) return std::nullopt;

    Objection objection{Objection::Kind::failure, "", end.last_call.file, end.last_call.line};
    if (result.findings.front().is_of_property()) {
        objection.message = end.objection.message;
        if (!end.objection.file.empty()) objection = end.objection;
    }
    // An assertion that a check outranks must still end or fail the test as its macro says.
    if (has_assertion) objection.macro = end.objection.macro;
    std::string kind = kind_of(result.findings.front(), objection, author);
    return FailedCase{std::move(end.recording), std::move(result), behind, objection, kind};
}

std::string save_and_describe(const FailedCase& failed, const ReportedTest& reported,
                              const SearchEnd& end) {
    const auto& [test, cases, shared] = reported;
    const Finding& finding = failed.result.findings.front();
    const bool is_live = cases.author() == Author::body;
    const std::string this_case =
        end.reproduction.empty() ? "" : "WHITEWATER_CASE=" + shell_word(end.reproduction);
    testing::FailedTest saved{shared.name, judge_of_repetitions(failed, reported),
                              testing::command_of_test(test.rapidcheck_params, this_case),
                              log_in(end)};
    const std::string reproduction = fmt::format("  reproduce it with\n    {}\n", saved.command);

    // Parsing gives the steps of a body the lines that they have in the file.
    const Result<scenarios::Scenario> scenario =
        is_live ? scenarios::parse(print(failed.recording), shared.name) : failed.recording;
    if (!scenario) return unsavable_text(failed, end, scenario.errors().front()) + reproduction;
    if (finding.verdict == Verdict::undecided || finding.verdict == Verdict::vacuous)
        return testing::finding_text(*scenario, failed.result) + reproduction;

    const testing::FurtherKnownIds known(failed.behind);
    const RunResult result = saved.judged(run_here(*scenario, testing::run_options()));
    if (!has_failed(result) || result.verdict == Verdict::vacuous)
        return testing::save_unrepeatable({*scenario, failed.result}, saved);

    std::optional<scenarios::Shrunk> shrunk;
    if (test.shrinks && may_shrink_further(finding, cases.author()))
        shrunk =
            testing::shrink_with_progress(simplest_start({*scenario, result}, cases), saved.judged);
    // Only the body can repeat its own run. Any other is in the folder.
    if (is_live && !shrunk) {
        saved.opening.insert(0, opening_of(failed, end));
        saved.is_explained = finding.is_of_property();
    } else {
        const std::string folder = shell_word(testing::folder_of_test(shared.name));
        saved.command =
            testing::command_of_test(test.rapidcheck_params, "WHITEWATER_REPLAY=" + folder);
    }
    saved.calls = cases.call_report();
    if (!shrunk)
        shrunk = {.scenario = *scenario, .finding = result.findings.front(), .is_verbatim = true};
    return testing::save_counterexample({*scenario, result}, *shrunk, saved);
}

}  // namespace whitewater::test::detail
