// Compresses and inflates data in the zlib format, with a limit on how much it can expand.
#pragma once

#include <cstdint>
#include <optional>

#include "sim/base/bytes.hpp"

namespace whitewater::sim {

// Compressed data expands at most this many times. So a reader can refuse a larger claim before it
// allocates memory. (deflate itself allows 1032.)
inline constexpr std::uint64_t largest_expansion = 100;

// Compresses `bytes` to the zlib format (RFC 1950), which browsers call "deflate".
Bytes deflated(ByteView bytes);

// Inflates `bytes` to `size` bytes. Returns nullopt if `bytes` is damaged, doesn't inflate to
// exactly `size` bytes, or would exceed largest_expansion.
std::optional<Bytes> inflated(ByteView bytes, std::uint64_t size);

// Returns the CRC-32 that zlib, PNG, and gzip use.
std::uint32_t crc32_of(ByteView bytes);

}  // namespace whitewater::sim
