// Takes the place of libdeflate, which Debian has only for real processors. It writes the zlib
// format without compression, because the page reads such a trace at once.
#include "sim/trace/deflate/deflate.hpp"

#include <algorithm>
#include <boost/beast/zlib/inflate_stream.hpp>
#include <boost/crc.hpp>

namespace whitewater::sim {

namespace {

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

// Beast reads what lies between zlib's two first bytes and its checksum. The caller has compared
// the chunk's own checksum already.
std::optional<Bytes> inflated(ByteView bytes, std::uint64_t size) {
    namespace zlib = boost::beast::zlib;
    if (bytes.size() < 2 || size > bytes.size() * largest_expansion) return std::nullopt;
    Bytes result(static_cast<std::size_t>(size) + 1);  // the last byte shows if there is more
    zlib::z_params buffers{.next_in = bytes.data() + 2,
                           .avail_in = bytes.size() - 2,
                           .next_out = result.data(),
                           .avail_out = result.size()};
    boost::beast::error_code outcome;
    zlib::inflate_stream().write(buffers, zlib::Flush::finish, outcome);
    if (outcome != zlib::error::end_of_stream || buffers.total_out != size) return std::nullopt;
    result.pop_back();
    return result;
}

std::uint32_t crc32_of(ByteView bytes) {
    boost::crc_32_type crc;
    crc.process_bytes(bytes.data(), bytes.size());
    return crc.checksum();
}

}  // namespace whitewater::sim
