// Writes to a file that is kept as bytes in memory.
#pragma once

#include <algorithm>
#include <cstdint>

#include "sim/base/bytes.hpp"

namespace whitewater::fuzz {

// Writes `bytes` at `offset`. Fills a gap after the old end with zeros.
inline void overwrite(Bytes& file, std::uint64_t offset, ByteView bytes) {
    const auto begin = static_cast<std::size_t>(offset);
    file.resize(std::max(file.size(), begin + bytes.size()));
    std::ranges::copy(bytes, file.begin() + static_cast<std::ptrdiff_t>(begin));
}

}  // namespace whitewater::fuzz
