// The real network of a server. Like the simulated one, it may lose messages, and never blocks.
#pragma once

#include <map>

#include "tools/server/config/config.hpp"
#include "tools/server/disk/starts.hpp"
#include "tools/server/machine/peer_protocol.hpp"
#include "tools/server/report/metrics.hpp"

namespace whitewater::server {

class Network {
  public:
    struct Settings {
        const Config& config;
        Tls accepting;
        Tls dialing;
        std::function<void(const Envelope&, ByteView)> deliver;
    };

    // Listens. Throws Refusal as Starts does.
    Network(EventLoop& loop, DataDirectory& directory, Settings settings);
    ~Network();

    // Keeps a connection to each other server from now on. If one of them knows this server with
    // other or later data, the event loop ends with a Refusal. Call it before the loop runs.
    void start(AcknowledgedProgress recovered);
    // Tells the other servers soon, and ahead of all later messages to them.
    void announce(AcknowledgedProgress promised);
    // Sends a copy. It is lost if there is no connection, or if too much is waiting already.
    void send(const Envelope& envelope, ByteView bytes);
    // From now on, loses all messages from and to these servers.
    void block(NodeSet servers) { blocked_ = servers; }
    NodeSet reachable() const;
    void report(Metrics& metrics) const;

  private:
    struct Link;
    class Caller;

    NodeId self() const { return directory_.manifest().server; }
    void dial(NodeId peer);
    void broadcast_progress();
    void tell(Link& link, std::span<const Start> starts);
    void hear_objection(Link& link, ByteView bytes);
    bool accepts(const Greeting& greeting);
    void send_locally(const Envelope& envelope, ByteView bytes);

    EventLoop& loop_;
    DataDirectory& directory_;
    Starts starts_;
    Settings settings_;
    std::map<NodeId, std::unique_ptr<Link>> links_;
    NodeSet blocked_;
    std::size_t local_bytes_ = 0;  // between this server and its own clients
    std::uint64_t sent_ = 0;
    std::uint64_t lost_ = 0;
    LocalTime next_broadcast_;
    Timer broadcast_{loop_, [this] { broadcast_progress(); }};
    Listener listener_;
};

}  // namespace whitewater::server
