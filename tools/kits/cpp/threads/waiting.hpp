// The ways to wait for several descriptors at once: select, poll, and epoll.
#pragma once

#include <threads/kernel.hpp>

namespace ww::threads {

// Answers epoll_create and epoll_create1. The descriptor answers the other calls of epoll.
long make_epoll(const SystemCall& call);

// These answer poll, ppoll, pselect6 (which select() calls), and pause.
long poll_for_milliseconds(const SystemCall& call);
long poll_for_duration(const SystemCall& call);
long wait_in_select(const SystemCall& call);
long wait_forever(const SystemCall& call);

}  // namespace ww::threads
