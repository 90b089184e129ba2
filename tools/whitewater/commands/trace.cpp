// whitewater trace: converts a trace for other programs.
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <optional>

#include "kv/store/trace_schema.hpp"
#include "scenarios/export/export.hpp"
#include "scenarios/host/file_writer.hpp"
#include "scenarios/host/load.hpp"
#include "scenarios/host/outputs.hpp"
#include "scenarios/language/parse/suggest.hpp"
#include "scenarios/language/quantity.hpp"
#include "sim/base/text.hpp"
#include "sim/trace/files/binary.hpp"
#include "tools/whitewater/commands/commands.hpp"
#include "tools/whitewater/support/options.hpp"
#include "tools/whitewater/support/output/print.hpp"
#include "tools/whitewater/traces/trace_options.hpp"

namespace whitewater::tools {

namespace {

void print_printable(std::string_view text) {
    print_bytes(printable_lines(text));
}

struct FormatRow {
    std::string_view name;
    bool takes_filter;                // the others always contain the whole run
    void (*print)(std::string_view);  // to standard output, so that a terminal can show it safely
};
constexpr std::array formats = {
    FormatRow{"jsonl", false, print_json_lines},   FormatRow{"binary", false, print_bytes},
    FormatRow{"shiviz", true, print_printable},    FormatRow{"perfetto", true, print_json_lines},
    FormatRow{"history", false, print_json_lines}, FormatRow{"mermaid", true, print_printable},
};

struct TraceCommandOptions {
    std::string file;
    FormatRow format = formats[0];
    scenarios::EventFilter filter;
    explain::MermaidSize size;
    std::string output;  // empty: standard output
};

po::options_description trace_options() {
    po::options_description options("options");
    options.add_options()("to", text_value("FORMAT"),
                          "convert to jsonl, binary, shiviz, perfetto, history, or mermaid")(
        "output,o", text_value("FILE"),
        "write to this file (default, or if it is -: standard output)");
    add_limit_option(options, explain::MermaidSize().most_lines,
                     "draw at most this many arrows and notes (mermaid only)");
    po::options_description filter("select events (shiviz, perfetto, and mermaid only)");
    add_filter_options(filter);
    options.add(filter);
    return options;
}

// Reads the options and returns the errors.
std::vector<Diagnostic> read_options(const Parsed& parsed, TraceCommandOptions& options) {
    std::vector<Diagnostic> errors = read_filter_options(parsed.options, options.filter);
    std::vector<std::string_view> names;
    for (const FormatRow& row : formats) names.push_back(row.name);
    const std::string list = fmt::format("{}", fmt::join(names, ", "));
    if (parsed.files.size() > 1) errors.push_back(about("trace", "convert one trace at a time"));
    options.file = parsed.files.front();
    options.size.most_lines = limit_of(parsed, errors);
    if (parsed.has("output")) {
        options.output = text_of(parsed, "output");
        host::OutputFile output{"--output", options.output};
        if (text_of(parsed, "to") == "history") output.kind = host::FileKind::history;
        errors.append_range(
            host::output_errors({options.file}, {output}, host::Dash::is_standard_output));
        if (options.output == "-") options.output.clear();
    }
    if (!parsed.has("to")) {
        errors.push_back(about("--to", "choose a format: " + list));
        return errors;
    }
    const auto name = text_of(parsed, "to");
    const auto known = std::ranges::find(names, name);
    if (known == names.end()) {
        const bool is_time = scenarios::read_duration(name).value.has_value();
        std::string hint = scenarios::did_you_mean(name, names);
        if (hint.empty()) hint = "; choose one of " + list;
        if (is_time) hint += "; to give a time, use --until";
        errors.push_back(about("--to", fmt::format("there is no format '{}'{}", name, hint)));
        return errors;
    }
    options.format = formats[static_cast<std::size_t>(known - names.begin())];
    if (!options.format.takes_filter && !options.filter.selects_everything())
        errors.push_back(
            about("--to", fmt::format("{} always contains the whole run; leave out the options "
                                      "that select events",
                                      name)));
    return errors;
}

// Writes the trace in the requested format. Sets `remark` to a hint for the user.
Result<void> write_format(const sim::Trace& trace, const TraceCommandOptions& options,
                          const sim::TextOut& out, std::string& remark) {
    scenarios::EventFilter filter = options.filter;
    const std::string_view format = options.format.name;
    filter.with_arrivals = true;
    if (format == "history" && std::ranges::any_of(trace.records, kv::is_request_to_force))
        remark =
            "quorum-loss recovery may lose writes, which a history can't express; check the trace "
            "instead\n";
    if (format == "history") return scenarios::write_history(trace, options.file, out);
    if (format == "jsonl") {
        sim::write_jsonl(trace, out);
    } else if (format == "binary") {
        out(as_text(sim::to_binary(trace)));
    } else if (format == "shiviz") {
        scenarios::write_shiviz(trace, filter, out);
        remark = fmt::format(
            "upload the file to ShiViz, or paste it with this regular expression:\n{}\n",
            scenarios::shiviz_expression);
    } else if (format == "perfetto") {
        if (filter.detail == scenarios::EventFilter::Detail::standard)
            filter.detail = scenarios::EventFilter::Detail::everything;
        scenarios::write_perfetto(trace, filter, out);
        remark = "open it at https://ui.perfetto.dev or chrome://tracing\n";
    } else if (const std::size_t left = scenarios::write_mermaid(trace, filter, options.size, out);
               left > 0) {
        remark = fmt::format(
            "left out {} events to keep the diagram small; select events with --from, "
            "--until, --node, --kind, or --why, or raise --limit\n",
            left);
    }
    return {};
}

int write_one(const TraceCommandOptions& options) {
    const sim::Trace trace = or_refuse(host::load_trace(options.file));
    refuse_any(scenarios::filter_errors(trace, options.filter, options.file));
    const bool is_printed = options.output.empty();
    std::optional<host::FileWriter> file;
    if (!is_printed) file.emplace(options.output);
    std::string remark;
    const auto out = [&](std::string_view text) {
        is_printed ? options.format.print(text) : file->write(text);
    };
    or_refuse(write_format(trace, options, out, remark));
    if (file) {
        if (const std::string problem = file->commit(); !problem.empty()) {
            print_unwritten(problem);
            return 0;
        }
        print_err("wrote {} ({} bytes)\n", options.output, file->bytes());
    }
    print_err_lines(remark);
    return 0;
}

}  // namespace

int trace_command(const Words& words) {
    const Help help{
        "usage: whitewater trace TRACE --to FORMAT [-o FILE] [OPTION]...",
        "Converts a trace for use with other tools:\n"
        "  jsonl     the whole trace as JSON Lines, for jq, grep, and diff\n"
        "  binary    the whole trace in Whitewater's compact format\n"
        "  shiviz    a log with vector clocks, for ShiViz\n"
        "  perfetto  Chrome's trace events, for ui.perfetto.dev (default: every event)\n"
        "  history   what the clients saw, for 'whitewater check' and other checkers\n"
        "  mermaid   a sequence diagram, for a README or an issue\n"
        "tools/docs/formats.md describes traces, and tools/docs/histories.md describes histories.\n"
        "'whitewater trace merge' builds a trace from the journals of real servers.\n"};
    Parsed parsed = parse_words(words, trace_options(), help);
    refuse_any(use_traces_of_folders(parsed.files));
    TraceCommandOptions options;
    refuse_any(read_options(parsed, options));
    if (options.format.name == "binary" && options.output.empty() && isatty(STDOUT_FILENO) != 0)
        refuse("--output", "a terminal cannot show a binary trace; name a file");
    return write_one(options);
}

}  // namespace whitewater::tools
