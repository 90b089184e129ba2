// Changes real files, or keeps the changes in memory and reads the real files for all other paths.
#include <dirent.h>
#include <fcntl.h>
#include <sys/syscall.h>

#include <algorithm>
#include <cerrno>
#include <threads/calls/clocks.hpp>
#include <threads/calls/file_tree.hpp>
#include <threads/endings.hpp>

namespace ww::threads {

namespace {

bool keeps_changes_in_memory = false;

// The changed paths. Null hides a real file that the server has removed. A folder in here hides
// all real files below it, because it was made where none could be seen.
using Changes = std::map<std::string, std::shared_ptr<OwnEntry>>;

Changes& changed_paths() {
    static auto* const changes = new Changes;
    return *changes;
}

std::string parent_of(const std::string& path) {
    const std::size_t last_slash = path.rfind('/');
    return last_slash == 0 ? "/" : path.substr(0, last_slash);
}

std::string prefix_below(const std::string& folder) {
    return folder == "/" ? folder : folder + "/";
}

// Returns the changes anywhere below a folder, by the rest of their paths.
Changes changes_below(const std::string& folder) {
    const std::string prefix = prefix_below(folder);
    Changes below;
    for (const auto& [path, entry] : changed_paths())
        if (path.rfind(prefix, 0) == 0) below[path.substr(prefix.size())] = entry;
    return below;
}

void hide(const std::string& path) {
    for (const auto& [rest, entry] : changes_below(path))
        changed_paths().erase(prefix_below(path) + rest);
    changed_paths()[path] = nullptr;
}

// Returns the error with which nothing can be put at this path, or 0.
long check_parent(const std::string& path) {
    const PathEntry parent = look_up(parent_of(path));
    if (parent.error != 0) return parent.error;
    return parent.is_folder() ? 0 : -ENOTDIR;
}

// Returns the names in a real folder with their types, such as DT_DIR. It asks the kernel directly,
// because readdir() would be trapped and come back to the kit.
std::map<std::string, unsigned char> real_names_in(const std::string& folder) {
    const KernelDescriptor opened(call_kernel({SYS_open, {as_argument(folder.c_str()), O_RDONLY}}));
    std::map<std::string, unsigned char> names;
    // The element type only aligns the buffer. The kernel packs records of varying length into it.
    std::vector<dirent64> room(16);
    const long address = as_argument(room.data());
    const auto capacity = static_cast<long>(room.size() * sizeof(dirent64));
    for (;;) {
        const long size = call_kernel({SYS_getdents64, {opened.number(), address, capacity}});
        if (size <= 0) return names;
        for (long offset = 0; offset < size;) {
            const auto* const record = reinterpret_cast<const dirent64*>(address + offset);
            names[record->d_name] = record->d_type;
            offset += record->d_reclen;
        }
    }
}

long make_memory(mode_t mode) {
    if (S_ISDIR(mode)) return -1;
    const long number = call_kernel({SYS_memfd_create, {as_argument("whitewater"), 0}});
    if (number < 0) refuse_call("with more files than the kit can keep in memory");
    return number;
}

ino_t next_inode() {
    static ino_t last = 0;
    return ++last;
}

long make_real_entry(const std::string& path, mode_t mode) {
    const long name = as_argument(path.c_str());
    if (S_ISDIR(mode)) return call_kernel({SYS_mkdir, {name, mode & ALLPERMS}});
    const KernelDescriptor created(call_kernel({SYS_open, {name, O_CREAT, mode & ALLPERMS}}));
    return std::min(created.number(), 0L);
}

}  // namespace

void keep_files_in_memory() {
    keeps_changes_in_memory = true;
}

bool are_files_in_memory() {
    return keeps_changes_in_memory;
}

OwnEntry::OwnEntry(std::string first_path, mode_t mode)
    : path(std::move(first_path)), mode_(mode), inode_(next_inode()), memory_(make_memory(mode)) {
    note_write();
}

// Returns what stat() says about a file in memory. Only the size comes from the memory's own
// descriptor, because the real inode and times would differ from run to run.
struct stat OwnEntry::status() const {
    constexpr long block_size = 4096, sector_size = 512;
    struct stat real {};
    call_kernel({SYS_fstat, {memory_.number(), as_argument(&real)}});
    struct stat simulated {};
    simulated.st_ino = inode_;
    simulated.st_mode = mode_;
    simulated.st_nlink = 1;
    simulated.st_uid = static_cast<uid_t>(call_kernel({SYS_geteuid}));
    simulated.st_gid = static_cast<gid_t>(call_kernel({SYS_getegid}));
    simulated.st_size = real.st_size;
    simulated.st_blksize = block_size;
    simulated.st_blocks = (real.st_size + sector_size - 1) / sector_size;
    simulated.st_atim = simulated.st_mtim = simulated.st_ctim = written_at_;
    return simulated;
}

void OwnEntry::note_write() {
    written_at_ = reading_of(CLOCK_REALTIME);
}

// A duplicate would share its position and its flags, so this opens the memory again.
long OwnEntry::open(int flags) const {
    const std::string link = "/proc/self/fd/" + std::to_string(memory_.number());
    const int kept_flags = flags & (O_ACCMODE | O_APPEND | O_TRUNC);
    const long number = call_kernel({SYS_open, {as_argument(link.c_str()), kept_flags}});
    if (number < 0) refuse_call("with more files than the kit can keep in memory");
    return number;
}

long OwnEntry::copy_from(const std::string& real_path) const {
    const KernelDescriptor real(
        call_kernel({SYS_open, {as_argument(real_path.c_str()), O_RDONLY}}));
    if (real.number() < 0) return real.number();
    for (;;) {
        const long count =
            call_kernel({SYS_sendfile, {memory_.number(), real.number(), 0, 1 << 30}});
        if (count <= 0) return count;
    }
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

// Returns what the server sees at a path. The nearest changed path decides, which is this one or a
// folder above it. The real file counts only if the server has changed none of those.
PathEntry look_up(const std::string& path, int flags) {
    for (std::string part = path; part != "/"; part = parent_of(part)) {
        const auto change = changed_paths().find(part);
        if (change == changed_paths().end()) continue;
        const std::shared_ptr<OwnEntry>& own = change->second;
        if (!own) return {-ENOENT, {}, nullptr};
        if (part == path) return {0, own->status(), own};
        return {S_ISDIR(own->status().st_mode) ? -ENOENT : -ENOTDIR, {}, nullptr};
    }
    PathEntry real;
    real.error = call_kernel(
        {SYS_newfstatat, {AT_FDCWD, as_argument(path.c_str()), as_argument(&real.status), flags}});
    return real;
}

std::map<std::string, unsigned char> names_in(const std::string& folder) {
    std::map<std::string, unsigned char> names{{".", DT_DIR}, {"..", DT_DIR}};
    if (changed_paths().count(folder) == 0) names.merge(real_names_in(folder));
    for (const auto& [name, entry] : changes_below(folder)) {
        if (name.find('/') != std::string::npos) continue;
        names.erase(name);
        if (entry) names[name] = IFTODT(entry->status().st_mode);
    }
    return names;
}

PathEntry make_entry(const std::string& path, mode_t mode) {
    constexpr mode_t usual_umask = S_IWGRP | S_IWOTH;
    if (look_up(path, AT_SYMLINK_NOFOLLOW).error == 0) return {-EEXIST, {}, nullptr};
    if (const long error = check_parent(path)) return {error, {}, nullptr};
    if (are_files_in_memory())
        changed_paths()[path] = std::make_shared<OwnEntry>(path, mode & ~usual_umask);
    else if (const long error = make_real_entry(path, mode))
        return {error, {}, nullptr};
    return look_up(path);
}

PathEntry make_writable(const std::string& path) {
    PathEntry entry = look_up(path);
    if (entry.own || !are_files_in_memory()) return entry;
    if (!S_ISREG(entry.status.st_mode)) refuse_call("to change the real folder or device " + path);
    const auto copy = std::make_shared<OwnEntry>(path, entry.status.st_mode);
    if (const long error = copy->copy_from(path)) return {error, {}, nullptr};
    changed_paths()[path] = copy;
    return look_up(path);
}

long remove_entry(const std::string& path, mode_t type) {
    if (!are_files_in_memory())
        return call_kernel({type == S_IFDIR ? SYS_rmdir : SYS_unlink, {as_argument(path.c_str())}});
    constexpr std::size_t dots = 2;
    const PathEntry entry = look_up(path, AT_SYMLINK_NOFOLLOW);
    if (entry.error != 0) return entry.error;
    if (entry.is_folder() && type != S_IFDIR) return -EISDIR;
    if (!entry.is_folder() && type == S_IFDIR) return -ENOTDIR;
    if (entry.is_folder() && names_in(path).size() > dots) return -ENOTEMPTY;
    hide(path);
    return 0;
}

// Answers rename(). With files in memory, it moves the entry and all changes below it to the new
// path, and hides the old one. A real file is copied into memory first, so that it stays as it is.
long rename_entry(const std::string& from, const std::string& to) {
    if (!are_files_in_memory())
        return call_kernel({SYS_rename, {as_argument(from.c_str()), as_argument(to.c_str())}});
    if (const long error = look_up(from).error) return error;
    if (const long error = check_parent(to)) return error;
    if (from == to) return 0;
    const bool moves_into_itself = to.rfind(prefix_below(from), 0) == 0;
    if (moves_into_itself) return -EINVAL;
    const PathEntry moved = make_writable(from);
    if (moved.error != 0) return moved.error;
    // Replacing the target has the errors of removing it, such as a folder that isn't empty.
    const long removal = remove_entry(to, moved.status.st_mode & S_IFMT);
    if (removal != 0 && removal != -ENOENT) return removal;
    for (const auto& [rest, entry] : changes_below(from)) {
        const std::string path = prefix_below(to) + rest;
        changed_paths()[path] = entry;
        // A null entry marks a removed path, which must stay removed below the new name.
        if (entry) entry->path = path;
    }
    hide(from);
    changed_paths()[to] = moved.own;
    moved.own->path = to;
    return 0;
}

}  // namespace ww::threads
