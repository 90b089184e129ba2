// The files of the real machine.
#pragma once

#include <set>
#include <threads/files/volume.hpp>

namespace ww::threads {

// Lets the server change real files, which is the default.
class RealVolume : public Volume {
  public:
    PathEntry look_up(const std::string& path, int flags) override;
    std::vector<Listed> list(const std::string& folder) override;
    PathEntry make_entry(const std::string& path, mode_t mode) override;
    long create(const std::string& path, int flags, mode_t mode) override;
    long open(const std::string& path, const PathEntry& entry, int flags) override;
    long remove(const std::string& path, mode_t type) override;
    long rename(const std::string& from, const std::string& to) override;
    void warn_of_write(const std::string& name) override;
    void warn_of_folder(const std::string& name) override;
};

// Lets a server that has the simulated disk read the real files, but not change them.
class ReadOnlyVolume final : public RealVolume {
  public:
    PathEntry make_entry(const std::string& path, mode_t mode) override;
    long create(const std::string& path, int flags, mode_t mode) override;
    PathEntry make_writable(const std::string& path) override;
    long remove(const std::string& path, mode_t type) override;
    long rename(const std::string& from, const std::string& to) override;
    void warn_of_write(const std::string& /*name*/) override {}
    void warn_of_folder(const std::string& /*name*/) override {}

  private:
    long deny(const std::string& path);

    std::set<std::string> denied_;
};

}  // namespace ww::threads
