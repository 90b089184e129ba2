// Makes folders, and starts the process that removes those that are left.
#include "scenarios/run/real_files/scratch_folder.hpp"

#include <fcntl.h>
#include <fmt/format.h>
#include <spawn.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <cstdlib>
#include <random>
#include <string>

namespace whitewater::scenarios {

namespace {

[[noreturn]] void throw_scratch_error(const std::filesystem::path& path, int error) {
    throw std::filesystem::filesystem_error("", path, {error, std::generic_category()});
}

std::filesystem::path parent_of_scratch() {
    const char* chosen = std::getenv("WHITEWATER_FILES");
    if (chosen != nullptr && *chosen != '\0') return std::filesystem::absolute(chosen);
    return access("/dev/shm", W_OK) == 0 ? "/dev/shm" : std::filesystem::temp_directory_path();
}

// Starts a shell that removes this process's folders when the process ends. No handler runs after
// SIGKILL, and none can be trusted after a segfault, so the shell waits until the kernel closes our
// end of a pipe. It has its own session, which Ctrl-C doesn't reach. The guest may outlive us by a
// moment and create one more file, so a failed removal is repeated.
void remove_when_process_ends(std::string prefix) {
    std::array<int, 2> ends{};
    if (pipe2(ends.data(), O_CLOEXEC) != 0) throw_scratch_error(prefix, errno);
    posix_spawn_file_actions_t files;
    posix_spawn_file_actions_init(&files);
    posix_spawn_file_actions_adddup2(&files, ends[0], STDIN_FILENO);
    posix_spawn_file_actions_addopen(&files, STDOUT_FILENO, "/dev/null", O_WRONLY, 0);
    posix_spawn_file_actions_adddup2(&files, STDOUT_FILENO, STDERR_FILENO);
    posix_spawnattr_t attributes;
    posix_spawnattr_init(&attributes);
    posix_spawnattr_setflags(&attributes, POSIX_SPAWN_SETSID);
    std::string shell = "/bin/sh";
    std::string flag = "-c";
    // `prefix` becomes $0, and "??????" matches the six characters that mkdtemp() appends.
    std::string script =
        R"(trap '' HUP INT TERM; read -r _; rm -rf "$0"?????? || { sleep 1; rm -rf "$0"??????; })";
    // Both arrays end with a null pointer. posix_spawn() takes char*, so the words are strings.
    const std::array<char*, 5> words{shell.data(), flag.data(), script.data(), prefix.data()};
    const std::array<char*, 1> environment{};
    const int error =
        posix_spawn(nullptr, shell.c_str(), &files, &attributes, words.data(), environment.data());
    posix_spawnattr_destroy(&attributes);
    posix_spawn_file_actions_destroy(&files);
    close(ends[0]);
    // The writing end stays open on purpose. Closing it would start the removal.
    if (error == 0) return;
    close(ends[1]);
    throw_scratch_error(shell, error);
}

// Returns the path prefix of this process's folders. It has a random part, because containers may
// share /dev/shm and a process ID.
const std::string& scratch_prefix() {
    static std::string prefix;
    static pid_t owner = 0;
    if (owner != getpid()) {
        prefix = parent_of_scratch() /
                 fmt::format("whitewater-{}-{:08x}-", getpid(), std::random_device()());
        remove_when_process_ends(prefix);
        owner = getpid();
    }
    return prefix;
}

}  // namespace

ScratchFolder::ScratchFolder() {
    std::string name = scratch_prefix() + "XXXXXX";
    const int error = mkdtemp(name.data()) == nullptr ? errno : 0;
    path_ = name;
    if (error != 0) throw_scratch_error(path_.parent_path(), error);
}

ScratchFolder::~ScratchFolder() {
    std::error_code ignored;  // the shell tries again
    std::filesystem::remove_all(path_, ignored);
}

}  // namespace whitewater::scenarios
