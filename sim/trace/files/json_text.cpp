// Writes numbers and strings by hand, which is faster than nlohmann::json, but reads with it.
#include "sim/trace/files/json_text.hpp"

#include <fmt/format.h>

#include <charconv>

#include "sim/base/text.hpp"

namespace whitewater::sim {

namespace {

constexpr char hex_digits[] = "0123456789abcdef";

void append_decimal(std::string& out, std::uint64_t value) {
    const fmt::format_int digits(value);
    out.append(digits.data(), digits.size());
}

void append_two_digits(std::string& out, unsigned char byte) {
    out += hex_digits[byte >> 4];
    out += hex_digits[byte & 15];
}

void append_escaped(std::string& out, char c) {
    constexpr std::string_view with_short_form = "\"\\\n\t\r";
    constexpr std::string_view short_forms = "\"\\ntr";
    out += '\\';
    if (const std::size_t found = with_short_form.find(c); found != std::string_view::npos)
        out += short_forms[found];
    else
        append_two_digits(out += "u00", static_cast<unsigned char>(c));
}

}  // namespace

void append_number(std::string& out, std::uint64_t value) {
    const std::uint64_t negated = 0 - value;
    if (value <= largest_exact) {
        append_decimal(out, value);
    } else if (negated <= largest_exact) {
        out += '-';
        append_decimal(out, negated);
    } else {
        append_hex(out, value);
    }
}

void append_hex(std::string& out, std::uint64_t value) {
    char digits[16];
    const auto [end, error] = std::to_chars(digits, digits + sizeof digits, value, 16);
    out += "\"0x";
    out.append(digits, end);
    out += '"';
}

void append_string(std::string& out, std::string_view text) {
    if (!is_utf8(text)) {
        out += "{\"hex\":\"";
        for (const char c : text) append_two_digits(out, static_cast<unsigned char>(c));
        out += "\"}";
        return;
    }
    out += '"';
    for (const char c : text) {
        if (static_cast<unsigned char>(c) < 0x20 || c == '"' || c == '\\')
            append_escaped(out, c);
        else
            out += c;
    }
    out += '"';
}

std::optional<std::uint64_t> number_in(const nlohmann::json& json) {
    if (json.is_number_unsigned()) return json.get<std::uint64_t>();
    if (json.is_number_integer()) return static_cast<std::uint64_t>(json.get<std::int64_t>());
    if (!json.is_string()) return std::nullopt;
    return number_in_hex(json.get_ref<const std::string&>());
}

std::optional<std::uint64_t> number_in_hex(std::string_view text) {
    if (!text.starts_with("0x")) return std::nullopt;
    return whole_number<std::uint64_t>(text.substr(2), 16);
}

std::optional<std::string> string_in(const nlohmann::json& json) {
    if (json.is_string()) return json.get<std::string>();
    if (!json.is_object() || json.size() != 1) return std::nullopt;
    const auto hex = json.find("hex");
    if (hex == json.end() || !hex->is_string()) return std::nullopt;
    const auto& digits = hex->get_ref<const std::string&>();
    if (digits.size() % 2 != 0) return std::nullopt;
    std::string text;
    for (std::size_t i = 0; i < digits.size(); i += 2) {
        const auto byte = whole_number<std::uint8_t>(std::string_view(digits).substr(i, 2), 16);
        if (!byte) return std::nullopt;
        text += static_cast<char>(*byte);
    }
    return text;
}

}  // namespace whitewater::sim
