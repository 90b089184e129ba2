// A real folder that goes away, however this process ends.
#pragma once

#include <filesystem>

namespace whitewater::scenarios {

// A temporary folder in $WHITEWATER_FILES, or else in /dev/shm, or else in the system's temporary
// folder.
class ScratchFolder {
  public:
    ScratchFolder();  // throws std::filesystem::filesystem_error
    ~ScratchFolder();
    ScratchFolder(const ScratchFolder&) = delete;

    const std::filesystem::path& path() const { return path_; }

  private:
    std::filesystem::path path_;
};

}  // namespace whitewater::scenarios
