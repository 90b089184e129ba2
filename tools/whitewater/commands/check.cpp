// whitewater check: checks traces of Whitewater, histories of any store, and logs of any Raft.
#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <optional>
#include <variant>

#include "scenarios/host/interrupt.hpp"
#include "scenarios/host/outputs.hpp"
#include "scenarios/language/quantity.hpp"
#include "tools/analysis/histories/judge_log.hpp"
#include "tools/analysis/inputs.hpp"
#include "tools/importers/server_logs/lines.hpp"
#include "tools/whitewater/check/histories/history.hpp"
#include "tools/whitewater/check/traces/check.hpp"
#include "tools/whitewater/commands/commands.hpp"
#include "tools/whitewater/options/command_options.hpp"
#include "tools/whitewater/support/options.hpp"
#include "tools/whitewater/support/output/print.hpp"
#include "tools/whitewater/traces/trace_options.hpp"

namespace whitewater::tools {

namespace {

po::options_description check_options() {
    po::options_description options("options");
    const std::string model = fmt::format(
        "check a history against this model: {} (default: autodetect)", analysis::model_names());
    auto add = options.add_options();
    add("explain", "explain step by step how a violation in a trace happened");
    add("model", text_value("MODEL"), model.c_str());
    add("format", text_value("FORMAT"),
        "read histories in this format: jsonl, edn, json, porcupine, etcd, or etcd-report "
        "(default: autodetect)");
    add("init", text_value("VALUE"),
        "assume this initial value for every key, register, or object (default: none)");
    add("exact",
        "treat 7, \"7\", 7.0, and 07 as distinct keys or values in a history, and keep stray "
        "spaces in CSV and blank replies");
    add("together", "check all files as one history, for example if each client wrote its own");
    add("field", text_values("OURS=YOURS"),
        "read a field, operation, outcome, or event under another name, as in "
        "node=server_id,leader=elected or get=0,put=1 (repeatable)");
    add("ignore", text_values("NAME"),
        "ignore this field, process, event, or unknown read-only operation, and still give a "
        "verdict (repeatable)");
    add("budget", text_value("TIME"),
        "give up on a history after about this much CPU time (default: 10s)");
    add("json", "print one line of JSON per file on standard output");
    add("html", text_value("FILE"), "write the timeline as a web page (one history only)");
    add("order", text_value("FILE"),
        "write the linearization, which names each operation by its line (one history only); if "
        "there is none, delete the file so that no stale one is left");
    add_fail_on_option(options);
    return options;
}

CheckHistoryOptions history_options_given(const Parsed& parsed) {
    CheckHistoryOptions options;
    options.judging.model = text_of(parsed, "model");
    options.judging.is_exact = parsed.has("exact");
    options.json = parsed.has("json");
    // An empty --init is a value, too, and differs from none.
    if (parsed.has("init")) options.judging.initial = text_of(parsed, "init");
    options.judging.ignore = texts_of(parsed, "ignore");
    options.html_file = text_of(parsed, "html");
    if (!options.html_file.empty()) options.judging.timeline_of = analysis::TimelineOf::everything;
    options.order_file = text_of(parsed, "order");
    if (parsed.has("format")) {
        options.format = linearizability::format_named(text_of(parsed, "format"));
        if (!options.format)
            refuse(
                "--format",
                fmt::format("there is no format '{}'; choose jsonl, edn, json, porcupine, etcd, or "
                            "etcd-report",
                            text_of(parsed, "format")));
    }
    if (parsed.has("budget")) {
        const auto budget = scenarios::read_duration(text_of(parsed, "budget"));
        if (!budget.value || budget.value->us < 0)
            refuse("--budget", "give a time, such as 10s or 500ms");
        options.judging.budget = std::chrono::milliseconds(budget.value->us / 1'000);
    }
    return options;
}

// Returns the pairs of --field, each of which says what a user's file calls one of our fields,
// operations, or events. A value may have several pairs with commas. An unknown name of ours is an
// error, because a typo would otherwise be ignored.
linearizability::Renamings renamings_given(const Parsed& parsed) {
    // Each name has a space on both sides, so that a search finds only whole words.
    constexpr std::string_view fields =
        " client op key group value result expected swapped found before after miss start end unit "
        "outcome error type time id "
        "invoke ok fail info node event term for durable index entry_term data state ";
    linearizability::Renamings renamings;
    for (const std::string& list : texts_of(parsed, "field")) {
        for (const std::string& pair : split_at_each(list, ',')) {
            const std::string ours = in_lower_case(pair.substr(0, pair.find('=')));
            const bool is_known = fields.contains(' ' + ours + ' ') ||
                                  linearizability::is_known_operation(ours) ||
                                  importers::server_event_named(ours);
            const bool has_yours = pair.size() > ours.size() + 1;  // some text follows the '='
            if (!is_known || !has_yours)
                refuse("--field",
                       fmt::format("'{}' should be OURS=YOURS, where OURS is one of{}or an "
                                   "operation such as put, or an event such as leader",
                                   pair, fields));
            renamings.emplace_back(ours, pair.substr(ours.size() + 1));
        }
    }
    for (const auto& [ours, theirs] : renamings)
        if (linearizability::is_known_operation(ours) &&
            std::ranges::contains(texts_of(parsed, "ignore"), theirs))
            refuse("--ignore", fmt::format("'{}' is a {}", theirs, ours));
    return renamings;
}

// Refuses --html or --order with several inputs, or if it names a file that must not be replaced.
void check_outputs(const Parsed& parsed, const analysis::Inputs& inputs) {
    const std::vector<host::OutputFile> outputs = outputs_given(parsed, {"html", "order"});
    if (!outputs.empty() && inputs.recordings.size() + (inputs.logs.files.empty() ? 0 : 1) > 1)
        refuse(outputs.front().option, "give only one history");
    const std::vector<Diagnostic> clashes = host::output_errors(inputs.files, outputs);
    if (!clashes.empty()) refuse_any(clashes.front());
}

bool has_history(const analysis::TraceOrHistory& file) {
    return std::holds_alternative<linearizability::Log>(file.contents);
}

bool has_operations(const analysis::TraceOrHistory& file) {
    const auto* log = std::get_if<linearizability::Log>(&file.contents);
    return log != nullptr && !log->operations.empty();
}

// Refuses an option for histories that is given for something else.
void check_history_options(const analysis::Inputs& inputs, const CheckHistoryOptions& options) {
    if (options.html_file.empty() && options.order_file.empty() && !options.judging.initial) return;
    const bool is_log = inputs.recordings.empty();
    if (!is_log && has_history(inputs.recordings.front())) return;
    const char* option = "--init";
    if (!options.html_file.empty()) option = "--html";
    if (!options.order_file.empty()) option = "--order";
    refuse(option, fmt::format("this option is for histories, but '{}' is a {}",
                               is_log ? inputs.logs.files.front() : inputs.recordings.front().file,
                               is_log ? "server log" : "trace"));
}

}  // namespace

// Runs `whitewater check`: reads all files first, and then judges each by what it is: a history, a
// trace, or the logs of servers. Returns the exit code of the worst verdict.
int check_command(const Words& words) {
    const Help help{
        "usage: whitewater check [OPTION]... FILE...",
        "Checks recorded traces, histories, and server logs without rerunning anything. Traces "
        "from 'whitewater run --trace' get the verdict of their run. Client histories from any "
        "store are checked for linearizability, and server logs from any Raft for safety. "
        "FILE may be a plain or gzipped file, a folder, or - for standard input. If any file is "
        "unreadable, nothing is checked. The exit code is that of the worst verdict.\n"
        "tools/docs/histories.md describes the formats and the models.\n"};
    Parsed parsed = parse_words(words, check_options(), help);
    refuse_any(use_traces_of_folders(parsed.files));
    CheckHistoryOptions options = history_options_given(parsed);
    options.command = "whitewater check";
    for (const std::string& word : words) options.command += " " + shell_word(word);
    std::vector<Diagnostic> errors;
    const std::optional<raft::Gravity> fail_on = fail_on_given(parsed, errors);
    refuse_any(errors);
    const scenarios::ExplainMode explain = parsed.has("explain")
                                               ? scenarios::ExplainMode::with_explanation
                                               : scenarios::ExplainMode::findings_only;
    const ResultFormat format = options.json ? ResultFormat::json : ResultFormat::text;
    const auto grouping = parsed.has("together") ? analysis::HistoryGrouping::together
                                                 : analysis::HistoryGrouping::apart;
    analysis::Inputs inputs = analysis::read_inputs(
        parsed.files, options.format, grouping, {options.judging.ignore, renamings_given(parsed)});
    refuse_any(inputs.errors);
    check_outputs(parsed, inputs);
    check_history_options(inputs, options);
    if (!inputs.skipped.empty())
        print_err(
            "whitewater: skipped {} that {} no trace, history, or log of a server (first: {})\n",
            counted(inputs.skipped.size(), "file"), inputs.skipped.size() == 1 ? "is" : "are",
            inputs.skipped.front());
    const auto histories = std::ranges::count_if(inputs.recordings, has_operations);
    options.is_one_of_several = histories > 1;
    if (inputs.joined) {
        const auto together = analysis::judge_history(*inputs.joined, options.judging);
        options.judging.fails_together =
            !together || together->verdict() != scenarios::Verdict::passed;
    }
    scenarios::WorstFinding worst;
    for (analysis::TraceOrHistory& input : inputs.recordings) {
        if (host::is_interrupted()) {  // by a closed pipe
            worst.note(scenarios::Verdict::interrupted);
            break;
        }
        if (auto* log = std::get_if<linearizability::Log>(&input.contents)) {
            worst.note(check_history(*log, options));
            continue;
        }
        auto& trace = std::get<sim::Trace>(input.contents);
        if (fail_on) trace.fail_on = name_of(*fail_on);
        worst.note(check_trace(trace, input.file, explain, format));
    }
    if (!inputs.logs.files.empty())
        worst.note(check_server_logs(inputs.logs, fail_on.value_or(raft::Gravity::hazard), format));
    if (options.is_one_of_several && !options.json)
        print_out(
            "The {} histories were checked separately. If they are from one run, add --together.\n",
            histories);
    return exit_code(worst.verdict());
}

}  // namespace whitewater::tools
