// The dialect that all servers of this process speak. The adapter and the changes in woven/ ask it.
#pragma once

#include <cstdint>
#include <vector>

#include "raft/core/configuration_log.hpp"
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

// For paired_terms, as in WW_TERM.
inline constexpr std::uint64_t terms_per_round = 64;
inline std::uint64_t round_of(raft::Term term) {
    return term.value / terms_per_round;
}
inline raft::Term next_pair(raft::Term term, NodeId candidate) {
    shows(paired_terms);
    return {(round_of(term) + 1) * terms_per_round + candidate.value};
}

// The woven changes can't add members to raft::Raft, so each server keeps theirs here.
struct Memory {
    raft::Index known_commit;                       // from the disk; for the first step
    std::vector<raft::ConfigurationEntry> waiting;  // in the log, but not yet in use
    Duration apply_delay;
    LocalTime switch_due = LocalTime::never();  // for those that wait, and are committed
    int attempts = 0;                           // to be elected, since it last followed or led
    bool resumes = false;                       // it is to lead again in the next step
};
inline Memory* memory = nullptr;  // of the server that takes a step

}  // namespace whitewater::dialects
