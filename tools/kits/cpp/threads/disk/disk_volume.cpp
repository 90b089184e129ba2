// Creates, removes, and moves the names on the simulated disk.
#include <dirent.h>
#include <linux/magic.h>
#include <sys/syscall.h>

#include <algorithm>
#include <climits>
#include <threads/disk/disk_file.hpp>
#include <threads/disk/disk_volume.hpp>
#include <threads/disk/faults.hpp>
#include <whitewater/store.hpp>

namespace ww::threads {

namespace {

// Whitewater's model keeps no permissions, so these are those of all that a start finds.
constexpr mode_t mode_of_found_file = S_IFREG | 0644, mode_of_found_folder = S_IFDIR | 0755;

// Returns the hash FNV-1a.
std::uint32_t hash_of(const std::string& name) {
    std::uint32_t hash = 0x811c9dc5;
    for (const char letter : name) hash = (hash ^ static_cast<unsigned char>(letter)) * 0x01000193;
    // Without these steps, names that differ only in their last letter would mostly stay in order.
    hash = (hash ^ (hash >> 16)) * 0x85ebca6b;
    return hash ^ (hash >> 13);
}

}  // namespace

DiskVolume::DiskVolume(const ww_start& start)
    : real_folder_(
          checked_real_result(call_kernel({SYS_open, {as_argument(start.folder), O_PATH}}))),
      next_number_(start.next_file) {
    constexpr ino_t number_of_top = 1;
    add_name(disk_folder, std::make_shared<Inode>(number_of_top, mode_of_found_folder));
    std::map<ino_t, std::shared_ptr<Inode>> by_number;  // a file with two names is listed twice
    for (std::size_t i = 0; i < start.file_count; ++i) {
        const ww_file& file = start.files[i];
        std::shared_ptr<Inode>& inode = by_number[file.number];
        if (!inode) {
            struct stat real{};
            checked_real_result(
                call_kernel({SYS_newfstatat,
                             {real_folder_.number(), as_argument(file.path), as_argument(&real)}}));
            const mode_t mode = S_ISDIR(real.st_mode) ? mode_of_found_folder : mode_of_found_file;
            inode = std::make_shared<Inode>(file.number, mode);
            if (!inode->is_folder()) inode->length = real.st_size;
            inode->allocate(0, inode->length);  // the model keeps neither holes nor reservations
        }
        add_name(prefix_below(disk_folder) + file.path, inode);
    }
}

PathEntry DiskVolume::look_up(const std::string& path, int /*flags*/) {
    if (const auto found = inodes_.find(path); found != inodes_.end())
        return {0, found->second->status(), found->second};
    const long error = check_parent(path);
    return failed_entry(error != 0 ? error : -ENOENT);
}

// Orders the names by their hashes, as ext4 does. Alphabetical order would hide the bug of a store
// that forgets to sort its segments.
std::vector<Listed> DiskVolume::list(const std::string& folder) {
    const ino_t own_number = inodes_.at(folder)->number();
    const ino_t parent_number = folder == disk_folder ? own_number : name_of(folder).folder;
    std::vector<Listed> names{{".", DT_DIR, own_number}, {"..", DT_DIR, parent_number}};
    for (const std::string& path : paths_below(folder)) {
        if (parent_of(path) != folder) continue;
        const Inode& inode = *inodes_.at(path);
        const unsigned char type = inode.is_folder() ? DT_DIR : DT_REG;
        names.push_back({name_of(path).text, type, inode.number()});
    }
    std::stable_sort(names.begin(), names.end(), [](const Listed& left, const Listed& right) {
        return hash_of(left.name) < hash_of(right.name);
    });
    return names;
}

PathEntry DiskVolume::make_entry(const std::string& path, mode_t mode) {
    if (const long error = check_free(path)) return failed_entry(error);
    ww_file_change change = change_of(S_ISDIR(mode) ? WW_CREATE_FOLDER : WW_CREATE_FILE, path);
    change.file = next_number_;
    if (disk_faults().fail_if_full(change)) return failed_entry(after_retry(-ENOSPC));
    if (const long error = make_real_entry(path, mode)) return failed_entry(error);
    report_change(change);
    add_name(path, std::make_shared<Inode>(next_number_++, with_usual_umask(mode)));
    return look_up(path, 0);
}

long DiskVolume::open(const std::string& path, const PathEntry& entry, int flags) {
    if (entry.is_folder())
        return install(std::make_shared<OpenFolder>(*this, path, entry, flags), flags);
    const std::string name = relative_path(path);
    const long real = checked_real_result(
        call_kernel({SYS_openat, {real_folder_.number(), as_argument(name.c_str()), O_RDWR}}));
    if (real < 0) return real;
    const auto file = std::make_shared<DiskFile>(entry, flags, real);
    if ((flags & O_TRUNC) != 0) file->resize(0);
    return install(file, flags);
}

// Here and below, the call in the real folder finds most errors, such as a folder that isn't empty.
long DiskVolume::remove(const std::string& path, mode_t type) {
    if (const long error = look_up(path, 0).error) return error;
    // The top folder is like a mount point.
    if (path == disk_folder) return type == S_IFDIR ? -EBUSY : -EISDIR;
    const std::string name = relative_path(path);
    const long flags = type == S_IFDIR ? AT_REMOVEDIR : 0;
    if (const long error = checked_real_result(
            call_kernel({SYS_unlinkat, {real_folder_.number(), as_argument(name.c_str()), flags}})))
        return error;
    report_change(change_of(WW_UNLINK, path));
    remove_name(path);
    return 0;
}

long DiskVolume::rename(const std::string& from, const std::string& to) {
    const PathEntry moved = look_up(from, 0);
    if (moved.error != 0) return moved.error;
    if (from == disk_folder || to == disk_folder) return -EBUSY;
    if (const long error = check_parent(to)) return error;
    // As on Linux, nothing happens if both names mean the same file.
    if (look_up(to, 0).own == moved.own) return 0;
    if (const long error = call_with_two_paths(SYS_renameat, from, to)) return error;
    ww_file_change change = change_of(WW_RENAME, from);
    change.new_folder = name_of(to).folder;
    change.new_name = name_of(to).text;
    report_change(change);
    if (inodes_.count(to) != 0) remove_name(to);
    add_name(to, remove_name(from));
    for (const std::string& path : paths_below(from)) {
        auto moved_below = inodes_.extract(path);
        moved_below.key() = to + path.substr(from.size());
        std::vector<std::string>& paths = moved_below.mapped()->paths;
        std::replace(paths.begin(), paths.end(), path, moved_below.key());
        inodes_.insert(std::move(moved_below));
    }
    return 0;
}

long DiskVolume::link(const std::string& from, const std::string& to) {
    const PathEntry linked = look_up(from, 0);
    if (linked.error != 0) return linked.error;
    if (const long error = check_free(to)) return error;
    if (linked.is_folder()) return -EPERM;
    ww_file_change change = change_of(WW_LINK, to);
    change.file = linked.own->number();
    if (disk_faults().fail_if_full(change)) return after_retry(-ENOSPC);
    if (const long error = call_with_two_paths(SYS_linkat, from, to)) return error;
    report_change(change);
    add_name(to, inodes_.at(from));
    return 0;
}

// The result points into `path`. REQUIRES: the parent exists.
DiskVolume::Name DiskVolume::name_of(const std::string& path) const {
    return {inodes_.at(parent_of(path))->number(), path.c_str() + path.rfind('/') + 1};
}

ww_file_change DiskVolume::change_of(std::uint32_t kind, const std::string& path) const {
    ww_file_change change{};
    change.kind = kind;
    change.folder = name_of(path).folder;
    change.name = name_of(path).text;
    return change;
}

// Returns the error with which nothing new can get this path, or 0.
long DiskVolume::check_free(const std::string& path) {
    return inodes_.count(path) != 0 ? -EEXIST : check_parent(path);
}

long DiskVolume::make_real_entry(const std::string& path, mode_t mode) const {
    const std::string name = relative_path(path);
    const long folder = real_folder_.number(), address = as_argument(name.c_str());
    if (S_ISDIR(mode))
        return checked_real_result(call_kernel({SYS_mkdirat, {folder, address, S_IRWXU}}));
    const KernelDescriptor created(
        call_kernel({SYS_openat, {folder, address, O_CREAT | O_EXCL, S_IRUSR | S_IWUSR}}));
    return std::min(checked_real_result(created.number()), 0L);
}

long DiskVolume::call_with_two_paths(long call, const std::string& from,
                                     const std::string& to) const {
    const std::string old_name = relative_path(from), new_name = relative_path(to);
    const long folder = real_folder_.number();
    return checked_real_result(call_kernel(
        {call, {folder, as_argument(old_name.c_str()), folder, as_argument(new_name.c_str())}}));
}

std::vector<std::string> DiskVolume::paths_below(const std::string& folder) const {
    std::vector<std::string> paths;
    auto next = inodes_.lower_bound(prefix_below(folder));
    for (; next != inodes_.end() && is_below(next->first, folder); ++next)
        paths.push_back(next->first);
    return paths;
}

void DiskVolume::add_name(const std::string& path, const std::shared_ptr<Inode>& inode) {
    inodes_[path] = inode;
    inode->paths.push_back(path);
    note_change_of_name(path);
}

std::shared_ptr<Inode> DiskVolume::remove_name(const std::string& path) {
    std::shared_ptr<Inode> inode = inodes_.extract(path).mapped();
    inode->paths.erase(std::find(inode->paths.begin(), inode->paths.end(), path));
    note_change_of_name(path);
    return inode;
}

// A folder counts as written when a name in it comes or goes.
void DiskVolume::note_change_of_name(const std::string& path) {
    const auto folder = inodes_.find(parent_of(path));
    if (folder != inodes_.end()) folder->second->note_write();
}

struct statfs description_of_disk() {
    constexpr long blocks = (1L << 40) / block_size;
    constexpr long flags_are_valid = 0x20;  // without this, statvfs() would read /proc/mounts
    struct statfs disk{};
    disk.f_type = EXT4_SUPER_MAGIC;
    disk.f_bsize = disk.f_frsize = block_size;
    disk.f_blocks = disk.f_files = disk.f_ffree = blocks;
    disk.f_bfree = disk.f_bavail = disk_faults().is_full() ? 0 : blocks;
    disk.f_namelen = NAME_MAX;
    disk.f_flags = flags_are_valid;
    return disk;
}

}  // namespace ww::threads
