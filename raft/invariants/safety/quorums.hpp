// How many servers a Raft needs to elect a leader and to commit an entry.
#pragma once

#include <cstdint>
#include <vector>

#include "raft/interface/configuration.hpp"

namespace whitewater::raft {

// With this many voters, a candidate needs `to_elect` votes, and an entry `to_commit` copies.
struct QuorumSize {
    std::uint32_t voters = 0;
    std::uint32_t to_elect = 0;
    std::uint32_t to_commit = 0;

    friend bool operator==(const QuorumSize&, const QuorumSize&) = default;
};
// The quorum sizes that a Raft declares. Cluster sizes that aren't listed use majorities.
using QuorumSizes = std::vector<QuorumSize>;

// Returns the sizes for these voters, which are majorities unless `sizes` has others.
QuorumSize size_for(NodeSet voters, const QuorumSizes& sizes);

// The quorums of one Raft. A commit is safe if its copies overlap every quorum that can elect a
// leader. With four voters, an election needs three votes, so two copies suffice. Elections need a
// majority, unless the Raft declares more. We never infer that from a run, because a candidate that
// happens to get five votes of five might have won with three.
class Quorums {
  public:
    void declare(QuorumSizes sizes);
    // Returns true if these servers are as many as the Raft says that it needs for a commit.
    bool is_declared_enough(NodeSet holders, const Configuration& members) const;

    // Returns true if no candidate can be elected without a vote from one of these servers.
    bool meets_every_election(NodeSet holders, const Configuration& members) const;

    // Returns true if these votes are as many as the Raft says that it needs.
    bool can_elect(NodeSet votes, const Configuration& members) const;

  private:
    QuorumSizes declared_;
};

}  // namespace whitewater::raft
