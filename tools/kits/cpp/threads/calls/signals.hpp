// Signals. None comes from outside, and a thread can send one only to itself.
#pragma once

#include <threads/kernel.hpp>

namespace ww::threads {

// These answer rt_sigaction, rt_sigprocmask, sigaltstack, and signalfd4.
long set_signal_action(const SystemCall& call);
long set_signal_mask(const SystemCall& call);
long set_signal_stack(const SystemCall& call);
long make_signal_descriptor(const SystemCall& call);

// These answer kill and tgkill.
long signal_process(const SystemCall& call);
long signal_thread(const SystemCall& call);

// Runs the server's handler for SIGPIPE, if it has one.
void raise_broken_pipe();

}  // namespace ww::threads
