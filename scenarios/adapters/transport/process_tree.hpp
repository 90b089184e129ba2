// Asks the kernel what a process does, and the programs that it started.
#pragma once

#include <sys/types.h>

#include <chrono>
#include <vector>

namespace whitewater::adapters {

// Returns true if each thread of the process waits for something. A thread that is stopped, or only
// waits for a processor, doesn't sleep.
bool is_asleep(pid_t process);

std::vector<pid_t> threads_of(pid_t process);

struct Descendants {
    std::vector<pid_t> processes;
    std::chrono::milliseconds cpu_time{};  // of all together
};
// Returns the process's children, their children, and so on. That takes about a millisecond.
Descendants descendants_of(pid_t process);

}  // namespace whitewater::adapters
