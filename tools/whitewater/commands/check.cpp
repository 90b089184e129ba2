// whitewater check: checks traces of Whitewater, histories of any store, and logs of any Raft.
#include <fmt/format.h>

#include <chrono>
#include <optional>
#include <utility>
#include <variant>

#include "scenarios/language/quantity.hpp"
#include "sim/trace/file.hpp"
#include "tools/whitewater/commands/commands.hpp"
#include "tools/whitewater/histories/history.hpp"
#include "tools/whitewater/histories/judge_log.hpp"
#include "tools/whitewater/support/files.hpp"
#include "tools/whitewater/support/options.hpp"
#include "tools/whitewater/support/outputs.hpp"
#include "tools/whitewater/traces/check.hpp"
#include "tools/whitewater/traces/trace_of_folder.hpp"

namespace whitewater::tools {

namespace po = boost::program_options;

namespace {

// The contents of a file.
struct Recorded {
    std::string file;
    std::variant<sim::Trace, linearizability::Log> contents;
};

Result<Recorded> read(const Bytes& bytes, const std::string& file,
                      const CheckHistoryOptions& options) {
    const std::string_view text = as_text(bytes);
    if (options.format || is_history(text)) {
        Result<linearizability::Log> log =
            linearizability::read_log_in_place(text, file, options.format);
        if (!log) return log.errors();
        return Recorded{file, std::move(log.value())};
    }
    Result<sim::Trace> trace = sim::read_trace(bytes, file);
    if (trace) return Recorded{file, std::move(trace.value())};
    std::vector<Diagnostic> errors = trace.errors();
    if (sim::is_unknown_file(bytes))
        errors.front().message =
            "this is not a trace of Whitewater, not a log of a Raft server, and not a history in a "
            "known format (jsonl, edn, porcupine, etcd, or etcd-report)";
    return errors;
}

// The contents of all files. The server logs belong to one cluster, and the reports of etcd's
// clients to one history.
struct Contents {
    std::vector<Bytes> files;  // which the histories refer to
    std::vector<Recorded> recorded;
    std::vector<linearizability::NamedText> etcd_reports;
    ServerLogs logs;
    std::vector<Diagnostic> errors;
};

bool is_etcd_report(std::string_view text, const CheckHistoryOptions& options) {
    using linearizability::Format;
    return (options.format ? options.format : linearizability::detect_format(text)) ==
           Format::etcd_report;
}

Contents read_all(const std::vector<std::string>& files, const CheckHistoryOptions& options) {
    Contents all;
    const auto add_errors = [&all](const std::vector<Diagnostic>& errors) {
        all.errors.insert(all.errors.end(), errors.begin(), errors.end());
    };
    for (const std::string& file : files) {
        Result<Bytes> contents = read_file(file);
        if (!contents) {
            add_errors(contents.errors());
            continue;
        }
        all.files.push_back(std::move(contents.value()));
        const Bytes& bytes = all.files.back();
        if (!options.format && is_server_log(as_text(bytes))) {
            const auto problem = add_server_log(as_text(bytes), file, all.logs);
            if (problem) all.errors.push_back(*problem);
        } else if (is_etcd_report(as_text(bytes), options)) {
            all.etcd_reports.push_back({as_text(bytes), file});
        } else if (Result<Recorded> one = read(bytes, file, options)) {
            all.recorded.push_back(std::move(one.value()));
        } else {
            add_errors(one.errors());
        }
    }
    if (all.etcd_reports.empty()) return all;
    Result<linearizability::Log> log = linearizability::read_etcd_report(all.etcd_reports);
    if (log)
        all.recorded.push_back({log.value().file, std::move(log.value())});
    else
        add_errors(log.errors());
    return all;
}

po::options_description check_options() {
    po::options_description options("options");
    const auto text = [](const char* name) { return po::value<std::string>()->value_name(name); };
    const std::string model =
        fmt::format("check a history against this model: {} (default: by content)", model_names());
    options.add_options()("explain", "explain step by step how a violation in a trace happened")(
        "model", text("MODEL"), model.c_str())(
        "format", text("FORMAT"),
        "read histories in this format: jsonl, edn, porcupine, etcd, or etcd-report (default: by "
        "content)")("init", text("VALUE"),
                    "the value that every key, register, or object holds at first (default: none)")(
        "budget", text("TIME"), "give up on a history after about this time (default: 10s)")(
        "json", "print one line of JSON per file on standard output")(
        "html", text("FILE"), "write a web page with the timeline (one history only)")(
        "order", text("FILE"),
        "write the linearization, one operation per line (one history only); if there is none, "
        "delete the file so that no stale one is left");
    add_fail_on_option(options);
    return options;
}

// Reads the options. Returns an error, or nullopt.
std::optional<Diagnostic> read_options(const Parsed& parsed, CheckHistoryOptions& options) {
    const po::variables_map& given = parsed.options;
    options.model = text_of(parsed, "model");
    options.json = given.count("json") != 0;
    if (given.count("init") != 0) options.initial = text_of(parsed, "init");
    options.html_file = text_of(parsed, "html");
    options.order_file = text_of(parsed, "order");
    if (given.count("format") != 0) {
        options.format = linearizability::format_named(text_of(parsed, "format"));
        if (!options.format)
            return about(
                "--format",
                fmt::format("there is no format '{}'; choose jsonl, edn, porcupine, etcd, or "
                            "etcd-report",
                            text_of(parsed, "format")));
    }
    if (given.count("budget") != 0) {
        const auto budget = scenarios::read_duration(text_of(parsed, "budget"));
        if (!budget.value || budget.value->us < 0)
            return about("--budget", "give a time, such as 10s or 500ms");
        options.budget = std::chrono::milliseconds(budget.value->us / 1'000);
    }
    const bool has_one_file = parsed.files.size() == 1;
    if (!has_one_file && (!options.html_file.empty() || !options.order_file.empty()))
        return about(options.html_file.empty() ? "--order" : "--html", "give only one history");
    std::vector<OutputFile> outputs;
    for (const char* name : {"html", "order"})
        if (given.count(name) != 0)
            outputs.push_back({fmt::format("--{}", name), text_of(parsed, name)});
    const std::vector<Diagnostic> clashes = output_errors(parsed.files, outputs);
    if (!clashes.empty()) return clashes.front();
    return std::nullopt;
}

// Returns an error if an option for histories is given for something else.
std::optional<Diagnostic> kind_error(const Contents& all, const CheckHistoryOptions& options) {
    if (options.html_file.empty() && options.order_file.empty() && !options.initial)
        return std::nullopt;
    const bool is_log = all.recorded.empty();
    if (!is_log && std::holds_alternative<linearizability::Log>(all.recorded.front().contents))
        return std::nullopt;
    const char* option = !options.order_file.empty()  ? "--order"
                         : !options.html_file.empty() ? "--html"
                                                      : "--init";
    return about(option, fmt::format("this option is for histories, but '{}' is a {}",
                                     is_log ? all.logs.files.front() : all.recorded.front().file,
                                     is_log ? "server log" : "trace"));
}

}  // namespace

int check_command(const Words& words) {
    Parsed parsed;
    const Help help{
        "usage: whitewater check [OPTION]... FILE...",
        "Checks traces written by 'whitewater run --trace' for safety and linearizability, "
        "recorded histories of any store for linearizability, and logs of any Raft for safety. "
        "Nothing is run again. If a file cannot be read, none is checked. The exit code is that "
        "of the worst verdict.\ntools/docs/histories.md describes the formats and the models.\n"};
    if (const auto code = parse_words(words, check_options(), help, parsed)) return *code;
    if (const auto lacking = use_traces_of_folders(parsed.files); !lacking.empty())
        return report_errors(lacking);
    CheckHistoryOptions options;
    if (const auto problem = read_options(parsed, options)) return report_errors({*problem});
    std::vector<Diagnostic> errors;
    const std::optional<raft::Gravity> fail_on = fail_on_given(parsed, errors);
    if (!errors.empty()) return report_errors(errors);
    const ExplainMode explain = parsed.options.count("explain") != 0 ? ExplainMode::with_explanation
                                                                     : ExplainMode::findings_only;
    const ResultFormat format = options.json ? ResultFormat::json : ResultFormat::text;
    Contents all = read_all(parsed.files, options);
    if (!all.errors.empty()) return report_errors(all.errors);
    if (const auto problem = kind_error(all, options)) return report_errors({*problem});
    scenarios::WorstFinding worst;
    for (Recorded& each : all.recorded) {
        if (auto* log = std::get_if<linearizability::Log>(&each.contents)) {
            worst.note(check_history(*log, options));
            continue;
        }
        auto& trace = std::get<sim::Trace>(each.contents);
        if (fail_on) trace.fail_on = name_of(*fail_on);
        worst.note(check_trace(trace, each.file, explain, format));
    }
    if (!all.logs.files.empty())
        worst.note(check_server_logs(all.logs, fail_on.value_or(raft::Gravity::hazard), format));
    return exit_code(worst.verdict());
}

}  // namespace whitewater::tools
