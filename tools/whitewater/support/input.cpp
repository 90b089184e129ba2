// Reads a file up to the limit, unpacks it, and converts its text.
#include "tools/whitewater/support/input.hpp"

#include <fmt/format.h>
#include <libdeflate.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdio>
#include <cstring>
#include <filesystem>
#include <memory>
#include <optional>

#include "kv/linearizability/recorded/datum.hpp"
#include "sim/trace/files/binary.hpp"
#include "tools/whitewater/support/files.hpp"

namespace whitewater::tools {

namespace {

enum class Encoding : std::uint8_t { utf8, utf16_little, utf16_big, utf32, gzip, binary };

constexpr std::size_t sniffed_bytes = 64;

// Guesses the encoding from the first bytes. It recognizes UTF-16 even without a byte order mark:
// our formats begin with ASCII, so every second byte is zero.
Encoding encoding_of(ByteView bytes) {
    using namespace std::string_view_literals;
    const std::string_view start = as_text(bytes).substr(0, sniffed_bytes);
    if (start.starts_with("\x1F\x8B")) return Encoding::gzip;
    if (sim::is_binary_trace(bytes)) return Encoding::binary;
    // Test for UTF-32 first, because its little-endian mark begins with that of UTF-16.
    if (start.starts_with("\xFF\xFE\0\0"sv) || start.starts_with("\0\0\xFE\xFF"sv))
        return Encoding::utf32;
    // Tests whether each pair of bytes has its character at this offset, and a zero at the other.
    const auto has_ascii_at = [start](std::size_t offset) {
        constexpr std::size_t tested_bytes = 8;
        if (start.size() < tested_bytes) return false;
        for (std::size_t i = 0; i < tested_bytes; ++i) {
            const bool should_be_zero = i % 2 != offset;
            if ((start[i] == 0) != should_be_zero) return false;
        }
        return true;
    };
    if (start.starts_with("\xFF\xFE") || has_ascii_at(0)) return Encoding::utf16_little;
    if (start.starts_with("\xFE\xFF") || has_ascii_at(1)) return Encoding::utf16_big;
    const bool has_zero = start.substr(0, start.find('\n')).find('\0') != std::string_view::npos;
    return has_zero ? Encoding::binary : Encoding::utf8;
}

Diagnostic too_large_input(const std::string& name, const char* start = "this has") {
    return about(
        name, fmt::format("{} more than {} GiB, which is the limit", start, max_input_bytes >> 30));
}

// Returns the name of the program that has packed the bytes, if we can't unpack them.
std::optional<std::string_view> unsupported_compressor(ByteView bytes) {
    constexpr std::array<std::pair<std::string_view, std::string_view>, 4> marks = {
        {{"\x28\xB5\x2F\xFD", "zstd"},
         {"\xFD\x37zXZ", "xz"},
         {"BZh9", "bzip2"},
         {"PK\x03\x04", "zip"}}};
    for (const auto& [mark, packer] : marks)
        if (as_text(bytes).starts_with(mark)) return packer;
    return std::nullopt;
}

// Reads the whole file, or returns an error if it exceeds `max_input_bytes`. A binary file that is
// no trace gives only its first block, which is enough to reject it.
Result<Bytes> read_up_to_limit(std::FILE* file, const std::string& name) {
    std::error_code unknown_size;  // of a pipe, for example
    const std::uintmax_t size =
        std::filesystem::file_size(file == stdin ? "/dev/stdin" : name, unknown_size);
    Bytes bytes;
    std::array<std::uint8_t, 1 << 16> block{};
    while (const std::size_t count = std::fread(block.data(), 1, block.size(), file)) {
        const ByteView part(block.data(), count);
        if (bytes.empty() && encoding_of(part) == Encoding::binary && !sim::is_binary_trace(part))
            return Bytes(part.begin(), part.end());
        // A known size rejects a large file at its first block. A pipe fails once it has given too
        // much.
        if (std::max<std::uint64_t>(unknown_size ? 0 : size, bytes.size() + count) >
            max_input_bytes)
            return too_large_input(name);
        if (bytes.empty() && !unknown_size) bytes.reserve(size);
        bytes.insert(bytes.end(), part.begin(), part.end());
    }
    if (std::ferror(file) == 0) return bytes;
    return about(name, fmt::format("cannot read the file: {}", std::strerror(errno)));
}

// Unpacks all members of a gzip file. The buffer grows as needed, because the size at the file's
// end is no guide. It covers only the last member, modulo 4 GiB, and is nonsense if the file was
// cut off.
Result<Bytes> unpacked(ByteView packed, const std::string& name) {
    const std::unique_ptr<libdeflate_decompressor, decltype(&libdeflate_free_decompressor)>
        unpacker(libdeflate_alloc_decompressor(), &libdeflate_free_decompressor);
    if (unpacker == nullptr) throw std::bad_alloc();
    constexpr std::uint64_t usual_ratio = 16;
    Bytes bytes(std::min(usual_ratio * packed.size(), max_input_bytes));
    std::size_t size = 0;
    // Zero bytes after the last member are only padding.
    while (std::any_of(packed.begin(), packed.end(), [](std::uint8_t byte) { return byte != 0; })) {
        std::size_t bytes_read = 0;
        std::size_t bytes_written = 0;
        const libdeflate_result result = libdeflate_gzip_decompress_ex(
            unpacker.get(), packed.data(), packed.size(), bytes.data() + size, bytes.size() - size,
            &bytes_read, &bytes_written);
        if (result == LIBDEFLATE_SUCCESS) {
            packed = packed.subspan(bytes_read);
            size += bytes_written;
            continue;
        }
        if (result != LIBDEFLATE_INSUFFICIENT_SPACE)
            return about(name,
                         "this gzip file is corrupt or truncated; unless it is a trace, pipe what "
                         "zcat can read of it to '-'");
        if (bytes.size() == max_input_bytes) return too_large_input(name);
        // The last byte is the highest of the stored size, unless the file was cut off.
        if (packed.back() > max_input_bytes >> 24)
            return too_large_input(name, "this gzip file is truncated, or unpacks to");
        const std::size_t larger = std::min<std::uint64_t>(4 * bytes.size(), max_input_bytes);
        // Free the old buffer before the larger one is allocated, and then try this member again.
        bytes.resize(size);
        bytes.shrink_to_fit();
        bytes.resize(larger);
    }
    bytes.resize(size);
    return bytes;
}

// Converts UTF-16 to UTF-8. Half of a surrogate pair becomes the replacement character, and an odd
// byte at the end is dropped.
Bytes from_utf16(ByteView bytes, Encoding encoding) {
    constexpr std::uint32_t replacement_character = 0xFFFD;
    const auto is_high_surrogate = [](std::uint32_t unit) {
        return unit >= 0xD800 && unit <= 0xDBFF;
    };
    const auto is_low_surrogate = [](std::uint32_t unit) {
        return unit >= 0xDC00 && unit <= 0xDFFF;
    };
    const std::size_t high_byte = encoding == Encoding::utf16_big ? 0 : 1;
    const auto unit_at = [&](std::size_t offset) -> std::uint32_t {
        if (offset + 1 >= bytes.size()) return 0;
        return 256U * bytes[offset + high_byte] + bytes[offset + 1 - high_byte];
    };
    std::string text;
    for (std::size_t offset = 0; offset + 1 < bytes.size(); offset += 2) {
        std::uint32_t point = unit_at(offset);
        if (is_high_surrogate(point) && is_low_surrogate(unit_at(offset + 2))) {
            offset += 2;
            point = 0x10000 + ((point & 0x3FF) << 10) + (unit_at(offset) & 0x3FF);
        } else if (is_high_surrogate(point) || is_low_surrogate(point)) {
            point = replacement_character;
        }
        linearizability::append_utf8(text, point);
    }
    return {text.begin(), text.end()};
}

// Removes a byte order mark, and zeros or a DOS marker at the end. If no line ends with a line
// feed, carriage returns become line feeds.
void strip_file_markers(Bytes& bytes) {
    constexpr std::string_view mark = "\xEF\xBB\xBF";
    constexpr std::uint8_t end_of_dos_file = 0x1A;
    if (as_text(bytes).starts_with(mark)) bytes.erase(bytes.begin(), bytes.begin() + mark.size());
    while (!bytes.empty() && (bytes.back() == 0 || bytes.back() == end_of_dos_file))
        bytes.pop_back();
    if (as_text(bytes).find('\n') == std::string_view::npos)
        std::replace(bytes.begin(), bytes.end(), std::uint8_t{'\r'}, std::uint8_t{'\n'});
}

}  // namespace

Result<Bytes> read_input(const std::string& name) {
    std::FILE* file = name == "-" ? stdin : std::fopen(name.c_str(), "rb");
    if (file == nullptr)
        return about(name, fmt::format("cannot open the file: {}", std::strerror(errno)));
    Result<Bytes> bytes = read_up_to_limit(file, name);
    if (file != stdin) std::fclose(file);
    return bytes ? decoded_input(std::move(bytes.value()), name) : bytes.errors();
}

// Unpacks gzip, and converts text to plain UTF-8, so that the readers of all formats get the same.
// Returns an error that says what to do for other compressors, and for UTF-32.
Result<Bytes> decoded_input(Bytes bytes, const std::string& name) {
    if (encoding_of(bytes) == Encoding::gzip) {
        Result<Bytes> inner = unpacked(bytes, name);
        if (!inner) return inner;
        bytes = std::move(inner.value());
    }
    if (const auto packer = unsupported_compressor(bytes))
        return about(name, fmt::format("this is compressed with {}: unpack it first", *packer));
    const Encoding encoding = encoding_of(bytes);
    if (encoding == Encoding::utf32) return about(name, "this is UTF-32; save it as UTF-8");
    if (encoding == Encoding::utf16_little || encoding == Encoding::utf16_big)
        bytes = from_utf16(bytes, encoding);
    // The encoding is still gzip if the file was packed twice. Such bytes are no text either.
    if (encoding != Encoding::binary && encoding != Encoding::gzip) strip_file_markers(bytes);
    return bytes;
}

}  // namespace whitewater::tools
