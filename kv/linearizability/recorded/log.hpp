// A recorded history as its file describes it, before its operations are interpreted.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "kv/linearizability/recorded/datum.hpp"
#include "sim/base/result.hpp"

namespace whitewater::linearizability {

// Which verdicts could be wrong because a reader ignored a part of the file: none, only "not
// linearizable", only the others, or any.
enum class Doubt : std::uint8_t { none, of_violation, of_pass, of_any_verdict };

// A line, operation, or field of a history file that a reader doesn't use.
struct Ignored {
    // With an assumption, nothing is left out, but what the file says could have another meaning.
    enum class Kind : std::uint8_t { line, operation, field, assumption };

    Kind kind = Kind::line;
    std::string_view name;  // of the field, or of this sort of line, operation, or assumption
    Doubt doubt = Doubt::none;
    // Why ignoring it could make the verdict wrong, such as "may be the outcome".
    // REQUIRES: it is a string literal.
    std::string_view why{};
    // Our own name for a field that the file may call otherwise. --ignore accepts both.
    // REQUIRES: it is a string literal.
    std::string_view role{};
    // The options of `check` that select its other readings, one reading per line. NAME stands for
    // `name`. REQUIRES: it lives as long as the log.
    std::string_view readings{};
};

// How often a reader has ignored the same thing, and where it did so first.
struct Omission {
    Ignored::Kind kind = Ignored::Kind::line;
    std::string name;
    Doubt doubt = Doubt::none;
    std::string_view why;
    std::uint64_t count = 0;
    std::string file;  // the place of the first occurrence, with `line`
    int line = 0;
    std::string_view role{};
    std::string_view readings{};
};

// Everything that the readers of one history have ignored.
class Omissions {
  public:
    // Beyond this many names, all further ones are counted as "other".
    static constexpr std::size_t max_names = 64;

    // Counts one occurrence of an ignored line, operation, or field.
    void note(const Ignored& ignored, std::string_view file, int line);

    // Returns the omissions in the order of their first occurrences.
    const std::vector<Omission>& all() const { return all_; }

  private:
    std::vector<Omission> all_;
};

enum class Format : std::uint8_t {
    json_lines,   // our own format; see tools/docs/histories.md
    jepsen_edn,   // Jepsen's history.edn
    porcupine,    // Porcupine's test data: EDN with a :key
    etcd,         // Jepsen's history.txt or log: "INFO  jepsen.util - 0 :invoke :read nil"
    etcd_report,  // a report of etcd's own robustness tests: client-*/operations.json
    jepsen_json   // Jepsen's maps in JSON, as elle-cli reads them
};
std::string_view name_of(Format format);
std::optional<Format> format_named(std::string_view name);

// A history with more operations is refused.
inline constexpr std::size_t max_operations = 10'000'000;

// Returns true if one of the built-in models has an operation with this name.
bool is_known_operation(std::string_view f);

// Returns true if the answer to this operation is one value.
bool is_read_operation(std::string_view f);
bool is_put(std::string_view f);
bool is_remove(std::string_view f);

// How an operation ended: it happened, it did not happen, or nobody knows.
enum class Ending : std::uint8_t { ok, fail, info };

// How the order of the events is known.
enum class EventOrder : std::uint8_t {
    lines,  // the file lists them in their order
    times   // the file's lines are in another order, so the events were sorted by time
};

// A time, rounded down to a whole number, and the digits of the rest without trailing zeros. Such
// pairs have the order of their times.
using ExactTime = std::pair<std::int64_t, std::string>;

// One operation. Events are numbered in the order in which they happened; see Log::order.
struct Logged {
    std::string_view id;  // the file's name for it, or else its number in the file, from 0
    std::string_view f;   // "read", "put", "acquire"
    std::string_view key;
    Datum argument;
    Datum result;  // the value in its end event
    std::uint32_t process = 0;
    std::optional<Ending> ending;          // nullopt if the file doesn't say
    bool has_key = false;                  // true if the file names a key
    bool has_result = false;               // true if its end event has a value
    bool is_mismatch = false;              // a cas that ended `ok` but found another value
    EventOrder order = EventOrder::lines;  // whether messages name its lines or its times
    std::uint32_t called = 0;              // number of its call event
    std::uint32_t ended = 0;               // number of its end event, if it ended
    std::int64_t call_time = 0;            // in microseconds
    std::int64_t end_time = 0;
    int call_line = 0;
    int call_column = 0;  // 0 means the whole line
    int end_line = 0;
    int end_column = 0;
    std::uint32_t number = 0;  // its position in UnknownField::values

    // The times as the file has them. They are empty if the microseconds above say the same.
    std::string_view call_time_text{};
    std::string_view end_time_text{};
    Datum::Kind key_kind = Datum::Kind::text;  // `name` if it is a number or a keyword
};

// A reply's statement about the state of its key, apart from the value of a read.
struct StatedValue {
    enum class Role : std::uint8_t {
        found,    // whether the key existed before the operation
        before,   // its value then
        after,    // its value afterwards
        unclear,  // one of these, or something else
    };
    Role role{};
    Datum value;
    std::string_view field;  // as the file names it
};

// Returns the meaning of true, false, 1, or 0.
std::optional<bool> as_flag(const Datum& value);

// An action of Jepsen's nemesis.
struct Disturbance {
    std::string what;
    std::uint32_t at = 0;  // number of the event
};

// One of several files that form a log. Their lines are numbered through.
struct LogPart {
    std::string file;
    int lines_before = 0;
};

// A field that no reader knows, with what its values show about its role.
struct UnknownField {
    std::string name;
    std::vector<std::uint32_t> values{};  // hashes, by Logged::number; 0 if an operation lacks it
    bool is_of_calls = false;
    bool is_boolean = false;
    bool is_in_empty_read = false;     // true if it is in the answer to a read that shows no value
    bool is_in_full_read = false;      // likewise, that shows one
    bool has_inner_value = false;      // true if it is an object with a field "value"
    bool may_be_time = false;          // true if it could order the events, and not as the lines do
    std::optional<bool> may_be_end{};  // true if it could be the missing time of an answer
};

struct Log {
    // Returns the file with this line of the log, and the line's number there.
    Place place_of(int line) const;
    // Returns "line 7", and names the file if there are several.
    std::string line_text(int line) const;
    std::string_view format_name() const { return style.empty() ? name_of(format) : style; }
    // Returns an error at this line of the log. The column 0 means the whole line.
    Diagnostic error_in(int line, int column, std::string message) const {
        return {{file, line, column, 1}, std::move(message), ""};
    }
    // Moves an error about a line of the log to that place.
    Diagnostic located(Diagnostic error) const;

    // Counts something that was ignored or assumed in this line of the log.
    void ignore(const Ignored& ignored, int line);

    // Returns an error if the operation ended `ok` but its end has no value, not even nil: the line
    // was cut off. In JSON Lines a missing value is valid and means null.
    std::optional<Diagnostic> missing_value_error(const Logged& logged) const;

    // Returns an error if the operation puts nil or nothing into a queue or onto a stack. An empty
    // one answers nil, so the two could not be distinguished.
    std::optional<Diagnostic> nil_argument_error(const Logged& logged) const;

    Format format = Format::json_lines;
    std::string file;
    std::string model;             // the model that the file names; empty if it names none
    std::optional<Datum> initial;  // the value of each key at first, if the file says so
    std::vector<Logged> operations;
    std::vector<Disturbance> disturbances;
    std::uint32_t events = 0;
    EventOrder order = EventOrder::lines;
    bool has_times = false;  // true if every event has a time

    // Owns what the operations refer to, apart from the text of the files.
    std::shared_ptr<DataStore> store = std::make_shared<DataStore>();

    std::vector<LogPart> parts{};  // empty if there is only one file, and in a report of etcd
    Omissions omissions{};
    // The names of those processes that got their numbers from the reader.
    std::map<std::uint32_t, std::string> process_names{};
    std::vector<UnknownField> unknown_fields{};
    std::multimap<std::uint32_t, StatedValue> replies_to_writes{};  // by Logged::number
    std::string_view style{};  // "csv" or "porcupine-json", if that was read like JSON Lines
    bool has_whole_operations = false;  // true if one line has both the call and the end

    // Set this to make the explanations of store_history() quote the file's times. The times of
    // its operations are then no microseconds.
    bool quotes_times = false;

    // If spaces that may be data were trimmed from the cells of a CSV table: the same operations,
    // but with those spaces in their keys and values.
    std::shared_ptr<Log> with_spaces{};
};

// The text of a file.
struct NamedText {
    std::string_view text;
    std::string file;
};

// Returns "a.edn" or "a.edn and 2 other files".
std::string name_of_files(const std::vector<NamedText>& files);

}  // namespace whitewater::linearizability
