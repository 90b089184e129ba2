// Says whether a set of servers is a quorum, or overlaps every quorum that can elect a leader.
#include "raft/invariants/safety/quorums.hpp"

#include <algorithm>

namespace whitewater::raft {

QuorumSize size_for(NodeSet voters, const QuorumSizes& sizes) {
    for (const QuorumSize& size : sizes)
        if (size.voters == voters.size()) return size;
    return {voters.size(), voters.size() / 2 + 1, voters.size() / 2 + 1};
}

bool Quorums::is_declared_enough(NodeSet holders, const Configuration& members) const {
    return for_all_voter_sets(members, [&](NodeSet set) {
        return (holders & set).size() >= size_for(set, declared).to_commit;
    });
}

bool Quorums::can_elect(NodeSet votes, const Configuration& members) const {
    return for_all_voter_sets(members, [&](NodeSet set) {
        const std::uint32_t count = (votes & set).size();
        return count * 2 > set.size() &&
               count >= std::min(size_for(set, declared).to_elect, set.size());
    });
}

bool Quorums::meets_every_election(NodeSet holders, const Configuration& members) const {
    return !can_elect(members.voters() - holders, members);
}

}  // namespace whitewater::raft
