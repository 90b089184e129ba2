// The host and port of a server.
#pragma once

#include <compare>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "sim/base/text.hpp"

namespace whitewater::server {

struct Address {
    std::string host;  // a name, or an address of IPv4 or IPv6
    std::uint16_t port = 0;
    friend bool operator==(const Address&, const Address&) = default;
};

// Reads "host:2379" or "[::1]:2379". Returns nullopt for anything else.
inline std::optional<Address> parse_address(std::string_view text) {
    const std::size_t colon = text.rfind(':');
    if (colon == std::string_view::npos) return std::nullopt;
    std::string_view host = text.substr(0, colon);
    const bool is_bracketed = host.starts_with('[') && host.ends_with(']');
    if (is_bracketed) host = host.substr(1, host.size() - 2);
    if (host.empty() || host.find_first_of(is_bracketed ? "[]/ " : "[]/ :") != std::string::npos)
        return std::nullopt;
    const std::uint16_t port = whole_number<std::uint16_t>(text.substr(colon + 1)).value_or(0);
    if (port == 0) return std::nullopt;
    return Address{std::string(host), port};
}

inline std::string to_text(const Address& address) {
    const bool is_ipv6 = address.host.contains(':');
    return (is_ipv6 ? "[" + address.host + "]" : address.host) + ":" + std::to_string(address.port);
}

}  // namespace whitewater::server
