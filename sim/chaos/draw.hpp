// The random draws for one firing of a chaos clause.
#pragma once

#include <cstdint>
#include <vector>

#include "sim/base/ids.hpp"
#include "sim/base/prng.hpp"
#include "sim/chaos/injector.hpp"

namespace whitewater::sim {

std::uint32_t draw(Key key, Range<std::uint32_t> range);
Duration draw(Key key, Range<Duration> range);
Ratio draw(Key key, Range<Ratio> range);

struct ChaosDraw {
    const World& world;
    NodeSet targets;
    Key key;                                  // of this firing
    std::function<bool(NodeSet)> can_lose{};  // as in ChaosProfile

    // Returns the faults to inject, or none if there is nobody to hit now.
    std::vector<Fault> faults(const ChaosAction& action) const;
    NodeSet draw_nodes(const Victims& victims) const;

  private:
    std::vector<Fault> draw_faults(const ChaosOnMachines& chaos) const;
    std::vector<Fault> draw_faults(const ChaosOnLinks& chaos) const;
    std::vector<Fault> draw_faults(const ChaosPartition& chaos) const;
    std::vector<Fault> draw_faults(const ChaosCall&) const { return {}; }

    NodeSet expendable(const OnMachines& on) const;
};

// Returns `count` of the nodes, or all if there are fewer. Each node has random bits of its own,
// and the smallest win. So adding or removing a node that isn't chosen changes nothing.
NodeSet choose_nodes(NodeSet nodes, std::uint64_t count, Key key);

}  // namespace whitewater::sim
