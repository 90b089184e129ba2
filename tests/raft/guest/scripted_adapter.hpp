// An adapter whose server does in each call what a test tells it to do.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "raft/guest/whitewater.h"

namespace whitewater::guest_tests {

// Set these before the server starts. They are the same for all servers.
struct Script {
    std::function<void(ww_harness&, const ww_start&)> start;
    std::function<void(ww_harness&, const ww_event&)> step;
    ww_status status{};
    std::vector<std::string> calls;  // "start", "step 2", "crash"

    // The server's own calls to the harness, with usual values for the rest.
    static void save(ww_harness& harness, std::uint64_t id, std::uint64_t term,
                     std::uint32_t vote = 0);
    static void append(ww_harness& harness, std::uint64_t id, std::uint64_t index,
                       std::uint64_t term, const std::string& command);
    static void send(ww_harness& harness, std::uint32_t to, std::uint64_t after_save = 0);
};

// Returns the adapter that follows `script`, which must outlive its servers.
ww_raft adapter_for(Script& script);

}  // namespace whitewater::guest_tests
