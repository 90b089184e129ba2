// Checks the logs of servers whose clocks may differ.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <vector>

#include "raft/invariants/safety/findings.hpp"
#include "scenarios/verdict/findings/verdict.hpp"
#include "tools/importers/server_logs/server_logs.hpp"

namespace whitewater::analysis {

// A check that was not done, and why.
struct NotChecked {
    raft::Check check{};
    std::string reason;
    bool is_beyond_logs = false;  // true if no server log could allow it
};

struct ServerLogVerdict {
    raft::Findings findings;
    // How often each check compared two things that could have differed.
    std::array<std::uint64_t, raft::check_count> comparisons{};
    std::vector<NotChecked> not_checked;           // in the order of raft::Check
    std::vector<importers::IgnoredInLogs> doubts;  // what could make the verdict wrong
    scenarios::Verdict verdict{};

    // Returns true if the logs let no property be checked.
    bool is_vacuous() const;
};

// Judges only what is wrong in every possible order of the events of different servers. So it never
// reports a violation that comes from clocks that differ.
ServerLogVerdict judge_server_logs(const importers::ServerLogs& logs,
                                   raft::Gravity fail_on = raft::Gravity::advice);

}  // namespace whitewater::analysis
