// Finds and formats parts of EDN and JSON values.
#include "kv/linearizability/recorded/datum.hpp"

#include <fmt/format.h>

#include <utility>

#include "kv/linearizability/recorded/characters.hpp"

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
    if (is_map || datum.integer == 1) std::sort(entries.begin(), entries.end());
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

std::string in_lower_case(std::string_view text) {
    std::string lower(text);
    for (char& c : lower) c = in_lower_case(c);
    return lower;
}

bool is_same_value(const Datum& a, const Datum& b) {
    const bool is_written_alike =
        a.kind == b.kind && a.integer == b.integer && a.text == b.text &&
        std::equal(a.items.begin(), a.items.end(), b.items.begin(), b.items.end(), is_same_value);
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

}  // namespace whitewater::linearizability
