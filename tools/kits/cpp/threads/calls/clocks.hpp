// Converts between the program's clocks and the server's time.
#pragma once

#include <algorithm>
#include <ctime>
#include <threads/scheduler.hpp>

namespace ww::threads {

// Returns the reading of a clock when the server's time is 0. No clock begins at 0, because many
// programs take that for "never".
inline std::uint64_t origin_of(long clock) {
    constexpr std::uint64_t year_2000 = 946'684'800'000'000, uptime = 1'000'000'000;
    const bool is_of_day = clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE ||
                           clock == CLOCK_REALTIME_ALARM || clock == CLOCK_TAI;
    return (is_of_day ? year_2000 : uptime) + scheduler().clock_offset();
}

// Returns false if Linux rejects this time with EINVAL. Null means "forever", and is valid.
inline bool is_valid(const timespec* time) {
    if (time == nullptr) return true;
    return time->tv_sec >= 0 && time->tv_nsec >= 0 && time->tv_nsec < 1'000'000'000;
}

// Rounds up, so that a timer is due when its thread wakes.
inline std::uint64_t microseconds_in(const timespec& time) {
    constexpr time_t longest = never / 4'000'000;
    return static_cast<std::uint64_t>(std::clamp<time_t>(time.tv_sec, 0, longest) * 1'000'000 +
                                      (time.tv_nsec + 999) / 1'000);
}

inline timespec timespec_of(std::uint64_t microseconds) {
    return {static_cast<time_t>(microseconds / 1'000'000),
            static_cast<long>(microseconds % 1'000'000 * 1'000)};
}

inline timespec reading_of(long clock) {
    return timespec_of(origin_of(clock) + scheduler().now());
}

// These two return `never` for null.
inline Instant instant_after(const timespec* duration) {
    return duration == nullptr ? never : scheduler().now() + microseconds_in(*duration);
}
inline Instant instant_at(long clock, const timespec* reading) {
    if (reading == nullptr) return never;
    return std::max(microseconds_in(*reading), origin_of(clock)) - origin_of(clock);
}

// These answer clock_gettime, gettimeofday, time, nanosleep, and clock_nanosleep.
long read_clock(const SystemCall& call);
long read_time_of_day(const SystemCall& call);
long read_seconds(const SystemCall& call);
long sleep_for_duration(const SystemCall& call);
long sleep_on_clock(const SystemCall& call);

}  // namespace ww::threads
