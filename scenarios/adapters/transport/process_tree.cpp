// Reads the states of processes and threads from /proc.
#include "scenarios/adapters/transport/process_tree.hpp"

#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <sstream>
#include <string>

namespace whitewater::adapters {

namespace {

struct TaskState {
    pid_t id = 0;
    char letter = 0;  // see proc(5)
    pid_t parent = 0;
    long ticks = 0;  // of processor time
};

// Returns the processes or threads in the folder, without those that end meanwhile.
std::vector<TaskState> states_in(const std::string& folder) {
    std::vector<TaskState> states;
    std::error_code ended;
    for (std::filesystem::directory_iterator entry(folder, ended), end; entry != end;
         entry.increment(ended)) {
        if (entry->path().filename().string().find_first_not_of("0123456789") != std::string::npos)
            continue;
        std::string line;
        // The program's name is in parentheses, and may itself contain newlines, spaces, and ')'.
        std::getline(std::ifstream(entry->path() / "stat"), line, '\0');
        TaskState state;
        std::istringstream(line) >> state.id;
        std::istringstream fields(line.substr(line.rfind(')') + 1));  // after the program's name
        fields >> state.letter >> state.parent;
        std::string skipped;
        // proc(5) numbers the fields from 1.
        constexpr int parent_field = 4;
        constexpr int user_time_field = 14;
        for (int field = parent_field + 1; field < user_time_field; ++field) fields >> skipped;
        long in_kernel = 0;
        // If the task has ended since it was listed, `line` is empty, and all reads have failed.
        if (!(fields >> state.ticks >> in_kernel)) continue;
        state.ticks += in_kernel;
        states.push_back(state);
    }
    return states;
}

}  // namespace

bool is_asleep(pid_t process) {
    const std::vector<TaskState> threads = states_in(fmt::format("/proc/{}/task", process));
    return !threads.empty() && std::ranges::none_of(threads, [](const TaskState& thread) {
        return thread.letter == 'R' || thread.letter == 'T' || thread.letter == 't';
    });
}

std::vector<pid_t> threads_of(pid_t process) {
    std::vector<pid_t> threads;
    for (const TaskState& thread : states_in(fmt::format("/proc/{}/task", process)))
        threads.push_back(thread.id);
    return threads;
}

Descendants descendants_of(pid_t process) {
    const std::vector<TaskState> processes = states_in("/proc");
    Descendants descendants;
    // This is a breadth-first search, with `descendants.processes` as its queue after `process`
    // itself. The second bound ends it even if the listing, which isn't atomic, contains a cycle.
    for (std::size_t visited = 0;
         visited <= descendants.processes.size() && visited < processes.size(); ++visited) {
        const pid_t parent = visited == 0 ? process : descendants.processes[visited - 1];
        for (const TaskState& child : processes) {
            if (child.parent != parent) continue;
            descendants.processes.push_back(child.id);
            descendants.cpu_time +=
                std::chrono::milliseconds(child.ticks * 1'000 / ::sysconf(_SC_CLK_TCK));
        }
    }
    return descendants;
}

}  // namespace whitewater::adapters
