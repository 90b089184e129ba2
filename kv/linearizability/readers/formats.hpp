// Reads a history in any of the formats.
#pragma once

#include <algorithm>
#include <cstddef>
#include <optional>
#include <string_view>
#include <vector>

#include "kv/linearizability/readers/log_builder.hpp"
#include "kv/linearizability/readers/parse_data.hpp"
#include "kv/linearizability/readers/records.hpp"

namespace whitewater::linearizability {

// Detects the format from how the text begins. Returns nullopt if it looks like none of the
// formats.
std::optional<Format> detect_format(std::string_view text);

// Reads files of one format as one history, in the given format or else in the detected one. Their
// texts must outlive the log. An error names the file and the line. Besides malformed text, it
// reports an end without a call, and a process that calls again while it still waits for an answer.
// A last event that was cut off is left out.
//
// If the lines are not in the order of their times, the events are sorted by time. Events with the
// same time then count as simultaneous: operations that meet there overlap. Files without times
// follow each other. A process or an ID is the same in all files, unless the events make sense only
// if each file has its own.
//
// REQUIRES: `files` is not empty.
Result<Log> read_logs(std::vector<NamedText> files, std::optional<Format> format = std::nullopt,
                      const Renamings& renamings = {});

// Returns true if one of the first lines is the header of a table with a column of operations.
bool is_csv_history(std::string_view text, const Renamings& renamings);

// Each function adds the events of one format. It stops at the first error.
Result<void> read_csv(std::string_view text, LogBuilder& builder, HistoryConventions& dialect);
Result<void> read_json(std::string_view text, LogBuilder& builder, HistoryConventions& dialect);
Result<void> read_maps(std::string_view text, LogBuilder& builder, const Renamings& renamings);
Result<void> read_etcd_log(std::string_view text, LogBuilder& builder);
Result<void> read_etcd_report(const std::vector<NamedText>& files, LogBuilder& builder);

// Reads a line such as {"t":12,"p":3,"e":"invoke","id":7,"f":"put","k":"x","v":"1"} without
// building a map. Returns false for every line that is unusual: one with escapes, nested
// values, or a mistake. The general parser has to read it.
//
// Nearly all lines of long histories are of this form. With the general parser alone, checking
// such a history takes 1.6 times the instructions.
bool read_plain_event(std::string_view line, int number, DataStore& store, LoggedEvent& event);

// Returns true for a line of Jepsen's history.txt: a process, a type, and an operation.
bool is_history_txt(std::string_view line);

// Returns the parser's error, or leaves the last event out if the text ends within it.
inline Result<void> error_unless_cut_off(const DataParser& parser, LogBuilder& builder) {
    const std::optional<Diagnostic> error = parser.error(builder.log().file);
    if (!error) return {};
    return parser.is_cut_off() ? builder.cut_off(*error) : *error;
}

// Returns true if nothing follows this line of `text`, not even the end of a line.
inline bool is_unfinished_line(std::string_view line, std::string_view text) {
    return line.data() + line.size() == text.data() + text.size();
}

// Calls take(line, number) for each line that is not blank, until it returns an error.
template <class Take>
Result<void> for_each_line(std::string_view text, Take take) {
    for (int number = 1; !text.empty(); ++number) {
        std::string_view line = without_byte_order_mark(take_line(text));  // of joined files
        while (line.ends_with('\r')) line.remove_suffix(1);
        if (std::ranges::all_of(line, is_space)) continue;
        if (auto done = take(line, number); !done) return done;
    }
    return {};
}

// Interprets the events of Jepsen's histories, in EDN, JSON, and the lines of its logs.

// Returns true if the log has one of Jepsen's own formats.
inline bool is_of_jepsen(const Log& log) {
    return log.format == Format::jepsen_edn || log.format == Format::jepsen_json ||
           log.format == Format::etcd;
}

// Returns the name of an operation or a key, which is usually a keyword.
std::string_view name_in(const Datum& datum, LogBuilder& builder);

// Sets the type and the process of `event`, or returns an error if they are wrong. The type is
// `disturbance` if the process is the nemesis, or has a name and calls nothing that a model knows.
//
// REQUIRES: `event.f` and `event.line` are set.
Result<void> take_type_and_process(const Datum& type, const Datum& process, LogBuilder& builder,
                                   LoggedEvent& event);

// Returns true for a value such as [[:r 1 nil] [:append 2 3]].
bool is_transaction(const Datum& value);

// Rewrites the variants that tools similar to Jepsen write into Jepsen's own form: a cas with [key
// expected new], a read or write whose value is a transaction, and [:r key] without its nil.
void normalize_operations(Log& log);

// Returns where the process begins in a line such as one of these, or nullopt if it has no
// operation.
//
//     0 :invoke :read nil
//     INFO  jepsen.util - 0 :invoke :read nil
//     INFO [2026-01-02 10:00:00,001] jepsen worker 0 - jepsen.util 0 :invoke :read nil
//     2026-01-02 10:00:00,001{GMT} INFO [jepsen worker 0] jepsen.print: 0 :invoke :read nil
std::optional<std::size_t> start_of_operation(std::string_view written);

// Returns true if some line of the text is a Jepsen operation with :invoke.
bool has_logged_call(std::string_view written);

}  // namespace whitewater::linearizability
