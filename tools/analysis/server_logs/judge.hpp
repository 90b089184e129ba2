// Checks the logs of servers whose clocks may differ.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "raft/invariants/safety/findings.hpp"
#include "tools/importers/server_logs/server_logs.hpp"

namespace whitewater::analysis {

// A check that was not done, and why.
struct NotChecked {
    raft::Check check{};
    std::string reason;
};

// The reason why a check can't be done with any server log.
inline constexpr std::string_view beyond_server_logs = "server logs don't show enough";

struct ServerLogVerdict {
    raft::Findings findings;
    // How often each check compared two things that could have differed.
    std::array<std::uint64_t, raft::check_count> comparisons{};
    std::vector<NotChecked> not_checked;  // in the order of raft::Check

    // Returns true if the logs let no property be checked.
    bool is_vacuous() const;
};

// Judges only what is wrong in every possible order of the events of different servers. So it never
// reports a violation that comes from clocks that differ.
ServerLogVerdict judge_server_logs(const importers::ServerLogs& logs,
                                   raft::Gravity fail_on = raft::Gravity::advice);

}  // namespace whitewater::analysis
