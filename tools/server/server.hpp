// One real server: all its parts, from the ports to the disk.
#pragma once

#include "tools/server/etcd_service.hpp"
#include "tools/server/grpc/server_session.hpp"
#include "tools/server/machine/network.hpp"

namespace whitewater::server {

// A request takes this way:
//
//     client -> ServerSession -> EtcdService -> Gateway -> Network -> the leader's Member
//
// There, kv::Replica runs on a RealMachine, and the answer goes back the same way.
class Server {
  public:
    struct Certificates {
        Tls for_clients;
        Tls for_peers;
        Tls to_peers;
    };

    // Recovers, and begins to listen. This, and later the event loop, throw Refusal if the data
    // must not be used, and std::system_error if a file or an address can't be. `config` must
    // outlive the server.
    Server(EventLoop& loop, const Config& config, NodeId self, const Certificates& certificates);

    // Loses all messages between these servers and the others; empty: none.
    void partition(NodeSet side);
    // Hands over if it leads, finishes the requests in progress, and then stops the event loop.
    void shut_down();

  private:
    void deliver(const Envelope& envelope, ByteView bytes);
    void go_on_shutting_down();
    Metrics metrics() const;

    EventLoop& loop_;
    const Config& config_;
    DataDirectory directory_;
    Tracer tracer_;
    Network network_;
    Host host_;
    Gateway gateway_;
    Member member_;
    EtcdService etcd_;
    Service service_;
    Listener clients_;
    std::optional<Listener> scrapers_;
    std::optional<LocalTime> shutdown_began_;
    bool is_idle_ = false;
    Timer shutdown_{loop_, [this] { go_on_shutting_down(); }};
};

}  // namespace whitewater::server
