// Recognizes each file by its content, and joins those that belong together.
#include "tools/analysis/inputs.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>

#include "kv/linearizability/readers/formats.hpp"
#include "kv/linearizability/recorded/log.hpp"
#include "scenarios/host/files.hpp"
#include "scenarios/host/folders.hpp"
#include "scenarios/host/input.hpp"
#include "sim/base/text.hpp"
#include "sim/trace/files/binary.hpp"
#include "sim/trace/files/file.hpp"
#include "tools/analysis/server_logs/judge.hpp"
#include "tools/importers/server_logs/lines.hpp"

namespace whitewater::analysis {

namespace {

// Recognizes files that have nothing to check.

// Returns true for a history that has its frame, but no operation: an empty list, comments of EDN,
// the `null` that Go writes for an empty list, or only the header of a table.
// The user then hears that it has no operations, and not that its format is unknown.
bool is_history_without_operations(std::string_view text,
                                   const linearizability::Renamings& renamings) {
    constexpr std::size_t longest_frame = 10'000;
    if (text.size() > longest_frame || trimmed(text).empty()) return false;
    // The reader of tables knows a header only if its line has an end.
    if (!text.contains('\n') &&
        linearizability::is_csv_history(std::string(text) + '\n', renamings))
        return true;
    std::string content;
    while (!text.empty()) {
        const std::string_view line = take_line(text);
        // A table with semicolons may begin each row with one, if its first column is empty.
        const bool is_comment = line.starts_with("; ") || line.starts_with(";; ");
        if (!is_comment) content += line;
    }
    std::erase_if(content, linearizability::is_space);
    // `content` is empty if the file has only comments, because a blank file has returned above.
    return content.empty() || content == "[]" || content == "()" || content == "null";
}

// Returns true if the file's name has this extension, as a.trace and a.trace.gz have ".trace".
bool has_extension(const std::string& file, std::string_view extension) {
    const std::string name = std::filesystem::path(file).filename().string() + '.';
    return in_lower_case(name).contains(std::string(extension) + '.');
}

// A blank file has only its name to tell its format. This returns a history without operations if
// the name is that of a history, such as history.edn or ops.csv.gz, and otherwise nullopt.
std::optional<linearizability::Log> empty_history_named(const std::string& file) {
    using linearizability::Format;
    linearizability::Log log;
    log.file = file;
    if (has_extension(file, ".edn"))
        log.format = Format::jepsen_edn;
    else if (has_extension(file, ".csv") || has_extension(file, ".tsv"))
        log.style = "csv";
    else if (has_extension(file, ".json"))
        log.format = Format::jepsen_json;
    else if (has_extension(file, ".txt"))
        log.format = Format::etcd;
    // JSON lines are the default format of a Log, so they need no assignment.
    else if (!has_extension(file, ".jsonl") && !has_extension(file, ".ndjson"))
        return std::nullopt;
    return log;
}

using linearizability::Format;
using linearizability::Log;
using linearizability::NamedText;

bool has_call(std::string_view text) {
    return importers::has_word(text, ":invoke") || importers::has_word(text, "\"invoke\"") ||
           importers::has_word(text, "\"ClientId\"");
}

bool has_operation(std::string_view text) {
    return importers::has_word(text.substr(0, text.find('}')), "\"op\":");
}

// Returns true for names such as history.edn, n1.log.2, run.jsonl.xz, or stdout.
bool is_named_like_a_recording(const std::string& file) {
    const std::string name = std::filesystem::path(file).filename().string() + '.';
    if (name == "results.edn.") return false;
    return name.find('.') + 1 == name.size() ||
           has_any(name, {".edn.", ".json.", ".jsonl.", ".ndjson.", ".log.", ".txt.", ".out.",
                          ".trace.", ".csv.", ".tsv."});
}

// Returns true for a history or a log that is compressed, or in an encoding that we don't read.
bool is_unreadable_recording(std::string_view text, const std::string& file,
                             const linearizability::Renamings& renamings) {
    constexpr std::size_t tested_bytes = 64;
    std::string_view start = utf8_prefix(text, tested_bytes);
    if (plain_text_in(take_line(start), file)) return false;
    // The files of a storage engine are binary, too, and often have no extension, or end in .log.
    const std::string ending = std::filesystem::path(file).extension();
    if (!ending.empty() && ending != ".log" && ending != ".txt")
        return is_named_like_a_recording(file);
    std::string narrowed(text);  // as UTF-16 without its zeros
    std::erase(narrowed, '\0');
    return importers::is_server_log(narrowed, renamings) || has_call(narrowed);
}

// Returns true if a file in a named folder should be checked. A folder also holds settings,
// results, and sources, which may be JSON or EDN, too. But a damaged history must be taken and
// cause an error, or its violation would go unnoticed.
bool should_check_file(const std::string& file, const Result<Bytes>& bytes,
                       const linearizability::Renamings& renamings) {
    if (!bytes) return is_named_like_a_recording(file);
    const std::string_view text = as_text(bytes.value());
    if (!sim::is_binary_trace(bytes.value()) && is_unreadable_recording(text, file, renamings))
        return true;
    if (trimmed(text).empty()) return false;
    if (has_extension(file, ".csv") || has_extension(file, ".tsv")) return true;  // with any header
    if (sim::is_binary_trace(bytes.value()) || sim::is_text_trace(bytes.value()) ||
        importers::is_server_log(text, renamings) ||
        linearizability::is_csv_history(text, renamings))
        return true;
    return ((has_call(text) || has_operation(text)) && is_named_like_a_recording(file)) ||
           linearizability::read_logs({{text, file}}, std::nullopt, renamings);
}

// Returns true for a log whose "INFO" or "[10:00]" only looks like the beginning of a history.
bool only_resembles_history(std::string_view text) {
    const std::optional<Format> format = linearizability::detect_format(text);
    return (format == Format::etcd || format == Format::jepsen_edn) && !has_call(text) &&
           !importers::has_word(text, ":ok") && !importers::has_word(text, "{:");
}

// Returns what an unreadable text seems to be, judging by its first line, and what the user can do.
const char* advice_for(std::string_view text) {
    const std::string_view line = text.substr(0, text.find('\n'));
    const auto has_several = [line](char c) { return std::ranges::count(line, c) > 1; };
    if (has_several('='))
        return "logfmt; name its fields, as in --field node=id,event=msg,leader=elected. A history "
               "must be JSON or CSV";
    // A line with a colon is more likely JSON, EDN, or a log with times than a table's header.
    if (!line.contains(':') && (has_several(',') || has_several(';') || has_several('\t')))
        return "a table; a history needs a header such as client,op,key,value,start,end, or "
               "--field op=NAME. A server's log must be JSON or logfmt";
    return "plain text, without an election of etcd's raft, hashicorp/raft, raft-rs, or KRaft; "
           "leave it out, or log the events that tools/docs/histories.md lists";
}

// Returns the error for a file in no known format. If a history begins within its first 20 lines,
// as after a title, the error says which lines to remove.
Diagnostic unknown_file(std::string_view text, const std::string& file) {
    constexpr int max_lines = 20;
    if (const auto plain = plain_text_in(text, file); !plain) return plain.errors().front();
    // Take the advice first, because the loop removes lines from `text`.
    const std::string advice = advice_for(text);
    for (int line = 1; line <= max_lines && text.contains('\n'); ++line) {
        text.remove_prefix(text.find('\n') + 1);
        const std::string_view next = text.substr(0, text.find('\n'));
        if ((has_call(next) || has_operation(next)) && is_history(next))
            return {{file, 1, 0, 1},
                    fmt::format("this is not an event; remove all before line {}", line + 1),
                    ""};
    }
    return about(
        file,
        "this is not a trace of Whitewater, not a log of a Raft server, and not a history in a "
        "known format (jsonl, edn, json, porcupine, etcd, etcd-report, or CSV). It seems to be " +
            advice);
}

// Returns the folder of the etcd report with this file, such as r for r/client-1/operations.json.
std::string etcd_report_folder(const std::string& file) {
    std::error_code ignored_error;
    const std::filesystem::path client =
        std::filesystem::absolute(file, ignored_error).lexically_normal().parent_path();
    return client.filename().string().starts_with("client-") ? client.parent_path() : "";
}

// Returns true if the history has several files without times, and no client appears in two of
// them. They are then probably one file per client, and reading them one after the other would
// invent an order.
bool has_unknown_order(const Log& log) {
    if (log.has_times || log.parts.empty()) return false;
    std::map<std::uint32_t, std::string> file_of;  // by process
    for (const linearizability::Logged& operation : log.operations)
        for (const int line :
             {operation.call_line, std::max(operation.call_line, operation.end_line)}) {
            const std::string file = log.place_of(line).file;
            if (file_of.try_emplace(operation.process, file).first->second != file) return false;
        }
    return true;
}

// Returns true if each history has one client, these differ, and some were active at the same time.
// Separate runs either use the same clients again, or follow each other on one clock.
bool seem_of_one_run(const std::vector<TraceOrHistory>& recordings) {
    std::set<std::string> clients;
    std::multimap<std::int64_t, std::int64_t> spans;  // from the first event to the last
    for (const TraceOrHistory& recording : recordings) {
        const Log* log = std::get_if<Log>(&recording.contents);
        if (log == nullptr) continue;
        if (!log->has_times) return false;
        const linearizability::Logged& first = log->operations.front();
        const auto& names = log->process_names;
        const std::string client =
            names.empty() ? std::to_string(first.process) : names.begin()->second;
        if (!clients.insert(client).second) return false;
        std::int64_t& last = spans.emplace(first.call_time, first.call_time)->second;
        for (const linearizability::Logged& operation : log->operations) {
            if (operation.process != first.process) return false;
            last = std::max({last, operation.call_time, operation.end_time});
        }
    }
    const auto overlap = [](const auto& a, const auto& b) { return a.second >= b.first; };
    return std::ranges::adjacent_find(spans, overlap) != spans.end();
}

bool has_violation(const importers::ServerLogs& logs) {
    return !judge_server_logs(logs, raft::Gravity::hazard).findings.is_empty();
}

class InputsReader {
  public:
    InputsReader(std::optional<Format> format, HistoryGrouping histories,
                 const importers::LogOptions& options)
        : format_(format), histories_(histories), options_(options) {}

    // Reads a file, standard input ("-"), or a folder. In a folder, it skips the files that are no
    // recordings, and reports an error if it finds none.
    void add(const std::string& name) {
        std::error_code ignored_error;
        if (name == "-" || !std::filesystem::is_directory(name, ignored_error)) {
            if (Result<Bytes> bytes = host::read_input(name); is_ok_else_report(bytes))
                take(std::move(*bytes), name);
            return;
        }
        const Result<std::vector<std::string>> files = host::files_in_folder(name);
        if (!is_ok_else_report(files)) return;
        const std::size_t count_before = inputs_.files.size() + inputs_.errors.size();
        for (const std::string& file : files.value()) {
            Result<Bytes> bytes = host::read_input(file);
            if (!should_check_file(file, bytes, options_.renamings))
                inputs_.skipped.push_back(file);
            else if (is_ok_else_report(bytes))
                take(std::move(bytes.value()), file);
        }
        if (inputs_.files.size() + inputs_.errors.size() == count_before)
            inputs_.errors.push_back(
                about(name, "this folder has no trace, history, or log of a server"));
    }

    Inputs finish() {
        for (const auto& [report, files] : files_by_history_) take_history(files);
        if (seem_of_one_run(inputs_.recordings))
            if (Result<Log> log =
                    linearizability::read_logs(all_histories_, format_, options_.renamings))
                inputs_.joined = std::move(*log);
        take_blank_files();
        try_groups();
        return std::move(inputs_);
    }

  private:
    // Finds out whether the unknown fields that may name a Raft group could really explain a
    // violation in the servers' logs. It reads the logs again with each such field as the group. If
    // n1 and n2 both lead term 3 with shard=1, the violation stays, so "shard" is no longer a risk
    // of a false alarm. If no risk is left, the first of these readings replaces the original one.
    void try_groups() {
        std::vector<importers::IgnoredInLogs>& risks = inputs_.logs.false_alarm_risks;
        // Risks only matter for a violation, and each reading takes as long as the first.
        if (risks.size() > 1 && !has_violation(inputs_.logs)) return;
        std::optional<importers::ServerLogs> first_reading;
        std::vector<importers::IgnoredInLogs> remaining;
        for (const importers::IgnoredInLogs& risk : risks) {
            std::optional<importers::ServerLogs> reading;
            if (risk.may_name_group) reading = reading_with_violation(risk.name);
            if (!reading)
                remaining.push_back(risk);
            else if (!first_reading)
                first_reading = std::move(reading);
        }
        risks = std::move(remaining);
        if (first_reading && risks.empty()) inputs_.logs = std::move(*first_reading);
    }

    // Returns the logs with `field` as the Raft group, if they then have a certain violation.
    std::optional<importers::ServerLogs> reading_with_violation(const std::string& field) const {
        importers::LogOptions options = options_;
        options.renamings.emplace_back("group", field);
        importers::ServerLogs apart;
        for (const NamedText& log : logs_)
            if (!importers::add_server_log(log.text, log.file, apart, options)) return std::nullopt;
        // The other fields that may name a group get their own turn.
        std::erase_if(apart.false_alarm_risks,
                      [](const importers::IgnoredInLogs& risk) { return risk.may_name_group; });
        if (!apart.false_alarm_risks.empty() || !apart.doubts.empty()) return std::nullopt;
        if (!has_violation(apart)) return std::nullopt;
        return apart;
    }

    // Decides what each blank file is, once all others are read. Beside the logs of servers, a
    // blank n3.jsonl is the log of a server that had nothing to say. Alone, it is a history without
    // operations. A blank file of EDN or CSV is always a history.
    void take_blank_files() {
        const bool has_server_logs = !logs_.empty();
        for (const std::string& file : blank_files_) {
            std::optional<Log> history = empty_history_named(file);
            const bool may_be_log =
                !history || (history->format != Format::jepsen_edn && history->style.empty());
            if (history && !(may_be_log && has_server_logs)) {
                inputs_.recordings.push_back({file, std::move(*history)});
                continue;
            }
            std::ignore = importers::add_server_log("", file, inputs_.logs, options_);
            logs_.push_back({"", file});
        }
    }

    template <class T>
    bool is_ok_else_report(const Result<T>& result) {
        if (!result) inputs_.errors.append_range(result.errors());
        return result.has_value();
    }

    // Recognizes a file by its content as a trace, a server's log, or a history, and reads it as
    // such. With --format, every file is a history. Files that form one history together, such as
    // those of an etcd report, are only collected here, and finish() reads them.
    void take(Bytes bytes, const std::string& file) {
        inputs_.files.push_back(file);
        if (host::is_binary_data(bytes))
            return inputs_.errors.push_back(unknown_file(as_text(bytes), file));
        if (!format_ && trimmed(as_text(bytes)).empty()) {
            if (has_extension(file, ".trace")) return take_trace({}, file);
            // A blank file may be an empty history or the log of a silent server. That depends on
            // the other files, so take_blank_files() decides later.
            return blank_files_.push_back(file);
        }
        // With --format, the reader decides. One of several clients may then have an empty list.
        if (!format_ && is_history_without_operations(as_text(bytes), options_.renamings))
            return inputs_.errors.push_back(about(file, "the file contains no operations"));
        if (!format_ && sim::is_text_trace(bytes)) return take_trace(bytes, file);
        if (!format_ && importers::is_server_log(as_text(bytes), options_.renamings)) {
            is_ok_else_report(
                importers::add_server_log(as_text(bytes), file, inputs_.logs, options_));
            // Keep the text, because try_groups() may read the log again.
            return logs_.push_back({as_text(inputs_.texts.emplace_back(std::move(bytes))), file});
        }
        if (!format_ && !linearizability::is_csv_history(as_text(bytes), options_.renamings)) {
            // take_trace() reads a binary trace, and reports a file in no known format.
            if (!is_history(as_text(bytes))) return take_trace(bytes, file);
            if (only_resembles_history(as_text(bytes)))
                return inputs_.errors.push_back(unknown_file(as_text(bytes), file));
        }
        add_history(std::move(bytes), file);
    }

    // Reads a history at once, unless other files may belong to it.
    void add_history(Bytes bytes, const std::string& file) {
        // A history refers to its text without copying it, so `inputs_` must own the bytes.
        const NamedText text{as_text(inputs_.texts.emplace_back(std::move(bytes))), file};
        all_histories_.push_back(text);
        const auto format_of_text = [&] {
            return format_ ? format_ : linearizability::detect_format(text.text);
        };
        if (histories_ == HistoryGrouping::together)
            files_by_history_[""].push_back(text);
        else if (format_of_text() == Format::etcd_report)
            files_by_history_[etcd_report_folder(file)].push_back(text);
        else
            take_history({text});
    }

    void take_trace(ByteView bytes, const std::string& file) {
        if (sim::is_unknown_file(bytes))
            return inputs_.errors.push_back(unknown_file(as_text(bytes), file));
        Result<sim::Trace> trace = sim::read_trace(bytes, file);
        if (is_ok_else_report(trace))
            inputs_.recordings.push_back({file, std::move(trace.value())});
    }

    void take_history(const std::vector<NamedText>& files) {
        Result<Log> log = linearizability::read_logs(files, format_, options_.renamings);
        if (!is_ok_else_report(log)) return;
        if (has_unknown_order(log.value()))
            inputs_.errors.push_back(about(log.value().file,
                                           "these have different clients and not every event has a "
                                           "time, so nobody knows which operations overlapped"));
        inputs_.recordings.push_back({log.value().file, std::move(log.value())});
    }

    const std::optional<Format> format_;
    const HistoryGrouping histories_;
    const importers::LogOptions& options_;
    std::map<std::string, std::vector<NamedText>> files_by_history_;  // those read together
    std::vector<NamedText> logs_;                                     // of servers
    std::vector<NamedText> all_histories_;
    std::vector<std::string> blank_files_;
    Inputs inputs_;
};

}  // namespace

bool is_history(std::string_view text) {
    // The start of a trace in JSON Lines. A truncated file may hold only part of it.
    constexpr std::string_view start_of_trace = "{\"format\":";
    if (text.starts_with(start_of_trace) || start_of_trace.starts_with(text)) return false;
    return linearizability::detect_format(text).has_value();
}

Inputs read_inputs(const std::vector<std::string>& names, std::optional<Format> format,
                   HistoryGrouping histories, const importers::LogOptions& options) {
    InputsReader reader(format, histories, options);
    for (const std::string& name : names) reader.add(name);
    return reader.finish();
}

}  // namespace whitewater::analysis
