// Answers the calls that read a clock or sleep.
#include <sys/time.h>

#include <cerrno>
#include <threads/calls/clocks.hpp>
#include <threads/endings.hpp>

namespace ww::threads {

namespace {

// A negative number names the clock of a certain thread or process.
bool counts_processor_time(int clock) {
    return clock == CLOCK_PROCESS_CPUTIME_ID || clock == CLOCK_THREAD_CPUTIME_ID || clock < 0;
}

// Computing takes no simulated time. But a loop may compute until clock() has advanced, so each
// reading costs a microsecond.
timespec processor_time() {
    static std::uint64_t readings = 0;
    return timespec_of(scheduler().clock_offset() + ++readings);
}

long sleep_until(Instant deadline) {
    if (deadline > scheduler().now())
        scheduler().block(nullptr, deadline);
    else
        scheduler().sleep_for_no_time();
    return 0;
}

}  // namespace

long read_clock(const SystemCall& call) {
    const int clock = call.integer(0);
    if (clock > CLOCK_TAI) return -EINVAL;
    timespec& reading = *call.pointer<timespec>(1);
    reading = counts_processor_time(clock) ? processor_time() : reading_of(clock);
    return 0;
}

long read_time_of_day(const SystemCall& call) {
    const timespec now = reading_of(CLOCK_REALTIME);
    if (auto* const reading = call.pointer<timeval>(0))
        *reading = {now.tv_sec, now.tv_nsec / 1'000};
    if (auto* const zone = call.pointer<struct timezone>(1)) *zone = {};
    return 0;
}

long read_seconds(const SystemCall& call) {
    const time_t seconds = reading_of(CLOCK_REALTIME).tv_sec;
    if (auto* const reading = call.pointer<time_t>(0)) *reading = seconds;
    return seconds;
}

long sleep_for_duration(const SystemCall& call) {
    const auto* const duration = call.pointer<const timespec>(0);
    if (duration == nullptr) return -EFAULT;
    return is_valid(duration) ? sleep_until(instant_after(duration)) : -EINVAL;
}

long sleep_on_clock(const SystemCall& call) {
    const int clock = call.integer(0);
    const auto* const time = call.pointer<const timespec>(2);
    if (counts_processor_time(clock)) refuse_call("with a clock of processor time");
    if (time == nullptr) return -EFAULT;
    if (clock > CLOCK_TAI || !is_valid(time)) return -EINVAL;
    const bool is_absolute = (call.integer(1) & TIMER_ABSTIME) != 0;
    return sleep_until(is_absolute ? instant_at(clock, time) : instant_after(time));
}

}  // namespace ww::threads
