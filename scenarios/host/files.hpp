// Reads and writes whole files.
#pragma once

#include <cstdint>
#include <cstdio>
#include <memory>
#include <string>
#include <string_view>

#include "scenarios/host/notifier.hpp"
#include "sim/base/bytes.hpp"
#include "sim/base/result.hpp"

namespace whitewater::host {

// Returns the contents of a file, or an error that names it.
// Stops reading soon after `most` bytes, so that a file without an end does no harm.
Result<Bytes> read_file(const std::string& name, std::uint64_t most = UINT64_MAX);
// Does the same, but returns the bytes as a string.
Result<std::string> read_text(const std::string& name, std::uint64_t most = UINT64_MAX);

// These let a caller read a file in parts.
using OpenFile = std::unique_ptr<std::FILE, int (*)(std::FILE*)>;
// Returns 0 if the size is unknown, as that of a pipe is.
std::uint64_t known_size_of(const std::string& name);
// Appends blocks of the file until it ends, or until `bytes` has more than `most`. `file` is null
// if fopen() has just failed.
Result<void> read_blocks(std::FILE* file, const std::string& name, std::uint64_t most,
                         Bytes& bytes);

// Replaces a whole file. If that fails, the old file stays.
Result<void> write_file(const std::string& name, std::string_view contents);
// Does the same for work that goes on without the file. Returns false if it is lost, and then tells
// the notifier.
bool write_or_notify(const std::string& name, std::string_view contents, Notifier& notifier);

}  // namespace whitewater::host
