// Answers the calls that read, write, and resize a file on the simulated disk.
#include <sys/ioctl.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <algorithm>
#include <climits>
#include <threads/disk/disk_file.hpp>
#include <threads/disk/faults.hpp>
#include <threads/endings.hpp>
#include <utility>
#include <whitewater/views.hpp>

namespace ww::threads {

namespace {

// Whitewater's model allows no larger file. A real file system has such a limit, too.
constexpr off_t largest_file = off_t{1} << 40;

bool is_one_of(long call, std::initializer_list<long> calls) {
    return std::find(calls.begin(), calls.end(), call) != calls.end();
}

}  // namespace

DiskFile::DiskFile(const PathEntry& entry, int open_flags, long real)
    : OpenEntry("", entry, open_flags, real), inode_(static_cast<Inode&>(*entry.own)) {}

std::optional<long> DiskFile::answer(const SystemCall& call) {
    switch (call.number) {
        case SYS_read:
        case SYS_readv:
        case SYS_pread64:
        case SYS_preadv:
        case SYS_write:
        case SYS_writev:
        case SYS_pwrite64:
        case SYS_pwritev:
            return transfer(call);
        case SYS_lseek:
            return seek(call.arguments[1], call.integer(2));
        case SYS_ftruncate:
            return can_write() ? resize(call.arguments[1]) : -EINVAL;
        case SYS_fallocate:
            return allocate(call);
        case SYS_mmap:  // map_memory() has refused a shared mapping for writing
            return can_read() ? pass_on(call, 4) : -EACCES;
        case SYS_ioctl:
            if (call.integer(1) != FIONREAD) return std::nullopt;
            *call.pointer<int>(2) = static_cast<int>(inode_.length - position_);
            return 0;
        default:
            return OpenEntry::answer(call);
    }
}

ww_file_change DiskFile::change_at(std::uint32_t kind, off_t offset) const {
    ww_file_change change{};
    change.kind = kind;
    change.file = inode_.number();
    change.offset = static_cast<std::uint64_t>(offset);
    return change;
}

// Answers the eight calls that read or write. Their arguments are (fd, buffer or vectors, size or
// count), and some add an offset, which takes the place of the file's position.
long DiskFile::transfer(const SystemCall& call) {
    const auto count = static_cast<std::size_t>(call.arguments[2]);
    std::vector<iovec> parts{{call.pointer<void>(1), count}};
    if (is_one_of(call.number, {SYS_readv, SYS_preadv, SYS_writev, SYS_pwritev})) {
        if (count > IOV_MAX) return -EINVAL;
        parts.assign(call.pointer<iovec>(1), call.pointer<iovec>(1) + count);
    }
    off_t offset = call.arguments[3];
    const bool has_offset =
        is_one_of(call.number, {SYS_pread64, SYS_preadv, SYS_pwrite64, SYS_pwritev});
    off_t& position = has_offset ? offset : position_;
    if (position < 0) return -EINVAL;
    if (is_one_of(call.number, {SYS_read, SYS_readv, SYS_pread64, SYS_preadv}))
        return can_read() ? read_parts(parts, position) : -EBADF;
    return can_write() ? write_parts(parts, position) : -EBADF;
}

long DiskFile::read_parts(const std::vector<iovec>& parts, off_t& position) {
    const auto is_empty = [](const iovec& part) { return part.iov_len == 0; };
    // A read of no bytes needs no disk, so it can't fail.
    if (position >= inode_.length || std::all_of(parts.begin(), parts.end(), is_empty)) return 0;
    if (disk_faults().fail(change_at(WW_READ_FILE, position), relative_path(path())))
        return after_retry(-EIO);
    const auto part_count = static_cast<long>(parts.size());
    const long count = checked_real_result(
        pass_on({SYS_preadv, {0, as_argument(parts.data()), part_count, position}}));
    position += std::max(count, 0L);
    return count;
}

// Joins the parts into one write, so that Whitewater sees one change.
long DiskFile::write_parts(const std::vector<iovec>& parts, off_t& position) {
    std::string bytes;
    for (const iovec& part : parts) {
        if (part.iov_base == nullptr && part.iov_len > 0) return -EFAULT;
        bytes.append(static_cast<const char*>(part.iov_base), part.iov_len);
    }
    if (bytes.empty()) return 0;
    // On Linux, O_APPEND even overrides the offset of pwrite().
    const off_t offset = (flags & O_APPEND) != 0 ? inode_.length : position;
    const long count = write_bytes(bytes, offset);
    if (count < 0) return count;
    const off_t before = std::exchange(position, offset + count);
    if ((flags & O_SYNC) == 0) return count;  // that includes the bit of O_DSYNC
    const long error = inode_.sync((flags & O_SYNC) == O_SYNC ? SYS_fsync : SYS_fdatasync);
    // A failed sync leaves the position as it was, as on Linux, but the data stays.
    if (error != 0) position = before;
    return error != 0 ? error : count;
}

// Returns the number of bytes that were written, or an error. On a full disk, a write may be short,
// and the one for the rest then gets the error.
long DiskFile::write_bytes(std::string_view bytes, off_t offset) {
    const auto size = static_cast<long>(bytes.size());
    if (offset > largest_file - size) return -EFBIG;
    ww_file_change change = change_at(WW_WRITE, offset);
    change.data = internal::bytes_of(bytes);
    if (disk_faults().fail(change, relative_path(path()))) return after_retry(-EIO);
    const long fitting = disk_faults().bytes_that_fit(size, inode_.length - offset);
    if (fitting == 0 && disk_faults().fail_if_full(change)) return after_retry(-ENOSPC);
    const long count = checked_real_result(
        pass_on({SYS_pwrite64, {0, as_argument(bytes.data()), fitting, offset}}));
    if (count < 0) return count;
    change.data.size = static_cast<std::size_t>(count);
    report_change(change);
    inode_.length = std::max(inode_.length, offset + count);
    inode_.allocate(offset, offset + count);
    inode_.note_write();
    return count;
}

long DiskFile::resize(off_t size) {
    if (size < 0) return -EINVAL;
    if (size > largest_file) return -EFBIG;
    if (size != inode_.length) {
        const ww_file_change change = change_at(WW_RESIZE, size);
        if (size > inode_.length && disk_faults().fail_if_full(change)) return after_retry(-ENOSPC);
        if (const long error = checked_real_result(pass_on({SYS_ftruncate, {0, size}})))
            return error;
        report_change(change);
    }
    inode_.set_length(size);
    return 0;
}

long DiskFile::seek(off_t distance, int origin) {
    if (origin == SEEK_DATA || origin == SEEK_HOLE) refuse_call("to find data or a hole");
    if (origin != SEEK_SET && origin != SEEK_CUR && origin != SEEK_END) return -EINVAL;
    off_t start = 0;
    if (origin == SEEK_CUR) start = position_;
    if (origin == SEEK_END) start = inode_.length;
    if (distance < -start || distance > largest_file - start) return -EINVAL;
    position_ = start + distance;
    return position_;
}

// Answers fallocate(). It only sets the size, because tmpfs would really allocate and clear that
// much memory.
long DiskFile::allocate(const SystemCall& call) {
    const int mode = call.integer(1);
    const off_t offset = call.arguments[2], size = call.arguments[3];
    if (offset < 0 || size <= 0) return -EINVAL;
    if (!can_write()) return -EBADF;
    if ((mode & ~FALLOC_FL_KEEP_SIZE) != 0) refuse_call("with the mode " + std::to_string(mode));
    if (offset > largest_file - size) return -EFBIG;
    // A reservation beyond the end leaves the size alone, but it fails on a full disk, too.
    const bool is_like_resize = mode != FALLOC_FL_KEEP_SIZE || disk_faults().is_full();
    if (offset + size > inode_.length && is_like_resize)
        if (const long error = resize(offset + size)) return error;
    inode_.allocate(offset, offset + size);
    return 0;
}

}  // namespace ww::threads
