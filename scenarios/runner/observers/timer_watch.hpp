// Watches the ticks and the elections of another Raft for mistakes that adapters often make.
#pragma once

#include <array>
#include <string>
#include <vector>

#include "kv/cluster/cluster.hpp"

namespace whitewater::scenarios {

// The facts about one server since its last start. Times are those of its own clock.
struct TimerWatch {
    LocalTime ticked{};        // or started
    LocalTime stood = ticked;  // when it last voted for itself
    LocalTime due{};           // the deadline after its last step
    bool has_heard = false;    // from another server
    bool leads = false;
    int syncs = 0;                  // under way
    int postponed = 0;              // requests that have moved the next tick
    int at_once = 0;                // ticks in a row at one instant
    int hasty = 0;                  // elections in a row that came far too early
    std::vector<Duration> waits{};  // before each of its first elections

    // Call it after each step. `input` is null for the start, and for the rest of a step.
    void note(const raft::Settings& settings, LocalTime now, const raft::Input* input,
              const raft::Effects& effects);
};
using TimerWatches = std::array<TimerWatch, max_nodes + 1>;  // by the number of the server

// Returns what the run has shown, and what to check. Returns "" if the timers look normal.
std::string timer_hint(const TimerWatches& servers, const kv::Cluster& cluster);

}  // namespace whitewater::scenarios
