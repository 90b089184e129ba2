// Finds out whether one particular server serves a write and a read.
#pragma once

#include <cstdint>

#include "kv/cluster/cluster.hpp"

namespace whitewater::scenarios {

// A write and a read that the first client sends directly to one server. So a failure is never bad
// luck in finding the leader, and a deposed server that still calls itself leader doesn't count
// against the Raft.
class ServiceProbe {
  public:
    // An operation has failed after `timeout`. REQUIRES: the cluster has a client, and executes no
    // event after this object is gone.
    ServiceProbe(kv::Cluster& cluster, Key key, Duration timeout)
        : cluster_(cluster), key_(key), timeout_(timeout) {}
    ServiceProbe(const ServiceProbe&) = delete;

    // Starts a write and then a read, unless an earlier one is open or has only just failed.
    void ask(NodeId server);
    // Returns true if the write and the read have both been answered, and resets that state.
    bool take_success();
    // Returns true if a write has been answered since the last success.
    bool has_written() const { return has_written_; }

  private:
    void submit(NodeId server, kv::Request request);

    kv::Cluster& cluster_;
    Key key_;
    Duration timeout_;
    Time next_try_;  // Time::never() while an operation is open
    std::uint64_t operations_ = 0;
    bool has_written_ = false;
    bool has_read_ = false;
    bool has_failed_ = false;  // any operation so far
};

}  // namespace whitewater::scenarios
