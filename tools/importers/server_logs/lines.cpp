// Splits a server log into whole lines, and finds the records in them.
#include "tools/importers/server_logs/lines.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <optional>
#include <utility>

#include "kv/linearizability/readers/log_builder.hpp"
#include "kv/linearizability/readers/parse_data.hpp"
#include "sim/base/text.hpp"
#include "sim/trace/files/binary.hpp"
#include "tools/importers/server_logs/log_file.hpp"

namespace whitewater::importers {

using linearizability::Datum;

namespace {

constexpr std::size_t nowhere = std::string_view::npos;

// Returns the position of the next `{` that a key follows.
std::size_t start_of_object(std::string_view line, std::size_t from) {
    for (std::size_t brace = line.find('{', from); brace != nowhere;
         brace = line.find('{', brace + 1)) {
        const std::size_t key = line.find_first_not_of(" \t", brace + 1);
        if (key != nowhere && line[key] == '"') return brace;
    }
    return nowhere;
}

// Returns the position after the `}` that closes the `{` at `start`, or `nowhere` if none does.
std::size_t end_of_object(std::string_view line, std::size_t start) {
    std::size_t depth = 0;
    bool is_in_string = false;
    for (std::size_t i = start; i < line.size(); ++i) {
        const char c = line[i];
        if (c == '"') is_in_string = !is_in_string;
        if (is_in_string) {
            if (c == '\\') ++i;
        } else if (c == '{') {
            ++depth;
        } else if (c == '}' && --depth == 0) {
            return i + 1;
        }
    }
    return nowhere;
}

bool has_our_key(std::string_view text) {
    if (!text.contains("\":")) return false;  // as in most plain text
    return has_word(text, "\"node\":") || has_word(text, "\"event\":") ||
           has_word(text, "term\":") || has_word(text, "\"index\":");
}

// Returns true if the line records an operation of a history, or is the header of a trace.
// is_server_log() needs this to rule out such files. REQUIRES: `line` is in lowercase.
bool is_of_other_format(std::string_view line) {
    const std::size_t start = start_of_object(line, 0);
    const std::string_view before = line.substr(0, start);
    // Jepsen's keyword counts only outside JSON, where it can't be part of an entry's data.
    if (before.contains(" :invoke") || before.contains("\t:invoke")) return true;
    if (!line.contains("\"invoke\"") && !line.contains("\"whitewater-trace\"")) return false;
    if (start == nowhere) return line.contains("\"type\"") || line.contains("\"e\"");
    LineObjectReader objects(line, 1);
    for (Datum object; objects.next(object);) {
        const auto has_field = [&object](std::string_view key, std::string_view value) {
            const Datum* const field = object.find(key);
            return field != nullptr && field->text == value;
        };
        if (has_field("e", "invoke") ||
            (has_field("type", "invoke") && object.find("process") != nullptr) ||
            has_field("format", "whitewater-trace"))
            return true;
    }
    return false;
}

}  // namespace

// This also finds an event whose quotes are escaped, or that has single quotes.
bool resembles_event(std::string_view written) {
    constexpr std::string_view key = "event";
    constexpr std::size_t longest_rest = 32;  // enough for the quotes and the name of any event
    if (!has_word(written, "node")) return false;
    const std::string lower = in_lower_case(written);
    const std::string_view text = lower;
    for (std::size_t start = text.find(key); start != nowhere; start = text.find(key, start + 1)) {
        const std::string_view rest = text.substr(start + key.size(), longest_rest);
        const std::size_t value_start = std::min(rest.find_first_not_of("\\\"': "), rest.size());
        const std::string_view value = rest.substr(value_start);
        // A quote must come between the key and its value, so prose such as "event leader" is no
        // match.
        if (rest.find_first_of("\"'") < value_start &&
            server_event_named(value.substr(0, value.find_first_of("\\\"',}"))))
            return true;
    }
    return false;
}

// Parses the next JSON object of the line, and returns false if none is left. Loggers put their own
// text around objects, so anything else is skipped. If skipped text looks like a part of an event,
// is_damaged() says so afterwards.
bool LineObjectReader::next(Datum& object) {
    constexpr int most_failures = 8;  // each may cost a pass over the line
    while (at_ < line_.size()) {
        const std::size_t start = failures_ < most_failures ? start_of_object(line_, at_) : nowhere;
        const std::string_view skipped = line_.substr(at_, start - at_);
        is_damaged_ = is_damaged_ || has_our_key(skipped) || resembles_event(skipped);
        if (start == nowhere) break;
        const std::size_t end = end_of_object(line_, start);
        text_ = line_.substr(start, end - start);
        if (end != nowhere) {
            linearizability::DataParser parser(line_.substr(0, end), linearizability::Syntax::json,
                                               store_, number_);
            parser.skip(start);
            at_ = end;
            if (parser.next(object)) return true;
        }
        // An object without an end may be an event that was cut off before any of its keys. If its
        // process crashed there, the restarted one may have continued the same line.
        const bool may_be_cut_off = end == nowhere && (start == 0 || !text_.contains("\":"));
        is_damaged_ = is_damaged_ || may_be_cut_off || has_our_key(text_) || resembles_event(text_);
        ++failures_;
        // Skip only the brace of an unclosed object, because a whole object may follow within its
        // text.
        if (end == nowhere) at_ = start + 1;
    }
    at_ = line_.size();
    return false;
}

bool may_have_event(std::string_view text, const linearizability::Renamings& renamings) {
    return !renamings.empty() || has_word(text, "event") || has_word(text, "node");
}

// Finds out how a file logs Raft's events, so that the right reader gets it. Events in our own
// format win over the messages of a known library, and those over records that only resemble
// events. It stops at the first of our own events.
LogStyle style_of_log(std::string_view text, const linearizability::Renamings& renamings) {
    LogStyle style = LogStyle::none;
    const auto note = [&style](LogStyle seen) { style = std::max(style, seen); };
    linearizability::FieldFinder record(renamings);
    const auto take = [&](const Datum& map) {
        record.assign(map);
        const Datum* const name = take_event_name(record);
        const bool has_term = record.find({"term"}) != nullptr;
        // A record resembles an event if it has "event" and a term, whatever the event is called,
        // or if it has a known event under another key.
        if (name != nullptr ? has_term : misnamed_event(record) != nullptr)
            note(LogStyle::misnamed_events);
        if (name == nullptr) return false;
        const bool is_ours = has_term || record.find({"node"}) != nullptr;
        if (EtcdTrace::is_step(*name) || (is_ours && server_event_of(*name, renamings)))
            note(LogStyle::events);
        return style == LogStyle::events;
    };
    bool is_damaged = false;
    LineRecordReader records{renamings, take, [&is_damaged] { is_damaged = true; }};
    for (WholeLineReader lines(text); lines.has_more_lines() && style != LogStyle::events;) {
        const std::string_view line = lines.take();
        if (may_have_event(line, renamings)) records.read(line);
        if (std::exchange(is_damaged, false) && resembles_event(line))
            note(LogStyle::misnamed_events);
        if (style < LogStyle::library && is_library_line(plain_log_text(line)))
            note(LogStyle::library);
    }
    return style;
}

// Returns true if the text is blank, or has events of a Raft server and is neither a trace nor a
// history. A history has an invocation among its first lines, so even a long one is ruled out
// quickly.
bool is_server_log(std::string_view text, const linearizability::Renamings& renamings) {
    text = without_byte_order_mark(text);
    if (trimmed_left(text).empty()) return true;
    if (sim::is_binary_trace(as_bytes(text)) || text.starts_with("{\"format\":\"whitewater"))
        return false;
    const std::string_view beginning = text.substr(0, 100);
    if (beginning.contains("\"ClientId\"") && beginning.contains("\"Input\"")) return false;
    for (WholeLineReader lines(text); lines.has_more_lines();)
        if (const std::string_view line = lines.take();
            has_word(line, "invoke") || line.contains("whitewater-trace"))
            if (is_of_other_format(in_lower_case(line))) return false;
    return style_of_log(text, renamings) != LogStyle::none;
}

// Unwraps the lines of containers, and reads logfmt.

namespace {

// Returns the length of a value such as 2, "a b", 'a b', [a b], or Put { key: 1 } at the start of
// the text. Returns npos if it is never closed.
std::size_t length_of_value(std::string_view text) {
    const bool is_quoted = text.starts_with('"') || text.starts_with('\'');
    int depth = 0;
    for (std::size_t i = 0; i < text.size(); ++i) {
        const std::string_view character = text.substr(i, 1);
        if (is_quoted) {
            if (i > 0 && character[0] == text[0]) return i + 1;
            i += character == "\\" ? 1 : 0;
            continue;
        }
        // A space ends the value, except in Rust's `Put { key: 1 }`. So does a closing bracket that
        // the value didn't open, as in raft{node=1}.
        if (depth == 0 && std::string_view(" \t\r)]}").contains(character) &&
            !text.substr(i).starts_with(" { "))
            return i;
        if (std::string_view("([{").contains(character)) ++depth;
        if (std::string_view(")]}").contains(character)) --depth;
    }
    return is_quoted || depth > 0 ? std::string_view::npos : text.size();
}

struct LogfmtPairs {
    std::vector<Datum> items;  // names and values in turn
    bool is_damaged = false;   // true if a value may be incomplete
};

// Returns all pairs such as term=2 or msg="a b" among the line's words, and skips any other text.
// Marks the result as damaged if a value may be incomplete, because half a value could cause a
// wrong verdict.
LogfmtPairs logfmt_pairs(std::string_view line, int number, linearizability::DataStore& store) {
    LogfmtPairs pairs;
    // Rust's tracing puts the pairs of its spans first: raft{node=1 term=1}: event=leader term=2
    const std::size_t end_of_spans = line.find("}: ") + 1;  // 0 if there are none
    std::size_t value_end = 0;                              // of the last value
    for (std::size_t equals = line.find('='); equals != std::string_view::npos;
         equals = line.find('=', value_end)) {
        std::size_t name_start = equals;
        while (name_start > value_end && is_name_character(line[name_start - 1])) --name_start;
        std::string_view name = line.substr(name_start, equals - name_start);
        const std::size_t value_start = equals + 1;
        if (value_start < end_of_spans) name = store.keep("span." + std::string(name));
        const std::size_t length = length_of_value(line.substr(value_start));
        if (length == std::string_view::npos) return {.items = pairs.items, .is_damaged = true};
        value_end = value_start + length;
        std::string_view word = line.substr(value_start, length);
        // Drop single quotes, or else the separator in "term=2, index=5".
        word = word.starts_with('\'') ? word.substr(1, length - 2)
                                      : word.substr(0, word.find_last_not_of(",;") + 1);
        Datum value = linearizability::datum_of_word(word, number, value_start + 1);
        if (word.starts_with('"')) {
            linearizability::DataParser parser(line, linearizability::Syntax::edn, store, number);
            parser.skip(value_start);
            pairs.is_damaged |= !parser.next(value);
        } else if (linearizability::is_same_word(name, "data")) {
            // In data=put x 1, the value goes on after a space. Comparing only "put" could hide
            // that two entries differ, so a following word that is no pair counts as damage.
            const std::string_view next =
                line.substr(value_end, line.find(' ', value_end + 1) - value_end);
            pairs.is_damaged |= next.size() > 1 && !next.contains("=");
        }
        pairs.items.insert(pairs.items.end(),
                           {linearizability::datum_of_word(name, number, name_start + 1), value});
    }
    return pairs;
}

}  // namespace

// Removes a terminal's colors from a line, and turns non-breaking spaces into plain ones. Logs that
// were copied from a terminal or a web page have both, which would hide their words from the
// readers.
std::string plain_log_text(std::string_view line) {
    std::string plain;
    // A color begins with the escape character, and ends with an m.
    for (std::size_t color = line.find('\x1B'); color != std::string_view::npos;
         color = line.find('\x1B')) {
        plain += line.substr(0, color);
        line.remove_prefix(std::min(line.find('m', color), line.size() - 1) + 1);
    }
    plain += line;
    return replace_all(plain, "\u00A0", " ");  // a non-breaking space
}

// Passes each record in a line of a server's log to `take`, and returns true if one was an event.
// It tries JSON objects first, and then logfmt. A record that is no event may wrap another line,
// which is read in turn. Calls `damage` for text that looks like an event but can't be read,
// because it could hide a violation.
bool LineRecordReader::read(std::string_view line, int depth) {
    bool has_event = false;
    bool is_json = false;
    LineObjectReader objects(line, number);
    for (Datum object; objects.next(object);) {
        if (objects.is_damaged()) damage();
        // An object after an "=" may be only a value of logfmt, as in event=apply data={"k":1}.
        is_json |= !line.substr(0, static_cast<std::size_t>(object.column)).contains("=");
        is_logfmt = false;
        const bool is_event = take(object) || unwrap(object, depth);
        if (!is_event && resembles_event(objects.text())) damage();
        has_event |= is_event;
    }
    if (!has_event && !is_json && line.contains("=") &&
        (wants_any || may_have_event(line, renamings))) {
        const std::string plain = plain_log_text(line);
        linearizability::DataStore store;
        const auto [items, is_damaged] = logfmt_pairs(plain, number, store);
        const Datum map{Datum::Kind::map, number, 1, 0, {}, {items.data(), items.size()}};
        is_logfmt = true;
        has_event = take(map) || unwrap(map, depth);
        if (is_damaged && (has_event || has_word(plain, "event="))) damage();
        if (has_event) return true;
    }
    // This covers the text after the last object. An event in logfmt has returned above, so that a
    // brace within one of its values doesn't count as damaged JSON.
    if (objects.is_damaged()) damage();
    return has_event;
}

// Looks for a log line within any string of the record, and reads it. Docker, journald, and others
// wrap each line in JSON, each under another key.
bool LineRecordReader::unwrap(const Datum& value, int depth) {
    constexpr int most_wrappers = 3;
    constexpr std::size_t shortest_event = 10;
    for (const Datum& item : value.items) {
        const std::string_view text = item.text;
        if (!item.items.empty() && unwrap(item, depth)) return true;
        if (text.size() >= shortest_event && depth < most_wrappers &&
            (text.contains("{") || text.contains("=")) && may_have_event(text, renamings) &&
            read(text.substr(0, text.find_last_not_of('\n') + 1), depth + 1))
            return true;
    }
    return false;
}

// Joins the parts of a line, and turns lists of bytes into text.

namespace {

// A line of a container's log. Its text is between `begin` and `end`.
struct ContainerLine {
    std::string_view stream;
    std::size_t begin = 0;
    std::size_t end = 0;
    bool is_continued = false;  // true if the next line of its stream continues it
};

// Finds the program's text in a line that Docker or CRI has wrapped:
// {"log":"TEXT\n","stream":"stderr"} or TIME stderr F TEXT. Both cut long lines into parts. A part
// that goes on lacks the \n, or has P in place of F. Returns nullopt for any other line.
std::optional<ContainerLine> container_line(std::string_view line) {
    constexpr std::string_view opening = R"({"log":")";
    constexpr std::string_view closing = R"(","stream":")";
    // Docker cuts lines at this size; a shorter one is whole even without \n.
    constexpr std::size_t longest_part = 16'384;
    constexpr std::size_t stream_size = std::string_view("stderr").size();
    constexpr std::size_t tag_size = std::string_view(" stderr P ").size();
    if (line.starts_with(opening)) {
        const std::size_t end = line.rfind(closing);
        if (end == std::string_view::npos || end < opening.size()) return std::nullopt;
        const bool is_continued = end >= longest_part && !line.substr(0, end).ends_with("\\n");
        return ContainerLine{line.substr(end + closing.size(), stream_size), opening.size(), end,
                             is_continued};
    }
    // A line of CRI begins with its time, and so with the year.
    if (!line.starts_with("20")) return std::nullopt;
    const std::size_t time_ends = std::min(line.find(' '), line.size());
    const std::string_view tag = line.substr(time_ends, tag_size);
    if (!tag.starts_with(" std") || !(tag.ends_with(" P ") || tag.ends_with(" F ")))
        return std::nullopt;
    return ContainerLine{tag.substr(1, stream_size), time_ends + tag.size(), line.size(),
                         tag.ends_with(" P ")};
}

// Returns "ab" for {"MESSAGE":[97,98]}, which is how `journalctl -o json` writes a line with
// colors. Returns nullopt if the line has no such list.
std::optional<std::string> message_of_bytes(std::string_view line) {
    constexpr std::string_view mark = "MESSAGE\":";
    const std::size_t start = line.find(mark);
    if (start == std::string_view::npos) return std::nullopt;
    line.remove_prefix(std::min(line.find_first_not_of(' ', start + mark.size()), line.size()));
    if (!line.starts_with('[')) return std::nullopt;
    line.remove_prefix(1);
    std::string message;
    while (!line.starts_with(']')) {
        line.remove_prefix(std::min(line.find_first_not_of(", "), line.size()));
        unsigned char byte = 0;
        const auto [end, error] = std::from_chars(line.data(), line.data() + line.size(), byte);
        if (error != std::errc()) return std::nullopt;
        message += static_cast<char>(byte);
        line.remove_prefix(static_cast<std::size_t>(end - line.data()));
    }
    return message;
}

}  // namespace

std::string_view WholeLineReader::take() {
    const std::string_view line = take_line(text_);
    number_ = ++taken_;
    is_partial_ = false;
    if (std::optional<std::string> message = message_of_bytes(line))
        return restored_ = std::move(*message);
    return joined_with_rest(line);
}

// Joins the parts of a line that a container has cut up, and returns them within one wrapper.
// Returns any other line as it is.
std::string_view WholeLineReader::joined_with_rest(std::string_view line) {
    std::optional<ContainerLine> part = container_line(line);
    if (!part || !part->is_continued) return line;
    // Keep the opening of the first part's wrapper, the texts of all parts, and the closing of the
    // last. If a part is missing, is_partial() tells the caller.
    restored_ = line.substr(0, part->end);
    while (part->is_continued) {
        const auto next = container_line(text_.substr(0, text_.find('\n')));
        is_partial_ = !next || next->stream != part->stream;
        if (is_partial_) break;
        part = next;
        line = take_line(text_);
        ++taken_;
        restored_ += line.substr(part->begin, part->end - part->begin);
    }
    return restored_ += line.substr(part->end);
}

// Looks up the names of events.

namespace {

constexpr std::array<std::pair<std::string_view, ServerEvent::Kind>, 12> kinds = {{
    {"start", ServerEvent::Kind::start},
    {"follower", ServerEvent::Kind::other_role},
    {"pre_candidate", ServerEvent::Kind::other_role},
    {"candidate", ServerEvent::Kind::other_role},
    {"learner", ServerEvent::Kind::other_role},
    {"leader", ServerEvent::Kind::leader},
    {"vote", ServerEvent::Kind::vote},
    {"append", ServerEvent::Kind::append},
    {"truncate", ServerEvent::Kind::truncate},
    {"commit", ServerEvent::Kind::commit},
    {"apply", ServerEvent::Kind::apply},
    {"snapshot", ServerEvent::Kind::snapshot},
}};

}  // namespace

std::optional<ServerEvent::Kind> server_event_named(std::string_view name) {
    for (const auto& [known, kind] : kinds)
        if (linearizability::is_same_word(known, name)) return kind;
    return std::nullopt;
}

std::optional<ServerEvent::Kind> server_event_of(const Datum& name,
                                                 const linearizability::Renamings& renamings) {
    return server_event_named(standard_name_of(name, renamings, server_event_named));
}

const Datum* take_event_name(linearizability::FieldFinder& record) {
    const auto* const field = record.find({"event"});
    if (field == nullptr) return nullptr;
    record.prefer_map_of(*field);
    return record.take({"event"});
}

const linearizability::FieldFinder::Field* misnamed_event(linearizability::FieldFinder& record) {
    for (const auto& field : record.fields()) {
        const std::optional<ServerEvent::Kind> kind = server_event_named(field.value->text);
        if (!kind || kind == ServerEvent::Kind::other_role) continue;
        if (record.find({"node"}) == nullptr) break;
        return kind == ServerEvent::Kind::start || record.find({"term"}) != nullptr ? &field
                                                                                    : nullptr;
    }
    return nullptr;
}

std::optional<std::uint64_t> raft_number(const Datum* datum) {
    if (datum == nullptr) return std::nullopt;
    const auto number = static_cast<std::uint64_t>(linearizability::time_in(*datum).value_or(-1));
    return number < raft::number_limit ? std::optional(number) : std::nullopt;
}

}  // namespace whitewater::importers
