// The load of `whitewater bench`: clients that send one request after another.
#pragma once

#include "tools/server/commands/commands.hpp"
#include "tools/server/report/histogram.hpp"

namespace whitewater::server {

struct LoadSettings {
    std::vector<Connection::Target> targets;
    std::uint64_t clients = 0;
    std::uint64_t connections = 0;  // they take turns among the targets, and the clients among them
    Duration lasting;
    Ratio reads;
    std::uint64_t keys = 0;
    std::uint64_t value_size = 0;
    // Gets the history as JSON Lines. May be empty.
    std::function<void(std::string_view line)> record{};
    // Gets the time so far and the answers so far, each second.
    std::function<void(Duration, std::uint64_t)> progress{};
};

struct LoadResult {
    Duration lasted;
    Histogram latencies;                          // of the requests that succeeded
    std::map<std::string, std::uint64_t> errors;  // how often each text occurred
    bool was_interrupted = false;
};

// Each written value is unique, and so are the keys of each run. Ctrl-C ends it early.
LoadResult run_load(const LoadSettings& settings);

}  // namespace whitewater::server
