// A process between Whitewater and a build, which ends all of that build if Whitewater ends.
#pragma once

#include <sys/types.h>

#include <string>

namespace whitewater::tools {

// Starts a shell that prints to the descriptor `output`, and returns the ID of its supervisor, or
// -1. The supervisor exits with 0 if the script succeeds. At Ctrl-C or SIGTERM, or if this process
// is killed, it ends everything that the script has started, within two seconds.
pid_t start_supervised(const std::string& script, int output);

}  // namespace whitewater::tools
