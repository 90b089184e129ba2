// Writes the trace and the replay page of a run.
#include "tools/whitewater/campaign/run_files.hpp"

#include <fmt/format.h>

#include <filesystem>
#include <utility>

#include "scenarios/failure/common_name.hpp"
#include "scenarios/runner/report.hpp"
#include "sim/trace/json.hpp"
#include "tools/whitewater/campaign/workers/scenario_task.hpp"
#include "tools/whitewater/recordings/traces/explanation_text.hpp"
#include "tools/whitewater/recordings/traces/judge.hpp"
#include "tools/whitewater/report/replay_page.hpp"
#include "tools/whitewater/support/files.hpp"
#include "tools/whitewater/support/output/file_writer.hpp"
#include "tools/whitewater/support/output/print.hpp"

namespace whitewater::tools {

using scenarios::RunResult;
using scenarios::Scenario;

namespace {

void write(const std::string& name, std::string_view contents, const std::string& remark) {
    if (write_file(name, contents)) print_err("wrote {} ({})\n", name, remark);
}

// Writes the Raft's standard error to TRACE.stderr, unless the trace goes to a device or a pipe.
void write_standard_error(const std::string& trace_file, const std::string& text) {
    std::error_code none;
    const auto type = std::filesystem::symlink_status(trace_file, none).type();
    const bool is_file = type == std::filesystem::file_type::regular ||
                         type == std::filesystem::file_type::not_found;
    if (!text.empty() && !trace_file.empty() && trace_file != "-" && is_file)
        write(trace_file + ".stderr", text, "what the Raft wrote to standard error");
}

std::string run_text(const Scenario& scenario, const RunResult& result, RunFiles::Rank rank) {
    if (rank == RunFiles::Rank::the_only_one) return {};
    return fmt::format("seed {} of {}, the first run that {}; ", result.seed, scenario.source.file,
                       rank == RunFiles::Rank::failed ? "failed" : "shows the bug");
}

}  // namespace

// Ctrl-C doesn't stop this run: its result is known, so finish recording it.
const Bytes& RunFiles::binary(scenarios::RunId run) {
    if (!kept_ || kept_->first != run)
        keep(run, trace_of(options_.scenarios, run_options(options_),
                           {run.scenario, run.seed, nullptr}));
    return kept_->second;
}

bool RunFiles::should_write(Rank rank) const {
    return are_wanted() && (!written_.has_value() || *written_ < rank);
}

void RunFiles::write(std::size_t scenario, const RunResult& result, const std::string& reproduction,
                     Rank rank) {
    written_ = rank;
    const std::string run = run_text(options_.scenarios[scenario], result, rank);
    write_standard_error(options_.trace_file, result.standard_error);
    const Bytes& trace = binary({result.seed, scenario});
    if (trace.empty()) {
        print_err("cannot record seed {}, because its first event ended the process\n",
                  result.seed);
        return;
    }
    if (!options_.trace_file.empty())
        write_trace(trace, fmt::format("{}{} events", run, result.figures.records));
    if (!options_.html_file.empty())
        tools::write(options_.html_file,
                     page_of_run(trace, result, explanation_of(trace_in(trace)), reproduction),
                     run + "open it in a browser");
}

void RunFiles::write_trace(const Bytes& trace, const std::string& remark) const {
    const std::string& file = options_.trace_file;
    if (!file.ends_with(".jsonl")) return tools::write(file, as_text(trace), remark);
    // The text repeats each value that was read, so it may be far larger than the trace.
    FileWriter writer(file);
    sim::write_jsonl(trace_in(trace), [&writer](std::string_view text) { writer.write(text); });
    if (const std::string problem = writer.commit(); !problem.empty())
        return print_unwritten(problem);
    print_err("wrote {} ({})\n", file, remark);
}

std::string RunFiles::unwritten_files() const {
    if (written_.has_value() || !are_wanted()) return {};
    const bool has_both = !options_.trace_file.empty() && !options_.html_file.empty();
    return fmt::format("{}{}{}", options_.trace_file, has_both ? " and " : "", options_.html_file);
}

std::string page_of_run(const Bytes& binary, const RunResult& result,
                        const kv::Explanation& explanation, const std::string& reproduction) {
    ReplayReport report = report_of(result.findings, explanation);
    report.verdict = result.verdict;
    report.reproduction = reproduction;
    return replay_page(binary, report);
}

kv::Explanation explanation_of(const sim::Trace& trace) {
    Result<Judgement> judged = judge(trace, trace.scenario_file, ExplainMode::with_explanation);
    if (!judged) return {};
    report_refuted_steps(judged.value().explanation);
    return std::move(judged.value().explanation);
}

RunResult without_verbose_details(RunResult result) {
    result.exemptions.clear();
    if (!result.stacks.empty()) result.stacks = "--verbose lists them";
    for (scenarios::Finding& each : result.findings) each.signature = each.id;
    return result;
}

std::optional<sim::Trace> RunFiles::trace_to_explain(scenarios::RunId run) {
    if (!options_.explain || binary(run).empty()) return std::nullopt;
    return trace_in(binary(run));
}

void RunFiles::explain(scenarios::RunId run) {
    if (const std::optional<sim::Trace> trace = trace_to_explain(run))
        print_lines(to_text(explanation_of(*trace), *trace,
                            title_of_explanation(!trace->findings.empty())));
}

void RunFiles::print_failure(std::size_t scenario, const RunResult& result,
                             const std::string& command) {
    const std::optional<sim::Trace> trace = trace_to_explain({result.seed, scenario});
    const kv::Explanation explanation = trace ? explanation_of(*trace) : kv::Explanation();
    std::string lines = failure_lines(options_.scenarios[scenario], result, explanation, wording());
    // Insert the common name, such as "(stale read)". failure_lines() can't, because it is also
    // compiled into the web page, which lacks the table of those names.
    const scenarios::Finding& first = result.findings.front();
    const std::string heading = fmt::format("\n  {}: {}", name_of(result.verdict), first.name);
    const std::string name = common_name(first);
    if (const std::size_t at = lines.find(heading);
        at != std::string::npos && heading.find(name) == std::string::npos &&
        first.verdict != scenarios::Verdict::expectation)
        lines.insert(at + heading.size(), " (" + name + ")");
    print_wrapped(lines);
    if (trace) print_lines(to_text(explanation, *trace, title_of_explanation(true)));
    print_wrapped("reproduce with\n  " + command + "\n");
}

}  // namespace whitewater::tools
