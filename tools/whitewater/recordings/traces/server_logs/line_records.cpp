// Unwraps the lines of containers, and reads logfmt.
#include <algorithm>

#include "kv/linearizability/readers/parse_data.hpp"
#include "tools/whitewater/recordings/traces/server_logs/lines.hpp"

namespace whitewater::tools {

using linearizability::Datum;

namespace {

// Returns the length of a value such as 2, "a b", 'a b', [a b], or Put { key: 1 } at the start of
// the text. Returns npos if it is never closed.
std::size_t length_of_value(std::string_view text) {
    const bool is_quoted = text.starts_with('"') || text.starts_with('\'');
    int depth = 0;
    for (std::size_t at = 0; at < text.size(); ++at) {
        const std::string_view c = text.substr(at, 1);
        if (is_quoted) {
            if (at > 0 && c[0] == text[0]) return at + 1;
            at += c == "\\" ? 1 : 0;
            continue;
        }
        if (depth == 0 && contains(" \t\r)]}", c) && !text.substr(at).starts_with(" { ")) return at;
        if (contains("([{", c)) ++depth;
        if (contains(")]}", c)) --depth;
    }
    return is_quoted || depth > 0 ? std::string_view::npos : text.size();
}

struct LogfmtPairs {
    std::vector<Datum> items;  // names and values in turn
    bool is_damaged = false;   // true if a value may be incomplete
};

// Returns all pairs such as term=2 or msg="a b" among the line's words.
LogfmtPairs logfmt_pairs(std::string_view line, int number, linearizability::DataStore& store) {
    LogfmtPairs pairs;
    // Rust's tracing puts the pairs of its spans first: raft{node=1 term=1}: event=leader term=2
    const std::size_t end_of_spans = line.find("}: ") + 1;
    for (std::size_t at = line.find('='), end = 0; at != std::string_view::npos;
         at = line.find('=', end)) {
        std::size_t start = at++;
        while (start > end && is_name_character(line[start - 1])) --start;
        std::string_view name = line.substr(start, at - 1 - start);
        if (at < end_of_spans) name = store.keep("span." + std::string(name));
        const std::size_t length = length_of_value(line.substr(at));
        if (length == std::string_view::npos) return {pairs.items, true};
        end = at + length;
        std::string_view word = line.substr(at, length);
        word = word.starts_with('\'') ? word.substr(1, length - 2)
                                      : word.substr(0, word.find_last_not_of(",;") + 1);
        Datum value = linearizability::datum_of_word(word, number, at + 1);
        if (word.starts_with('"')) {
            linearizability::DataParser parser(line, linearizability::Syntax::edn, store, number);
            parser.skip(at);
            pairs.is_damaged |= !parser.next(value);
        } else if (linearizability::is_same_word(name, "data")) {  // as in data=put x 1
            const std::string_view next = line.substr(end, line.find(' ', end + 1) - end);
            pairs.is_damaged |= next.size() > 1 && !contains(next, "=");
        }
        pairs.items.insert(pairs.items.end(),
                           {linearizability::datum_of_word(name, number, start + 1), value});
    }
    return pairs;
}

}  // namespace

std::string plain_log_text(std::string_view line) {
    std::string plain;
    for (std::size_t at = line.find('\x1B'); at != std::string_view::npos; at = line.find('\x1B')) {
        plain += line.substr(0, at);
        line.remove_prefix(std::min(line.find('m', at), line.size() - 1) + 1);
    }
    plain += line;
    for (std::size_t at = plain.find("\u00A0"); at != std::string::npos;
         at = plain.find("\u00A0", at))
        plain.replace(at, 2, " \x1B");  // removing one byte at a time would take quadratic time
    std::erase(plain, '\x1B');
    return plain;
}

bool LineRecordReader::read(std::string_view line, int depth) {
    bool has_event = false;
    bool is_json = false;
    LineObjectReader objects(line, number);
    for (Datum object; objects.next(object);) {
        if (objects.is_damaged()) damage();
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
