// Finds the file that a call means, and opens, makes, or removes it in the server's tree of files.
#include <poll.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <climits>
#include <threads/calls/machine.hpp>
#include <threads/calls/open_files.hpp>
#include <threads/calls/paths.hpp>
#include <threads/calls/threading.hpp>
#include <threads/endings.hpp>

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

// Returns the working folder. It never changes, because chdir() is refused.
const std::string& working_folder() {
    static const std::string* const folder = [] {
        std::string room(PATH_MAX, '\0');
        call_kernel({SYS_getcwd, {as_argument(room.data()), PATH_MAX}});
        return new std::string(absolute_path("/", room.data()));
    }();
    return *folder;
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
    return {0, absolute_path(folder, given)};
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
    if (path == "/dev/null" || path == "/dev/zero") return open_entry(path, look_up(path), flags);
    return std::nullopt;
}

void warn_of_write(const char* name) {
    const std::string quoted = "\"" + std::string(name) + "\"";
    std::string warning = "the server writes the real file " + quoted +
                          ", which no crash touches; if it holds state, use save(), and otherwise "
                          "set has_files_in_memory";
    if (are_files_in_memory())
        warning = "the server writes the file " + quoted +
                  ", which lasts only until it stops; if it holds state, use save()";
    scheduler().harness()->warn(scheduler().harness(), warning.c_str());
}

void warn_of_real_folder(const char* name) {
    const std::string warning = "the server makes the real folder \"" + std::string(name) +
                                "\", which other servers and runs see; set has_files_in_memory";
    scheduler().harness()->warn(scheduler().harness(), warning.c_str());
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

// Answers openat(). Opening a file for writing causes a warning, because no simulated crash would
// lose what the server writes there.
long open_path(const SystemCall& call) {
    // The arguments are (folder, path, flags, mode).
    const auto [error, path] = path_in(call);
    if (error != 0) return error;
    const int flags = call.integer(2);
    // The C library's tmpfile() then makes a file with a name, and removes that.
    if ((flags & O_TMPFILE) == O_TMPFILE) return -EOPNOTSUPP;
    if (const std::optional<long> result = open_special(path, flags)) return *result;
    PathEntry entry = look_up(path, (flags & O_NOFOLLOW) != 0 ? AT_SYMLINK_NOFOLLOW : 0);
    if (entry.error == -ENOENT && (flags & O_CREAT) != 0)
        entry = make_entry(path, S_IFREG | (call.integer(3) & ALLPERMS));
    else if (entry.error == 0)
        entry.error = check_open(entry, flags);
    if (entry.error == 0 && is_writing(flags)) entry = make_writable(path);
    if (entry.error != 0) return entry.error;
    if (is_writing(flags)) warn_of_write(call.pointer<const char>(1));
    return open_entry(path, entry, flags);
}

long describe_path(const SystemCall& call) {
    const char* const given = call.pointer<const char>(1);
    const int flags = call.integer(3);
    if ((flags & AT_EMPTY_PATH) != 0 && (given == nullptr || *given == '\0'))
        return describe_descriptor({call.number, {call.arguments[0], call.arguments[2]}});
    const auto [error, path] = path_in(call);
    if (error != 0) return error;
    const PathEntry entry = look_up(path, flags & AT_SYMLINK_NOFOLLOW);
    if (entry.error == 0) *call.pointer<struct stat>(2) = entry.status;
    return entry.error;
}

long check_access(const SystemCall& call) {
    const auto [error, path] = path_in(call);
    if (error != 0) return error;
    const PathEntry entry = look_up(path);
    if (entry.error != 0) return entry.error;
    int wanted = call.integer(2);
    if (are_files_in_memory()) wanted &= ~W_OK;  // the server can write its own copy of anything
    if (!entry.own) return call_kernel({SYS_access, {as_argument(path.c_str()), wanted}});
    const bool is_executable = (entry.status.st_mode & S_IXUSR) != 0;
    return (wanted & X_OK) != 0 && !is_executable ? -EACCES : 0;
}

long read_link(const SystemCall& call) {
    const auto [error, path] = path_in(call);
    if (error != 0) return error;
    const PathEntry entry = look_up(path, AT_SYMLINK_NOFOLLOW);
    if (entry.error != 0) return entry.error;
    if (entry.own) return -EINVAL;
    return call_kernel(
        {SYS_readlink, {as_argument(path.c_str()), call.arguments[2], call.arguments[3]}});
}

long make_folder(const SystemCall& call) {
    const auto [error, path] = path_in(call);
    if (error != 0) return error;
    // Also warn if the folder exists, because an earlier run may have made it.
    if (!are_files_in_memory()) warn_of_real_folder(call.pointer<const char>(1));
    return make_entry(path, S_IFDIR | (call.integer(2) & ALLPERMS)).error;
}

long remove_path(const SystemCall& call) {
    if ((call.integer(2) & ~AT_REMOVEDIR) != 0) return -EINVAL;
    const mode_t type = call.integer(2) == AT_REMOVEDIR ? S_IFDIR : S_IFREG;
    const auto [error, path] = path_in(call);
    return error != 0 ? error : remove_entry(path, type);
}

long rename_path(const SystemCall& call) {
    const NamedPath from = path_in(call, 0);
    const NamedPath to = path_in(call, 2);
    if (from.error != 0) return from.error;
    return to.error != 0 ? to.error : rename_entry(from.path, to.path);
}

long rename_in_working_folder(const SystemCall& call) {
    return rename_path({call.number, {AT_FDCWD, call.arguments[0], AT_FDCWD, call.arguments[1]}});
}

}  // namespace ww::threads
