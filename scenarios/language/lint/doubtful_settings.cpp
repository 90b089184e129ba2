// Compares the settings with each other: can a cluster like this elect a leader and answer clients?
#include <fmt/format.h>

#include "scenarios/language/lint/warnings.hpp"

namespace whitewater::scenarios {

namespace {

Duration middle(const Range<Duration>& range) {
    return (range.min + range.max) / 2;
}

class SettingsCheck {
  public:
    explicit SettingsCheck(const Scenario& scenario)
        : scenario_(scenario), setup_(scenario.setup) {}

    std::vector<Warning> find() {
        if (setup_.nodes > 1) check_elections();
        if (setup_.raft.has_own_election())
            check_heartbeats(setup_.raft.own_election.min, Setting::raft_own_election);
        check_clients();
        if (setup_.nodes > 1 && setup_.raft.reads == ReadMethod::lease) check_leases();
        if (setup_.network.loss == Ratio::percent(100))
            warn({Setting::network_loss}, "no message ever arrives");
        return std::move(found_);
    }

  private:
    void check_elections() {
        const Range<Duration>& election = setup_.raft.election;
        if (election.min == election.max)
            warn({Setting::raft_election},
                 fmt::format("all election timeouts are {}, so servers tend to become candidates "
                             "together and split the vote; write a range, such as {}..{}",
                             to_text(election.min), to_text(election.min),
                             to_text(election.min * 2)));
        check_heartbeats(election.min, Setting::raft_election);
        // The candidate and the voter sync, and two messages travel.
        const Duration vote = (middle(setup_.network.latency) + middle(setup_.disk.sync)) * 2;
        if (vote >= election.max)
            warn({Setting::network_latency, Setting::disk_sync, Setting::raft_election},
                 fmt::format("a vote takes about {}, but candidates wait at most {} for it, so "
                             "there will hardly ever be a leader",
                             to_text(vote), to_text(election.max)));
    }

    void check_heartbeats(Duration timeout, Setting of_timeout) {
        if (setup_.raft.heartbeat < timeout) return;
        warn({Setting::raft_heartbeat, of_timeout},
             fmt::format("a follower can wait only {} for a heartbeat, but they are {} apart, so "
                         "leaders lose their followers",
                         to_text(timeout), to_text(setup_.raft.heartbeat)));
    }

    void check_clients() {
        if (setup_.clients == 0) return;
        if (setup_.raft.session_expiry > 0 && setup_.raft.session_expiry + 1 < setup_.clients)
            warn({Setting::raft_session_expiry},
                 fmt::format("if {} clients write at the same time, they end each other's sessions",
                             setup_.clients));
        const Duration trip = setup_.network.latency.min * 2;
        const bool is_alone = setup_.nodes == 1;
        const Duration write = trip + (is_alone ? Duration{} : trip) + setup_.disk.sync.min;
        if (setup_.timeout < write)
            warn({Setting::client_timeout, Setting::network_latency, Setting::disk_sync},
                 fmt::format("a write takes at least {}, but clients give up after {}",
                             to_text(write), to_text(setup_.timeout)));
        else if (setup_.attempt < trip)
            warn({Setting::client_attempt, Setting::network_latency},
                 fmt::format("an answer takes at least {}, but clients ask another server after {}",
                             to_text(trip), to_text(setup_.attempt)));
        if (setup_.attempt > setup_.timeout)
            warn({Setting::client_attempt, Setting::client_timeout},
                 fmt::format("clients give up after {}, so they never wait {} for a server",
                             to_text(setup_.timeout), to_text(setup_.attempt)));
    }

    // The bound is a share of the faster clock's rate.
    void check_leases() {
        if (setup_.raft.has_own_election())
            warn({Setting::raft_own_election},
                 "a lease is safe only if all servers have the same election timeout");
        const Range<Ratio>& drift = setup_.clock.drift;
        const Ratio bound = setup_.raft.drift_bound;
        if ((drift.max.ppm - drift.min.ppm) * Ratio::one > bound.ppm * (Ratio::one + drift.max.ppm))
            warn({Setting::clock_drift, Setting::raft_drift_bound},
                 fmt::format("the rates of two clocks may differ by more than the drift-bound of "
                             "{}, so a lease may outlast its leader",
                             to_text(bound)));
    }

    // Points at the first of these settings that the scenario changes.
    void warn(std::initializer_list<Setting> settings, std::string message) {
        for (const Setting setting : settings)
            for (const SetupLine& line : scenario_.source.setup)
                if (line.settings.contains(setting))
                    return found_.push_back({line.at, std::move(message)});
        found_.push_back({{}, std::move(message)});  // --set changed it
    }

    const Scenario& scenario_;
    const Setup& setup_;
    std::vector<Warning> found_;
};

}  // namespace

std::vector<Warning> doubtful_settings(const Scenario& scenario) {
    return SettingsCheck(scenario).find();
}

}  // namespace whitewater::scenarios
