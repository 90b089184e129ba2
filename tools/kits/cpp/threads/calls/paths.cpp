// Finds the file that a call means, and opens, makes, or removes it in the volume that has it.
#include <poll.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <algorithm>
#include <threads/calls/machine.hpp>
#include <threads/calls/mounts.hpp>
#include <threads/calls/paths.hpp>
#include <threads/calls/threading.hpp>
#include <threads/disk/disk_volume.hpp>
#include <threads/endings.hpp>
#include <threads/files/open_files.hpp>

namespace ww::threads {

namespace {

class RandomDevice final : public Descriptor {
  public:
    RandomDevice() { type = S_IFCHR; }
    std::uint32_t readiness() const override { return POLLIN; }
    long read(char* bytes, std::size_t size) override { return fill_randomly(bytes, size); }
};

struct NamedPath {
    long error = 0;
    std::string path;  // absolute
};

// Returns the error of a path that goes on after something that is no folder, as in
// "missing/../log" and "file/". absolute_path() wouldn't notice, because it resolves a path by its
// letters.
long check_folders_in(const std::string& folder, std::string_view given) {
    for (std::size_t slash = given.find('/', 1); slash != std::string_view::npos;
         slash = given.find('/', slash + 1)) {
        const std::string_view rest = given.substr(slash + 1);
        const std::string_view next = rest.substr(0, rest.find('/'));
        if (!rest.empty() && next != "." && next != "..") continue;
        const std::string path = absolute_path(folder, given.substr(0, slash));
        const PathEntry entry = volume_of(path).look_up(path, 0);
        if (entry.error == 0 && !entry.is_folder()) return -ENOTDIR;
        if (entry.error != 0 && !rest.empty()) return entry.error;  // mkdir() may make "new/"
    }
    return 0;
}

// REQUIRES: path_in() has found no error.
bool path_ends_with(const SystemCall& call, std::string_view end) {
    const std::string_view given = call.pointer<const char>(1);
    return given.size() >= end.size() && given.substr(given.size() - end.size()) == end;
}

// Returns the absolute path that a call such as openat() means, or its error. `position` is that of
// the argument with the folder's descriptor. The path follows that argument.
NamedPath path_in(const SystemCall& call, std::size_t position = 0) {
    if (call.arguments[position + 1] == 0) return {-EFAULT, ""};
    const std::string_view given = call.pointer<const char>(position + 1);
    if (given.empty()) return {-ENOENT, ""};
    std::string folder = working_folder();
    if (given.front() != '/' && call.integer(position) != AT_FDCWD)
        if (const long error = find_open_folder(call.integer(position), folder)) return {error, ""};
    return {check_folders_in(folder, given), absolute_path(folder, given)};
}

// Returns what lies at a result of path_in(), or its error. `flags` is 0 or AT_SYMLINK_NOFOLLOW.
PathEntry entry_at(const NamedPath& named, int flags) {
    if (named.error != 0) return failed_entry(named.error);
    return volume_of(named.path).look_up(named.path, flags);
}

// Lets a volume rename or link the two paths of a call, which follow their folders' descriptors.
long join_paths(const SystemCall& call,
                long (Volume::*join)(const std::string&, const std::string&)) {
    const NamedPath from = path_in(call, 0);
    const NamedPath to = path_in(call, 2);
    if (from.error != 0) return from.error;
    if (to.error != 0) return to.error;
    Volume& volume = volume_of(from.path);
    return &volume == &volume_of(to.path) ? (volume.*join)(from.path, to.path) : -EXDEV;
}

// Opens a device or a file of the kernel, and returns the call's result. Returns nullopt for the
// path of an ordinary file.
std::optional<long> open_special(const std::string& path, int flags) {
    std::shared_ptr<Descriptor> special = open_name_of_thread(path);
    if (path == "/dev/urandom" || path == "/dev/random") special = std::make_shared<RandomDevice>();
    if (path == "/dev/stdout") special = descriptor_at(STDOUT_FILENO);
    if (path == "/dev/stderr") special = descriptor_at(STDERR_FILENO);
    if (special) return install(special, flags);
    // These files describe the real machine, so a run would depend on it.
    if (path.rfind("/proc/", 0) == 0 || path.rfind("/sys/", 0) == 0) return -ENOENT;
    if (path == "/dev/null" || path == "/dev/zero")
        return open_in_kernel(path, volume_of(path).look_up(path, 0), flags);
    return std::nullopt;
}

bool is_writing(int flags) {
    return (flags & O_ACCMODE) != O_RDONLY || (flags & O_TRUNC) != 0;
}

// Returns the error with which an existing file can't be opened in this way, or 0.
long check_open(const PathEntry& entry, int flags) {
    const mode_t mode = entry.status.st_mode;
    if ((flags & O_CREAT) != 0 && (flags & O_EXCL) != 0) return -EEXIST;
    if (S_ISLNK(mode)) return -ELOOP;
    if (entry.is_folder()) return is_writing(flags) || (flags & O_CREAT) != 0 ? -EISDIR : 0;
    if ((flags & O_DIRECTORY) != 0) return -ENOTDIR;
    if (!S_ISREG(mode)) refuse_call("to open a device, a named pipe, or a socket");
    return 0;
}

}  // namespace

long open_path(const SystemCall& call) {
    // The arguments are (folder, path, flags, mode).
    const auto [error, path] = path_in(call);
    if (error != 0) return error;
    const int flags = call.integer(2);
    // The C library's tmpfile() then makes a file with a name, and removes that.
    if ((flags & O_TMPFILE) == O_TMPFILE) return -EOPNOTSUPP;
    if (const std::optional<long> result = open_special(path, flags)) return *result;
    if ((flags & O_CREAT) != 0 && path_ends_with(call, "/")) return -EISDIR;
    Volume& volume = volume_of(path);
    PathEntry entry = volume.look_up(path, (flags & O_NOFOLLOW) != 0 ? AT_SYMLINK_NOFOLLOW : 0);
    if (entry.error == -ENOENT && (flags & O_CREAT) != 0)
        entry = volume.make_entry(path, S_IFREG | (call.integer(3) & ALLPERMS));
    else if (entry.error == 0)
        entry.error = check_open(entry, flags);
    if (entry.error == 0 && is_writing(flags)) entry = volume.make_writable(path);
    if (entry.error != 0) return entry.error;
    if (is_writing(flags)) volume.warn_of_write(call.pointer<const char>(1));
    return volume.open(path, entry, flags);
}

long describe_path(const SystemCall& call) {
    const char* const given = call.pointer<const char>(1);
    const int flags = call.integer(3);
    if ((flags & AT_EMPTY_PATH) != 0 && (given == nullptr || *given == '\0'))
        return describe_descriptor({call.number, {call.arguments[0], call.arguments[2]}});
    const PathEntry entry = entry_at(path_in(call), flags & AT_SYMLINK_NOFOLLOW);
    if (entry.error == 0) *call.pointer<struct stat>(2) = entry.status;
    return entry.error;
}

long describe_volume(const SystemCall& call) {
    const NamedPath named = path_in(call);
    if (const long error = entry_at(named, 0).error) return error;
    if (!is_on_mounted_disk(named.path)) refuse_call("outside of the simulated disk");
    *call.pointer<struct statfs>(2) = description_of_disk();
    return 0;
}

long check_access(const SystemCall& call) {
    const NamedPath named = path_in(call);
    const PathEntry entry = entry_at(named, 0);
    if (entry.error != 0) return entry.error;
    const int wanted = call.integer(2);
    if (entry.own) {
        const bool is_executable = (entry.status.st_mode & S_IXUSR) != 0;
        return (wanted & X_OK) != 0 && !is_executable ? -EACCES : 0;
    }
    const int checked = wanted & volume_of(named.path).real_permissions();
    return call_kernel({SYS_access, {as_argument(named.path.c_str()), checked}});
}

long read_link(const SystemCall& call) {
    const NamedPath named = path_in(call);
    const PathEntry entry = entry_at(named, AT_SYMLINK_NOFOLLOW);
    if (entry.error != 0) return entry.error;
    if (entry.own) return -EINVAL;
    return call_kernel(
        {SYS_readlink, {as_argument(named.path.c_str()), call.arguments[2], call.arguments[3]}});
}

long change_mode_of_path(const SystemCall& call) {
    const PathEntry entry = entry_at(path_in(call), 0);
    return entry.error != 0 ? entry.error : change_permissions(entry.own.get(), call.arguments[2]);
}

long make_folder(const SystemCall& call) {
    const auto [error, path] = path_in(call);
    if (error != 0) return error;
    Volume& volume = volume_of(path);
    // Also warn if the folder exists, because an earlier run may have made it.
    volume.warn_of_folder(call.pointer<const char>(1));
    return volume.make_entry(path, S_IFDIR | (call.integer(2) & ALLPERMS)).error;
}

long remove_path(const SystemCall& call) {
    if ((call.integer(2) & ~AT_REMOVEDIR) != 0) return -EINVAL;
    const mode_t type = call.integer(2) == AT_REMOVEDIR ? S_IFDIR : S_IFREG;
    const auto [error, path] = path_in(call);
    if (error != 0) return error;
    if (type == S_IFDIR && path_ends_with(call, "/.")) return -EINVAL;
    return volume_of(path).remove(path, type);
}

long rename_path(const SystemCall& call) {
    return join_paths(call, &Volume::rename);
}

long link_path(const SystemCall& call) {
    return join_paths(call, &Volume::link);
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
