// Reads from this server's own store, one at a time, with pauses for everything else.
#pragma once

#include <algorithm>
#include <deque>

#include "kv/store/transaction.hpp"
#include "tools/server/member.hpp"

namespace whitewater::server {

// A large read takes long. If the leader served many in a row, it would miss its heartbeats. So it
// only confirms an index, and the server that the client has asked reads once it has applied that
// index (§6.4).
class LocalReads {
  public:
    struct Read {
        raft::Index after;
        LocalTime deadline;
        std::function<void(const kv::Keyspace*)> serve;  // null: the time is up
    };

    LocalReads(EventLoop& loop, const Member& member)
        : member_(member), timer_(loop, [this] { serve_one(); }) {}

    void add(Read read) {
        if (waiting_.empty()) timer_.set(rested_);
        waiting_.push_back(std::move(read));
    }
    std::size_t open() const { return waiting_.size(); }

  private:
    void serve_one() {
        const LocalTime began = steady_now();
        const kv::Store* const store = member_.store();
        const auto is_due = [&](const Read& read) {
            return read.deadline <= began || (store && read.after <= member_.state().applied);
        };
        const auto due = std::ranges::find_if(waiting_, is_due);
        if (due == waiting_.end()) return timer_.set_in(milliseconds(1));
        const Read read = std::move(*due);
        waiting_.erase(due);
        read.serve(read.deadline <= began ? nullptr : &store->keys());
        rested_ = steady_now() + (steady_now() - began) / 2;
        if (!waiting_.empty()) timer_.set(rested_);
    }

    const Member& member_;
    std::deque<Read> waiting_;
    LocalTime rested_;
    Timer timer_;
};

}  // namespace whitewater::server
