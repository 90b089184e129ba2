// The addresses of sockets, and which socket of this server has which port.
#pragma once

#include <netinet/in.h>

#include <threads/calls/socket_options.hpp>
#include <threads/descriptor.hpp>

namespace ww::threads {

struct Address {
    in_addr_t host = INADDR_ANY;  // in the order of the host, as is the port
    std::uint32_t port = 0;

    bool is_loopback() const { return host >> 24 == IN_LOOPBACKNET; }
};

// Reads the address of bind or connect. Returns an error, or 0.
long read_address(const SystemCall& call, Address& address);

// Answers a call such as getsockname.
long give_address(Address address, const SystemCall& call);

// A socket, as far as it concerns ports. Results are an error, or 0.
class PortHolder : public Descriptor {
  public:
    ~PortHolder() override { release_port(); }

    // Returns the listener that gets a connection, or null.
    static PortHolder* listener_for(Address from, Address to);

  protected:
    // Binds the socket. For the port 0, it chooses a free one.
    long claim_port(Address address);
    // Holds the port of the listener that has accepted this socket.
    void share_port(Address address);
    void release_port();
    // REQUIRES: it has a port.
    long begin_listening();

    Address local;
    SocketOptions options;
    bool is_listening = false;

  private:
    bool is_taken(Address address) const;
};

}  // namespace ww::threads
