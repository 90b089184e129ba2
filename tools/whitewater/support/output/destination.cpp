// Follows links one at a time, because the last one may lead to a file that doesn't exist yet.
#include "tools/whitewater/support/output/destination.hpp"

#include <fmt/format.h>
#include <unistd.h>

#include <charconv>
#include <system_error>

namespace whitewater::tools {

namespace fs = std::filesystem;

namespace {

constexpr int most_links = 40;  // more than this is a cycle

// Follows one link. Returns false if the path isn't a link.
bool follow(fs::path& path) {
    std::error_code none;
    if (!fs::is_symlink(path, none)) return false;
    const fs::path target = fs::read_symlink(path, none);
    path = target.is_absolute() ? target : path.parent_path() / target;
    return true;
}

}  // namespace

fs::path end_of_links(fs::path path) {
    std::error_code none;
    for (int i = 0; i < most_links && follow(path); ++i) {
    }
    return fs::weakly_canonical(fs::absolute(path, none), none);
}

// Linux lists the open files of a process as links in /proc/PID/fd.
int descriptor_named(fs::path path) {
    const fs::path open_files = fmt::format("/proc/{}/fd", ::getpid());
    std::error_code none;
    for (int i = 0; i < most_links; ++i) {
        const fs::path folder = fs::weakly_canonical(fs::absolute(path, none).parent_path(), none);
        if (folder == open_files) {
            const std::string name = path.filename();
            int number = -1;
            std::from_chars(name.data(), name.data() + name.size(), number);
            return number;
        }
        if (!follow(path)) break;
    }
    return -1;
}

}  // namespace whitewater::tools
