// Turns a copy into one read and one write, so that the faults of the disk hit it as they hit
// those.
#include <sys/syscall.h>

#include <algorithm>
#include <threads/calls/copies.hpp>
#include <threads/calls/transfers.hpp>
#include <threads/descriptor.hpp>
#include <threads/endings.hpp>

namespace ww::threads {

namespace {

// The source or the target of a copy.
struct CopyEnd {
    CopyEnd(int given_number, off_t* given_offset)
        : number(given_number), descriptor(descriptor_at(number)), offset(given_offset) {}

    // REQUIRES: it is a regular file.
    off_t position() const { return offset != nullptr ? *offset : seek(0); }
    off_t seek(off_t distance) const {
        return descriptor->answer({SYS_lseek, {number, distance, SEEK_CUR}}).value();
    }

    int number;
    std::shared_ptr<Descriptor> descriptor;
    off_t* offset;  // null: the descriptor's own position counts, and moves
};

bool are_open(const CopyEnd& source, const CopyEnd& target) {
    return source.descriptor && source.descriptor->can_read() && target.descriptor &&
           target.descriptor->can_write();
}

// Returns how many of the wanted bytes lie before the end of the source.
long size_of_copy(const CopyEnd& source, long wanted) {
    constexpr off_t largest = 0x7fff'f000;  // as on Linux
    const off_t left =
        std::clamp<off_t>(source.descriptor->status().st_size - source.position(), 0, largest);
    return wanted < 0 ? left : std::min(wanted, left);  // the caller's number is unsigned
}

// Returns the number of bytes that were written, or an error. The source moves only by that many.
long copy_bytes(const CopyEnd& source, const CopyEnd& target, long size) {
    if (source.position() < 0) return -EINVAL;
    std::string bytes(static_cast<std::size_t>(size), '\0');
    const long buffer = as_argument(bytes.data());
    const long filled = ask_file({SYS_pread64, {source.number, buffer, size, source.position()}});
    if (filled <= 0) return filled;
    const long count =
        target.offset != nullptr
            ? ask_file({SYS_pwrite64, {target.number, buffer, filled, *target.offset}})
            : write_to_descriptor({SYS_write, {target.number, buffer, filled}});
    if (count <= 0) return count;
    if (target.offset != nullptr) *target.offset += count;
    if (source.offset != nullptr)
        *source.offset += count;
    else
        source.seek(count);
    return count;
}

}  // namespace

long send_file(const SystemCall& call) {
    // The arguments are (target, source, offset in the source, size).
    const CopyEnd target(call.integer(0), nullptr), source(call.integer(1), call.pointer<off_t>(2));
    if (!are_open(source, target)) return -EBADF;
    if (source.descriptor->type != S_IFREG) refuse_call("for a source that is no regular file");
    const bool appends = (target.descriptor->flags & O_APPEND) != 0;
    if (appends || call.arguments[3] < 0) return -EINVAL;
    return copy_bytes(source, target, size_of_copy(source, call.arguments[3]));
}

long copy_between_files(const SystemCall& call) {
    // The arguments are (source, its offset, target, its offset, size, flags).
    const CopyEnd source(call.integer(0), call.pointer<off_t>(1));
    const CopyEnd target(call.integer(2), call.pointer<off_t>(3));
    if (!source.descriptor || !target.descriptor) return -EBADF;
    if (call.integer(5) != 0) return -EINVAL;
    const struct stat from = source.descriptor->status(), to = target.descriptor->status();
    if (S_ISDIR(from.st_mode) || S_ISDIR(to.st_mode)) return -EISDIR;
    if (!S_ISREG(from.st_mode) || !S_ISREG(to.st_mode)) return -EINVAL;
    if (!are_open(source, target) || (target.descriptor->flags & O_APPEND) != 0) return -EBADF;
    const long size = size_of_copy(source, call.arguments[4]);
    const bool is_same_file = from.st_dev == to.st_dev && from.st_ino == to.st_ino;
    if (is_same_file && std::abs(source.position() - target.position()) < size) return -EINVAL;
    return copy_bytes(source, target, size);
}

}  // namespace ww::threads
