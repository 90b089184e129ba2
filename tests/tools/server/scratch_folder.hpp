// A folder that exists during one test.
#pragma once

#include <gtest/gtest.h>

#include <cstdlib>
#include <filesystem>

namespace whitewater::server {

class ScratchFolder {
  public:
    ScratchFolder() {
        std::string name = ::testing::TempDir() + "whitewater_XXXXXX";
        path_ = mkdtemp(name.data());
    }
    ~ScratchFolder() { std::filesystem::remove_all(path_); }
    ScratchFolder(const ScratchFolder&) = delete;

    const std::filesystem::path& path() const { return path_; }

  private:
    std::filesystem::path path_;
};

}  // namespace whitewater::server
