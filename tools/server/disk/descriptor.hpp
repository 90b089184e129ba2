// An open file or folder. Each call does all of its work or throws std::system_error.
#pragma once

#include <fcntl.h>

#include <cstdint>
#include <filesystem>
#include <span>

#include "sim/base/bytes.hpp"

namespace whitewater::server {

class Descriptor {
  public:
    // `flags` are those of open(2). Only the owner can read a new file.
    Descriptor(std::filesystem::path path, int flags);
    ~Descriptor();
    Descriptor(const Descriptor&) = delete;

    int number() const { return number_; }
    const std::filesystem::path& path() const { return path_; }
    std::uint64_t size() const;

    // Leaves the part of `into` that is beyond the end of the file as it is.
    void read(std::uint64_t offset, std::span<std::uint8_t> into) const;
    void write(std::uint64_t offset, ByteView bytes) const;
    void truncate(std::uint64_t size) const;
    // Blocks until the contents are durable. For a folder, these are the names in it.
    void sync() const;

  private:
    [[noreturn]] void fail(const char* verb) const;

    std::filesystem::path path_;
    int number_;
};

}  // namespace whitewater::server
