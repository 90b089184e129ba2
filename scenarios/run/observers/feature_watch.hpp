// Notes which optional features a run asks of another Raft, and which of them work.
#pragma once

#include <array>
#include <bitset>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "kv/cluster/cluster.hpp"
#include "raft/guest/whitewater.h"
#include "raft/invariants/judge/traits.hpp"
#include "scenarios/language/scenario.hpp"
#include "scenarios/verdict/substance.hpp"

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
    void note_candidacy(Duration shortest_timeout, LocalTime now);
};
using TimerWatches = std::array<TimerWatch, max_nodes + 1>;  // by the number of the server

// Returns a hint for the adapter's author if the timers behave suspiciously, and "" otherwise.
std::string timer_hint(const TimerWatches& servers, const kv::Cluster& cluster);

// The further names in RunFigures::asked and RunFigures::worked. They decide no verdict, but a
// summary says which of them no run has. Saved results have them, so they never change.
namespace feature_names {
inline constexpr const char* snapshot_installs = "snapshot_installs";  // from another server
inline constexpr const char* snapshot_restarts = "snapshot_restarts";  // from its own disk
inline constexpr const char* snapshot_reports = "snapshot_reports";  // by a whole server's adapter
inline constexpr const char* snapshot_offers = "snapshot_offers";    // asked, with any log
inline constexpr const char* follower_reads = "follower_reads";
inline constexpr const char* files = "files";
inline constexpr const char* shutdowns = "shutdowns";
inline constexpr const char* request_prefix = "request.";
inline constexpr const char* operation_prefix = "operation.";  // the adapter's name for it follows
}  // namespace feature_names

// A kind of request for a server with its own state machine.
struct WatchedRequest {
    std::uint32_t kind;
    std::string_view name;
};

inline constexpr std::array watched_requests = {
    WatchedRequest{WW_GET, "request.get"},       WatchedRequest{WW_PUT, "request.put"},
    WatchedRequest{WW_DELETE, "request.delete"}, WatchedRequest{WW_APPEND, "request.append"},
    WatchedRequest{WW_CAS, "request.cas"},
};

class FeatureWatch {
  public:
    // `scenario` must outlive this object.
    FeatureWatch(const raft::Traits& traits, const Scenario& scenario)
        : scenario_(scenario), traits_(traits) {}

    // Returns a factory whose servers report to this object, which must outlive them.
    kv::ConsensusFactory watching(kv::ConsensusFactory factory);

    // These return the names of the features that the run requested, and of those that worked.
    std::set<std::string> asked() const;
    std::set<std::string> worked() const;
    const TimerWatches& timers() const { return timers_; }
    bool has_seen_stall() const { return has_seen_stall_; }

  private:
    class ReportingServer;
    // The index of each feature in `watched_features`.
    enum Row : std::uint8_t { reads, leases, snapshots, members, learners, joint, transfers };
    using Features = std::bitset<watched_features.size()>;

    static std::set<std::string> names_in(Features features);
    void note_further(std::string_view name);

    struct Handover {
        NodeId from;
        raft::Term term;
    };

    const Scenario& scenario_;
    raft::Traits traits_;
    TimerWatches timers_;
    Features asked_;
    Features worked_;
    std::set<std::string, std::less<>> further_;  // what else has worked; see `feature_names`
    bool has_offered_snapshot_ = false;
    bool has_seen_stall_ = false;           // of a thread
    std::map<NodeId, Handover> handovers_;  // the latest request for each successor
};

}  // namespace whitewater::scenarios
