// Joins what the checkers find in a trace with what its header reports.
#include "tools/analysis/traces/judge.hpp"

#include <algorithm>
#include <set>

#include "scenarios/verdict/findings/findings.hpp"
#include "scenarios/verdict/substance.hpp"
#include "scenarios/verdict/void_checks.hpp"

namespace whitewater::analysis {

namespace {

// Returns true if the checkers have just found a violation of the same check, whether or not it
// counts with the present options.
bool was_found_again(const scenarios::Finding& reported, const scenarios::Judgement& judged) {
    const auto is_same = [&](const scenarios::Finding& found) {
        return found.name() == reported.name();
    };
    return std::ranges::any_of(judged.result.findings, is_same) ||
           std::ranges::any_of(judged.result.set_aside, is_same, &scenarios::RuledFinding::finding);
}

// Completes the checkers' findings, so that the trace gets the verdict of its run. No event shows
// that n1 has panicked, or that a step has timed out, so those findings come from the header.
void judge_as_run(const sim::Trace& trace, scenarios::Judgement& judged) {
    scenarios::RunResult result;
    result.findings = judged.result.findings;
    for (scenarios::Finding& reported : scenarios::findings_of(trace)) {
        // It was the run that the user cut short, and not this command.
        if (reported.verdict == scenarios::Verdict::interrupted)
            reported.verdict = scenarios::Verdict::undecided;
        if (!was_found_again(reported, judged)) result.findings.push_back(reported);
    }
    if (result.findings.empty() && trace.records.empty())
        result.findings = {
            scenarios::make_finding(scenarios::Verdict::vacuous, "vacuity_check.nothing_happened",
                                    "the trace has no events, so nothing was checked")};
    const std::set<std::string> known(trace.known.begin(), trace.known.end());
    ignore_known(result, known);
    // If the checkers have reached that verdict by themselves, their findings stand.
    if (!judged.result.findings.empty() && judged.result.verdict == result.verdict) return;
    result.figures.omitted = judged.result.figures.omitted;
    scenarios::Tally tally;
    tally.add(result);
    if (result.findings.empty()) result = judge_vacuity(tally, known);
    judged.result.verdict = result.verdict;
    judged.result.findings = std::move(result.findings);
}

}  // namespace

Result<scenarios::Judgement> judge_trace(const sim::Trace& trace, const std::string& file,
                                         scenarios::ExplainMode explain) {
    Result<scenarios::Judgement> judged = scenarios::judge(trace, file, explain);
    if (!judged) return judged;
    judge_as_run(trace, *judged);
    std::vector<scenarios::Exemption>& exemptions = judged->result.exemptions;
    if (const auto lost_disks = scenarios::void_exemption(trace))
        exemptions.insert(exemptions.begin(), *lost_disks);
    return judged;
}

}  // namespace whitewater::analysis
