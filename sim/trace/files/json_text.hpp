// Writes and reads the numbers and strings of JSON traces without losing a bit.
#pragma once

#include <cstdint>
#include <nlohmann/json.hpp>
#include <optional>
#include <string>
#include <string_view>

namespace whitewater::sim {

// The largest integer that all JSON readers, such as JavaScript and jq, read exactly.
inline constexpr std::uint64_t largest_exact = (std::uint64_t{1} << 53) - 1;

// Appends `value` as a number if it lies within ±largest_exact, unsigned or in two's complement.
// Otherwise appends a hexadecimal string such as "0xdeadbeefdeadbeef".
void append_number(std::string& out, std::uint64_t value);

// Appends `value` as a hexadecimal string such as "0x2a". Use it for hashes and operation IDs.
void append_hex(std::string& out, std::uint64_t value);

// Appends `text` as a string, or as an object such as {"hex":"fffe"} if it isn't UTF-8.
void append_string(std::string& out, std::string_view text);

// Read what the functions above wrote. Return nullopt for anything else, such as a fraction.
std::optional<std::uint64_t> number_in(const nlohmann::json& json);
std::optional<std::string> string_in(const nlohmann::json& json);
// Likewise for the content of a string, such as 0x2a.
std::optional<std::uint64_t> number_in_hex(std::string_view text);

}  // namespace whitewater::sim
