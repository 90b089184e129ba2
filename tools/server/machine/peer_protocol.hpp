// The bytes between servers. A connection carries a greeting, then messages.
//
// A message to `nobody` lists starts of its sender: first all, and then the current one whenever
// its progress has grown (see Starts). If the receiver knows better, it answers with the start that
// it knows. Nothing else goes that way. Earlier versions send neither, and ignore both.
#pragma once

#include <functional>

#include "sim/base/ids.hpp"
#include "tools/server/net/connection.hpp"

namespace whitewater::server {

struct Greeting {
    std::uint64_t cluster = 0;
    NodeId from;
    NodeId to;
    std::uint64_t identity = 0;  // of the sender's data; see Manifest
    std::uint64_t expected = 0;  // the identity under which it knows the receiver; 0: none yet
};

// Says where a message goes. Its addresses are those of servers, or of their clients.
struct Envelope {
    NodeId from;
    NodeId to;
    std::uint64_t id = 0;  // for the trace
};

inline constexpr std::size_t max_message = 512U << 20U;  // bytes

Bytes encode(const Greeting& greeting);
// Returns the bytes that precede a message of this size.
Bytes encode(const Envelope& envelope, std::size_t size);

// Reads what another server sends. Accepts any bytes.
class PeerSession : public Visitor {
  public:
    struct Handlers {
        std::function<bool(const Greeting&)> greeted;  // returns false to refuse it
        std::function<void(const Envelope&, ByteView)> received;
    };

    explicit PeerSession(Handlers handlers) : handlers_(std::move(handlers)) {}

    bool receive(ByteView bytes) override;
    bool is_known() const override { return peer_ != nobody; }

  private:
    bool read_greeting(Reader& from);

    Handlers handlers_;
    NodeId peer_;
    Bytes unread_;
};

}  // namespace whitewater::server
