// Tells whether a library's checkout has changed since its last build.
#pragma once

#include <cstdint>
#include <filesystem>
#include <optional>

namespace whitewater::tools {

// Returns a hash of the checkout's path, its files, its state in git, and the environment. Returns
// nullopt if a build may read files outside of it, or if it can't be read.
std::optional<std::uint64_t> hash_of_checkout(const std::filesystem::path& checkout);

}  // namespace whitewater::tools
