// Watches the ticks and the elections of another Raft for mistakes that adapters often make.
#pragma once

#include <array>
#include <string>
#include <vector>

#include "kv/cluster/cluster.hpp"

namespace whitewater::scenarios {

// The facts about one server since its last start. Times are those of its own clock.
struct TimerWatch {
    LocalTime last_tick{};                 // the time of its last tick, or of its start
    LocalTime last_candidacy = last_tick;  // when it last voted for itself
    LocalTime due{};                       // the deadline after its last step
    bool has_heard = false;                // it has received a message from another server
    bool leads = false;
    int syncs = 0;                  // the number of syncs in progress
    int postponed = 0;              // requests that have moved the next tick
    int instant_ticks = 0;          // ticks in a row at one instant
    int early_elections = 0;        // elections in a row that came far too early
    std::vector<Duration> waits{};  // the pause before each of its first four elections

    // Updates the facts after a step. `input` is null for the start, and when a step is resumed.
    void note(const raft::Settings& settings, LocalTime now, const raft::Input* input,
              const raft::Effects& effects);
};
using TimerWatches = std::array<TimerWatch, max_nodes + 1>;  // by the number of the server

// Returns a hint for the adapter's author if the timers behave suspiciously, and "" otherwise.
std::string timer_hint(const TimerWatches& servers, const kv::Cluster& cluster);

}  // namespace whitewater::scenarios
