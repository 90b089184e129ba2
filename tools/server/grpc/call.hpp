// A call of gRPC with one request and one response, and how it ended.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>

#include "sim/base/time.hpp"

namespace whitewater::server {

// The status codes that occur here (https://grpc.io/docs/guides/status-codes).
enum class Code : std::uint8_t {
    ok = 0,
    unknown = 2,
    invalid_argument = 3,
    deadline_exceeded = 4,
    not_found = 5,
    resource_exhausted = 8,
    out_of_range = 11,
    unimplemented = 12,
    internal = 13,
    unavailable = 14,
};

struct Status {
    Code code = Code::ok;
    std::string message{};  // printable ASCII without '%'
    friend bool operator==(const Status&, const Status&) = default;
};

struct Call {
    std::string method;  // "/package.Service/Method"
    std::string request{};
    std::optional<Duration> timeout{};
    bool needs_leader = false;  // etcd's header `hasleader`: don't wait for an election
};

// Ends a call. The response counts only if the status is ok.
using Respond = std::function<void(const Status&, const std::string& response)>;

// Each message follows a prefix: a byte that says whether it is compressed, then its size.
inline constexpr std::size_t prefix_size = 5;

inline std::string with_prefix(std::string_view message) {
    std::string bytes(1, '\0');
    bytes.reserve(prefix_size + message.size());
    for (const int shift : {24, 16, 8, 0}) bytes += static_cast<char>(message.size() >> shift);
    return bytes.append(message);
}

// REQUIRES: `bytes` has at least the prefix.
inline std::size_t size_in_prefix(std::string_view bytes) {
    std::size_t size = 0;
    for (const char c : bytes.substr(1, 4)) size = size << 8 | static_cast<unsigned char>(c);
    return size;
}

}  // namespace whitewater::server
