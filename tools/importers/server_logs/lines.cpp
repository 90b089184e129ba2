// Finds objects by their brackets, and tells server logs from other files.
#include "tools/importers/server_logs/lines.hpp"

#include <algorithm>

#include "kv/linearizability/recorded/log.hpp"
#include "tools/importers/histories/parse_data.hpp"
#include "sim/trace/files/binary.hpp"
#include "tools/importers/server_logs/libraries.hpp"
#include "tools/importers/server_logs/names.hpp"
#include "tools/importers/server_logs/whole_lines.hpp"

namespace whitewater::tools {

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
    if (!contains(text, "\":")) return false;  // as in most plain text
    return has_word(text, "\"node\":") || has_word(text, "\"event\":") ||
           has_word(text, "term\":") || has_word(text, "\"index\":");
}

// Returns true if the line records an operation of a history, or is the header of a trace.
// is_server_log() needs this to rule out such files. REQUIRES: `line` is in lowercase.
bool is_of_other_format(std::string_view line) {
    const std::size_t start = start_of_object(line, 0);
    const std::string_view before = line.substr(0, start);
    // Jepsen's keyword counts only outside JSON, where it can't be part of an entry's data.
    if (contains(before, " :invoke") || contains(before, "\t:invoke")) return true;
    if (!contains(line, "\"invoke\"") && !contains(line, "\"whitewater-trace\"")) return false;
    if (start == nowhere) return contains(line, "\"type\"") || contains(line, "\"e\"");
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
    const std::string lower = linearizability::in_lower_case(written);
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
        const bool may_be_cut_off = end == nowhere && (start == 0 || !contains(text_, "\":"));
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
    text = linearizability::without_byte_order_mark(text);
    if (text.find_first_not_of(" \t\r\n") == nowhere) return true;
    if (sim::is_binary_trace(as_bytes(text)) || text.starts_with("{\"format\":\"whitewater"))
        return false;
    const std::string_view beginning = text.substr(0, 100);
    if (contains(beginning, "\"ClientId\"") && contains(beginning, "\"Input\"")) return false;
    for (WholeLineReader lines(text); lines.has_more_lines();)
        if (const std::string_view line = lines.take();
            has_word(line, "invoke") || contains(line, "whitewater-trace"))
            if (is_of_other_format(linearizability::in_lower_case(line))) return false;
    return style_of_log(text, renamings) != LogStyle::none;
}

}  // namespace whitewater::tools
