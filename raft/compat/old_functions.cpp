// Defines functions of installed headers that only programs for earlier releases call.
#include "raft/guest/observer.hpp"
#include "raft/safety/quorums/quorums.hpp"

namespace whitewater::raft {

void Quorums::committed_by(NodeSet holders, const Configuration& members) {
    const std::uint32_t copies = (holders & members.voters()).size();
    std::uint32_t& fewest = fewest_copies_[members.voters().size()];
    if (!members.is_joint() && (fewest == 0 || copies < fewest)) fewest = copies;
}

bool guest::Observer::could_commit(const ww_status& status, Index index) const {
    if (status.match_index == nullptr) return true;
    NodeSet holders = configuration_.members();
    const std::span<const ww_member> all = members(status);
    for (std::size_t i = 0; i < all.size(); ++i) {
        const NodeId peer{all[i].id};
        if (is_node(peer) && peer != self_ && Index{status.match_index[i]} < index)
            holders = holders - NodeSet::of(peer);
    }
    return configuration_.is_met_by(holders);
}

}  // namespace whitewater::raft
