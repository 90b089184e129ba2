// Starts other programs.
#pragma once

#include <sys/types.h>

#include <expected>
#include <optional>
#include <string>
#include <vector>

namespace whitewater::scenarios {

// Runs a command of the shell. Returns its standard output, or nullopt if it fails.
std::optional<std::string> output_of_command(const std::string& command);

// Descriptors for a program. If one is -1, the program gets /dev/null.
struct StandardStreams {
    int input = -1;
    int output = -1;  // also takes the errors
};

// Starts the program `words[0]` in a session of its own, which neither Ctrl-C nor the end of the
// terminal reaches. It inherits no other descriptor. Returns its ID, or the error's number.
// REQUIRES: `environment` ends with a null pointer.
std::expected<pid_t, int> start_detached(std::vector<std::string> words, StandardStreams streams,
                                         char* const* environment);

}  // namespace whitewater::scenarios
