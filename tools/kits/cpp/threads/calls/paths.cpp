// Opens, makes, or removes a file in the volume that has it.
#include <poll.h>
#include <sys/syscall.h>
#include <sys/sysmacros.h>
#include <unistd.h>

#include <algorithm>
#include <threads/calls/machine.hpp>
#include <threads/calls/mounts.hpp>
#include <threads/calls/paths.hpp>
#include <threads/calls/threading.hpp>
#include <threads/disk/disk_volume.hpp>
#include <threads/endings.hpp>
#include <threads/files/named_path.hpp>
#include <threads/files/open_files.hpp>

namespace ww::threads {

namespace {

class RandomDevice final : public Descriptor {
  public:
    explicit RandomDevice(int open_flags) {
        flags = open_flags & (O_ACCMODE | O_PATH);
        type = S_IFCHR;
    }

    std::uint32_t readiness() const override { return POLLIN; }
    long read(char* bytes, std::size_t size) override { return fill_randomly(bytes, size); }
    long write(std::string_view bytes) override { return static_cast<long>(bytes.size()); }

    std::optional<long> answer(const SystemCall& call) override {
        if (call.number == SYS_lseek) return 0;
        if (call.number != SYS_pread64) return std::nullopt;
        return read(call.pointer<char>(1), static_cast<std::size_t>(call.arguments[2]));
    }
};

// Opens a file of the kernel, and returns the call's result. Returns nullopt for another path.
std::optional<long> open_special(const std::string& path, int flags) {
    std::shared_ptr<Descriptor> special = open_name_of_thread(path);
    if (const std::optional<int> number = descriptor_named(path)) special = descriptor_at(*number);
    if (special) return install(special, flags);
    // These files describe the real machine, so a run would depend on it.
    if (path.rfind("/proc/", 0) == 0 || path.rfind("/sys/", 0) == 0) return -ENOENT;
    return std::nullopt;
}

// Opens something real that is neither a regular file nor a folder. Devices go by their numbers,
// because a log file may be a symbolic link to /dev/null.
long open_device(const std::string& path, const PathEntry& entry, int flags) {
    const dev_t device = S_ISCHR(entry.status.st_mode) ? entry.status.st_rdev : 0;
    const dev_t null = makedev(1, 3), zero = makedev(1, 5), full = makedev(1, 7);
    const dev_t random = makedev(1, 8), urandom = makedev(1, 9), terminal = makedev(5, 0);
    if (device == random || device == urandom)
        return install(std::make_shared<RandomDevice>(flags), flags);
    if (device == null || device == zero || device == full || (flags & O_PATH) != 0)
        return open_in_kernel(path, entry, flags);
    if (S_ISLNK(entry.status.st_mode)) return -ELOOP;
    if (device == terminal || S_ISSOCK(entry.status.st_mode)) return -ENXIO;
    refuse_call("to open a device or a named pipe");
}

bool is_writing(int flags) {
    return (flags & O_ACCMODE) != O_RDONLY || (flags & O_TRUNC) != 0;
}

// Returns the error with which open() rejects these flags for any path, or 0.
long check_flags(int flags) {
    if ((flags & O_CREAT) != 0 && (flags & O_DIRECTORY) != 0) return -EINVAL;
    return has_no_name(flags) && (flags & O_ACCMODE) == O_RDONLY ? -EINVAL : 0;
}

// Returns the error with which something that exists can't be opened in this way, or 0.
long check_open(const PathEntry& entry, int flags) {
    if ((flags & O_CREAT) != 0 && (flags & O_EXCL) != 0) return -EEXIST;
    if (!entry.is_folder()) return (flags & O_DIRECTORY) != 0 ? -ENOTDIR : 0;
    if (has_no_name(flags)) return 0;
    if (is_writing(flags) || (flags & O_CREAT) != 0) return -EISDIR;
    return (flags & O_DIRECT) != 0 ? -EINVAL : 0;
}

// Returns the path of a call that follows a symbolic link at its end. Only the links in
// /proc/self/fd need that here, because the real kernel follows the others.
NamedPath followed_path_in(const SystemCall& call) {
    const NamedPath named = path_in(call);
    const std::optional<int> number = descriptor_named(named.path);
    return number && open_entry_at(*number) ? path_of_descriptor(*number) : named;
}

// Returns the error of a path that ends with a slash, but names something else than a folder, or 0.
// For a call that changes the name itself, a symbolic link to a folder is no folder.
long check_slash(const NamedPath& named, const std::string& path) {
    if (named.error != 0 || !named.ends_with_slash) return named.error;
    const PathEntry entry = volume_of(path).look_up(path, AT_SYMLINK_NOFOLLOW);
    return entry.error == 0 && !entry.is_folder() ? -ENOTDIR : 0;
}

}  // namespace

long open_path(const SystemCall& call) {
    // The arguments are (folder, path, flags, mode). With O_PATH, Linux ignores most flags.
    int flags = call.integer(2);
    if ((flags & O_PATH) != 0) flags &= O_PATH | O_CLOEXEC | O_DIRECTORY | O_NOFOLLOW;
    if (const long error = check_flags(flags)) return error;
    const NamedPath named = followed_path_in(call);
    if (named.error != 0) return named.error;
    const std::string& path = named.path;
    if (const std::optional<long> result = open_special(path, flags)) return *result;
    const bool may_create = (flags & O_CREAT) != 0;
    if (may_create && named.ends_with_slash) return -EISDIR;
    PathEntry entry = entry_at(named, (flags & O_NOFOLLOW) != 0 ? AT_SYMLINK_NOFOLLOW : 0);
    const bool is_new = entry.error == -ENOENT && may_create;
    if (entry.error == 0) entry.error = check_open(entry, flags);
    if (entry.error != 0 && !is_new) return entry.error;
    Volume& volume = volume_of(path);
    long result = 0;
    if (is_new || has_no_name(flags)) {
        result = volume.create(path, flags, S_IFREG | (call.integer(3) & ALLPERMS));
    } else if (S_ISREG(entry.status.st_mode) || entry.is_folder()) {
        if (is_writing(flags)) entry = volume.make_writable(path);
        result = entry.error != 0 ? entry.error : volume.open(path, entry, flags);
    } else {
        return open_device(path, entry, flags);
    }
    if (result >= 0 && is_writing(flags)) volume.warn_of_write(call.pointer<const char>(1));
    return result;
}

long describe_path(const SystemCall& call) {
    constexpr int known_flags =
        AT_EMPTY_PATH | AT_NO_AUTOMOUNT | AT_SYMLINK_NOFOLLOW | AT_STATX_SYNC_TYPE;
    const char* const given = call.pointer<const char>(1);
    const int flags = call.integer(3);
    if ((flags & ~known_flags) != 0) return -EINVAL;
    const bool is_empty = (flags & AT_EMPTY_PATH) != 0 && (given == nullptr || *given == '\0');
    if (is_empty && call.integer(0) != AT_FDCWD)
        return describe_descriptor({call.number, {call.arguments[0], call.arguments[2]}});
    const NamedPath named = is_empty ? NamedPath{0, working_folder()} : path_in(call);
    const PathEntry entry = entry_at(named, flags & AT_SYMLINK_NOFOLLOW);
    if (entry.error == 0) *call.pointer<struct stat>(2) = entry.status;
    return entry.error;
}

// After ENOSYS, the C library answers statx() with fstatat(). But it rejects these flags then.
long describe_path_in_detail(const SystemCall& call) {
    if ((call.integer(2) & AT_STATX_SYNC_TYPE) != 0) refuse_call("with a flag for syncing");
    return -ENOSYS;
}

long describe_volume(const SystemCall& call) {
    const NamedPath named = path_in(call);
    if (const long error = entry_at(named, 0).error) return error;
    if (!is_on_mounted_disk(named.path)) refuse_call("outside of the simulated disk");
    *call.pointer<struct statfs>(2) = description_of_disk();
    return 0;
}

long check_access(const SystemCall& call) {
    const int wanted = call.integer(2);
    const int flags = call.number == SYS_faccessat2 ? call.integer(3) : 0;
    if ((flags & AT_EMPTY_PATH) != 0) refuse_call("with AT_EMPTY_PATH");
    if ((flags & ~(AT_EACCESS | AT_SYMLINK_NOFOLLOW)) != 0 || (wanted & ~S_IRWXO) != 0)
        return -EINVAL;
    const NamedPath named = followed_path_in(call);
    const PathEntry entry = entry_at(named, flags & AT_SYMLINK_NOFOLLOW);
    if (entry.error != 0 || S_ISLNK(entry.status.st_mode)) return entry.error;
    if (entry.own) {
        const bool is_executable = (entry.status.st_mode & S_IXUSR) != 0;
        return (wanted & X_OK) != 0 && !is_executable ? -EACCES : 0;
    }
    const int checked = wanted & volume_of(named.path).real_permissions();
    return call_kernel({SYS_access, {as_argument(named.path.c_str()), checked}});
}

long read_link(const SystemCall& call) {
    const NamedPath named = path_in(call);
    if (call.integer(3) <= 0) return -EINVAL;
    // /dev/stdout is a link to a link, and the real one tells the same.
    if (const auto number = descriptor_named(named.path); number && *number > STDERR_FILENO) {
        const NamedPath target = path_of_descriptor(*number);
        if (target.error != 0) return target.error;
        return static_cast<long>(target.path.copy(call.pointer<char>(2), call.integer(3)));
    }
    const PathEntry entry = entry_at(named, AT_SYMLINK_NOFOLLOW);
    if (entry.error != 0) return entry.error;
    if (!S_ISLNK(entry.status.st_mode)) return -EINVAL;
    return call_kernel(
        {SYS_readlink, {as_argument(named.path.c_str()), call.arguments[2], call.arguments[3]}});
}

long change_mode_of_path(const SystemCall& call) {
    const PathEntry entry = entry_at(path_in(call), 0);
    return entry.error != 0 ? entry.error : change_permissions(entry.own.get(), call.arguments[2]);
}

long make_folder(const SystemCall& call) {
    const NamedPath named = path_in(call);
    if (named.error != 0) return named.error;
    Volume& volume = volume_of(named.path);
    // Also warn if the folder exists, because an earlier run may have made it.
    volume.warn_of_folder(call.pointer<const char>(1));
    return volume.make_entry(named.path, S_IFDIR | (call.integer(2) & ALLPERMS)).error;
}

long remove_path(const SystemCall& call) {
    if ((call.integer(2) & ~AT_REMOVEDIR) != 0) return -EINVAL;
    const mode_t type = call.integer(2) == AT_REMOVEDIR ? S_IFDIR : S_IFREG;
    const NamedPath named = path_in(call);
    if (const long error = check_slash(named, named.path)) return error;
    if (type == S_IFDIR && named.ends_with_dots())
        return named.last_name == "." ? -EINVAL : -ENOTEMPTY;
    return volume_of(named.path).remove(named.path, type);
}

long rename_path(const SystemCall& call) {
    const NamedPath from = path_in(call, 0), to = path_in(call, 2);
    // A slash at the end of either path asks for a folder to be moved.
    if (const long error = check_slash(from, from.path)) return error;
    if (const long error = check_slash(to, from.path)) return error;
    Volume& volume = volume_of(from.path);
    if (&volume != &volume_of(to.path)) return -EXDEV;
    if (from.ends_with_dots() || to.ends_with_dots()) return -EBUSY;
    return volume.rename(from.path, to.path);
}

long link_path(const SystemCall& call) {
    const int flags = call.integer(4);
    if ((flags & AT_EMPTY_PATH) != 0) refuse_call("with AT_EMPTY_PATH");
    if ((flags & ~AT_SYMLINK_FOLLOW) != 0) return -EINVAL;
    const NamedPath from = flags == 0 ? path_in(call) : followed_path_in(call);
    const NamedPath to = path_in(call, 2);
    if (const long error = entry_at(from, AT_SYMLINK_NOFOLLOW).error) return error;
    if (to.error != 0) return to.error;
    Volume& volume = volume_of(to.path);
    // Only mkdir() can make a path that ends with a slash.
    if (to.ends_with_slash && volume.look_up(to.path, 0).error == -ENOENT) return -ENOENT;
    return &volume == &volume_of(from.path) ? volume.link(from.path, to.path) : -EXDEV;
}

long truncate_path(const SystemCall& call) {
    const long opened = open_path({call.number, {AT_FDCWD, call.arguments[0], O_WRONLY}});
    if (opened < 0) return opened;
    const long result = ask_descriptor<EINVAL>({SYS_ftruncate, {opened, call.arguments[1]}});
    close_descriptor({SYS_close, {opened}});
    return result;
}

long tell_working_folder(const SystemCall& call) {
    const std::string& folder = working_folder();
    const std::size_t size = folder.size() + 1;
    if (size > static_cast<std::size_t>(call.arguments[1])) return -ERANGE;
    std::copy_n(folder.c_str(), size, call.pointer<char>(0));
    return static_cast<long>(size);
}

}  // namespace ww::threads
