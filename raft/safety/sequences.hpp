// The sequences that a guest's own state machine has observed, and how far its subscribers are.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <utility>

#include "sim/base/ids.hpp"

namespace whitewater::raft {

struct Sequences {
    struct FirstSeen {
        NodeId by;
        std::uint64_t hash = 0;
        std::string shown;
        std::uint64_t event = 0;
    };
    struct Subscriber {
        std::uint64_t next = 0;   // 0: it may begin anywhere
        std::uint64_t event = 0;  // of the last position that it got; 0: none
    };
    using Name = std::pair<std::string, std::uint64_t>;  // a sequence, and a number in it

    std::map<Name, FirstSeen> positions;
    std::map<NodeId, std::map<Name, Subscriber>> subscribers;  // of the running starts
};

}  // namespace whitewater::raft
