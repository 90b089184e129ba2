// Hands the commands for real clusters to a program of their own, which needs more libraries.
#include <unistd.h>

#include <cerrno>
#include <cstring>
#include <filesystem>

#include "tools/whitewater/commands/commands.hpp"
#include "tools/whitewater/support/output/print.hpp"

namespace whitewater::tools {

int server_command(const Words& words) {
    std::error_code ignored;
    const std::filesystem::path own = std::filesystem::read_symlink("/proc/self/exe", ignored);
    Words all{own.parent_path() / "whitewater-server"};
    all.append_range(words);
    std::vector<char*> arguments;
    for (std::string& word : all) arguments.push_back(word.data());
    arguments.push_back(nullptr);
    execv(arguments.front(), arguments.data());
    return report_errors({about(
        all.front(), fmt::format("cannot start this program, which '{}' needs: {}; install the "
                                 "Debian package, or build it with tools/cluster",
                                 words.front(), std::strerror(errno)))});
}

}  // namespace whitewater::tools
