// Parses EDN and JSON, which differ in little more than colons and commas.
#include "kv/linearizability/readers/parse_data.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <utility>

#include "kv/linearizability/recorded/datum.hpp"
#include "sim/base/text.hpp"

namespace whitewater::linearizability {

namespace {

constexpr int max_depth = 64;
constexpr std::string_view byte_order_mark = "\xEF\xBB\xBF";

constexpr Endings ends_edn_word =
    endings_where([](char c) { return std::string_view(" \t\n\r\f\v()[]{}\",;").contains(c); });
constexpr Endings ends_json_word = endings_where([](char c) {
    const bool is_letter = in_lower_case(c) >= 'a' && in_lower_case(c) <= 'z';
    return !is_letter && !is_digit(c) && !std::string_view("+-.").contains(c);
});

// Converts integers of up to 64 bits. Other numbers remain as written, and 07 keeps its text.
void read_number(Datum& datum) {
    std::string_view digits = datum.text;
    if (digits.front() == '+') digits.remove_prefix(1);
    if (digits.back() == 'N') digits.remove_suffix(1);
    const std::optional<std::int64_t> number = whole_number<std::int64_t>(digits);
    datum.integer = number.value_or(0);
    datum.kind = number ? Datum::Kind::integer : Datum::Kind::name;
    if (number && (digits.size() < 2 || digits[0] != '0')) datum.text = {};
}

}  // namespace

bool DataParser::next(Datum& datum) {
    if (!message_.empty() || !skip_blanks() || is_at_end()) return false;
    items_.clear();
    lifetime_ = Lifetime::of_store;
    return read(datum, 0);
}

std::optional<Datum> whole_value(std::string_view text, DataStore& store, int line) {
    DataParser parser(text, Syntax::edn, store, line);
    Datum value;
    Datum other;
    const bool is_whole = parser.next(value) && !parser.next(other) && !parser.error("");
    return is_whole ? std::optional(value) : std::nullopt;
}

bool DataParser::next_event(Datum& datum) {
    items_.clear();
    lifetime_ = Lifetime::until_next_call;
    while (message_.empty() && skip_blanks()) {
        const char c = peek();
        event_start_ = at_;
        if (is_at_end()) return list_ && fail_at(*list_, "this is never closed");
        if (c == ',') {
            take();
        } else if (list_ && c == list_end_) {
            take();
            list_.reset();
        } else if (!list_ && (c == '[' || c == '(')) {
            list_.emplace();
            list_->line = line_;
            list_->column = column();
            list_end_ = c == '[' ? ']' : ')';
            take();
        } else {
            return read(datum, 0);
        }
    }
    return false;
}

std::optional<Diagnostic> DataParser::error(const std::string& file) const {
    if (message_.empty()) return std::nullopt;
    return Diagnostic{{file, error_line_, error_column_, 1}, message_, ""};
}

bool DataParser::is_cut_off() const {
    const std::string_view event = text_.substr(event_start_);
    if (message_.empty() || event.ends_with('\n')) return false;
    constexpr std::size_t longest_escape = 6;
    const std::string_view rest = text_.substr(at_);
    const bool is_in_escape = rest.size() < longest_escape && !rest.contains('"') &&
                              text_.substr(at_ - std::min(at_, longest_escape)).contains("\\u");
    if (!is_at_end() && !is_in_escape) return false;
    // In EDN, a brace or a quote that is missing anywhere makes the rest of the text one event.
    return syntax_ == Syntax::json || !event.contains('\n') ||
           event.find(":type") == event.rfind(":type");
}

char DataParser::take() {
    const char c = text_[at_++];
    if (c == '\n') {
        ++line_;
        line_start_ = at_;
    }
    return c;
}

bool DataParser::fail(std::string_view message) {
    if (message_.empty()) {
        message_ = message;
        error_line_ = line_;
        error_column_ = column();
    }
    return false;
}

bool DataParser::fail_at(const Datum& datum, std::string_view message) {
    fail(message);
    error_line_ = datum.line;
    error_column_ = datum.column;
    return false;
}

// Skips white space, comments, and tags. Returns false if one of them is incomplete.
inline bool DataParser::skip_blanks() {
    const char c = peek();
    const bool is_token = (c > ',' && c <= '~' && c != ';') || c == '"';  // as nearly all are
    return is_token || (c == ',' && syntax_ == Syntax::json) || skip_any_blanks();
}

bool DataParser::skip_any_blanks() {
    while (!is_at_end()) {
        const char c = peek();
        if (is_space(c) || (syntax_ == Syntax::edn && c == ',')) {
            take();
        } else if (c == '\xEF' && text_.substr(at_).starts_with(byte_order_mark)) {
            at_ += byte_order_mark.size();  // of joined files
        } else if (syntax_ == Syntax::edn && c == ';') {
            while (!is_at_end() && peek() != '\n') take();
        } else if (syntax_ == Syntax::edn && c == '#' && !skip_after_hash()) {
            return message_.empty();
        } else if (syntax_ == Syntax::json || c != '#') {
            return true;
        }
    }
    return true;
}

// Skips a tag, or a value that `#_` tells readers to ignore. Returns false if nothing was skipped:
// either a value begins here, or there is an error.
bool DataParser::skip_after_hash() {
    const std::size_t next = at_ + 1;
    if (next == text_.size()) return fail("something should follow '#'");
    if (std::string_view("{(\"<#'").contains(text_[next])) return false;
    take();
    if (peek() == '_') {
        take();
        Datum ignored;
        if (++ignoring_ > max_depth) return fail("this is nested too deeply");
        const bool is_whole = skip_blanks() && read(ignored, ignoring_);
        --ignoring_;
        return is_whole;
    }
    if (take_word().empty()) return fail("this is not a tag");
    if (is_at_end()) return fail("the file ends after a tag");
    return true;
}

bool DataParser::read(Datum& datum, int depth) {
    datum = Datum();
    datum.line = line_;
    datum.column = column();
    if (depth > max_depth) return fail("this is nested too deeply");
    if (is_at_end()) return fail("the file ends where a value should follow");
    switch (peek()) {
        case '{':
            take();
            return read_items(datum, Datum::Kind::map, '}', depth);
        case '[':
            take();
            return read_items(datum, Datum::Kind::list, ']', depth);
        case '"':
            take();
            return read_string(datum);
        default:
            return syntax_ == Syntax::json ? read_json_word(datum) : read_edn(datum, depth);
    }
}

bool DataParser::read_edn(Datum& datum, int depth) {
    const char c = peek();
    if (c == '(') {
        take();
        return read_items(datum, Datum::Kind::list, ')', depth);
    }
    if (c == '#') return read_after_hash(datum, depth);
    if (c == '\\') {
        take();
        datum.kind = Datum::Kind::text;
        if (is_at_end()) return fail("the file ends within a character");
        const std::size_t start = at_;
        take();
        take_word();
        datum.text = text_.substr(start, at_ - start);
        return true;
    }
    if (c == ':') {
        take();
        datum.kind = Datum::Kind::name;
        datum.text = take_word();
        return !datum.text.empty() || fail_at(datum, "this keyword has no name");
    }
    return read_word(datum);
}

// Reads #{a set}, #(a function), #"a regular expression", #<an object>, ##Inf, or #'a-variable.
bool DataParser::read_after_hash(Datum& datum, int depth) {
    const std::size_t start = at_;
    take();
    const char c = take();
    if (c == '"') return read_string(datum);
    datum.integer = c == '{' ? 1 : 0;
    if (c == '{' || c == '(')
        return read_items(datum, Datum::Kind::list, c == '(' ? ')' : '}', depth);
    if (c != '<') take_word();
    for (int open = c == '<' ? 1 : 0; open > 0;) {
        if (is_at_end() || peek() == '\n') return fail_at(datum, "this is never closed");
        const char inner = take();
        open += inner == '<' ? 1 : inner == '>' ? -1 : 0;
    }
    datum.kind = Datum::Kind::name;
    datum.text = text_.substr(start, at_ - start);
    return true;
}

// Reads items up to `close`. JSON requires a colon after each key of a map and commas between
// items. EDN has neither.
bool DataParser::read_items(Datum& datum, Datum::Kind kind, char close, int depth) {
    datum.kind = kind;
    const std::size_t start = items_.size();
    const bool is_map = kind == Datum::Kind::map;
    while (true) {
        if (!skip_blanks()) return false;
        if (is_at_end()) return fail_at(datum, "this is never closed");
        if (peek() == close) break;
        const std::size_t count = items_.size() - start;
        const bool is_value = is_map && count % 2 == 1;
        if (syntax_ == Syntax::json && count > 0) {
            if (peek() != (is_value ? ':' : ','))
                return fail(is_value ? "a ':' is missing" : "a ',' is missing");
            take();
            if (!skip_blanks()) return false;
        }
        Datum item;
        if (!read(item, depth + 1)) return false;
        if (is_map && !is_value && syntax_ == Syntax::json && item.kind != Datum::Kind::text)
            return fail_at(item, "a key should be a string in quotes");
        items_.push_back(item);
    }
    datum.items = {items_.data() + start, items_.size() - start};
    if (is_map && datum.items.size() % 2 == 1) return fail("the last key has no value");
    take();
    if (is_map && !has_no_key_twice(datum)) return false;
    if (depth == 0 && lifetime_ == Lifetime::until_next_call) return true;
    datum.items = store_.keep(datum.items);
    items_.resize(start);
    return true;
}

// Returns false if a key occurs twice, because nobody could tell which of its values is meant.
bool DataParser::has_no_key_twice(const Datum& map) {
    constexpr std::size_t few_items = 64;
    std::set<std::pair<Datum::Kind, std::string_view>> keys;  // of a larger map
    std::uint64_t seen = 0;  // a bit for each key; different keys may share one
    for (std::size_t i = 0; i < map.items.size(); i += 2) {
        const Datum& key = map.items[i];
        if (!key.is_word()) continue;
        const auto last = key.text.empty() ? 0U : static_cast<unsigned char>(key.text.back());
        const std::uint64_t bit = std::uint64_t{1} << ((last + 32 * (key.text.size() & 1)) & 63U);
        const bool is_new = map.items.size() > few_items ? keys.emplace(key.kind, key.text).second
                                                         : (seen & bit) == 0;
        seen |= bit;
        for (std::size_t j = 0; j < i && !is_new; j += 2)
            if (map.items[j].kind == key.kind && map.items[j].text == key.text)
                return fail_at(key, fmt::format("the key {} occurs twice", to_text(key)));
    }
    return true;
}

std::string_view DataParser::take_word() {
    return take_token(text_, at_, ends_edn_word);
}

bool DataParser::read_word(Datum& datum) {
    datum.text = take_word();
    if (datum.text.empty()) return fail(fmt::format("'{}' is unexpected here", peek()));
    if (looks_like_a_number(datum.text)) {
        read_number(datum);
        return true;
    }
    datum.kind = Datum::Kind::name;
    const auto is = [&datum](std::string_view word) { return is_same_word(datum.text, word); };
    if (is("true") || is("false")) datum.kind = Datum::Kind::boolean;
    datum.integer = is("true") ? 1 : 0;
    if (is("nil") || is("null") || is("<nil>")) datum.kind = Datum::Kind::nil;
    if (datum.kind != Datum::Kind::name) datum.text = {};
    return true;
}

bool DataParser::read_json_word(Datum& datum) {
    const std::string_view word = take_token(text_, at_, ends_json_word);
    datum.text = word;
    if (word.empty())
        return fail(fmt::format("'{}' is unexpected here", first_characters(text_.substr(at_), 1)));
    if (is_json_number(word)) {
        read_number(datum);
    } else if (word == "true" || word == "false" || word == "null") {
        datum.kind = word == "null" ? Datum::Kind::nil : Datum::Kind::boolean;
        datum.integer = word == "true" ? 1 : 0;
        datum.text = {};
    } else if (word == "NaN" || word == "Infinity" || word == "-Infinity") {
        datum.kind = Datum::Kind::name;
    } else {
        return fail_at(datum, fmt::format("'{}' is not valid JSON", word));
    }
    return true;
}

// Parses the strings of EDN and JSON, with their escapes.

bool DataParser::read_string(Datum& datum) {
    datum.kind = Datum::Kind::text;
    datum.text = take_token(text_, at_, ends_plain_text);
    if (peek() != '"') return read_escapes(datum);
    ++at_;
    return true;
}

// Reads the rest of a string that needs unescaping. `datum` has the plain text before that.
bool DataParser::read_escapes(Datum& datum) {
    std::string text(datum.text);
    while (!is_at_end() && peek() != '"') {
        if (syntax_ == Syntax::json && is_control(peek()))
            return fail(
                "a JSON string cannot contain control characters: write \\n, \\u001b, and so on");
        const char c = take();
        if (c != '\\')
            text += c;
        else if (!read_escape(text))
            return false;
    }
    if (is_at_end()) return fail_at(datum, "this string is never closed");
    take();  // the closing quote
    // The unescaped text isn't part of the file, so the store must own it.
    datum.text = store_.keep(text);
    return true;
}

// Reads what follows a backslash in a string, and appends the character that it stands for to
// `text`. Returns false, and records the mistake, if the escape is invalid.
bool DataParser::read_escape(std::string& text) {
    if (is_at_end()) return fail("the file ends within a string");
    constexpr std::string_view letters = "nrtbf";
    constexpr std::string_view control_characters = "\n\r\t\b\f";
    constexpr std::string_view literal_characters = "\"\\/";
    if (const std::size_t index = letters.find(peek()); index != std::string_view::npos) {
        take();
        text += control_characters[index];
        return true;
    }
    if (peek() != 'u') {
        const bool is_known = literal_characters.contains(peek());
        if (!is_known && syntax_ == Syntax::json)
            return fail("only these characters may follow a backslash: \"\\/bfnrtu");
        // EDN keeps an unknown escape, such as a regular expression's \d.
        if (!is_known) text += '\\';
        text += take();
        return true;
    }
    take();
    return read_code_point(text);
}

// Reads the digits after \u. A character above U+FFFF is written as a surrogate pair.
bool DataParser::read_code_point(std::string& text) {
    constexpr std::uint32_t first_high_surrogate = 0xD800;
    constexpr std::uint32_t first_low_surrogate = 0xDC00;
    constexpr std::uint32_t last_low_surrogate = 0xDFFF;
    std::uint32_t point = 0;
    if (!read_hex(point)) return false;
    const bool is_half = point >= first_high_surrogate && point <= last_low_surrogate;
    if (is_half) {
        constexpr std::string_view missing = "the other half of this character is missing";
        if (point >= first_low_surrogate || text_.substr(at_, 2) != "\\u") return fail(missing);
        at_ += 2;
        std::uint32_t low = 0;
        if (!read_hex(low)) return false;
        if (low < first_low_surrogate || low > last_low_surrogate) return fail(missing);
        // Each half has 10 bits of the character's distance from U+10000.
        point = 0x10000 + ((point - first_high_surrogate) << 10) + (low - first_low_surrogate);
    }
    append_utf8(text, point);
    return true;
}

bool DataParser::read_hex(std::uint32_t& point) {
    const std::optional<std::uint32_t> number =
        whole_number<std::uint32_t>(text_.substr(at_, 4), 16);
    if (!number || text_.size() - at_ < 4) return fail("four hexadecimal digits should follow \\u");
    point = *number;
    at_ += 4;
    return true;
}

}  // namespace whitewater::linearizability
