// Writes the zlib format without compression, because the page reads the trace at once. For
// reading, the page inflates the chunks.
#include "sim/trace/deflate.hpp"

#include <algorithm>
#include <array>

#include "tools/live/inflated_chunks.hpp"

namespace whitewater::sim {

namespace {

ByteView supplied;  // the inflated chunks that are not read yet

constexpr std::size_t largest_block = 65'535;  // bytes in a stored block (RFC 1951, 3.2.4)

// Returns the checksum at the end of the zlib format.
std::uint32_t adler32_of(ByteView bytes) {
    constexpr std::uint32_t modulus = 65'521;
    constexpr std::size_t most = 5'552;  // bytes until `b` could overflow
    std::uint32_t a = 1;
    std::uint32_t b = 0;
    for (std::size_t at = 0; at < bytes.size(); at += most) {
        for (const auto byte : bytes.subspan(at, std::min(most, bytes.size() - at))) {
            a += byte;
            b += a;
        }
        a %= modulus;
        b %= modulus;
    }
    return b << 16 | a;
}

constexpr std::array<std::uint32_t, 256> crc_table() {
    std::array<std::uint32_t, 256> table{};
    for (std::uint32_t i = 0; i < table.size(); ++i) {
        std::uint32_t rest = i;
        for (int bit = 0; bit < 8; ++bit) rest = rest >> 1 ^ (rest & 1) * 0xEDB88320;
        table[i] = rest;
    }
    return table;
}

}  // namespace

Bytes deflated(ByteView bytes) {
    Bytes result;
    result.reserve(bytes.size() + bytes.size() / largest_block * 5 + 16);
    Writer writer(result);
    writer.u8(0x78);
    writer.u8(0x01);
    std::size_t at = 0;
    do {
        const std::size_t size = std::min(largest_block, bytes.size() - at);
        writer.u8(at + size == bytes.size() ? 1 : 0);  // marks the last block
        writer.u16(static_cast<std::uint16_t>(size));
        writer.u16(static_cast<std::uint16_t>(~size));
        writer.raw(bytes.subspan(at, size));
        at += size;
    } while (at < bytes.size());
    const std::uint32_t checksum = adler32_of(bytes);
    for (int shift = 24; shift >= 0; shift -= 8)
        writer.u8(static_cast<std::uint8_t>(checksum >> shift));
    return result;
}

std::optional<Bytes> inflated(ByteView /*bytes*/, std::uint64_t size) {
    if (size > supplied.size()) return std::nullopt;
    const ByteView chunk = supplied.first(static_cast<std::size_t>(size));
    supplied = supplied.subspan(chunk.size());
    return Bytes(chunk.begin(), chunk.end());
}

std::uint32_t crc32_of(ByteView bytes) {
    static constexpr std::array<std::uint32_t, 256> table = crc_table();
    std::uint32_t crc = ~std::uint32_t{0};
    for (const auto byte : bytes) crc = crc >> 8 ^ table[(crc ^ byte) & 0xFF];
    return ~crc;
}

}  // namespace whitewater::sim

void whitewater::live::supply_inflated(ByteView chunks) {
    sim::supplied = chunks;
}
