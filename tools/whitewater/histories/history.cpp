// Checks a history and prints the result as text or JSON.
#include "tools/whitewater/histories/history.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <nlohmann/json.hpp>
#include <system_error>

#include "scenarios/runner/report.hpp"
#include "scenarios/runner/verdict.hpp"
#include "sim/base/printable.hpp"
#include "tools/whitewater/histories/initial_value.hpp"
#include "tools/whitewater/histories/judge_log.hpp"
#include "tools/whitewater/histories/timeline_html.hpp"
#include "tools/whitewater/support/files.hpp"
#include "tools/whitewater/support/output/print.hpp"
#include "tools/whitewater/support/text_lines.hpp"

namespace whitewater::tools {

using linearizability::Log;
using scenarios::Verdict;

namespace {

// Returns the width of a text that is indented by 2.
std::size_t columns() {
    return std::clamp<std::size_t>(terminal_width() == 0 ? 80 : terminal_width(), 20, 80) - 2;
}

Verdict verdict_of(linearizability::Judgement judgement) {
    if (judgement == linearizability::Judgement::undecided) return Verdict::undecided;
    return judgement == linearizability::Judgement::ok ? Verdict::passed
                                                       : Verdict::not_linearizable;
}

std::string ids_of(const Log& log, const std::vector<std::size_t>& indices) {
    std::string lines;
    for (const std::size_t index : indices) lines += printable(log.operations[index].id) + '\n';
    return lines;
}

void print_text(const Log& log, const LogVerdict& verdict) {
    const std::string what = fmt::format(
        "{}  {}, model {}", log.file, counted(log.operations.size(), "operation"), verdict.model);
    switch (verdict.judgement) {
        case linearizability::Judgement::ok:
            print_out("linearizable      {}  ({})\n", what, verdict.path);
            return;
        case linearizability::Judgement::undecided:
            print_out("undecided         {}  after {} steps; try a larger --budget, or {}\n", what,
                      verdict.steps, verdict.advice);
            return;
        case linearizability::Judgement::not_linearizable:
            break;
    }
    print_out("NOT LINEARIZABLE  {}  ({})\n", what, verdict.path);
    print_lines(
        fmt::format("  {}\n\n", wrapped(printable(verdict.timeline.sentence), columns(), 2)));
    print_lines(to_text(verdict.timeline));
    if (!verdict.edges.empty()) print_out("\n");
    for (const std::string& edge : verdict.edges) print_out("  {}\n", edge);
    if (verdict.settled > 0)
        print_out("\n  The conflict also needs {}; --json lists them.\n",
                  counted(verdict.settled, "earlier answer"));
    if (verdict.failed_cas > 0)
        print_out(
            "\n  This assumes that {} other cas operations really failed, as they reported.\n",
            verdict.failed_cas);
    if (!verdict.hint.empty())
        print_lines(fmt::format("\n  {}\n", wrapped(printable(verdict.hint), columns(), 2)));
}

void print_json(const Log& log, const LogVerdict& verdict) {
    constexpr const char* names[] = {"linearizable", "not linearizable", "undecided"};
    nlohmann::ordered_json line;
    line["file"] = log.file;
    line["format"] = name_of(log.format);
    line["model"] = verdict.model;
    line["operations"] = log.operations.size();
    line["verdict"] = names[static_cast<std::size_t>(verdict.judgement)];
    line["path"] = verdict.path;
    line["steps"] = verdict.steps;
    line["sorted_by_time"] = log.order == linearizability::EventOrder::times;
    if (verdict.judgement == linearizability::Judgement::not_linearizable) {
        line["sentence"] = verdict.timeline.sentence;
        line["core_is_minimal"] = verdict.is_core_minimal;
        line["failed_cas_given"] = verdict.failed_cas;
        line["edges"] = verdict.edges;
        if (!verdict.hint.empty()) line["hint"] = verdict.hint;
        const std::size_t listed = verdict.core.size() - verdict.settled;
        for (std::size_t i = 0; i < listed; ++i) {
            const std::size_t index = verdict.core[i];
            const linearizability::Logged& logged = log.operations[index];
            line["core"].push_back({{"id", logged.id},
                                    {"process", logged.process},
                                    {"what", verdict.timeline.bars[index].label},
                                    {"line", logged.call_line}});
        }
        line["settled"] = nlohmann::ordered_json::array();
        for (std::size_t i = listed; i < verdict.core.size(); ++i)
            line["settled"].push_back(log.operations[verdict.core[i]].id);
    }
    print_json_lines(scenarios::json_line(line));
}

// Writes the linearization. If there is none, deletes the file, which may hold the linearization of
// an earlier check.
void write_order(const std::string& file, const Log& log, const LogVerdict& verdict) {
    namespace fs = std::filesystem;
    if (verdict.judgement == linearizability::Judgement::ok) {
        write_file(file, ids_of(log, verdict.order));
        return;
    }
    std::error_code error;
    const bool is_left = fs::is_regular_file(file, error);
    if (is_left && !fs::remove(file, error))
        return print_unwritten(
            fmt::format("'{}' holds the linearization of another history and cannot be deleted: {}",
                        file, error.message()));
    print_err("whitewater: there is no linearization, so '{}' was {}\n", file,
              is_left ? "deleted" : "not written");
}

void print_nothing_to_check(const Log& log, const CheckHistoryOptions& options) {
    if (!options.json)
        return print_out("nothing to check  {}  no operation has an answer\n", log.file);
    const nlohmann::ordered_json line = {
        {"file", log.file}, {"operations", log.operations.size()}, {"verdict", "vacuous"}};
    print_json_lines(scenarios::json_line(line));
}

bool has_answers(const Log& log) {
    using linearizability::Ending;
    return std::any_of(log.operations.begin(), log.operations.end(), [](const auto& logged) {
        return logged.ending == Ending::ok || logged.ending == Ending::fail;
    });
}

}  // namespace

bool is_history(std::string_view text) {
    // The start of a trace in JSON Lines. A truncated file may hold only part of it.
    constexpr std::string_view start_of_trace = "{\"format\":";
    if (text.starts_with(start_of_trace) || start_of_trace.starts_with(text)) return false;
    return linearizability::detect_format(text).has_value();
}

Verdict check_history(Log& log, const CheckHistoryOptions& options) {
    if (options.initial) log.initial = initial_value(log.store->keep(*options.initial), *log.store);
    const TimelineOf timeline_of =
        options.html_file.empty() ? TimelineOf::violations : TimelineOf::everything;
    if (!has_answers(log)) {
        print_nothing_to_check(log, options);
        return Verdict::vacuous;
    }
    const Result<LogVerdict> judged = judge_log(log, options.model, options.budget, timeline_of);
    if (!judged) {
        report_errors(judged.errors());
        return Verdict::usage;
    }
    const LogVerdict& verdict = judged.value();
    if (log.order == linearizability::EventOrder::times &&
        log.format != linearizability::Format::etcd_report)
        print_err(
            "{}: the lines are not in the order of their times, so the events were "
            "sorted\n",
            log.file);
    options.json ? print_json(log, verdict) : print_text(log, verdict);
    if (!options.html_file.empty()) write_file(options.html_file, to_html(verdict.timeline));
    if (!options.order_file.empty()) write_order(options.order_file, log, verdict);
    return verdict_of(verdict.judgement);
}

}  // namespace whitewater::tools
