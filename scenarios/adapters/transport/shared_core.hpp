// Keeps this process and the programs that it starts on one core.
//
// The two sides of a pipe take turns, and waking another core for each message would take longer
// than the work. But two workers may happen to start on the same core, and a program stays for a
// whole campaign. So the kernel may move this process now and then, and its programs follow.
#pragma once

#include <sched.h>

#include <chrono>

namespace whitewater::programs {

class SharedCore {
  public:
    SharedCore();
    // Lets this process run on all its cores again.
    ~SharedCore();
    SharedCore(const SharedCore&) = delete;
    SharedCore& operator=(const SharedCore&) = delete;

    // Counts a wait for the program; call it after each. Twice per second, it unpins this process
    // for a few waits, and then pins it and its programs to the core that the kernel chose.
    void count_wait();

  private:
    void pin_to_current_core();
    void unpin() const;

    cpu_set_t allowed_{};
    cpu_set_t chosen_{};
    std::chrono::steady_clock::time_point next_choice_;
    int unpinned_waits_ = 0;  // waits until the process is pinned again; 0 while it is pinned
};

}  // namespace whitewater::programs
