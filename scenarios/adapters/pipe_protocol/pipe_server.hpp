// A server inside another program, and what it answers.
#pragma once

#include <cstdint>
#include <memory>
#include <vector>

#include "raft/guest/whitewater.h"
#include "scenarios/adapters/pipe_protocol/program.hpp"

namespace whitewater::adapters {

struct PipeServer {
    std::uint64_t number = 0;  // differs for each start
    ww_harness* harness = nullptr;
    std::shared_ptr<Program> program;  // its own only with WW_NEEDS_NEW_PROCESS
    std::size_t initial_members = 0;

    // From its last answer. The status points into the lists.
    ww_status status{};
    std::vector<std::uint64_t> match_index;
    std::vector<std::uint8_t> votes_received;
    std::vector<ww_member> members;
};

// Sends the frames for the server, and executes its answer: actions, then its status.
void execute_answer(PipeServer& server);

ww_entry read_entry(FrameReader& frame);

}  // namespace whitewater::adapters
