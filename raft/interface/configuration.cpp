// How many voters make a majority, and configurations as bytes.
#include "raft/interface/configuration.hpp"

namespace whitewater::raft {

std::uint32_t majority_of(NodeSet voters) {
    return voters.size() / 2 + 1;
}

bool Configuration::is_met_by(NodeSet nodes) const {
    const auto has_most_of = [nodes](NodeSet set) {
        return (nodes & set).size() >= majority_of(set);
    };
    return has_most_of(new_voters()) && (!is_joint() || has_most_of(old_voters()));
}

Bytes Configuration::bytes() const {
    Bytes bytes;
    bytes.reserve(3 * sizeof(std::uint64_t));
    for (const std::uint64_t set : {new_, learners_, old_}) Writer(bytes).u64(set);
    return bytes;
}

std::optional<Configuration> Configuration::read(ByteView bytes) {
    Reader from(bytes);
    const auto set = [&from] { return NodeSet::from_bits(from.u64()) - NodeSet::of(nobody); };
    const Configuration found{set(), set(), set()};
    if (!from.ok() || found.new_voters().is_empty()) return std::nullopt;
    return found;
}

}  // namespace whitewater::raft
