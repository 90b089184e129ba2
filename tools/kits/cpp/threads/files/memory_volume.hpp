// The real files, with the server's changes kept in memory over them.
//
// Runs go on in parallel, and each must begin alike. With real changes, n1 of one run would find
// the snapshot that n1 of another has left. So an adapter may ask to keep them in memory. A scratch
// folder would stay behind, because Whitewater kills the process.
#pragma once

#include <map>
#include <threads/files/real_volume.hpp>

namespace ww::threads {

class MemoryEntry;

class MemoryVolume final : public Volume {
  public:
    PathEntry look_up(const std::string& path, int flags) override;
    std::vector<Listed> list(const std::string& folder) override;
    PathEntry make_entry(const std::string& path, mode_t mode) override;
    long create(const std::string& path, int flags, mode_t mode) override;
    PathEntry make_writable(const std::string& path) override;
    long open(const std::string& path, const PathEntry& entry, int flags) override;
    long remove(const std::string& path, mode_t type) override;
    long rename(const std::string& from, const std::string& to) override;
    int real_permissions() const override;
    void warn_of_write(const std::string& name) override;

  private:
    // By path. Null hides a real file that the server has removed. A folder in here hides all real
    // files below it, because it was made where none could be seen.
    using Changes = std::map<std::string, std::shared_ptr<MemoryEntry>>;

    Changes changes_below(const std::string& folder) const;
    void hide(const std::string& path);

    RealVolume real_;
    Changes changes_;
    ino_t last_number_ = 0;
};

}  // namespace ww::threads
