// Finds the records of a server log among the text of other loggers.
#pragma once

#include <algorithm>
#include <cctype>
#include <cstddef>
#include <functional>
#include <optional>
#include <string>
#include <string_view>

#include "kv/linearizability/readers/field_finder.hpp"
#include "kv/linearizability/recorded/datum.hpp"
#include "tools/importers/server_logs/server_logs.hpp"

namespace whitewater::importers {

// Returns true if the text contains `word` in any letter case, even within a longer word.
inline bool has_word(std::string_view text, std::string_view word) {
    const auto is_same = [](char a, char b) { return in_lower_case(a) == in_lower_case(b); };
    return std::ranges::contains_subrange(text, word, is_same);
}
inline bool is_name_character(char c) {
    return std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '_' || c == '-' || c == '.';
}

// Removes a terminal's colors, and turns the non-breaking spaces of a web page into spaces.
std::string plain_log_text(std::string_view line);

// How a file logs Raft's events: not at all, under another key than "event", as a known library's
// messages, or as histories.md describes. If it has several styles, the last in this list counts.
enum class LogStyle : std::uint8_t { none, misnamed_events, library, events };
LogStyle style_of_log(std::string_view text, const linearizability::Renamings& renamings);

// Returns false if the text can't have an event. This is quicker than reading it.
bool may_have_event(std::string_view text, const linearizability::Renamings& renamings);

// Returns true if unreadable text looks like a damaged event, because it has "node" and the name of
// an event.
bool resembles_event(std::string_view written);

// Reads the JSON objects of a line, one after the other. Any text may surround them.
class LineObjectReader {
  public:
    LineObjectReader(std::string_view line, int number) : line_(line), number_(number) {}

    // Returns false if no object is left. The object is valid as long as this and the line.
    bool next(linearizability::Datum& object);
    // Returns the text of the object that next() has just read.
    std::string_view text() const { return text_; }
    // Returns true if some text that next() has skipped looks like a damaged event.
    bool is_damaged() const { return is_damaged_; }

  private:
    std::string_view line_;
    int number_;
    std::size_t at_ = 0;
    int failures_ = 0;
    std::string_view text_;
    bool is_damaged_ = false;
    linearizability::DataStore store_;
};

// Finds the records of a line: JSON objects, or pairs of logfmt, or a line within one of these.
struct LineRecordReader {
    const linearizability::Renamings& renamings;
    std::function<bool(const linearizability::Datum&)> take;  // returns true for an event
    std::function<void()> damage;  // is called for text that looks like a damaged event
    int number = 1;                // of the line
    bool wants_any = false;        // true if `take` also wants logfmt that is no event
    bool is_logfmt = false;        // true while `take` gets a record in logfmt

    // These return true if there was an event. `depth` counts the wrappers around the text.
    bool read(std::string_view line, int depth = 0);
    bool unwrap(const linearizability::Datum& value, int depth);
};

// Docker and CRI cut a long line into several, and `journalctl -o json` writes a line with colors
// as a list of bytes. The text must outlive this object.
class WholeLineReader {
  public:
    explicit WholeLineReader(std::string_view text) : text_(text) {}

    bool has_more_lines() const { return !text_.empty(); }
    // Returns the next line without its newline. It is valid until the next call.
    std::string_view take();
    // Returns where the line that take() has returned begins in the file, counted from 1.
    int number() const { return number_; }
    // Returns true if the line from take() lacks its end, or another stream's line interrupts it.
    bool is_partial() const { return is_partial_; }

  private:
    std::string_view joined_with_rest(std::string_view line);

    std::string_view text_;  // the part of the log that wasn't taken yet
    std::string restored_;
    int taken_ = 0;  // how many lines of the file were taken
    int number_ = 0;
    bool is_partial_ = false;
};

// Finds the names of events and their numbers in the lines of server logs.

// Returns the kind of the event with this name, or nullopt.
std::optional<ServerEvent::Kind> server_event_named(std::string_view name);
std::optional<ServerEvent::Kind> server_event_of(const linearizability::Datum& name,
                                                 const linearizability::Renamings& renamings);

// Returns the value of the field "event", or null. If the record has nested objects, later lookups
// prefer the one with this field.
const linearizability::Datum* take_event_name(linearizability::FieldFinder& record);

// Returns the field that holds the name of an event in place of "event", or null.
const linearizability::FieldFinder::Field* misnamed_event(linearizability::FieldFinder& record);

// Returns a term or an index, which may be in quotes, or else nullopt.
std::optional<std::uint64_t> raft_number(const linearizability::Datum* datum);

}  // namespace whitewater::importers
