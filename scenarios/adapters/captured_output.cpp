// Reads and trims the file that captures output.
#include "scenarios/adapters/captured_output.hpp"

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/mman.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <system_error>

namespace whitewater::adapters {

namespace {

CapturedOutput* active_capture = nullptr;

std::string part_of(int file, off_t begin, off_t size) {
    std::string text(static_cast<std::size_t>(std::max<off_t>(size, 0)), '\0');
    const ssize_t count = text.empty() ? 0 : ::pread(file, text.data(), text.size(), begin);
    text.resize(static_cast<std::size_t>(std::max<ssize_t>(count, 0)));
    return text;
}

}  // namespace

CapturedOutput::CapturedOutput() : file_(::memfd_create("output", MFD_CLOEXEC)) {
    if (file_ < 0) throw std::system_error(errno, std::generic_category(), "cannot capture output");
    ::fcntl(file_, F_SETFL, O_APPEND);  // so writers start over once take() empties the file
}

CapturedOutput::~CapturedOutput() {
    ::close(file_);
}

void CapturedOutput::capture() {
    ::dup2(file_, STDOUT_FILENO);
    ::dup2(file_, STDERR_FILENO);
    active_capture = this;
}

CapturedOutput* CapturedOutput::of_this_process() {
    return active_capture;
}

std::string CapturedOutput::text(std::int64_t end) const {
    const off_t size = ::lseek(file_, 0, SEEK_END);
    const off_t middle = size - 2 * end;
    if (middle <= 0) return part_of(file_, 0, size);
    return part_of(file_, 0, end) + fmt::format("\n[{} bytes are left out]\n", middle) +
           part_of(file_, size - end, end);
}

std::string CapturedOutput::take(std::int64_t end) const {
    std::string taken = text(end);
    if (!taken.empty() && ::ftruncate(file_, 0) != 0)
        throw std::system_error(errno, std::generic_category(), "cannot remove captured output");
    return taken;
}

void CapturedOutput::trim() const {
    const off_t middle = ::lseek(file_, 0, SEEK_END) - 2 * bytes_kept_at_each_end;
    if (middle > 0)
        ::fallocate(file_, FALLOC_FL_PUNCH_HOLE | FALLOC_FL_KEEP_SIZE, bytes_kept_at_each_end,
                    middle);
}

}  // namespace whitewater::adapters
