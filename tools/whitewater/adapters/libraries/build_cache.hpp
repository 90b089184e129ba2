// The folder in the user's cache that holds built adapters. Several processes may use it at once.
#pragma once

#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>

namespace whitewater::tools {

// An entry is a folder that is complete, and never changes. All functions throw std::system_error.
class BuildCache {
  public:
    BuildCache() = default;
    ~BuildCache();
    BuildCache(const BuildCache&) = delete;
    BuildCache& operator=(const BuildCache&) = delete;

    static std::filesystem::path folder();

    // Returns the entry and notes that it was used, or returns nullopt.
    std::optional<std::filesystem::path> find(const std::string& name) const;

    // Waits until no other process builds the same, and keeps them out for as long as this object
    // lives. Does nothing if the cache is read-only.
    void lock(const std::string& build);
    // Returns an empty folder to build in. If the cache is read-only, that is a temporary one,
    // because the build may show that the cache has its result already.
    std::filesystem::path begin_entry();
    // Turns that folder into an entry, unless there is one of this name, and returns the entry.
    // Removes those that weren't used for long.
    std::filesystem::path end_entry(const std::string& name) const;

  private:
    void remove_unused() const;

    std::filesystem::path folder_ = folder();
    std::filesystem::path unfinished_;
    int lock_ = -1;
    std::error_code unwritable_;
};

// Returns a hash of the names and contents of the files in the folder and below.
std::uint64_t hash_of_tree(const std::filesystem::path& folder);

}  // namespace whitewater::tools
