// Reads recordings: traces, histories, and logs.
#pragma once

#include <cstdint>
#include <string>

#include "sim/base/bytes.hpp"
#include "sim/base/result.hpp"

namespace whitewater::host {

// The largest recording. For a gzip file, the limit also applies to the unpacked size.
inline constexpr std::uint64_t max_input_bytes = std::uint64_t{1} << 30;

// Returns true if the bytes are no trace, and their first line has a zero early on. Zeros before
// that line don't count, because logrotate's `copytruncate` leaves them.
bool is_binary_data(ByteView bytes);

// Returns the contents of a recording, or of standard input if `name` is "-". Unpacks gzip, and
// converts UTF-16 that has a byte order mark. Text comes without that mark, and without the zeros
// that a power cut may leave at its end. Of other binary data, it returns only the beginning,
// which is enough to refuse it.
Result<Bytes> read_input(const std::string& name);

// Unpacks and converts bytes that were already read, as read_input() does.
Result<Bytes> decoded_input(Bytes bytes, const std::string& name);

}  // namespace whitewater::host
