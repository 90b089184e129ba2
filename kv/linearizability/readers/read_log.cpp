// Reads files in their format and, if their lines are not sorted by time, sorts their events.
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <set>
#include <span>
#include <utility>

#include "kv/linearizability/readers/formats.hpp"
#include "kv/linearizability/readers/log_builder.hpp"
#include "kv/linearizability/readers/records.hpp"

namespace whitewater::linearizability {

namespace {

using Problem = std::optional<Diagnostic>;
using Texts = std::vector<NamedText>;

Result<void> read_text(std::string_view text, LogBuilder& builder, HistoryConventions& dialect) {
    if (builder.log().format == Format::etcd) return read_etcd_log(text, builder);
    if (builder.log().format != Format::json_lines)
        return read_maps(text, builder, dialect.renamings);
    if (is_csv_history(text, dialect.renamings)) return read_csv(text, builder, dialect);
    return read_json(text, builder, dialect);
}

Result<void> read_into(LogBuilder& builder, const Texts& files, HistoryConventions& dialect) {
    // Memory that is never used costs nothing, but moving the operations does.
    constexpr std::size_t usual_size = 100;
    std::size_t size = 0;
    for (const NamedText& file : files) size += file.text.size();
    builder.log().operations.reserve(std::min(size / usual_size, max_operations));
    for (const NamedText& file : files) {
        if (files.size() > 1) builder.begin_file(file);
        if (auto done = read_text(file.text, builder, dialect); !done) return done;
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
        const Result<void> read = read_into(in_lines, files, dialect);
        // Events with equal times are in the order of their lines, but not in that of their files.
        const bool needs_times = files.size() > 1 && in_lines.log().has_times;
        if (read && !needs_times && in_lines.is_in_order_of_times()) return finished(in_lines);
        if (!read && !in_lines.log().has_whole_operations)
            problem = in_lines.log().located(read.errors().front());
    }
    // The lines may be in another order than their times. This also explains some problems, such as
    // an end before its call.
    LogBuilder by_time(format, name, EventOrder::times, scope);
    const Result<void> read = read_into(by_time, files, dialect);
    if (problem && by_time.is_in_order_of_times()) return *problem;
    if (!read) return by_time.log().located(read.errors().front());
    return finished(by_time);
}

// Reads the files as one history. Each file has its own processes only if nothing else makes sense.
Result<Log> read_in_any_scope(const Texts& files, Format format, HistoryConventions& dialect) {
    Result<Log> log = read_in_order(files, format, ProcessScope::all_files, dialect);
    if (log || files.size() == 1) return log;
    Result<Log> apart = read_in_order(files, format, ProcessScope::one_file, dialect);
    if (apart && apart->has_times) return apart;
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
                return about(name_of_files(files), too_many_operations_text());
    return std::nullopt;
}

// Names what a word processor or a web page leaves in a line, because nobody can see it there.
Diagnostic with_unseen_cause(Diagnostic error, const Texts& files) {
    const auto file = std::ranges::find(files, error.place.file, &NamedText::file);
    if (file == files.end()) return error;
    std::ignore = for_each_line(file->text, [&](std::string_view line, int number) -> Result<void> {
        if (number < error.place.line) return {};
        if (has_any(line, {"\u201C", "\u201D"}))
            error.message += "; this line has smart quotes, which should be \"";
        else if (line.contains("\u00A0"))
            error.message += "; this line has a non-breaking space";
        return error;
    });
    return error;
}

// A client's operations are in one file, so the lines never say how those of several overlapped.
Result<Log> read_by_client(const Texts& files) {
    LogBuilder builder(Format::etcd_report, files.front().file, EventOrder::times);
    if (const auto done = read_etcd_report(files, builder); !done) return done.errors();
    if (const auto done = builder.finish(); !done) return done.errors();
    return finished(builder);
}

// Returns an error unless the file is UTF-8. Its last character may be cut off, so it doesn't
// count.
Problem encoding_error(const NamedText& file) {
    const Result<std::string_view> text =
        plain_text_in(utf8_prefix(file.text, file.text.size() - 1), file.file);
    return text ? Problem() : text.errors().front();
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
            return about(file.file,
                         fmt::format("this has the format {}, but {} has {}", name_of(*format),
                                     files.front().file, name_of(*first)));
    }
    return *first;
}

}  // namespace

Result<Log> read_logs(std::vector<NamedText> files, std::optional<Format> format,
                      const Renamings& renamings) {
    const Result<Format> chosen =
        format ? Result<Format>(*format) : common_format(files, renamings);
    if (!chosen) return chosen.errors();
    for (NamedText& file : files) {
        // In Jepsen's log, the lines of other loggers may have any bytes.
        if (*chosen != Format::etcd)
            if (Problem problem = encoding_error(file)) return *problem;
        file.text = without_byte_order_mark(file.text);
    }
    if (*chosen == Format::etcd_report) return read_by_client(files);
    if (Problem problem = too_many_operations(files)) return *problem;
    HistoryConventions dialect{renamings};
    Result<Log> log = read_in_any_scope(files, *chosen, dialect);
    if (!log) return with_unseen_cause(log.errors().front(), files);
    if (dialect.has_spaces) {
        dialect.keeps_spaces = true;
        // If this fails, as when only an end has a space in its key, the spaces can't be data.
        if (Result<Log> whole = read_in_any_scope(files, *chosen, dialect))
            log->with_spaces = std::make_shared<Log>(std::move(*whole));
    }
    const std::vector<Logged>& operations = log->operations;
    if (!format && *chosen == Format::porcupine &&
        (!operations.front().has_key || std::ranges::any_of(operations, shows_missing_key)))
        log->format = Format::jepsen_edn;
    return log;
}

// Detects the format of a file from how it begins.

namespace {

// The names have the order of Format.
constexpr std::array format_names = {"jsonl", "edn", "porcupine", "etcd", "etcd-report", "json"};

// Returns true if the text begins like an array of JSON objects: [{"key": ... In EDN, no colon
// follows a key, unless it belongs to a keyword.
bool is_json_array(std::string_view text) {
    const auto skip = [&](char expected) {
        text = trimmed_left(text);
        if (!text.starts_with(expected)) return false;
        text.remove_prefix(1);
        return true;
    };
    if (!skip('[') || !skip('{') || !skip('"')) return false;
    text.remove_prefix(std::min(text.find('"'), text.size()));
    if (!skip('"') || !skip(':') || text.empty()) return false;
    return std::string_view(" \t\r\n\"{[-0123456789").contains(text[0]);
}

// Tells the formats apart by the fields of the first object or, if that is malformed, by its text.
Format format_of_json(std::string_view text) {
    DataStore store;
    DataParser parser(text, Syntax::json, store);
    Datum first;
    const bool is_whole = parser.next_event(first);
    const auto has = [&](const std::string& field) {
        if (is_whole) return first.field(field) != nullptr;
        return text.substr(0, text.find('}')).contains('"' + field + '"');
    };
    if (has("e")) return Format::json_lines;
    // etcd's reports are Porcupine's operations, too, but their inputs have no key of their own.
    const Datum* input = is_whole ? first.find("Input") : nullptr;
    if ((is_whole ? first.find("ClientId") != nullptr : has("ClientId")) &&
        (input == nullptr || (input->find("Type") != nullptr && input->find("Key") == nullptr)))
        return Format::etcd_report;
    if (!has("type") || has("p")) return Format::json_lines;
    const bool is_jepsen = !is_whole || (has("process") && has("f")) ||
                           (event_type(first.field("type")->text) && !has("client") && !has("op") &&
                            !has("operation"));
    return is_jepsen && !(has("start") && has("end")) ? Format::jepsen_json : Format::json_lines;
}

bool begins_with_map(std::string_view text) {
    DataStore store;
    Datum first;
    return DataParser(text, Syntax::edn, store).next_event(first) && first.kind == Datum::Kind::map;
}

}  // namespace

std::string_view name_of(Format format) {
    return whitewater::name_in<Format::jepsen_json>(format_names, format);
}

std::optional<Format> format_named(std::string_view name) {
    for (std::size_t i = 0; i < format_names.size(); ++i)
        if (is_same_word(format_names[i], name)) return static_cast<Format>(i);
    return std::nullopt;
}

std::optional<Format> detect_format(std::string_view text) {
    text = trimmed_left(without_byte_order_mark(text));
    if (text.empty()) return std::nullopt;
    const std::string_view line = text.substr(0, text.find('\n'));
    if (line.starts_with("INFO") || is_history_txt(line)) return Format::etcd;
    const bool is_json_object = text[0] == '{' && trimmed_left(text.substr(1)).starts_with('"');
    if (is_json_object || is_json_array(text)) return format_of_json(text);
    const bool may_be_edn = std::string_view("{[(#;").contains(text[0]);
    if (!(may_be_edn && begins_with_map(text)) && has_logged_call(text)) return Format::etcd;
    if (!may_be_edn) return std::nullopt;
    const bool has_key = text[0] == '{' && in_lower_case(line).contains(":key ");
    return has_key ? Format::porcupine : Format::jepsen_edn;
}

// Places the events of a log whose lines are not in the order of their times.

// Sorts the collected events by their times, and builds the operations in that order, one instant
// after the other. Returns an error if sorting is needed but an event has no time, or if the sorted
// events make no sense, as with an end before its call.
Result<void> LogBuilder::place_by_time() {
    // `early_` is set if some event came after one with a later time.
    if (early_ && line_without_time_)
        return wrong(
            early_->line,
            fmt::format("this event is earlier than the one in {}, but the events "
                        "cannot be sorted by time, because the one in {} has no time",
                        log_.line_text(early_->line_before), log_.line_text(*line_without_time_)));
    log_.operations.reserve(calls_);
    std::vector<const LoggedEvent*> sorted;
    for (const LoggedEvent& event : collected_) sorted.push_back(&event);
    std::ranges::stable_sort(sorted, {}, &LoggedEvent::when);
    for (auto instant_begin = sorted.begin(); instant_begin != sorted.end();) {
        const auto instant_end = std::find_if(
            instant_begin, sorted.end(),
            [&](const LoggedEvent* event) { return event->when() != (*instant_begin)->when(); });
        if (auto done = place_simultaneous({instant_begin, instant_end}); !done) return done;
        instant_begin = instant_end;
    }
    let_simultaneous_overlap();
    return {};
}

// Places events with the same time. Their lines may be in any order, so an event that is not
// possible yet, such as an end before its call, waits for the others. The rounds are limited, so
// that a file in which all times are equal doesn't take quadratic time.
Result<void> LogBuilder::place_simultaneous(std::vector<const LoggedEvent*> events) {
    constexpr int max_rounds = 32;
    for (int round = 1; !events.empty(); ++round) {
        Result<void> all_placed;
        std::vector<const LoggedEvent*> waiting;
        for (const LoggedEvent* event : events) {
            Result<void> placed = place(*event);
            (placed ? placed_ : waiting).push_back(event);
            if (all_placed) all_placed = std::move(placed);
        }
        const bool placed_nothing = waiting.size() == events.size();
        if (!all_placed && (placed_nothing || round == max_rounds)) {
            all_placed.error().front().message +=
                " (in the order of the times, which the lines don't follow)";
            return all_placed;
        }
        events = std::move(waiting);
    }
    return {};
}

namespace {

// The call or the end of an operation.
struct CallOrEnd {
    bool is_call = false;
    std::optional<std::uint32_t> process;  // nullopt if a process may have several open operations
};

// Returns the first process that ends an operation and then calls another one.
std::optional<std::uint32_t> first_to_call_again(std::span<const CallOrEnd> steps) {
    if (steps.size() < 2) return std::nullopt;
    std::set<std::uint32_t> seen;
    for (const CallOrEnd& step : steps)
        if (step.process && !seen.insert(*step.process).second && step.is_call) return step.process;
    return std::nullopt;
}

}  // namespace

// Renumbers the events so that, among those with the same time, calls come before ends. Such
// operations then overlap. We can't know which came first, and a wrong guess could make a correct
// history look wrong.
//
// There is one exception. If operations have no IDs, a process waits for each answer. So if c1 ends
// a put and calls a get at the same time, they keep that order, between the calls and the ends of
// the others. Only one process per instant can be placed like this.
void LogBuilder::let_simultaneous_overlap() {
    const bool has_ids =
        std::ranges::any_of(collected_, [](const LoggedEvent& event) { return !event.id.empty(); });
    // The steps are indexed by event number. A disturbance keeps the default, and so goes with the
    // ends.
    std::vector<CallOrEnd> steps(log_.events);
    for (const Logged& operation : log_.operations) {
        const auto process = has_ids ? std::nullopt : std::optional(operation.process);
        steps[operation.called] = {true, process};
        if (operation.ending) steps[operation.ended] = {false, process};
    }
    enum class Turn : std::uint8_t { calls, waiting_client, ends };  // the order within an instant
    std::vector<std::uint32_t> new_numbers(log_.events);             // by the event's old number
    for (std::uint32_t instant_begin = 0, instant_end = 0; instant_begin < log_.events;
         instant_begin = instant_end) {
        while (instant_end < log_.events &&
               placed_[instant_end]->when() == placed_[instant_begin]->when())
            ++instant_end;
        const auto waiting_process =
            first_to_call_again({steps.data() + instant_begin, instant_end - instant_begin});
        const auto turn_of = [&waiting_process](const CallOrEnd& step) {
            if (waiting_process && step.process == waiting_process) return Turn::waiting_client;
            return step.is_call ? Turn::calls : Turn::ends;
        };
        std::uint32_t next = instant_begin;
        for (const Turn turn : {Turn::calls, Turn::waiting_client, Turn::ends})
            for (std::uint32_t i = instant_begin; i < instant_end; ++i)
                if (turn_of(steps[i]) == turn) new_numbers[i] = next++;
    }
    for (Logged& operation : log_.operations) {
        operation.called = new_numbers[operation.called];
        if (operation.ending) operation.ended = new_numbers[operation.ended];
    }
    for (Disturbance& disturbance : log_.disturbances) disturbance.at = new_numbers[disturbance.at];
    std::ranges::sort(log_.operations, {}, &Logged::called);
}

}  // namespace whitewater::linearizability
