// TCP sockets on Whitewater's streams, and pipes. Server N has the address 10.0.0.N.
#pragma once

#include <netinet/in.h>

#include <optional>
#include <threads/kernel.hpp>
#include <whitewater/values.hpp>

namespace ww::threads {

inline constexpr in_addr_t network_of_servers = 0x0a00'0000;  // in the order of the host

// Connects this server to the others. Until then, it has only its loopback.
void join_network(ServerId self, const Raft& description);

// Answers a call that makes a socket or a pipe, or asks for the machine's name. Returns nullopt
// for any other.
std::optional<long> answer_for_network(const SystemCall& call);

// Handles an event such as WW_STREAM_WRITE. It never blocks.
void receive_from_stream(const ww_event& event);

}  // namespace ww::threads
