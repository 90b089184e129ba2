// Handles paths as text, and describes the entries that the kit keeps itself.
#include <sys/syscall.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <threads/calls/clocks.hpp>
#include <threads/endings.hpp>
#include <threads/files/volume.hpp>

namespace ww::threads {

OwnEntry::OwnEntry(ino_t number, mode_t first_mode) : number_(number), mode_(first_mode) {
    note_write();
}

struct stat OwnEntry::status() const {
    static const auto user = static_cast<uid_t>(call_kernel({SYS_geteuid}));
    static const auto group = static_cast<gid_t>(call_kernel({SYS_getegid}));
    struct stat simulated{};
    simulated.st_ino = number_;
    simulated.st_mode = mode_;
    simulated.st_nlink = path().empty() ? 0 : 1;
    simulated.st_uid = user;
    simulated.st_gid = group;
    simulated.st_size = size();
    simulated.st_blksize = block_size;
    simulated.st_blocks = allocated_size() / S_BLKSIZE;
    simulated.st_atim = simulated.st_mtim = simulated.st_ctim = written_at_;
    return simulated;
}

void OwnEntry::set_permissions(mode_t permissions) {
    mode_ = (mode_ & S_IFMT) | (permissions & ALLPERMS);
}

void OwnEntry::note_write() {
    written_at_ = reading_of(CLOCK_REALTIME);
}

long Volume::create(const std::string& path, int flags, mode_t mode) {
    if (has_no_name(flags)) refuse_call("with O_TMPFILE");
    const PathEntry entry = make_entry(path, mode);
    return entry.error != 0 ? entry.error : open(path, entry, flags);
}

long Volume::link(const std::string& /*from*/, const std::string& /*to*/) {
    refuse_call("outside of the simulated disk");
}

int Volume::real_permissions() const {
    return R_OK | W_OK | X_OK;
}

long Volume::check_parent(const std::string& path) {
    const PathEntry parent = look_up(parent_of(path), 0);
    if (parent.error != 0) return parent.error;
    return parent.is_folder() ? 0 : -ENOTDIR;
}

void Volume::warn(const std::string& sentence) {
    scheduler().harness()->warn(scheduler().harness(), sentence.c_str());
}

std::string absolute_path(const std::string& folder, std::string_view path) {
    std::string result = path.substr(0, 1) == "/" ? "/" : folder;
    while (!path.empty()) {
        const std::string_view name = path.substr(0, path.find('/'));
        path.remove_prefix(std::min(name.size() + 1, path.size()));
        if (name == "..")
            result = parent_of(result);
        else if (!name.empty() && name != ".")
            result = prefix_below(result).append(name);
    }
    return result;
}

std::string parent_of(const std::string& path) {
    const std::size_t last_slash = path.rfind('/');
    return last_slash == 0 ? "/" : path.substr(0, last_slash);
}

std::string prefix_below(const std::string& folder) {
    return folder == "/" ? folder : folder + "/";
}

bool is_below(const std::string& path, const std::string& folder) {
    return path.rfind(prefix_below(folder), 0) == 0;
}

mode_t with_usual_umask(mode_t mode) {
    constexpr mode_t usual_umask = S_IWGRP | S_IWOTH;
    return mode & ~usual_umask;
}

}  // namespace ww::threads
