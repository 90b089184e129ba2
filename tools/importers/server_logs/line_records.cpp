// Unwraps the lines of containers, and reads logfmt.
#include <algorithm>

#include "tools/importers/histories/parse_data.hpp"
#include "tools/importers/server_logs/lines.hpp"

namespace whitewater::tools {

using linearizability::Datum;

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
        if (depth == 0 && contains(" \t\r)]}", character) && !text.substr(i).starts_with(" { "))
            return i;
        if (contains("([{", character)) ++depth;
        if (contains(")]}", character)) --depth;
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
            pairs.is_damaged |= next.size() > 1 && !contains(next, "=");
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
    // A non-breaking space has two bytes. The second is only marked here, because removing one byte
    // at a time would take quadratic time.
    for (std::size_t space = plain.find("\u00A0"); space != std::string::npos;
         space = plain.find("\u00A0", space))
        plain.replace(space, 2, " \x1B");
    std::erase(plain, '\x1B');
    return plain;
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
        is_json |= !contains(line.substr(0, static_cast<std::size_t>(object.column)), "=");
        is_logfmt = false;
        const bool is_event = take(object) || unwrap(object, depth);
        if (!is_event && resembles_event(objects.text())) damage();
        has_event |= is_event;
    }
    if (!has_event && !is_json && contains(line, "=") &&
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
            (contains(text, "{") || contains(text, "=")) && may_have_event(text, renamings) &&
            read(text.substr(0, text.find_last_not_of('\n') + 1), depth + 1))
            return true;
    }
    return false;
}

}  // namespace whitewater::tools
