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

// Replaces a whole file. If that fails, the old file stays, standard error says why, the exit code
// will not be 0, and the result is false.
bool write_file(const std::string& name, std::string_view contents);

// Prints a mistake or a warning to stderr, with the source line that it is about.
void print_diagnostic(const Diagnostic& diagnostic);
// Prints the errors to stderr and returns the exit code for bad input (2).
int report_errors(const std::vector<Diagnostic>& diagnostics);

}  // namespace whitewater::tools
