// Calls libdeflate, which writes the same format as zlib several times as fast.
#include "sim/trace/deflate/deflate.hpp"

#include <libdeflate.h>

#include <memory>
#include <new>

#include "sim/base/check.hpp"

namespace whitewater::sim {

namespace {

// For the trace of a busy cluster, level 1 took a third of the time of level 6, and the result was
// 11% larger. zlib's level 6 took eight times as long, for 8% less space.
constexpr int quick = 1;
constexpr int uncompressed = 0;

Bytes deflated_at(ByteView bytes, int level) {
    const std::unique_ptr<libdeflate_compressor, decltype(&libdeflate_free_compressor)> compressor(
        libdeflate_alloc_compressor(level), &libdeflate_free_compressor);
    if (compressor == nullptr) throw std::bad_alloc();
    Bytes result(libdeflate_zlib_compress_bound(compressor.get(), bytes.size()));
    const std::size_t size = libdeflate_zlib_compress(compressor.get(), bytes.data(), bytes.size(),
                                                      result.data(), result.size());
    CHECK(size > 0, "{} bytes did not fit into their bound", bytes.size());
    result.resize(size);
    return result;
}

bool expands_too_much(std::uint64_t size, std::uint64_t compressed) {
    return size > compressed * largest_expansion;
}

}  // namespace

Bytes deflated(ByteView bytes) {
    Bytes result = deflated_at(bytes, quick);
    return expands_too_much(bytes.size(), result.size()) ? deflated_at(bytes, uncompressed)
                                                         : result;
}

std::optional<Bytes> inflated(ByteView bytes, std::uint64_t size) {
    if (expands_too_much(size, bytes.size())) return std::nullopt;
    const std::unique_ptr<libdeflate_decompressor, decltype(&libdeflate_free_decompressor)>
        decompressor(libdeflate_alloc_decompressor(), &libdeflate_free_decompressor);
    if (decompressor == nullptr) throw std::bad_alloc();
    Bytes result(static_cast<std::size_t>(size));
    std::size_t used = 0;
    // The last argument is null, so the data must inflate to exactly the size of `result`.
    const libdeflate_result outcome =
        libdeflate_zlib_decompress_ex(decompressor.get(), bytes.data(), bytes.size(), result.data(),
                                      result.size(), &used, nullptr);
    if (outcome != LIBDEFLATE_SUCCESS || used != bytes.size()) return std::nullopt;
    return result;
}

std::uint32_t crc32_of(ByteView bytes) {
    return libdeflate_crc32(0, bytes.data(), bytes.size());
}

}  // namespace whitewater::sim
