// Measures how long another process has spent on its current event.
#include <unistd.h>

#include <algorithm>
#include <ctime>

#include "scenarios/adapters/transport/process_tree.hpp"
#include "scenarios/workers/worker.hpp"

namespace whitewater::workers {

bool HangWatch::is_due() const {
    // This is a little less than the pool waits for news.
    return Clock::now() - last_check_ >= std::chrono::milliseconds(90);
}

std::chrono::nanoseconds HangWatch::cpu_time(pid_t process) const {
    clockid_t clock{};
    timespec used{};
    if (::clock_getcpuclockid(process, &clock) != 0 || ::clock_gettime(clock, &used) != 0)
        return cpu_at_step_;  // the process has just ended, so use an earlier reading
    return std::chrono::seconds(used.tv_sec) + std::chrono::nanoseconds(used.tv_nsec);
}

// The limits count processor time and sleep, and not the time on the clock, so a busy machine
// doesn't look like a hang. Sleep is summed over all calls that find the process and its programs
// asleep. So an endless loop that wakes now and then also counts as sleeping.
std::optional<Death::Cause> HangWatch::hang(pid_t process, const volatile Activity& activity,
                                            const HangLimits& limits) {
    using std::chrono::milliseconds;
    // Count at most this much for one call. After Ctrl-Z, the process was probably stopped, too,
    // and not asleep.
    constexpr milliseconds longest_interval(250);
    const Clock::time_point now = Clock::now();
    const auto since_check = std::chrono::duration_cast<milliseconds>(now - last_check_);
    last_check_ = now;

    const Position position{activity.seed, activity.steps + activity.service_returns};
    const bool has_progressed = std::exchange(position_, position) != position;
    // Start measuring again. Whitewater may judge a run for a long time without any event, and the
    // start of a program is no event either.
    if (has_progressed || !activity.is_simulating ||
        activity.program == Activity::Program::starting) {
        cpu_at_step_ = cpu_time(process);
        programs_cpu_at_step_.reset();
        idle_ = {};
        return std::nullopt;
    }
    if (cpu_time(process) - cpu_at_step_ >= limits.busy) return Death::Cause::hang;
    if (!adapters::is_asleep(process)) return std::nullopt;

    // A sleeping process may be waiting for the adapter's program, so see what that is doing.
    adapters::Descendants programs = adapters::descendants_of(process);
    std::erase(programs.processes, ::getpid());  // a test is watched by its own child
    if (!programs_cpu_at_step_) programs_cpu_at_step_ = programs.cpu_time;
    if (programs.cpu_time - *programs_cpu_at_step_ >= limits.busy_programs)
        return Death::Cause::hang;
    if (std::ranges::all_of(programs.processes, adapters::is_asleep))
        idle_ += std::min(since_check, longest_interval);
    if (idle_ >= limits.idle) return Death::Cause::sleep;
    return std::nullopt;
}

}  // namespace whitewater::workers
