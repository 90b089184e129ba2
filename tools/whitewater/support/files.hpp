// Reads and writes whole files, and reports errors.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "sim/base/bytes.hpp"
#include "sim/base/result.hpp"

namespace whitewater::tools {

// Returns the contents of a file, or an error that names it.
// Stops reading soon after `most` bytes, so that a file without an end does no harm.
Result<Bytes> read_file(const std::string& name, std::uint64_t most = UINT64_MAX);

// The largest recording. For a gzip file, the limit also applies to the unpacked size.
inline constexpr std::uint64_t max_input_bytes = std::uint64_t{1} << 30;

// Returns true if the bytes begin neither like UTF-8 text nor like a trace.
bool is_foreign_data(ByteView bytes);

// Returns the contents of a recording, or of standard input if `name` is "-". Unpacks gzip, and
// converts UTF-16 that has a byte order mark. Text comes without that mark, and without the zeros
// that a power cut may leave at its end. Of other foreign data, it returns only the beginning,
// which is enough to refuse it.
Result<Bytes> read_input(const std::string& name);

// Unpacks and converts bytes that were already read, as read_input() does.
Result<Bytes> decoded_input(Bytes bytes, const std::string& name);

// Replaces a whole file. If that fails, the old file stays, standard error says why, the exit code
// will not be 0, and the result is false.
bool write_file(const std::string& name, std::string_view contents);

// Prints a mistake or a warning to stderr, with the source line that it is about.
void print_diagnostic(const Diagnostic& diagnostic);
// Prints the errors to stderr and returns the exit code for bad input (2).
int report_errors(const std::vector<Diagnostic>& diagnostics);

}  // namespace whitewater::tools
