// Unpacks a recording, and converts its text.
#include "scenarios/host/input.hpp"

#include <fmt/format.h>
#include <iconv.h>
#include <libdeflate.h>

#include <algorithm>
#include <cerrno>

#include "scenarios/host/files.hpp"
#include "sim/base/text.hpp"
#include "sim/trace/files/binary.hpp"

namespace whitewater::host {

namespace {

Diagnostic too_large_input(const std::string& name, const char* start = "this has") {
    return about(
        name, fmt::format("{} more than {} GiB, which is the limit", start, max_input_bytes >> 30));
}

bool is_gzip(ByteView bytes) {
    return as_text(bytes).starts_with("\x1F\x8B");
}

bool is_utf16(ByteView bytes) {
    const bool is_utf32 = as_text(bytes).starts_with(std::string_view("\xFF\xFE\0\0", 4));
    return starts_with_any(as_text(bytes), {"\xFF\xFE", "\xFE\xFF"}) && !is_utf32;
}

std::string_view after_zeros(ByteView bytes) {
    return as_text(bytes).substr(std::min(as_text(bytes).find_first_not_of('\0'), bytes.size()));
}

// Unpacks all members of a gzip file. zlib's gzread() would take twice as long, and would silently
// drop any other data that follows them.
//
// The buffer grows as needed, because the size at the file's end is no guide. It covers only the
// last member, modulo 4 GiB, and is nonsense if the file was cut off.
Result<Bytes> unpacked(ByteView packed, const std::string& name) {
    const std::unique_ptr<libdeflate_decompressor, decltype(&libdeflate_free_decompressor)>
        unpacker(libdeflate_alloc_decompressor(), &libdeflate_free_decompressor);
    if (unpacker == nullptr) throw std::bad_alloc();
    constexpr std::uint64_t usual_ratio = 16;
    Bytes bytes(std::min(usual_ratio * packed.size(), max_input_bytes));
    std::size_t size = 0;
    // Zero bytes after the last member are only padding.
    while (std::ranges::any_of(packed, [](std::uint8_t byte) { return byte != 0; })) {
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

// Converts UTF-16 with a byte order mark to UTF-8. Drops a last character that is cut off.
Result<Bytes> from_utf16(Bytes wide, const std::string& name) {
    iconv_t converter = ::iconv_open("UTF-8", "UTF-16");
    if (reinterpret_cast<std::intptr_t>(converter) == -1)
        return about(name, "the C library can't convert UTF-16; save this file as UTF-8");
    Bytes bytes(wide.size() / 2 * 3);  // two bytes become at most three
    char* from = reinterpret_cast<char*>(wide.data());
    char* to = reinterpret_cast<char*>(bytes.data());
    std::size_t unread = wide.size();
    std::size_t room = bytes.size();
    const bool is_malformed =
        ::iconv(converter, &from, &unread, &to, &room) == SIZE_MAX && errno == EILSEQ;
    ::iconv_close(converter);
    bytes.resize(bytes.size() - room);
    if (!is_malformed) return bytes;
    return Diagnostic{{name, 1 + static_cast<int>(std::ranges::count(bytes, '\n'))},
                      "this file begins like UTF-16, but this line isn't; save it as UTF-8",
                      ""};
}

// Removes a byte order mark, and zeros or a DOS marker at the end. If no line ends with a line
// feed, carriage returns become line feeds.
void strip_file_markers(Bytes& bytes) {
    constexpr std::uint8_t end_of_dos_file = 0x1A;
    bytes.erase(bytes.begin(), bytes.end() - std::ssize(without_byte_order_mark(as_text(bytes))));
    while (!bytes.empty() && (bytes.back() == 0 || bytes.back() == end_of_dos_file))
        bytes.pop_back();
    if (!as_text(bytes).contains("\n"))
        std::ranges::replace(bytes, std::uint8_t{'\r'}, std::uint8_t{'\n'});
}

}  // namespace

bool is_binary_data(ByteView bytes) {
    constexpr std::size_t tested_bytes = 64;
    if (bytes.empty() || sim::is_binary_trace(bytes)) return false;
    std::string_view start = after_zeros(bytes).substr(0, tested_bytes);
    return start.empty() || take_line(start).contains('\0');
}

Result<Bytes> read_input(const std::string& name) {
    const std::uint64_t size = known_size_of(name == "-" ? "/dev/stdin" : name);
    const OpenFile named(name == "-" ? nullptr : std::fopen(name.c_str(), "rb"), std::fclose);
    std::FILE* const file = name == "-" ? stdin : named.get();
    Bytes bytes;
    // Read only the first block, because binary data needs no more to be rejected.
    if (const auto done = read_blocks(file, name, 0, bytes); !done) return done.errors();
    // A log may follow a block of zeros, but /dev/zero has none.
    const bool is_hole = size != 0 && size <= max_input_bytes && after_zeros(bytes).empty();
    if (is_binary_data(bytes) && !is_hole && !is_gzip(bytes) && !is_utf16(bytes)) return bytes;
    // A known size rejects a large file at once. A pipe fails once it has given too much.
    if (size > max_input_bytes) return too_large_input(name);
    bytes.reserve(size);
    if (const auto done = read_blocks(file, name, max_input_bytes, bytes); !done)
        return done.errors();
    if (bytes.size() > max_input_bytes) return too_large_input(name);
    return decoded_input(std::move(bytes), name);
}

Result<Bytes> decoded_input(Bytes bytes, const std::string& name) {
    Result<Bytes> input = is_gzip(bytes) ? unpacked(bytes, name) : std::move(bytes);
    if (input && is_utf16(*input)) input = from_utf16(std::move(*input), name);
    if (input && !sim::is_binary_trace(*input)) strip_file_markers(*input);
    return input;
}

}  // namespace whitewater::host
