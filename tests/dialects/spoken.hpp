// The dialect that all servers of this process speak. The adapter and the changes in woven/ ask it.
#pragma once

#include <vector>

#include "raft/configuration_log.hpp"
#include "tests/dialects/dialect.hpp"

namespace whitewater::dialects {

inline Dialect spoken;
inline Dialect shown;  // the habits that have made a difference

inline bool has(Habit habit) {
    return spoken.has(habit);
}

// Returns has(habit). Call it only where the habit makes a difference.
inline bool shows(Habit habit) {
    if (has(habit)) shown.add(habit);
    return has(habit);
}

// The woven changes can't add members to raft::Raft, so each server keeps theirs here.
struct Memory {
    raft::Index known_commit;                       // from the disk; for the first step
    std::vector<raft::ConfigurationEntry> waiting;  // in the log, but not yet in use
    int attempts = 0;                               // to be elected, since it last followed or led
};
inline Memory* memory = nullptr;  // of the server that takes a step

}  // namespace whitewater::dialects
