// The descriptors for which a thread can wait: pipes, eventfd, timerfd, and epoll.
#pragma once

#include <optional>
#include <threads/kernel.hpp>

namespace ww::threads {

// Answers a call that makes such a descriptor, uses one, or waits. Returns nullopt for any other.
std::optional<long> answer_for_descriptor(const SystemCall& call);

// Returns a descriptor that stands for /dev/urandom.
long open_random_device();

// Fills the bytes from the server's seed, and returns their number.
long fill_randomly(char* bytes, long size);

}  // namespace ww::threads
