// Active faults of links, and the messages they act on.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "sim/network/network.hpp"

namespace whitewater::sim {

// A Partition or OnLinks that has not ended, with the exceptions made since it began.
struct Network::ActiveFault {
    std::uint64_t ordinal = 0;
    Fault fault;
    std::uint64_t text_hash = 0;    // keys the draws of a rule
    NodeSet healed;                 // the fault no longer touches their links
    std::vector<Release> released;  // messages that a hold no longer keeps
    std::uint64_t matched = 0;      // see Network::matched()
    // For MessageRule::nth: the number of messages, by sender and receiver.
    std::map<std::pair<NodeId, NodeId>, std::uint64_t> seen{};

    // Ends the fault for the links of `nodes`. But an isolated node stays cut off from them until
    // it is healed itself. Returns false if the fault touched none of these links.
    bool heal(NodeSet nodes);
    // Returns true if `on`, which is this fault, acts on the message. Counts it for `nth`.
    bool acts_on(const OnLinks& on, const MessageInTransit& message);
    bool is_released(std::uint8_t kind, NodeId from, NodeId to) const;
    bool is_void() const;             // no link is left that it could act on
    const MessageRule* rule() const;  // null if it is none
};

// A message that is being sent, and what faults do to it.
struct Network::MessageInTransit {
    NodeId from;
    NodeId to;
    std::uint8_t kind = 0;
    ReplyAnswer answer{};
    Time now;
    Link& link;
    Key key;  // all random draws for the message derive from it
    Duration delay{};
    std::size_t copies = 1;
    Duration delay_of_copies{};  // after the original
};

}  // namespace whitewater::sim
