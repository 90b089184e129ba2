// Reads a recording however it was saved or sent: packed, as UTF-16, or through standard input.
#pragma once

#include <cstdint>
#include <string>

#include "sim/base/bytes.hpp"
#include "sim/base/result.hpp"

namespace whitewater::tools {

// The largest input. For a gzip file, the limit also applies to the unpacked size.
inline constexpr std::uint64_t max_input_bytes = std::uint64_t{1} << 30;

// Returns the contents of a file, or of standard input if `name` is "-". Unpacks gzip. Text comes
// as UTF-8 without a byte order mark, and without the zeros that a power cut may leave at its end.
//
// Returns only the beginning of a binary file that is no trace, because nothing reads it.
Result<Bytes> read_input(const std::string& name);

// Unpacks and converts bytes that were already read, as read_input() does.
Result<Bytes> decoded_input(Bytes bytes, const std::string& name);

}  // namespace whitewater::tools
