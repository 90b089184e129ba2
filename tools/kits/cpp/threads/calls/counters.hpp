// The descriptors that only serve to wake a thread: eventfd and timerfd.
#pragma once

#include <threads/kernel.hpp>

namespace ww::threads {

// These answer eventfd2 and timerfd_create.
long make_event_counter(const SystemCall& call);
long make_timer(const SystemCall& call);

}  // namespace ww::threads
