// Reads and writes whole files.
#include "scenarios/host/files.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdio>
#include <cstring>
#include <filesystem>

#include "scenarios/host/file_writer.hpp"

namespace whitewater::host {

std::uint64_t known_size_of(const std::string& name) {
    std::error_code is_unknown;
    const std::uintmax_t size = std::filesystem::file_size(name, is_unknown);
    return is_unknown ? 0 : size;
}

Result<void> read_blocks(std::FILE* file, const std::string& name, std::uint64_t most,
                         Bytes& bytes) {
    if (file == nullptr)
        return about(name, fmt::format("cannot open the file: {}", std::strerror(errno)));
    std::array<std::uint8_t, 1 << 16> block;
    std::size_t count = 0;
    while (bytes.size() <= most && (count = std::fread(block.data(), 1, block.size(), file)) > 0)
        bytes.insert(bytes.end(), block.data(), block.data() + count);
    if (std::ferror(file) == 0) return {};
    return about(name, fmt::format("cannot read the file: {}", std::strerror(errno)));
}

Result<Bytes> read_file(const std::string& name, std::uint64_t most) {
    Bytes bytes;
    bytes.reserve(std::min(known_size_of(name), most));
    const OpenFile file(std::fopen(name.c_str(), "rb"), std::fclose);
    if (const auto done = read_blocks(file.get(), name, most, bytes); !done) return done.errors();
    return bytes;
}

Result<std::string> read_text(const std::string& name, std::uint64_t most) {
    const Result<Bytes> bytes = read_file(name, most);
    if (!bytes) return bytes.errors();
    return std::string(as_text(*bytes));
}

Result<void> write_file(const std::string& name, std::string_view contents) {
    FileWriter file(name);
    file.write(contents);
    const std::string problem = file.commit();
    if (problem.empty()) return {};
    return about(name, problem);
}

bool write_or_notify(const std::string& name, std::string_view contents, Notifier& notifier) {
    const Result<void> written = write_file(name, contents);
    if (!written) notifier.on_lost_file(written.errors().front().message);
    return written.has_value();
}

}  // namespace whitewater::host
