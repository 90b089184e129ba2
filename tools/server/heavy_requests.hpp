// Requests that keep other servers busy for a noticeable time. They take turns.
#pragma once

#include <deque>

#include "kv/store/transaction.hpp"
#include "tools/server/net/event_loop.hpp"

namespace whitewater::server {

// Returns true if either branch may look at more than a light transaction does. Without `keys`,
// returns true if it looks at anything. This takes no noticeable time itself.
bool looks_at_much(const kv::Transaction& transaction, const kv::Keyspace* keys);

// Every replica executes a transaction that writes, including its reads, and can't pause between
// two entries. So a server lets only one heavy request into the log at a time, and then rests.
class HeavyRequests {
  public:
    // Sends a request, and calls its argument when that has ended.
    using Start = std::function<void(EventLoop::Handler)>;

    explicit HeavyRequests(EventLoop& loop) : timer_(loop, [this] { start_one(); }) {}

    void add(Start start);
    std::size_t waiting() const { return waiting_.size(); }

  private:
    void start_one();

    std::deque<Start> waiting_;
    bool is_busy_ = false;
    LocalTime rested_;
    Timer timer_;
};

}  // namespace whitewater::server
