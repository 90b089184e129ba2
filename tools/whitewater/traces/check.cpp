// Prints the verdict on a trace as text or as a line of JSON.
#include "tools/whitewater/traces/check.hpp"

#include <fmt/format.h>

#include <nlohmann/json.hpp>
#include <optional>

#include "scenarios/runner/checks/void_checks.hpp"
#include "scenarios/runner/report.hpp"
#include "sim/base/printable.hpp"
#include "tools/whitewater/support/files.hpp"
#include "tools/whitewater/support/output/print.hpp"
#include "tools/whitewater/traces/explanation_text.hpp"

namespace whitewater::tools {

using scenarios::Finding;
using scenarios::Verdict;

namespace {

Verdict verdict_of(const sim::Trace& trace, const Judgement& judged) {
    if (!judged.findings.empty()) return judged.findings.front().verdict;
    return trace.records.empty() ? Verdict::vacuous : Verdict::passed;
}

std::vector<scenarios::Exemption> exemptions_of(const sim::Trace& trace, const Judgement& judged) {
    std::vector<scenarios::Exemption> list;
    scenarios::exempt_void(trace, list);
    exempt_skipped(judged.skipped, list);
    exempt_known(judged.known, list);
    return list;
}

void print_text(const sim::Trace& trace, const std::string& file, const Judgement& judged) {
    const std::optional<Finding> reported = finding_of_header(trace);  // by the run itself
    const bool failed = !judged.findings.empty() || reported.has_value();
    const std::string explanation =
        tools::to_text(judged.explanation, trace, title_of_explanation(failed));
    const std::string raft = trace.raft.empty() ? "" : "  " + printable(trace.raft);
    const std::string run =
        fmt::format("run of {} seed {}{}", printable(trace.scenario_file), trace.seed, raft);
    if (verdict_of(trace, judged) == Verdict::vacuous) {
        print_out("vacuous  {}  {}: the trace has no events, so nothing was checked\n", file, run);
        return;
    }
    const std::string exemptions = exemption_lines(exemptions_of(trace, judged));
    if (!judged.findings.empty()) {
        print_out("FAILED  {}  {}\n", file, run);
        for (const Finding& each : judged.findings)
            print_out("  {}: {}: {}{}\n", name_of(each.verdict), each.name,
                      printable(each.sentence),
                      each.event == 0 ? "" : fmt::format(" (event {})", each.event));
        print_lines(exemptions + explanation);
        return;
    }
    print_out("passed  {}  {}: {} observations, {} operations, {} events\n", file, run,
              judged.observations, judged.operations, trace.records.size());
    print_lines(exemptions);
    if (reported)
        print_out(
            "  The trace shows no violation, but the run failed a check that needs more than its "
            "trace:\n  {}: {}: {}\n",
            name_of(reported->verdict), printable(reported->name), printable(reported->sentence));
    print_lines(explanation);
}

void print_json(const sim::Trace& trace, const std::string& file, const Judgement& judged) {
    using Ordered = nlohmann::ordered_json;
    Ordered line;
    line["file"] = file;
    line["format"] = "trace";
    line["scenario"] = trace.scenario_file;
    line["seed"] = trace.seed;
    if (!trace.raft.empty()) line["raft"] = trace.raft;
    line["events"] = trace.records.size();
    line["observations"] = judged.observations;
    line["operations"] = judged.operations;
    line["verdict"] = name_of(verdict_of(trace, judged));
    line["exit"] = exit_code(verdict_of(trace, judged));
    line["verdict_of_run"] = trace.verdict;
    line["exemptions"] = exemptions_json(exemptions_of(trace, judged));
    line["findings"] = scenarios::findings_json(judged.findings);
    line["not_checked"] = scenarios::skipped_json(judged.skipped);
    line["void"] = scenarios::void_json(scenarios::void_reason(trace));
    line["explanation"] = scenarios::sentences_json(judged.explanation.sentences);
    print_json_lines(scenarios::json_line(line));
}

}  // namespace

Verdict check_trace(const sim::Trace& trace, const std::string& file, ExplainMode explain,
                    ResultFormat format) {
    const Result<Judgement> judged = judge(trace, file, explain);
    if (!judged) {
        report_errors(judged.errors());
        return Verdict::usage;
    }
    report_refuted_steps(judged.value().explanation, file);
    format == ResultFormat::json ? print_json(trace, file, judged.value())
                                 : print_text(trace, file, judged.value());
    return verdict_of(trace, judged.value());
}

}  // namespace whitewater::tools
