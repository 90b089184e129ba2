// The real network of a server. Like the simulated one, it may lose messages, and never blocks.
#pragma once

#include <map>
#include <vector>

#include "tools/server/disk/data_directory.hpp"
#include "tools/server/machine/peer_protocol.hpp"
#include "tools/server/report/metrics.hpp"

namespace whitewater::server {

class Network {
  public:
    struct Settings {
        std::vector<Address> servers;  // n1 comes first
        Tls accepting;
        Tls dialing;
        Duration patience;  // see Connection::Target
        std::function<void(const Envelope&, ByteView)> deliver;
    };

    // Listens, and keeps a connection to each other server. If one of them knows this server under
    // another identity, the event loop ends with a Refusal.
    Network(EventLoop& loop, DataDirectory& directory, Settings settings);
    ~Network();

    // Sends a copy. It is lost if there is no connection, or if too much is waiting already.
    void send(const Envelope& envelope, ByteView bytes);
    // From now on, loses all messages from and to these servers.
    void block(NodeSet servers) { blocked_ = servers; }
    NodeSet reachable() const;
    void report(Metrics& metrics) const;

  private:
    struct Link;

    NodeId self() const { return directory_.manifest().server; }
    void dial(NodeId peer);
    bool accepts(const Greeting& greeting);
    void receive(const Envelope& envelope, ByteView bytes) const;
    void send_locally(const Envelope& envelope, ByteView bytes);

    EventLoop& loop_;
    DataDirectory& directory_;
    Settings settings_;
    std::map<NodeId, std::unique_ptr<Link>> links_;
    NodeSet blocked_;
    std::size_t local_bytes_ = 0;  // between this server and its own clients
    std::uint64_t sent_ = 0;
    std::uint64_t lost_ = 0;
    Listener listener_;
};

}  // namespace whitewater::server
