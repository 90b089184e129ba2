// Links each violation to the earlier one that it depends on, so that a report blames only that.
//
// n2 asks for votes before term 3 is on its disk, and never crashes. In term 5, n1 votes for a
// candidate with a shorter log, and a committed entry is lost. n2's request is the run's first
// violation, but the loss has nothing to do with term 3, so there is no link.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>
#include "raft/invariants/safety/known.hpp"

namespace whitewater::raft {

// The violations of one run, and their links. Two violations are linked if the first can lead to
// the second, both concern the same term, vote, or entry, and the first one's risk has come true.
// That is stricter than what `--known` excuses.
class Causes {
  public:
    // Finding a link takes a pass over the earlier violations, so their number is limited.
    bool has_room() const { return violations_.size() < 5000; }
    void add(const Violation& violation, const ObservedCluster& cluster);
    void restarted(NodeId server, CastVote found) { hazards_.restarted(server, found); }
    // Notes the state in which a server has panicked or exited.
    void stopped(const ObservedCluster& cluster);

    // Returns the violations at this event and all that they depend on, in the order of time.
    std::vector<Violation> leading_to(std::uint64_t event) const;
    // Returns the violations that the stop depends on, in the order of time.
    std::vector<Violation> leading_to_stop() const { return chains_from({cause_of_stop_}); }

  private:
    using Position = std::optional<std::size_t>;  // in `violations_`

    struct Linked {
        Violation violation;
        Position cause;
        Term term;  // of its server
        Configuration configuration;
    };

    Position wrong_configuration_behind(const Linked& effect, const ObservedCluster& cluster) const;
    Position wrong_snapshot_behind(const Violation& effect, const ObservedCluster& cluster) const;
    std::vector<Violation> chains_from(const std::vector<Position>& effects) const;

    KnownHazards hazards_;  // each under the name of its position
    std::vector<Linked> violations_;
    Position cause_of_stop_;
};

}  // namespace whitewater::raft
