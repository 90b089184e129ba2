// The sequences that a guest's own state machine has observed, and how far its subscribers are.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <utility>

#include "sim/base/ids.hpp"

namespace whitewater::raft {

// The values that the servers' own state machines have reported for numbered sequences, such as
// etcd's revisions, and the progress of each subscriber, such as a watch.
struct Sequences {
    // The first report of a position, which all later ones must match.
    struct FirstSeen {
        NodeId by;
        std::uint64_t hash = 0;
        std::string shown;  // the value, as messages print it
        std::uint64_t event = 0;
    };
    struct Subscriber {
        // The position in the sequence that the subscriber must get next; 0: any.
        std::uint64_t next = 0;
        std::uint64_t event = 0;  // the event of the subscriber's latest delivery; 0: none
    };
    using Name = std::pair<std::string, std::uint64_t>;  // a sequence, and a position or subscriber

    std::map<Name, FirstSeen> positions;
    // Each server's subscribers, such as watches. A restart removes them.
    std::map<NodeId, std::map<Name, Subscriber>> subscribers;
};

}  // namespace whitewater::raft
