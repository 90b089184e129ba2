// Finds and formats values of EDN and JSON, and their numbers and characters.
#include "kv/linearizability/recorded/datum.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

namespace whitewater::linearizability {

namespace {

std::string in_quotes(std::string_view text) {
    std::string all = "\"";
    for (const char c : text) {
        if (c == '"' || c == '\\') all += '\\';
        all += c;
    }
    return all + '"';
}

std::string text_of_items(const Datum& datum) {
    const bool is_map = datum.kind == Datum::Kind::map;
    std::vector<std::pair<std::int64_t, std::string>> entries;  // numbers are sorted as numbers
    for (std::size_t i = 0; i < datum.items.size(); i += is_map ? 2 : 1) {
        entries.emplace_back(
            datum.items[i].kind == Datum::Kind::integer ? datum.items[i].integer : 0,
            to_text(datum.items[i]));
        if (is_map) entries.back().second += ' ' + to_text(datum.items[i + 1]);
    }
    if (is_map || datum.integer == 1) std::ranges::sort(entries);
    std::string all;
    for (const auto& entry : entries) all.append(all.empty() ? "" : " ").append(entry.second);
    return all;
}

}  // namespace

const Datum* Datum::find(std::string_view key) const {
    if (kind != Kind::map) return nullptr;
    for (std::size_t i = 0; i + 1 < items.size(); i += 2) {
        if (items[i].is_word() && items[i].text == key) return &items[i + 1];
    }
    return nullptr;
}

const Datum* Datum::field(std::string_view key) const {
    const Datum* found = find(key);
    for (std::size_t i = 0; kind == Kind::map && found == nullptr && i + 1 < items.size(); i += 2)
        if (is_same_word(items[i].text, key)) found = &items[i + 1];
    return found;
}

bool is_same_value(const Datum& a, const Datum& b) {
    const bool is_written_alike = a.kind == b.kind && a.integer == b.integer && a.text == b.text &&
                                  std::ranges::equal(a.items, b.items, is_same_value);
    return is_written_alike || to_text(a) == to_text(b);
}

std::string text_of(const Datum& datum) {
    return datum.kind == Datum::Kind::text ? std::string(datum.text) : to_text(datum);
}

std::string to_text(const Datum& datum) {
    switch (datum.kind) {
        case Datum::Kind::nil:
            return "nil";
        case Datum::Kind::boolean:
            return datum.integer != 0 ? "true" : "false";
        case Datum::Kind::integer:
            return fmt::format_int(datum.integer).str();
        case Datum::Kind::text:
            return in_quotes(datum.text);
        case Datum::Kind::name:
            return looks_like_a_number(datum.text) ? plain_number(datum.text)
                                                   : std::string(datum.text);
        case Datum::Kind::list:
            return '[' + text_of_items(datum) + ']';
        case Datum::Kind::map:
            break;
    }
    return '{' + text_of_items(datum) + '}';
}

// Recognizes JSON numbers and encodes characters as UTF-8.

// A number has an optional sign, an integer without leading zeros, an optional fraction, and an
// optional exponent.
bool is_json_number(std::string_view text) {
    const auto skip = [&](char expected) {
        const bool is_there = !text.empty() && in_lower_case(text[0]) == expected;
        if (is_there) text.remove_prefix(1);
        return is_there;
    };
    const auto skip_digits = [&] {
        const std::size_t size = text.size();
        while (!text.empty() && is_digit(text[0])) text.remove_prefix(1);
        return text.size() < size;
    };
    skip('-');
    if (!skip('0') && !skip_digits()) return false;
    if (skip('.') && !skip_digits()) return false;
    if (!skip('e')) return text.empty();
    if (!skip('+')) skip('-');
    return skip_digits() && text.empty();
}

std::string plain_number(std::string_view word) {
    std::string_view number = word.substr(word.starts_with('+') ? 1 : 0);
    if (number.ends_with('M') || number.ends_with('N')) number.remove_suffix(1);
    if (!is_json_number(number)) return std::string(word);
    const std::string sign = number.starts_with('-') ? "-" : "";
    const std::size_t e = std::min(number.find_first_of("eE"), number.size());
    std::string_view power = e < number.size() ? number.substr(e + 1) : "0";
    if (power.starts_with('+')) power.remove_prefix(1);
    const std::optional<std::int16_t> exponent = whole_number<std::int16_t>(power);
    if (!exponent) return std::string(word);
    std::string digits(number.substr(sign.size(), e - sign.size()));
    const std::size_t dot = std::min(digits.find('.'), digits.size());
    digits.erase(dot, 1);
    const std::size_t zeros = digits.find_first_not_of('0');
    if (zeros == std::string::npos) return "0";
    digits = digits.substr(zeros, digits.find_last_not_of('0') + 1 - zeros);
    // The number is 0.DIGITS times 10 to the power of `point`.
    const std::int64_t point =
        static_cast<std::int64_t>(dot) - static_cast<std::int64_t>(zeros) + *exponent;
    constexpr std::int64_t max_zeros = 40;
    if (point > max_zeros || point < -max_zeros)
        return sign + "0." + digits + 'e' + std::to_string(point);
    if (point <= 0)
        return sign + "0." + std::string(static_cast<std::size_t>(-point), '0') + digits;
    const auto whole = static_cast<std::size_t>(point);
    if (whole < digits.size()) return sign + digits.insert(whole, ".");
    return sign + digits + std::string(whole - digits.size(), '0');
}

void append_utf8(std::string& text, std::uint32_t point) {
    const auto put = [&](std::uint32_t byte) { text += static_cast<char>(byte); };
    if (point < 0x80) return put(point);
    // The first byte begins with as many ones as there are bytes. Each other one holds six bits.
    const std::uint32_t others = point < 0x800 ? 1 : point < 0x10000 ? 2 : 3;
    put((0xFF80U >> others & 0xFF) | point >> 6 * others);
    for (std::uint32_t i = others; i-- > 0;) put(0x80 | (point >> 6 * i & 0x3F));
}

}  // namespace whitewater::linearizability
