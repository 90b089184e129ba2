// The ways to wait for several things at once: select, poll, epoll, eventfd, and timerfd.
#pragma once

#include <optional>
#include <threads/kernel.hpp>

namespace ww::threads {

// Answers a call that waits, or makes a descriptor for that. Returns nullopt for any other.
std::optional<long> answer_for_waiting(const SystemCall& call);

}  // namespace ww::threads
