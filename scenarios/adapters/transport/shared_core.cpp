// Sets the affinity of threads. If that fails, the runs are only slower.
#include "scenarios/adapters/transport/shared_core.hpp"

#include <unistd.h>

#include "scenarios/adapters/transport/process_tree.hpp"

namespace whitewater::programs {

namespace {

constexpr std::chrono::milliseconds time_on_a_core(500);
constexpr int waits_while_unpinned = 8;  // the kernel looks for an idle core whenever it wakes us

}  // namespace

SharedCore::SharedCore() {
    ::sched_getaffinity(0, sizeof allowed_, &allowed_);
    pin_to_current_core();
}

SharedCore::~SharedCore() {
    unpin();
}

void SharedCore::count_wait() {
    if (unpinned_waits_ == 0) {
        if (std::chrono::steady_clock::now() < next_choice_) return;
        unpin();
        unpinned_waits_ = waits_while_unpinned;
    } else if (--unpinned_waits_ == 0) {
        const cpu_set_t before = chosen_;
        pin_to_current_core();
        if (CPU_EQUAL(&before, &chosen_)) return;
        for (const pid_t program : descendants_of(::getpid()).processes)
            for (const pid_t thread : threads_of(program))
                ::sched_setaffinity(thread, sizeof chosen_, &chosen_);
    }
}

void SharedCore::pin_to_current_core() {
    next_choice_ = std::chrono::steady_clock::now() + time_on_a_core;
    const int core = ::sched_getcpu();
    if (core < 0) return;
    CPU_ZERO(&chosen_);
    CPU_SET(static_cast<std::size_t>(core), &chosen_);
    ::sched_setaffinity(0, sizeof chosen_, &chosen_);
}

void SharedCore::unpin() const {
    ::sched_setaffinity(0, sizeof allowed_, &allowed_);
}

}  // namespace whitewater::programs
