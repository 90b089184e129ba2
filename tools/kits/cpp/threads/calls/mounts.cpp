// Keeps the volumes. None is ever destroyed, because open folders refer to them.
#include <sys/syscall.h>

#include <array>
#include <climits>
#include <threads/calls/mounts.hpp>
#include <threads/disk/disk_volume.hpp>
#include <threads/files/memory_volume.hpp>
#include <threads/files/open_files.hpp>
#include <whitewater/store.hpp>

namespace ww::threads {

namespace {

struct Mounts {
    Volume* machine = new RealVolume;  // for all paths outside of the disk
    Volume* disk = nullptr;
    bool has_files_in_memory = false;
    std::string working_folder;  // empty until somebody asks
};

Mounts& mounts() {
    static auto* const only = new Mounts;  // for constructors
    return *only;
}

}  // namespace

void keep_files_in_memory() {
    mounts().machine = new MemoryVolume;
    mounts().has_files_in_memory = true;
}

void mount_disk(const ww_start& start) {
    mounts().disk = new DiskVolume(start);
    mounts().working_folder = disk_folder;
    if (!mounts().has_files_in_memory) mounts().machine = new ReadOnlyVolume;
    protect_open_real_files();  // a global constructor may have opened one
}

bool is_on_mounted_disk(const std::string& path) {
    return mounts().disk != nullptr && (path == disk_folder || is_below(path, disk_folder));
}

Volume& volume_of(const std::string& path) {
    return is_on_mounted_disk(path) ? *mounts().disk : *mounts().machine;
}

const std::string& working_folder() {
    std::string& folder = mounts().working_folder;
    if (folder.empty()) {
        std::array<char, PATH_MAX> room{};
        call_kernel({SYS_getcwd, {as_argument(room.data()), PATH_MAX}});
        folder = absolute_path("/", room.data());
    }
    return folder;
}

}  // namespace ww::threads
