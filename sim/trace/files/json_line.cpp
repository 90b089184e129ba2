// Follows the brackets of a line, and reads its plain words and numbers.
#include "sim/trace/files/json_line.hpp"

#include <algorithm>

#include "sim/base/text.hpp"
#include "sim/trace/files/json_text.hpp"

namespace whitewater::sim {

namespace {

bool is_json_blank(char c) {
    return c == ' ' || c == '\t' || c == '\r' || c == '\n';
}

// Returns the string at the start of `text` with its quotes, or all of `text` if it has no end.
std::string_view quoted_token(std::string_view text) {
    std::size_t end = 1;
    while (end < text.size() && text[end] != '"') end += text[end] == '\\' ? 2U : 1U;
    return text.substr(0, end + 1);
}

// Returns the number or the word at the start of `text`.
std::string_view bare_token(std::string_view text) {
    const auto ends_token = [](char c) {
        return c == ',' || c == ']' || c == '}' || c == '\0' || is_json_blank(c);
    };
    return {text.begin(), std::ranges::find_if(text, ends_token)};
}

}  // namespace

const JsonValue* JsonValue::find(std::string_view wanted) const {
    const JsonValue* found = nullptr;
    for (const JsonValue& member : *this)
        if (member.key == wanted) found = &member;
    return found;
}

std::optional<std::uint64_t> number_in(const JsonValue& value) {
    if (value.type == JsonValue::Type::number) return value.number;
    return number_in_hex(value.text);
}

std::optional<std::string> string_in(const JsonValue& value) {
    if (value.type == JsonValue::Type::text) return std::string(value.text);
    return string_in(nlohmann::json::parse(value.source));
}

const JsonValue* JsonLine::parse(std::string_view line) {
    rest_ = line;
    values_.clear();
    open_.clear();
    unescaped_.clear();
    if (!add_value()) return nullptr;
    while (!open_.empty()) {
        JsonValue& container = values_[open_.back()];
        if (skip(container.type == JsonValue::Type::list ? ']' : '}')) {
            container.descendants = static_cast<std::uint32_t>(values_.size() - open_.back() - 1);
            container.source.remove_suffix(rest_.size());
            open_.pop_back();
        } else if ((container.size++ > 0 && !skip(',')) || !add_value()) {
            return nullptr;
        }
    }
    return std::ranges::all_of(rest_, is_json_blank) ? values_.data() : nullptr;
}

// Skips blanks, and then `mark` if it is next. Returns true if it was.
inline bool JsonLine::skip(char mark) {
    while (!rest_.empty() && is_json_blank(rest_.front())) rest_.remove_prefix(1);
    const bool is_next = rest_.starts_with(mark);
    if (is_next) rest_.remove_prefix(1);
    return is_next;
}

// Adds the next value, with its key if it is a member. A list or an object is only opened.
bool JsonLine::add_value() {
    using enum JsonValue::Type;
    const bool is_member = !open_.empty() && values_[open_.back()].type == object;
    JsonValue& value = values_.emplace_back();
    if (is_member) {
        if (!read_scalar(value) || value.type != text || !skip(':')) return false;
        value = {.key = value.text};
    }
    const bool is_list = skip('[');
    if (!is_list && !skip('{')) return read_scalar(value);
    value.type = is_list ? list : object;
    value.source = {rest_.data() - 1, rest_.size() + 1};  // until it is closed
    open_.push_back(values_.size() - 1);
    return true;
}

bool JsonLine::read_scalar(JsonValue& value) {
    if (skip('"')) {
        const auto is_plain = [](char c) { return c >= ' ' && c <= '~' && c != '"' && c != '\\'; };
        value.type = JsonValue::Type::text;
        value.text = {rest_.begin(), std::ranges::find_if_not(rest_, is_plain)};
        const bool is_all_plain = rest_.substr(value.text.size()).starts_with('"');
        rest_ = {rest_.data() - 1, rest_.size() + 1};
        value.source = is_all_plain ? rest_.substr(0, value.text.size() + 2) : quoted_token(rest_);
        rest_.remove_prefix(value.source.size());
        return is_all_plain || read_with_library(value);
    }
    value.source = bare_token(rest_);
    rest_.remove_prefix(value.source.size());
    const std::optional<std::uint64_t> number = whole_number<std::uint64_t>(value.source);
    if (!number || (value.source[0] == '0' && value.source != "0")) return read_with_library(value);
    value.type = JsonValue::Type::number;
    value.number = *number;
    return true;
}

// Sets the value from its source, which is no list or object. Returns false if that isn't JSON.
bool JsonLine::read_with_library(JsonValue& value) {
    using enum JsonValue::Type;
    const nlohmann::json json = nlohmann::json::parse(value.source, nullptr, false);
    if (json.is_string()) {
        value.type = text;
        value.text = unescaped_.emplace_back(json.get_ref<const std::string&>());
    } else if (json.is_boolean()) {
        value.type = json.get<bool>() ? yes : no;
    } else if (const std::optional<std::uint64_t> integer = number_in(json)) {
        value.type = number;
        value.number = *integer;
    }
    return !json.is_discarded();
}

}  // namespace whitewater::sim
