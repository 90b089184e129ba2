// The quorums that elect a leader and commit an entry, as the checkers count them.
#pragma once

#include <cstdint>
#include <vector>

#include "raft/interface/configuration.hpp"
#include "sim/base/ids.hpp"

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
struct Quorums {
    QuorumSizes declared;

    // Returns true if these servers are as many as the Raft says that it needs for a commit.
    bool is_declared_enough(NodeSet holders, const Configuration& members) const;

    // Returns true if no candidate can be elected without a vote from one of these servers.
    bool meets_every_election(NodeSet holders, const Configuration& members) const;

    // Returns true if these votes are as many as the Raft says that it needs.
    bool can_elect(NodeSet votes, const Configuration& members) const;
};

// Returns true if `test` accepts the new voters and, in a joint configuration, the old ones.
template <class Test>
bool for_all_voter_sets(const Configuration& members, Test test) {
    return test(members.new_voters()) && (!members.is_joint() || test(members.old_voters()));
}

// Deliberately doesn't ask Configuration::is_met_by(), so that a mistake there can't hide itself.
inline bool is_majority(NodeSet nodes, const Configuration& members) {
    const auto has_most_of = [nodes](NodeSet set) { return (nodes & set).size() * 2 > set.size(); };
    return for_all_voter_sets(members, has_most_of);
}

inline bool have_same_voters(const Configuration& a, const Configuration& b) {
    return a.new_voters() == b.new_voters() && a.old_voters() == b.old_voters();
}

}  // namespace whitewater::raft
