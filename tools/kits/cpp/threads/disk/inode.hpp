// A file or a folder of the simulated disk. Its contents lie in a real folder, which Whitewater
// builds, checks, and removes.
#pragma once

#include <map>
#include <threads/files/volume.hpp>

namespace ww::threads {

class Inode final : public OwnEntry {
  public:
    using OwnEntry::OwnEntry;

    std::string path() const override { return paths.empty() ? "" : paths.back(); }
    struct stat status() const override;
    long sync(long call) override;

    // Notes that the blocks with these bytes occupy space.
    void allocate(off_t begin, off_t end);
    // Sets the length. Unless the file grows, that frees the blocks beyond it, as on ext4.
    void set_length(off_t wanted);

    std::vector<std::string> paths;  // one for each name, the oldest first
    off_t length = 0;

  private:
    off_t size() const override { return length; }
    off_t allocated_size() const override;

    std::map<off_t, off_t> extents_;  // the end of each run of allocated blocks, by its beginning
};

// Returns a path on the disk as Whitewater and the real folder have it, such as "log/1".
std::string relative_path(const std::string& path);

// Returns the result of a call in the real folder. Trouble of the real machine, such as a full
// tmpfs, wouldn't repeat and isn't the library's fault, so it ends the run.
long checked_real_result(long result);

}  // namespace ww::threads
