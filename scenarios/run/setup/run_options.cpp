// Compares a run with its limits.
#include "scenarios/run/setup/run_options.hpp"

#include <fmt/format.h>

#include "scenarios/verdict/findings/findings.hpp"

namespace whitewater::scenarios {

namespace {

// If latency, sync time, and think time are all zero, simulated time never advances. After this
// many events at one instant, the run is considered stuck.
constexpr std::uint64_t max_events_per_instant = 1'000'000;

// A healthy run has a few messages in flight per pair of servers. A broken Raft may send messages
// faster than they arrive, until the machine runs out of memory.
constexpr std::size_t max_messages_in_flight = 250'000;

}  // namespace

sim::Horizon RunLimits::horizon(const sim::World& world) const {
    return {.time = Time::never(),
            .steps = world.instant().steps_before + max_events_per_instant,
            .events = max_events_,
            .messages = max_messages_in_flight};
}

bool RunLimits::is_exceeded(sim::World& world) const {
    const sim::Horizon limits = horizon(world);
    return world.steps() >= limits.steps || world.messages_in_flight() >= limits.messages ||
           world.recorder().last() >= limits.events;
}

Finding RunLimits::exceeded(sim::World& world) const {
    if (world.steps() >= horizon(world).steps)
        return make_finding(
            Verdict::undecided, "time.stands_still",
            fmt::format("{} events at {} without time advancing: set a network latency, a "
                        "disk sync time, or a think time for the load",
                        max_events_per_instant, to_text(world.instant().time)));
    if (world.messages_in_flight() >= max_messages_in_flight)
        return make_finding(Verdict::undecided, "flood.messages",
                            fmt::format("{} messages are in flight at {}, which is the limit: "
                                        "hold or duplicate fewer messages, or let servers and "
                                        "clients send less",
                                        max_messages_in_flight, to_text(world.now())));
    return make_finding(Verdict::undecided, "events.too_many",
                        fmt::format("the run reached its limit of {} events at {}: allow more "
                                    "with --max-events, or shorten the scenario",
                                    max_events_, to_text(world.now())));
}

Judge judge_for(const RunOptions& options) {
    return {options.known, options.lightest_failure(), options.strict, options.raft.traits()};
}

}  // namespace whitewater::scenarios
