// Has our only calls of popen() and posix_spawn().
#include "scenarios/run/real_files/processes.hpp"

#include <fcntl.h>
#include <spawn.h>
#include <unistd.h>

#include <array>
#include <cstdio>

namespace whitewater::scenarios {

std::optional<std::string> output_of_command(const std::string& command) {
    std::FILE* const pipe = ::popen(command.c_str(), "re");  // NOLINT(cert-env33-c)
    if (pipe == nullptr) return std::nullopt;
    std::string output;
    std::array<char, 4096> part{};
    while (const std::size_t size = std::fread(part.data(), 1, part.size(), pipe))
        output.append(part.data(), size);
    if (::pclose(pipe) != 0) return std::nullopt;
    return output;
}

std::expected<pid_t, int> start_detached(std::vector<std::string> words, StandardStreams streams,
                                         char* const* environment) {
    std::vector<char*> arguments(words.size() + 1);  // the last one stays null
    for (std::size_t i = 0; i < words.size(); ++i) arguments[i] = words[i].data();
    posix_spawn_file_actions_t files;
    posix_spawn_file_actions_init(&files);
    const auto redirect = [&files](int stream, int descriptor) {
        if (descriptor < 0)
            posix_spawn_file_actions_addopen(&files, stream, "/dev/null", O_RDWR, 0);
        else
            posix_spawn_file_actions_adddup2(&files, descriptor, stream);
    };
    redirect(STDIN_FILENO, streams.input);
    redirect(STDOUT_FILENO, streams.output);
    redirect(STDERR_FILENO, STDOUT_FILENO);
    posix_spawn_file_actions_addclosefrom_np(&files, STDERR_FILENO + 1);
    posix_spawnattr_t attributes;
    posix_spawnattr_init(&attributes);
    posix_spawnattr_setflags(&attributes, POSIX_SPAWN_SETSID);
    pid_t process = 0;
    const int error =
        posix_spawn(&process, arguments[0], &files, &attributes, arguments.data(), environment);
    posix_spawnattr_destroy(&attributes);
    posix_spawn_file_actions_destroy(&files);
    if (error != 0) return std::unexpected(error);
    return process;
}

}  // namespace whitewater::scenarios
