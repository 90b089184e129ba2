// The system calls for files, with their errors and partial results.
#include "tools/server/disk/descriptor.hpp"

#include <fmt/format.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <system_error>

namespace whitewater::server {

Descriptor::Descriptor(std::filesystem::path path, int flags)
    : path_(std::move(path)), number_(open(path_.c_str(), flags | O_CLOEXEC, 0600)) {
    if (number_ < 0) fail("open");
}

Descriptor::~Descriptor() {
    close(number_);
}

std::uint64_t Descriptor::size() const {
    struct stat status{};
    if (fstat(number_, &status) != 0) fail("examine");
    return static_cast<std::uint64_t>(status.st_size);
}

void Descriptor::read(std::uint64_t offset, std::span<std::uint8_t> into) const {
    while (!into.empty()) {
        const ssize_t count = pread(number_, into.data(), into.size(), static_cast<off_t>(offset));
        if (count == 0) return;
        if (count < 0 && errno == EINTR) continue;
        if (count < 0) fail("read");
        into = into.subspan(static_cast<std::size_t>(count));
        offset += static_cast<std::uint64_t>(count);
    }
}

void Descriptor::write(std::uint64_t offset, ByteView bytes) const {
    while (!bytes.empty()) {
        const ssize_t count =
            pwrite(number_, bytes.data(), bytes.size(), static_cast<off_t>(offset));
        if (count < 0 && errno == EINTR) continue;
        if (count < 0) fail("write");
        bytes = bytes.subspan(static_cast<std::size_t>(count));
        offset += static_cast<std::uint64_t>(count);
    }
}

void Descriptor::truncate(std::uint64_t size) const {
    if (ftruncate(number_, static_cast<off_t>(size)) != 0) fail("truncate");
}

void Descriptor::sync() const {
    if (fdatasync(number_) != 0) fail("sync");
}

void Descriptor::fail(const char* verb) const {
    const int error = errno;
    throw std::system_error(error, std::generic_category(),
                            fmt::format("cannot {} {}", verb, path_.string()));
}

}  // namespace whitewater::server
