// Reads files in their format and, if their lines are not sorted by time, sorts their events.
#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "tools/importers/histories/formats.hpp"
#include "tools/importers/histories/jepsen.hpp"
#include "tools/importers/histories/records.hpp"

namespace whitewater::linearizability {
namespace {

using Problem = std::optional<Diagnostic>;
using Texts = std::vector<NamedText>;

Problem read_text(std::string_view text, LogBuilder& builder, HistoryConventions& dialect) {
    if (builder.log().format == Format::etcd) return read_etcd_log(text, builder);
    if (builder.log().format != Format::json_lines)
        return read_maps(text, builder, dialect.renamings);
    if (is_csv_history(text, dialect.renamings)) return read_csv(text, builder, dialect);
    return read_json(text, builder, dialect);
}

Problem read_into(LogBuilder& builder, const Texts& files, HistoryConventions& dialect) {
    // Memory that is never used costs nothing, but moving the operations does.
    constexpr std::size_t usual_size = 100;
    std::size_t size = 0;
    for (const NamedText& file : files) size += file.text.size();
    builder.log().operations.reserve(std::min(size / usual_size, max_operations));
    for (const NamedText& file : files) {
        if (files.size() > 1) builder.begin_file(file);
        if (Problem problem = read_text(file.text, builder, dialect)) return problem;
    }
    return builder.finish();
}

// In Porcupine's data, a key that nobody has written holds "", and nobody ever finds nil.
bool shows_missing_key(const Logged& operation) {
    if (operation.f == "cas")
        return operation.argument.is_list_of(2) && operation.argument.items[0].is_nil();
    const bool reads = operation.f == "get" || operation.f == "read" || operation.f == "r";
    return reads && operation.ending == Ending::ok && operation.result.is_nil();
}

Result<Log> finished(LogBuilder& builder) {
    Log& log = builder.log();
    if (log.operations.empty()) return log.located(builder.why_empty());
    if (log.format != Format::json_lines && log.format != Format::etcd_report)
        normalize_operations(log);
    return std::move(log);
}

// Returns the log in the order of the lines if the times agree with it, and otherwise sorted.
Result<Log> read_in_order(const Texts& files, Format format, ProcessScope scope,
                          HistoryConventions& dialect) {
    const std::string name = name_of_files(files);
    Problem problem;
    {
        LogBuilder in_lines(format, name, EventOrder::lines, scope);
        problem = read_into(in_lines, files, dialect);
        // Events with equal times are in the order of their lines, but not in that of their files.
        const bool needs_times = files.size() > 1 && in_lines.log().has_times;
        if (!problem && !needs_times && in_lines.is_in_order_of_times()) return finished(in_lines);
        if (in_lines.log().has_whole_operations) problem.reset();
        if (problem) problem = in_lines.log().located(*problem);
    }
    // The lines may be in another order than their times. This also explains some problems, such as
    // an end before its call.
    LogBuilder by_time(format, name, EventOrder::times, scope);
    const Problem problem_by_time = read_into(by_time, files, dialect);
    if (problem && by_time.is_in_order_of_times()) return *problem;
    if (problem_by_time) return by_time.log().located(*problem_by_time);
    return finished(by_time);
}

// Reads the files as one history. Each file has its own processes only if nothing else makes sense.
Result<Log> read_in_any_scope(const Texts& files, Format format, HistoryConventions& dialect) {
    Result<Log> log = read_in_order(files, format, ProcessScope::all_files, dialect);
    if (log || files.size() == 1) return log;
    Result<Log> apart = read_in_order(files, format, ProcessScope::one_file, dialect);
    if (apart && apart.value().has_times) return apart;
    return log;
}

// Counts the calls without reading them, so that a refusal needs little time and no memory.
Problem too_many_operations(const Texts& files) {
    constexpr std::size_t shortest_call = 12;
    constexpr std::string_view call = "invoke";
    std::size_t size = 0;
    for (const NamedText& file : files) size += file.text.size();
    if (size / shortest_call <= max_operations) return std::nullopt;
    std::size_t calls = 0;
    for (const NamedText& file : files)
        for (std::size_t at = file.text.find("voke"); at != std::string_view::npos;
             at = file.text.find("voke", at + call.size()))
            if (at >= 2 && file.text.substr(at - 2).starts_with(call) && ++calls > max_operations)
                return Diagnostic{{name_of_files(files), 0, 0, 1}, too_many_operations_text(), ""};
    return std::nullopt;
}

// Names what a word processor or a web page leaves in a line, because nobody can see it there.
Diagnostic with_unseen_cause(Diagnostic error, const Texts& files) {
    const auto file = std::find_if(files.begin(), files.end(), [&](const NamedText& each) {
        return each.file == error.place.file;
    });
    if (file == files.end()) return error;
    for_each_line(file->text, [&](std::string_view line, int number) -> Problem {
        if (number < error.place.line) return std::nullopt;
        const auto has = [line](std::string_view part) {
            return line.find(part) != std::string_view::npos;
        };
        if (has("\u201C") || has("\u201D"))
            error.message += "; this line has smart quotes, which should be \"";
        else if (has("\u00A0"))
            error.message += "; this line has a non-breaking space";
        return error;
    });
    return error;
}

Diagnostic unknown_format(const std::string& file) {
    return {{file, 1, 1, 1},
            "the format is unknown: this should be JSON Lines, Jepsen's EDN, JSON, or log, "
            "Porcupine's test data, or a report of etcd's robustness tests",
            ""};
}

// Porcupine's data is EDN whose first line happens to have a key.
Result<Format> common_format(const Texts& files, const Renamings& renamings) {
    const auto family = [](Format one) {
        return one == Format::porcupine ? Format::jepsen_edn : one;
    };
    std::optional<Format> first;
    for (const NamedText& file : files) {
        const std::optional<Format> format =
            is_csv_history(file.text, renamings) ? Format::json_lines : detect_format(file.text);
        if (!format) return unknown_format(file.file);
        if (!first) first = format;
        if (family(*format) != family(*first))
            return Diagnostic{{file.file, 0, 0, 1},
                              fmt::format("this has the format {}, but {} has {}", name_of(*format),
                                          files.front().file, name_of(*first)),
                              ""};
    }
    return *first;
}

}  // namespace

Result<Log> read_logs_together(std::vector<NamedText> files, std::optional<Format> format) {
    return read_renamed_logs(std::move(files), format, {});
}

Result<Log> read_renamed_logs(std::vector<NamedText> files, std::optional<Format> format,
                              const Renamings& renamings) {
    const Result<Format> chosen =
        format ? Result<Format>(*format) : common_format(files, renamings);
    if (!chosen) return chosen.errors();
    for (NamedText& file : files) file.text = without_byte_order_mark(file.text);
    if (chosen.value() == Format::etcd_report) return read_etcd_report(files);
    if (Problem problem = too_many_operations(files)) return *problem;
    HistoryConventions dialect{renamings};
    Result<Log> log = read_in_any_scope(files, chosen.value(), dialect);
    if (!log) return with_unseen_cause(log.errors().front(), files);
    if (dialect.has_spaces) {
        dialect.keeps_spaces = true;
        // If this fails, as when only an end has a space in its key, the spaces can't be data.
        if (Result<Log> whole = read_in_any_scope(files, chosen.value(), dialect))
            log.value().with_spaces = std::make_shared<const Log>(std::move(whole.value()));
    }
    const std::vector<Logged>& operations = log.value().operations;
    if (!format && chosen.value() == Format::porcupine &&
        (!operations.front().has_key ||
         std::any_of(operations.begin(), operations.end(), shows_missing_key)))
        log.value().format = Format::jepsen_edn;
    return log;
}

Result<Log> read_log_in_place(std::string_view text, const std::string& file,
                              std::optional<Format> format) {
    return read_logs_together({{text, file}}, format);
}

// A client's operations are in one file, so the lines never say how those of several overlapped.
Result<Log> read_etcd_report(const std::vector<NamedText>& files) {
    LogBuilder builder(Format::etcd_report, files.front().file, EventOrder::times);
    if (Problem problem = read_etcd_report(files, builder)) return *problem;
    if (Problem problem = builder.finish()) return *problem;
    return finished(builder);
}

Result<Log> read_log(std::string_view text, const std::string& file, std::optional<Format> format) {
    const auto copy = std::make_shared<const std::string>(text);
    Result<Log> log = read_log_in_place(*copy, file, format);
    if (log) log.value().text = copy;
    return log;
}

}  // namespace whitewater::linearizability
