// Finds the file that a call means by a folder's descriptor and a path.
#pragma once

#include <optional>
#include <threads/files/volume.hpp>
#include <threads/kernel.hpp>

namespace ww::threads {

struct NamedPath {
    long error = 0;
    std::string path;  // absolute

    // These two describe the path as it was given. For "log/./", they are "." and true.
    std::string_view last_name{};
    bool ends_with_slash = false;

    bool ends_with_dots() const { return last_name == "." || last_name == ".."; }
};

// Returns the path that a call such as openat() means, or its error. `position` is that of the
// argument with the folder's descriptor. The path follows that argument.
NamedPath path_in(const SystemCall& call, std::size_t position = 0);

// Returns what lies at a path, or its error. `flags` is 0 or AT_SYMLINK_NOFOLLOW.
PathEntry entry_at(const NamedPath& named, int flags);

// Returns the descriptor that a path such as "/proc/self/fd/3" or "/dev/stdout" stands for.
std::optional<int> descriptor_named(std::string_view path);

// Returns the path of the file that the server has open with this number.
NamedPath path_of_descriptor(int number);

}  // namespace ww::threads
