// Simulates the descriptors from which a thread reads a count of events or of expirations.
#include <poll.h>
#include <sys/eventfd.h>
#include <sys/syscall.h>
#include <sys/timerfd.h>

#include <cstring>
#include <threads/calls/clocks.hpp>
#include <threads/calls/counters.hpp>
#include <threads/descriptor.hpp>

namespace ww::threads {

namespace {

class Counter : public Descriptor {
  public:
    long check_read(std::size_t size) const final {
        return size < sizeof(std::uint64_t) ? -EINVAL : 0;
    }

    long read(char* bytes, std::size_t size) final {
        if (const long error = check_read(size)) return error;  // readv() may have a small part
        const std::uint64_t count = take();
        std::memcpy(bytes, &count, sizeof count);
        return sizeof count;
    }

  private:
    virtual std::uint64_t take() = 0;
};

class EventCounter final : public Counter {
  public:
    explicit EventCounter(const SystemCall& call)
        : count_(static_cast<unsigned>(call.integer(0))),
          is_semaphore_((call.integer(1) & EFD_SEMAPHORE) != 0) {}

    std::uint32_t readiness() const override {
        std::uint32_t bits = count_ > 0 ? POLLIN : 0;
        if (count_ < largest) bits |= POLLOUT;
        return bits;
    }

    // Adds the written number to the count, as an eventfd does. Waits for a read while the sum
    // would be too large.
    long write(std::string_view bytes) override {
        std::uint64_t added = 0;
        if (bytes.size() < sizeof added) return -EINVAL;
        std::memcpy(&added, bytes.data(), sizeof added);
        if (added > largest) return -EINVAL;
        while (added > largest - count_) {
            if (!is_blocking()) return after_retry(-EAGAIN);
            is_writer_waiting_ = true;
            await_change(never);
        }
        count_ += added;
        note_change();
        return sizeof added;
    }

  private:
    static constexpr std::uint64_t largest = UINT64_MAX - 1;

    std::uint64_t take() override {
        const std::uint64_t taken = is_semaphore_ ? 1 : count_;
        if (is_writer_waiting_ || count_ == largest) note_change();
        is_writer_waiting_ = false;
        count_ -= taken;
        return taken;
    }

    std::uint64_t count_;
    bool is_semaphore_;
    bool is_writer_waiting_ = false;
};

class Timer final : public Counter {
  public:
    explicit Timer(long clock) : clock_(clock) {}

    std::uint32_t readiness() const override { return due_ <= scheduler().now() ? POLLIN : 0; }
    Instant due() const override { return due_ > scheduler().now() ? due_ : never; }

    std::optional<long> answer(const SystemCall& call) override {
        if (call.number == SYS_timerfd_settime) return set(call);
        if (call.number != SYS_timerfd_gettime) return std::nullopt;
        *call.pointer<itimerspec>(1) = setting();
        return 0;
    }

  private:
    std::uint64_t take() override {
        const std::uint64_t count = period_ == 0 ? 1 : 1 + (scheduler().now() - due_) / period_;
        due_ = period_ == 0 ? never : due_ + count * period_;
        ++changes;
        return count;
    }

    std::uint64_t time_left() const {
        const Instant now = scheduler().now();
        if (due_ == never) return 0;
        if (due_ > now) return due_ - now;
        return period_ == 0 ? 0 : period_ - (now - due_) % period_;
    }

    itimerspec setting() const { return {timespec_of(period_), timespec_of(time_left())}; }

    // Answers timerfd_settime(): arms the timer in simulated time, or disarms it for the value 0.
    long set(const SystemCall& call) {
        constexpr int known_flags = TFD_TIMER_ABSTIME | TFD_TIMER_CANCEL_ON_SET;
        // The arguments are (fd, flags, new_value, old_value). Copy the new value, because the last
        // two may point to the same memory.
        const itimerspec wanted = *call.pointer<const itimerspec>(2);
        if ((call.integer(1) & ~known_flags) != 0) return -EINVAL;
        if (!is_valid(&wanted.it_value) || !is_valid(&wanted.it_interval)) return -EINVAL;
        if (auto* const old = call.pointer<itimerspec>(3)) *old = setting();
        period_ = microseconds_in(wanted.it_interval);
        if (microseconds_in(wanted.it_value) == 0)
            due_ = never;
        else if ((call.integer(1) & TFD_TIMER_ABSTIME) != 0)
            due_ = instant_at(clock_, &wanted.it_value);
        else
            due_ = instant_after(&wanted.it_value);
        note_change();
        return 0;
    }

    long clock_;
    Instant due_ = never;
    std::uint64_t period_ = 0;
};

}  // namespace

long make_event_counter(const SystemCall& call) {
    if (has_unknown_flags(call.integer(1) & ~EFD_SEMAPHORE)) return -EINVAL;
    return install(std::make_shared<EventCounter>(call), call.integer(1));
}

long make_timer(const SystemCall& call) {
    const int clock = call.integer(0);
    const bool is_known = clock == CLOCK_REALTIME || clock == CLOCK_MONOTONIC ||
                          (clock >= CLOCK_BOOTTIME && clock <= CLOCK_BOOTTIME_ALARM);
    if (!is_known || has_unknown_flags(call.integer(1))) return -EINVAL;
    return install(std::make_shared<Timer>(clock), call.integer(1));
}

}  // namespace ww::threads
