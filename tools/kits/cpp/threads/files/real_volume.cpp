// Passes the calls for paths to the real kernel, or denies those that would change a file.
#include <dirent.h>
#include <fcntl.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <algorithm>
#include <threads/files/open_files.hpp>
#include <threads/files/real_volume.hpp>

namespace ww::threads {

namespace {

// The server may rename a real folder while it is open, so this asks the kernel for its path.
class OpenRealFolder final : public OpenFolder {
  public:
    using OpenFolder::OpenFolder;

    std::string path() const override {
        const std::string target = link_target();
        return target.empty() ? OpenFolder::path() : target;
    }
};

}  // namespace

PathEntry RealVolume::look_up(const std::string& path, int flags) {
    PathEntry real;
    real.error = call_kernel(
        {SYS_newfstatat, {AT_FDCWD, as_argument(path.c_str()), as_argument(&real.status), flags}});
    return real;
}

// Asks the kernel directly, because readdir() would be trapped and come back to the kit. The names
// are sorted, because their real order differs between machines.
std::vector<Listed> RealVolume::list(const std::string& folder) {
    const KernelDescriptor opened(call_kernel({SYS_open, {as_argument(folder.c_str()), O_RDONLY}}));
    std::vector<Listed> names;
    // The element type only aligns the buffer. The kernel packs records of varying length into it.
    std::vector<dirent64> room(16);
    const long address = as_argument(room.data());
    const auto capacity = static_cast<long>(room.size() * sizeof(dirent64));
    for (;;) {
        const long size = call_kernel({SYS_getdents64, {opened.number(), address, capacity}});
        if (size <= 0) break;
        for (long offset = 0; offset < size;) {
            const auto* const record = reinterpret_cast<const dirent64*>(address + offset);
            names.push_back({record->d_name, record->d_type, record->d_ino});
            offset += record->d_reclen;
        }
    }
    std::sort(names.begin(), names.end(),
              [](const Listed& left, const Listed& right) { return left.name < right.name; });
    return names;
}

// Only a folder comes here, because create() makes the files.
PathEntry RealVolume::make_entry(const std::string& path, mode_t mode) {
    const long error = call_kernel({SYS_mkdir, {as_argument(path.c_str()), mode & ALLPERMS}});
    return error != 0 ? failed_entry(error) : look_up(path, 0);
}

// This takes one call, because another run may make the same file meanwhile, and because the new
// file's permissions may forbid opening it again.
long RealVolume::create(const std::string& path, int flags, mode_t mode) {
    PathEntry wanted;
    wanted.status.st_mode = mode;
    return open_in_kernel(path, wanted, flags);
}

long RealVolume::open(const std::string& path, const PathEntry& entry, int flags) {
    if (!entry.is_folder()) return open_in_kernel(path, entry, flags);
    const long needed = (flags & O_PATH) != 0 ? F_OK : R_OK;
    if (const long error = call_kernel({SYS_access, {as_argument(path.c_str()), needed}}))
        return error;
    return install(std::make_shared<OpenRealFolder>(*this, path, entry, flags), flags);
}

long RealVolume::remove(const std::string& path, mode_t type) {
    return call_kernel({type == S_IFDIR ? SYS_rmdir : SYS_unlink, {as_argument(path.c_str())}});
}

long RealVolume::rename(const std::string& from, const std::string& to) {
    return call_kernel({SYS_rename, {as_argument(from.c_str()), as_argument(to.c_str())}});
}

void RealVolume::warn_of_write(const std::string& name) {
    warn("the server writes the real file \"" + name +
         "\", which no crash touches; if it holds state, declare WW_SUPPORTS_FILES or use save(), "
         "and otherwise set has_files_in_memory");
}

void RealVolume::warn_of_folder(const std::string& name) {
    warn("the server makes the real folder \"" + name +
         "\", which other servers and runs see; set has_files_in_memory");
}

// A store may make each folder on the way to its own, so "/" must give EEXIST without a warning.
PathEntry ReadOnlyVolume::make_entry(const std::string& path, mode_t /*mode*/) {
    if (look_up(path, AT_SYMLINK_NOFOLLOW).error == 0) return failed_entry(-EEXIST);
    return failed_entry(deny(path));
}

long ReadOnlyVolume::create(const std::string& path, int /*flags*/, mode_t /*mode*/) {
    return deny(path);
}

PathEntry ReadOnlyVolume::make_writable(const std::string& path) {
    return failed_entry(deny(path));
}

long ReadOnlyVolume::remove(const std::string& path, mode_t /*type*/) {
    const long error = look_up(path, AT_SYMLINK_NOFOLLOW).error;
    return error != 0 ? error : deny(path);
}

long ReadOnlyVolume::rename(const std::string& from, const std::string& /*to*/) {
    return remove(from, S_IFREG);
}

// Returns the error for a change. It warns only of the first files, because a store may try a new
// name each time.
long ReadOnlyVolume::deny(const std::string& path) {
    constexpr std::size_t most_warnings = 3;
    if (denied_.size() < most_warnings && denied_.insert(path).second)
        warn("a change of \"" + path +
             "\" got EROFS, because it is outside of the simulated disk; keep the store in "
             "ww::disk_folder, and set has_files_in_memory for other files");
    return -EROFS;
}

}  // namespace ww::threads
