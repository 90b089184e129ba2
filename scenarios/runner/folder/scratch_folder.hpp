// A real folder that goes away, however this process ends.
#pragma once

#include <filesystem>

namespace whitewater::scenarios {

// It lies in $WHITEWATER_FILES, or else in /dev/shm, or else among the temporary files.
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
