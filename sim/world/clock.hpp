// The clock of one machine: true time with an offset, a drift, and an optional freeze.
#pragma once

#include <cstdint>

#include "sim/base/ratio.hpp"
#include "sim/base/time.hpp"

namespace whitewater::sim {

// Maps true time to local time linearly between two changes. Each change carries over the fraction
// of a microsecond, so the error stays below one microsecond however often the rate changes.
class Clock {
  public:
    Clock() = default;
    // A clock that shows `offset` at true time 0. REQUIRES: `drift` is above -100%.
    Clock(Duration offset, Ratio drift);

    // Returns what the clock shows. REQUIRES: `t` is not before the last change.
    LocalTime local(Time t) const;

    // Returns the first true time, but at least `now`, at which the clock shows `deadline` or
    // more. Returns Time::never() if it never will without another change.
    Time reaches(LocalTime deadline, Time now) const;

    // These change the clock at true time `now`. Only step() makes it jump.
    void step(Time now, Duration by);
    void set_drift(Time now, Ratio drift);  // REQUIRES: `drift` is above -100%
    void freeze(Time now);
    void unfreeze(Time now);

    Ratio drift() const { return {rate_ - Ratio::one}; }  // even while frozen
    bool is_frozen() const { return is_frozen_; }
    // Returns how far the clock is ahead of true time.
    Duration offset(Time now) const { return {local(now).us - now.us}; }

  private:
    // A duration in microseconds and millionths of a microsecond.
    struct Elapsed {
        std::int64_t whole = 0;
        std::int64_t millionths = 0;
    };
    Elapsed elapsed(Time t) const;
    void start_segment(Time now);

    Time since_;                      // the last change
    LocalTime shown_;                 // what the clock showed then
    std::int64_t fraction_ = 0;       // plus this many millionths of a microsecond
    std::int64_t rate_ = Ratio::one;  // local millionths per true microsecond
    bool is_frozen_ = false;
};

}  // namespace whitewater::sim
