// The simulated disk, which a server sees at ww::disk_folder.
//
// Each change is made in the real folder that Whitewater has built for this start, and is then
// reported. Whitewater decides which changes survive a crash. Listings and the results of stat()
// come from memory, so they are the same in each run.
#pragma once

#include <sys/vfs.h>
#include <whitewater.h>

#include <cstdint>
#include <map>
#include <threads/disk/inode.hpp>
#include <threads/kernel.hpp>

namespace ww::threads {

class DiskVolume final : public Volume {
  public:
    // REQUIRES: `start` has a folder.
    explicit DiskVolume(const ww_start& start);

    PathEntry look_up(const std::string& path, int flags) override;
    std::vector<Listed> list(const std::string& folder) override;
    PathEntry make_entry(const std::string& path, mode_t mode) override;
    long open(const std::string& path, const PathEntry& entry, int flags) override;
    long remove(const std::string& path, mode_t type) override;
    long rename(const std::string& from, const std::string& to) override;
    long link(const std::string& from, const std::string& to) override;

  private:
    // A path as Whitewater knows it.
    struct Name {
        ino_t folder;
        const char* text;
    };

    Name name_of(const std::string& path) const;
    ww_file_change change_of(std::uint32_t kind, const std::string& path) const;
    long check_free(const std::string& path);
    long make_real_entry(const std::string& path, mode_t mode) const;
    long call_with_two_paths(long call, const std::string& from, const std::string& to) const;
    std::vector<std::string> paths_below(const std::string& folder) const;
    void add_name(const std::string& path, const std::shared_ptr<Inode>& inode);
    std::shared_ptr<Inode> remove_name(const std::string& path);
    void note_change_of_name(const std::string& path);

    KernelDescriptor real_folder_;
    std::map<std::string, std::shared_ptr<Inode>> inodes_;  // by path
    ino_t next_number_;
};

// Returns what statfs() tells: 1 TiB of ext4, which is either empty or full.
struct statfs description_of_disk();

}  // namespace ww::threads
