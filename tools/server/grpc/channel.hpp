// The client's side of gRPC: calls to one server, over a connection that opens when it is needed.
#pragma once

#include <list>

#include "tools/server/grpc/call.hpp"
#include "tools/server/net/connection.hpp"

namespace whitewater::server {

class Channel {
  public:
    // Each call fails after `target.patience` at the latest.
    Channel(EventLoop& loop, Connection::Target target);
    ~Channel();

    // Calls `respond` once, later, unless the channel is destroyed before. It may make more calls,
    // but must not destroy the channel.
    void call(const Call& call, Respond respond);

    const Address& address() const { return target_.address; }

    // Returns true if the call never reached the server.
    static bool is_unsent(const Status& status);

  private:
    class Session;

    EventLoop& loop_;
    Connection::Target target_;
    std::list<Session> sessions_;  // the last takes new calls, and the others finish theirs
};

}  // namespace whitewater::server
