// Reads the values of settings and options, and accepts the spellings that other servers use.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "scenarios/language/quantity.hpp"
#include "sim/base/time.hpp"
#include "tools/server/net/address.hpp"

namespace whitewater::server {

// Reads "4096", "1.5 GiB", "64Mi", "100MB", or "2k", in any case. A unit with an "i" is a power of
// 1024, and the others are powers of 1000. Drops a fraction of a byte.
scenarios::Quantity<std::uint64_t> read_bytes(std::string_view text);
// Reads a duration as scenarios do, and also "5 s", "2m", and "2 min".
scenarios::Quantity<Duration> read_time(std::string_view text);
// Reads "100000" or "100_000".
scenarios::Quantity<std::uint64_t> read_number(std::string_view text);

// Return true for "on", "true", or "yes", and for "off", "false", "no", "none", or "0",
// respectively. Both ignore case.
bool is_on(std::string_view text);
bool is_off(std::string_view text);

enum class Scheme : std::uint8_t { none, http, https };
struct Endpoint {
    Scheme scheme = Scheme::none;
    std::optional<Address> address;  // nullopt: the text is malformed
};
// Reads "host:2379", "http://host:2379", or "https://host:2379/".
Endpoint read_url(std::string_view text);

// Replaces a leading "~" or "~user" as a shell does.
std::string with_home(const std::string& path);

}  // namespace whitewater::server
