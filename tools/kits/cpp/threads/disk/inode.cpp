// Describes and syncs the files of the simulated disk.
#include <sys/syscall.h>

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <threads/disk/inode.hpp>
#include <threads/disk/syncs.hpp>
#include <threads/endings.hpp>
#include <whitewater/store.hpp>

namespace ww::threads {

namespace {

off_t end_of_block(off_t offset) {
    return (offset + block_size - 1) / block_size * block_size;
}

}  // namespace

struct stat Inode::status() const {
    constexpr dev_t device = 0x7777'0000;  // neither the kit's memory nor a real disk has it
    struct stat simulated = OwnEntry::status();
    simulated.st_dev = device;
    simulated.st_nlink = paths.size();
    return simulated;
}

long Inode::sync(long call) {
    ww_file_change change{};
    change.kind = call == SYS_fdatasync ? WW_SYNC_DATA : WW_SYNC;
    change.file = number();
    return await_sync(change, relative_path(path()));
}

// Joins the new extent with all that it touches.
void Inode::allocate(off_t begin, off_t end) {
    begin -= begin % block_size;
    end = end_of_block(end);
    auto after = extents_.upper_bound(end);
    while (after != extents_.begin() && std::prev(after)->second >= begin) {
        begin = std::min(begin, std::prev(after)->first);
        end = std::max(end, std::prev(after)->second);
        after = extents_.erase(std::prev(after));
    }
    extents_[begin] = end;
}

void Inode::set_length(off_t wanted) {
    if (wanted <= length) {
        const off_t limit = end_of_block(wanted);
        extents_.erase(extents_.lower_bound(limit), extents_.end());
        if (!extents_.empty())
            extents_.rbegin()->second = std::min(extents_.rbegin()->second, limit);
    }
    length = wanted;
    note_write();
}

off_t Inode::allocated_size() const {
    off_t total = 0;
    for (const auto& [begin, end] : extents_) total += end - begin;
    return total;
}

std::string relative_path(const std::string& path) {
    if (path.empty()) return path;
    return path == disk_folder ? "." : path.substr(prefix_below(disk_folder).size());
}

long checked_real_result(long result) {
    if (result >= 0) return result;
    for (const int error_of_server :
         {EINVAL, EISDIR, ENOTDIR, ENOTEMPTY, EEXIST, ENAMETOOLONG, EFAULT})
        if (result == -error_of_server) return result;
    const std::string sentence = std::string("the real folder of its files can't be used (") +
                                 std::strerror(static_cast<int>(-result)) +
                                 "); WHITEWATER_FILES can name another place for it";
    refuse(sentence.c_str());
}

}  // namespace ww::threads
