// Simulates the calls that wait for descriptors, and the descriptors that only serve to wake them.
#include <poll.h>
#include <sys/epoll.h>
#include <sys/eventfd.h>
#include <sys/syscall.h>
#include <sys/timerfd.h>

#include <cstring>
#include <threads/clocks.hpp>
#include <threads/descriptor.hpp>
#include <threads/endings.hpp>
#include <threads/waiting.hpp>

namespace ww::threads {

namespace {

long give_number(std::uint64_t number, char* bytes) {
    std::memcpy(bytes, &number, sizeof number);
    return sizeof number;
}

class EventCounter final : public Descriptor {
  public:
    explicit EventCounter(const SystemCall& call)
        : count_(static_cast<unsigned>(call.integer(0))),
          is_semaphore_((call.integer(1) & EFD_SEMAPHORE) != 0) {}

    std::uint32_t readiness() const override { return POLLOUT | (count_ > 0 ? POLLIN : 0); }

    long read(char* bytes, std::size_t size) override {
        if (size < sizeof count_) return -EINVAL;
        const std::uint64_t taken = is_semaphore_ ? 1 : count_;
        count_ -= taken;
        return give_number(taken, bytes);
    }

    long write(std::string_view bytes) override {
        std::uint64_t added = 0;
        if (bytes.size() < sizeof added) return -EINVAL;
        std::memcpy(&added, bytes.data(), sizeof added);
        count_ += added;
        note_change();
        return sizeof added;
    }

  private:
    std::uint64_t count_;
    bool is_semaphore_;
};

class Timer final : public Descriptor {
  public:
    explicit Timer(long clock) : clock_(clock) {}

    std::uint32_t readiness() const override { return due_ <= scheduler().now() ? POLLIN : 0; }
    Instant due() const override { return due_ > scheduler().now() ? due_ : never; }

    long read(char* bytes, std::size_t size) override {
        if (size < sizeof period_) return -EINVAL;
        const std::uint64_t count = period_ == 0 ? 1 : 1 + (scheduler().now() - due_) / period_;
        due_ = period_ == 0 ? never : due_ + count * period_;
        ++changes;
        return give_number(count, bytes);
    }

    std::optional<long> answer(const SystemCall& call) override {
        if (call.number != SYS_timerfd_settime) return std::nullopt;
        const auto& wanted = *call.pointer<const itimerspec>(2);
        if (auto* const old = call.pointer<itimerspec>(3))
            *old = {timespec_of(period_),
                    timespec_of(due() == never ? 0 : due_ - scheduler().now())};
        period_ = microseconds_in(wanted.it_interval);
        due_ = (call.integer(1) & TFD_TIMER_ABSTIME) != 0 ? instant_at(clock_, &wanted.it_value)
                                                          : instant_after(&wanted.it_value);
        if (microseconds_in(wanted.it_value) == 0) due_ = never;
        note_change();
        return 0;
    }

  private:
    long clock_;
    Instant due_ = never;
    std::uint64_t period_ = 0;
};

Instant after_milliseconds(int count) {
    return count < 0 ? never : scheduler().now() + static_cast<Instant>(count) * 1'000;
}

// Calls `look(wake_up)` until it finds something, or the time is over. It returns how many
// descriptors are ready, and may move wake_up to an earlier time.
template <class Look>
long wait_for_any(Instant deadline, const Look& look) {
    // A loop may also wait for a descriptor that is always ready, such as a writable socket.
    scheduler().count_place(Scheduler::weight_of_retry / 10);
    for (;;) {
        Instant wake_up = deadline;
        const long ready = look(wake_up);
        if (ready > 0) return ready;
        if (deadline <= scheduler().now()) return after_retry(0L);
        await_change(wake_up);
    }
}

class Epoll final : public Descriptor {
  public:
    std::uint32_t readiness() const override { refuse("it nests epoll, which isn't simulated"); }

    std::optional<long> answer(const SystemCall& call) override {
        if (call.number == SYS_epoll_ctl) return change_watch(call);
        if (call.number != SYS_epoll_wait && call.number != SYS_epoll_pwait) return std::nullopt;
        return wait_for_any(after_milliseconds(call.integer(3)),
                            [&](Instant& wake_up) { return collect(call, wake_up); });
    }

  private:
    struct Watch {
        std::weak_ptr<Descriptor> descriptor;  // the watch ends when that is closed
        epoll_event wanted;
        std::uint64_t seen_changes;
    };

    long change_watch(const SystemCall& call) {
        const int operation = call.integer(1), number = call.integer(2);
        const std::shared_ptr<Descriptor> watched = descriptor_at(number);
        if (!watched) return -EPERM;  // as Linux answers for a real file
        Watch& watch = watches_[number];
        const bool is_watched = watch.descriptor.lock() == watched;
        if (is_watched == (operation == EPOLL_CTL_ADD)) return is_watched ? -EEXIST : -ENOENT;
        watch =
            operation == EPOLL_CTL_DEL ? Watch{} : Watch{watched, *call.pointer<epoll_event>(3), 0};
        note_change();
        return 0;
    }

    long collect(const SystemCall& call, Instant& wake_up) {
        long ready = 0;
        for (auto& [number, watch] : watches_) {
            const std::shared_ptr<Descriptor> watched = watch.descriptor.lock();
            const std::uint32_t wanted = watch.wanted.events;
            if (!watched || wanted == 0) continue;
            const std::uint32_t bits = watched->readiness() & (wanted | POLLERR | POLLHUP);
            const bool is_old = (wanted & EPOLLET) != 0 && watch.seen_changes == watched->changes;
            wake_up = std::min(wake_up, watched->due());
            if (bits == 0 || is_old || ready == call.integer(2)) continue;
            call.pointer<epoll_event>(1)[ready++] = {bits, watch.wanted.data};
            watch.seen_changes = watched->changes;
            if ((wanted & EPOLLONESHOT) != 0) watch.wanted.events = 0;
        }
        return ready;
    }

    std::map<int, Watch> watches_;
};

long wait_in_poll(pollfd* first, std::size_t count, Instant deadline) {
    return wait_for_any(deadline, [&](Instant& wake_up) {
        long ready = 0;
        for (pollfd* each = first; each != first + count; ++each) {
            const std::shared_ptr<Descriptor> watched = descriptor_at(each->fd);
            // Nobody types, so standard input is never ready. Other real files always are.
            const int of_real_file = each->fd <= 0 ? 0 : POLLIN | POLLOUT;
            const int bits = watched ? static_cast<int>(watched->readiness()) : of_real_file;
            each->revents = static_cast<short>(bits & (each->events | POLLERR | POLLHUP));
            if (watched) wake_up = std::min(wake_up, watched->due());
            if (each->revents != 0) ++ready;
        }
        return ready;
    });
}

long wait_in_select(const SystemCall& call) {
    const auto in_set = [&call](std::size_t position, int number) {
        return call.pointer<fd_set>(position) != nullptr &&
               FD_ISSET(number, call.pointer<fd_set>(position));
    };
    std::vector<pollfd> asked;
    for (int number = 0; number < call.integer(0); ++number) {
        const int events = (in_set(1, number) ? POLLIN : 0) | (in_set(2, number) ? POLLOUT : 0);
        if (events != 0) asked.push_back({number, static_cast<short>(events), 0});
    }
    auto* const time = call.pointer<timespec>(4);
    const Instant deadline = instant_after(time);
    wait_in_poll(asked.data(), asked.size(), deadline);
    if (time != nullptr) *time = timespec_of(deadline - std::min(deadline, scheduler().now()));
    long ready = 0;
    for (const auto& [position, bit] : {std::pair(1U, POLLIN), {2U, POLLOUT}, {3U, 0}}) {
        auto* const set = call.pointer<fd_set>(position);
        if (set == nullptr) continue;
        for (int number = 0; number < call.integer(0); ++number) FD_CLR(number, set);
        for (const pollfd& each : asked) {
            if ((each.events & bit) == 0 || (each.revents & (bit | POLLERR | POLLHUP)) == 0)
                continue;
            FD_SET(each.fd, set);
            ++ready;
        }
    }
    return ready;
}

}  // namespace

std::optional<long> answer_for_waiting(const SystemCall& call) {
    const auto count = static_cast<std::size_t>(call.arguments[1]);
    switch (call.number) {
        case SYS_eventfd2:
            return install(std::make_shared<EventCounter>(call), call.integer(1));
        case SYS_timerfd_create:
            return install(std::make_shared<Timer>(call.integer(0)), call.integer(1));
        case SYS_epoll_create:
        case SYS_epoll_create1:
            return install(std::make_shared<Epoll>());
        case SYS_poll:
            return wait_in_poll(call.pointer<pollfd>(0), count,
                                after_milliseconds(call.integer(2)));
        case SYS_ppoll:
            return wait_in_poll(call.pointer<pollfd>(0), count,
                                instant_after(call.pointer<const timespec>(2)));
        case SYS_pselect6:  // select() calls this, too
            return wait_in_select(call);
        case SYS_pause:
            return wait_in_poll(nullptr, 0, never);
        default:
            return std::nullopt;
    }
}

}  // namespace ww::threads
