// Notes which optional features a run asks of another Raft, and which of them work.
#pragma once

#include <array>
#include <bitset>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <string_view>

#include "scenarios/runner/observers/timer_watch.hpp"

namespace whitewater::scenarios {

struct WatchedFeature {
    std::string_view name;     // used in IDs and saved results, so it never changes
    std::string_view flag;     // the flag in whitewater.h that declares the feature
    std::string_view missing;  // the evidence that is missing if it never worked
};

inline constexpr std::array watched_features = {
    WatchedFeature{"reads", "WW_SUPPORTS_READS", "no server called serve_read()"},
    WatchedFeature{"leases", "WW_SUPPORTS_LEASES",
                   "no server reported ww_status.lease_end_us or served a read at once"},
    WatchedFeature{"snapshots", "WW_SUPPORTS_SNAPSHOTS",
                   "no server saved a snapshot; if the library decides when to take one, lower its "
                   "threshold to 100 entries"},
    WatchedFeature{"membership", "WW_SUPPORTS_MEMBERSHIP", "ww_status.members never changed"},
    WatchedFeature{"learners", "WW_SUPPORTS_LEARNERS", "ww_status.members never got a new learner"},
    WatchedFeature{"joint_consensus", "WW_SUPPORTS_JOINT_CONSENSUS",
                   "ww_status.members was never joint"},
    WatchedFeature{"transfers", "WW_SUPPORTS_TRANSFER",
                   "no successor won an election that it began before its timeout"},
};

class FeatureWatch {
  public:
    // Returns a factory whose servers report to this object, which must outlive them.
    kv::ConsensusFactory watching(kv::ConsensusFactory factory);

    // These return the names of the features that the run requested, and of those that worked.
    std::set<std::string> asked() const { return names_in(asked_); }
    std::set<std::string> worked() const { return names_in(worked_); }
    const TimerWatches& timers() const { return timers_; }

  private:
    class Server;
    // The index of each feature in `watched_features`.
    enum Row : std::uint8_t { reads, leases, snapshots, members, learners, joint, transfers };
    using Features = std::bitset<watched_features.size()>;

    static std::set<std::string> names_in(Features features);

    struct Handover {
        NodeId from;
        raft::Term term;
    };

    TimerWatches timers_;
    Features asked_;
    Features worked_;
    std::map<NodeId, Handover> handovers_;  // the latest request for each successor
};

}  // namespace whitewater::scenarios
