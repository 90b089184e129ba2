// TCP sockets on Whitewater's streams. Server N has the address 10.0.0.N.
#pragma once

#include <netinet/in.h>

#include <threads/kernel.hpp>
#include <whitewater/values.hpp>

namespace ww::threads {

inline constexpr in_addr_t network_of_servers = 0x0a00'0000;  // in the order of the host

// Connects this server to the others. Until then, it has only its loopback.
void join_network(ServerId self, const Raft& description);

// Returns the number of this server, or 0 before it has joined.
ServerId own_server();

// These answer socket, socketpair, and uname.
long make_socket(const SystemCall& call);
long make_pair_of_sockets(const SystemCall& call);
long tell_name_of_machine(const SystemCall& call);

// Handles an event such as WW_STREAM_WRITE. It never blocks.
void receive_from_stream(const ww_event& event);

}  // namespace ww::threads
