// The values that make a message a write to a stream, as with TCP.
#pragma once

#include <cstdint>

#include "sim/base/time.hpp"

namespace whitewater {

// The writes to a stream arrive once and in order. One that the network loses is sent again, and
// the later ones wait for it. If that can't succeed, the stream fails, and its sender learns why.
struct StreamLabel {
    std::uint64_t id = 0;           // the sender's number for the stream; 0: there is none
    std::uint64_t incarnation = 0;  // only this start of the receiver may get it; 0: any
    Duration retry_interval{};
    Duration timeout{};  // the stream fails once nothing has got through for this long
};

struct FailedStream {
    std::uint64_t id = 0;
    bool has_timed_out = false;  // otherwise, it was reset
};

}  // namespace whitewater
