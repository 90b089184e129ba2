// Learns the sizes of quorums, and says whether a set of servers meets them all.
#include "raft/safety/quorums/quorums.hpp"

#include <algorithm>
#include <utility>

namespace whitewater::raft {

namespace {

void lower(std::uint32_t& fewest, std::uint32_t count) {
    if (fewest == 0 || count < fewest) fewest = count;
}

}  // namespace

QuorumSize size_for(NodeSet voters, const QuorumSizes& sizes) {
    for (const QuorumSize& each : sizes)
        if (each.voters == voters.size()) return each;
    return {voters.size(), voters.size() / 2 + 1, voters.size() / 2 + 1};
}

void Quorums::declare(QuorumSizes sizes) {
    declared_ = std::move(sizes);
    for (const QuorumSize& each : declared_)
        if (each.voters <= max_nodes)
            fewest_votes_[each.voters] = std::min(each.to_elect, each.voters);
}

bool Quorums::is_declared_enough(NodeSet holders, const Configuration& members) const {
    const auto is_enough_of = [&](NodeSet set) {
        return (holders & set).size() >= size_for(set, declared_).to_commit;
    };
    return is_enough_of(members.new_voters()) &&
           (!members.is_joint() || is_enough_of(members.old_voters()));
}

// A joint election needs both sets, so it is enough to meet it in one.
bool Quorums::meets_every_election(NodeSet holders, const Configuration& members) const {
    const auto meets_in = [&](NodeSet set) {
        return (set - holders).size() < std::max(set.size() / 2 + 1, fewest_votes_[set.size()]);
    };
    return meets_in(members.new_voters()) || (members.is_joint() && meets_in(members.old_voters()));
}

void Quorums::committed_by(NodeSet holders, const Configuration& members) {
    if (members.is_joint()) return;
    lower(fewest_copies_[members.voters().size()], (holders & members.voters()).size());
}

void Quorums::elected_by(NodeSet votes, const Configuration& members) {
    if (members.is_joint()) return;
    lower(fewest_votes_[members.voters().size()], (votes & members.voters()).size());
}

}  // namespace whitewater::raft
