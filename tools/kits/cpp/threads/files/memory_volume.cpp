// Keeps the changed paths in memory, and reads the real files for all others.
#include <dirent.h>
#include <fcntl.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <cerrno>
#include <threads/endings.hpp>
#include <threads/files/memory_volume.hpp>
#include <threads/files/open_files.hpp>

namespace ww::threads {

// A file or a folder that the server has made or written.
class MemoryEntry final : public OwnEntry {
  public:
    MemoryEntry(std::string first_path, ino_t inode, mode_t mode)
        : OwnEntry(inode, mode), path_(std::move(first_path)), memory_(make_memory()) {}

    std::string path() const override { return path_; }
    void move_to(const std::string& new_path) { path_ = new_path; }

    std::string path_in_kernel() const { return memory_.path(); }

    // Appends the content of a real file.
    long copy_from(const std::string& real_path) const {
        const KernelDescriptor real(
            call_kernel({SYS_open, {as_argument(real_path.c_str()), O_RDONLY}}));
        if (real.number() < 0) return real.number();
        for (;;) {
            const long count =
                call_kernel({SYS_sendfile, {memory_.number(), real.number(), 0, 1 << 30}});
            if (count <= 0) return count;
        }
    }

    [[noreturn]] static void refuse_further_file() {
        refuse_call("with more files than the kit can keep in memory");
    }

  private:
    long make_memory() const {
        if (is_folder()) return -1;
        const long descriptor = call_kernel({SYS_memfd_create, {as_argument("whitewater"), 0}});
        if (descriptor < 0) refuse_further_file();
        return descriptor;
    }

    struct stat status_of_memory() const {
        struct stat real{};
        call_kernel({SYS_fstat, {memory_.number(), as_argument(&real)}});
        return real;
    }

    off_t size() const override { return status_of_memory().st_size; }
    off_t allocated_size() const override { return status_of_memory().st_blocks * S_BLKSIZE; }

    std::string path_;
    KernelDescriptor memory_;
};

// Returns the changes anywhere below a folder, by the rest of their paths.
MemoryVolume::Changes MemoryVolume::changes_below(const std::string& folder) const {
    Changes below;
    for (const auto& [path, entry] : changes_)
        if (is_below(path, folder)) below[path.substr(prefix_below(folder).size())] = entry;
    return below;
}

void MemoryVolume::hide(const std::string& path) {
    for (const auto& [rest, entry] : changes_below(path)) changes_.erase(prefix_below(path) + rest);
    changes_[path] = nullptr;
}

// The nearest changed path decides, which is this one or a folder above it. The real file counts
// only if the server has changed none of those.
PathEntry MemoryVolume::look_up(const std::string& path, int flags) {
    for (std::string part = path; part != "/"; part = parent_of(part)) {
        const auto change = changes_.find(part);
        if (change == changes_.end()) continue;
        const std::shared_ptr<MemoryEntry>& own = change->second;
        if (!own) return failed_entry(-ENOENT);
        if (part == path) return {0, own->status(), own};
        return failed_entry(own->is_folder() ? -ENOENT : -ENOTDIR);
    }
    return real_.look_up(path, flags);
}

std::vector<Listed> MemoryVolume::list(const std::string& folder) {
    std::set<std::string> candidates{".", ".."};
    if (changes_.count(folder) == 0)
        for (const Listed& real : real_.list(folder)) candidates.insert(real.name);
    for (const auto& [name, entry] : changes_below(folder))
        if (name.find('/') == std::string::npos) candidates.insert(name);
    std::vector<Listed> names;
    for (const std::string& name : candidates) {
        const PathEntry entry = look_up(absolute_path(folder, name), AT_SYMLINK_NOFOLLOW);
        const auto type = static_cast<unsigned char>(IFTODT(entry.status.st_mode));
        if (entry.error == 0) names.push_back({name, type, entry.status.st_ino});
    }
    return names;
}

PathEntry MemoryVolume::make_entry(const std::string& path, mode_t mode) {
    if (look_up(path, AT_SYMLINK_NOFOLLOW).error == 0) return failed_entry(-EEXIST);
    if (const long error = check_parent(path)) return failed_entry(error);
    changes_[path] = std::make_shared<MemoryEntry>(path, ++last_number_, with_usual_umask(mode));
    return look_up(path, 0);
}

long MemoryVolume::create(const std::string& path, int flags, mode_t mode) {
    if (!has_no_name(flags)) return Volume::create(path, flags, mode);
    const auto nameless = std::make_shared<MemoryEntry>("", ++last_number_, with_usual_umask(mode));
    return open(path, {0, nameless->status(), nameless}, flags);
}

// Copies a real file into memory, so that it stays as it is.
PathEntry MemoryVolume::make_writable(const std::string& path) {
    PathEntry entry = look_up(path, 0);
    if (entry.own) return entry;
    if (!S_ISREG(entry.status.st_mode)) refuse_call("to change the real folder or device " + path);
    const auto copy = std::make_shared<MemoryEntry>(path, ++last_number_, entry.status.st_mode);
    if (const long error = copy->copy_from(path)) return failed_entry(error);
    changes_[path] = copy;
    return look_up(path, 0);
}

long MemoryVolume::open(const std::string& path, const PathEntry& entry, int flags) {
    if (entry.is_folder())
        return install(std::make_shared<OpenFolder>(*this, path, entry, flags), flags);
    if (!entry.own) return open_in_kernel(path, entry, flags);
    const auto& file = static_cast<const MemoryEntry&>(*entry.own);
    const long descriptor = open_in_kernel(file.path_in_kernel(), entry, flags);
    if (descriptor < 0) MemoryEntry::refuse_further_file();
    return descriptor;
}

long MemoryVolume::remove(const std::string& path, mode_t type) {
    constexpr std::size_t dots = 2;
    const PathEntry entry = look_up(path, AT_SYMLINK_NOFOLLOW);
    if (entry.error != 0) return entry.error;
    if (entry.is_folder() && type != S_IFDIR) return -EISDIR;
    if (!entry.is_folder() && type == S_IFDIR) return -ENOTDIR;
    if (entry.is_folder() && list(path).size() > dots) return -ENOTEMPTY;
    if (entry.own) changes_.at(path)->move_to("");
    hide(path);
    return 0;
}

// Moves the entry and all changes below it to the new path, and hides the old one.
long MemoryVolume::rename(const std::string& from, const std::string& to) {
    if (const long error = look_up(from, 0).error) return error;
    if (const long error = check_parent(to)) return error;
    if (from == to) return 0;
    if (is_below(to, from)) return -EINVAL;
    const PathEntry moved = make_writable(from);
    if (moved.error != 0) return moved.error;
    // Replacing the target has the errors of removing it, such as a folder that isn't empty.
    const long removal = remove(to, moved.status.st_mode & S_IFMT);
    if (removal != 0 && removal != -ENOENT) return removal;
    for (const auto& [rest, entry] : changes_below(from)) {
        const std::string path = prefix_below(to) + rest;
        changes_[path] = entry;
        // A null entry marks a removed path, which must stay removed below the new name.
        if (entry) entry->move_to(path);
    }
    changes_[to] = changes_.at(from);
    changes_[to]->move_to(to);
    hide(from);
    return 0;
}

// The server can write its own copy of anything.
int MemoryVolume::real_permissions() const {
    return R_OK | X_OK;
}

void MemoryVolume::warn_of_write(const std::string& name) {
    warn("the server writes the file \"" + name +
         "\", which lasts only until it stops; if it holds state, use save(), or the simulated "
         "disk");
}

}  // namespace ww::threads
