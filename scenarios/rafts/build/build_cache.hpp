// The folder in the user's cache that holds built adapters. Several processes may use it at once.
#pragma once

#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>

#include "scenarios/host/notifier.hpp"

namespace whitewater::rafts {

// Each entry of the cache is a folder, which appears only when it is complete, and goes at once.
// Any function may throw std::system_error.
class BuildCache {
  public:
    explicit BuildCache(host::Notifier& notifier) : notifier_(notifier) {}
    ~BuildCache();
    BuildCache(const BuildCache&) = delete;
    BuildCache& operator=(const BuildCache&) = delete;

    static std::filesystem::path folder();

    // Returns the folder of the entry with this name, and marks it as recently used. It stays
    // in the cache while this process lives. Returns nullopt if there is none.
    std::optional<std::filesystem::path> find(const std::string& name) const;

    // Notes that a build from these inputs has written a file with the hash `result`. Does nothing
    // if the cache is read-only.
    void note_result(std::uint64_t inputs, std::uint64_t result) const;
    std::optional<std::uint64_t> noted_result(std::uint64_t inputs) const;

    // Takes the lock with this name, so that two processes don't build the same adapter at once.
    // The destructor releases it. Does nothing if the cache is read-only.
    void lock(const std::string& build);
    // Returns an empty folder to build in. If the cache is read-only, that is a temporary one,
    // because the build may show that the cache has its result already.
    std::filesystem::path begin_entry();
    // Renames the folder of begin_entry() to `name`, unless another build was faster, and returns
    // the entry. Also calls remove_unused().
    std::filesystem::path end_entry(const std::string& name) const;
    // Removes the entries that weren't used for two weeks. Then removes the least recently used
    // ones, until the rest fits into WHITEWATER_CACHE_MIB.
    void remove_unused() const;

  private:
    std::filesystem::path note_for(std::uint64_t inputs) const;

    host::Notifier& notifier_;
    std::filesystem::path folder_ = folder();
    std::filesystem::path build_folder_;
    int lock_ = -1;
    std::error_code write_error_;
};

// Returns a hash of the names and contents of the files in the folder and below.
std::uint64_t hash_of_tree(const std::filesystem::path& folder);

}  // namespace whitewater::rafts
