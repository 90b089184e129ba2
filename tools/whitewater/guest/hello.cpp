// Reads the fields of a hello.
#include "tools/whitewater/guest/hello.hpp"

#include <algorithm>

namespace whitewater::tools {

Hello::Hello(FrameReader& frame) {
    raft_.struct_size = sizeof raft_;
    const ByteView name = frame.bytes();
    raft_.name = name.empty() ? "unnamed" : keep(name);
    raft_.version = keep(frame.bytes());
    raft_.supports = frame.number();
    raft_.needs = frame.number();
    raft_.min_election_timeout_ms = frame.short_number();
    has_first_entry_ = frame.number() != 0;
    raft_.header_version = std::max(frame.short_number(), 1U);
    raft_.obeys = frame.number();
    raft_.min_heartbeat_interval_ms = frame.short_number();
    for (std::uint64_t left = frame.count(); left > 0; --left) {
        ww_option& option = options_.emplace_back();
        option.name = keep(frame.bytes());
        option.values = keep(frame.bytes());
    }
    for (std::uint64_t left = frame.count(); left > 0; --left) {
        ww_quorum& quorum = quorums_.emplace_back();
        quorum.voters = frame.short_number();
        quorum.to_elect = frame.short_number();
        quorum.to_commit = frame.short_number();
    }
    raft_.options = options_.data();
    raft_.option_count = static_cast<std::uint32_t>(options_.size());
    raft_.quorums = quorums_.data();
    raft_.quorum_count = static_cast<std::uint32_t>(quorums_.size());
}

}  // namespace whitewater::tools
