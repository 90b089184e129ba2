// Unwraps the lines of containers, and reads logfmt.
#include <algorithm>

#include "kv/linearizability/readers/parse_data.hpp"
#include "tools/whitewater/traces/server_logs/lines.hpp"

namespace whitewater::tools {

using linearizability::Datum;

namespace {

// Returns the names and values of all pairs such as term=2 or msg="a b" among the line's words.
std::vector<Datum> logfmt_pairs(std::string_view line, int number,
                                linearizability::DataStore& store) {
    std::vector<Datum> items;
    for (std::size_t at = line.find('='), end = 0; at != std::string_view::npos;
         at = line.find('=', end)) {
        std::size_t start = at++;
        while (start > end && is_name_character(line[start - 1])) --start;
        const std::string_view name = line.substr(start, at - 1 - start);
        Datum value;
        if (line.substr(at).starts_with('"')) {
            for (end = at + 1; end < line.size() && line[end] != '"';)
                end += line[end] == '\\' ? 2 : 1;
            linearizability::DataParser parser(line, linearizability::Syntax::edn, store, number);
            parser.skip(at);
            if (!parser.next(value)) break;
        } else {
            // Rust's tracing puts pairs in braces: raft{node=1}:step{term=2}:
            end =
                std::min(line.find_first_of(line.substr(at).starts_with('{') ? " " : " \t\r}", at),
                         line.size());
            const std::string_view word = line.substr(at, end - at);
            value = linearizability::datum_of_word(word.substr(0, word.find_last_not_of(",;]") + 1),
                                                   number, at + 1);
        }
        items.insert(items.end(), {linearizability::datum_of_word(name, number, start + 1), value});
    }
    return items;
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

bool LineRecords::read(std::string_view line, int depth) {
    bool has_event = false;
    bool is_json = false;
    LineObjects objects(line, number);
    for (Datum object; objects.next(object);) {
        if (objects.is_damaged()) damage();
        is_json |= !contains(line.substr(0, static_cast<std::size_t>(object.column)), "=");
        is_logfmt = false;
        const bool is_event = take(object) || unwrap(object, depth);
        if (!is_event && resembles_event(objects.text())) damage();
        has_event |= is_event;
    }
    if (!has_event && !is_json && contains(line, "=") && may_have_event(line, renamings)) {
        const std::string plain = plain_log_text(line);
        linearizability::DataStore store;
        const std::vector<Datum> items = logfmt_pairs(plain, number, store);
        const Datum map{Datum::Kind::map, number, 1, 0, {}, {items.data(), items.size()}};
        is_logfmt = true;
        if (take(map) || unwrap(map, depth)) return true;
    }
    if (objects.is_damaged()) damage();
    return has_event;
}

// Docker, journald, and their like put the line into a text, each under another name.
bool LineRecords::unwrap(const Datum& value, int depth) {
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
