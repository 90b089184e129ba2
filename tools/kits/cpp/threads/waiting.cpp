// Simulates the calls that wait for descriptors.
#include <poll.h>
#include <sys/epoll.h>
#include <sys/syscall.h>

#include <threads/calls/clocks.hpp>
#include <threads/descriptor.hpp>
#include <threads/endings.hpp>
#include <threads/waiting.hpp>

namespace ww::threads {

namespace {

Instant after_milliseconds(int count) {
    return count < 0 ? never : scheduler().now() + static_cast<Instant>(count) * 1'000;
}

// Returns those of the wanted events that have happened. Errors and hang-ups are always wanted.
std::uint32_t events_of(const Descriptor& descriptor, std::uint32_t wanted) {
    std::uint32_t bits = descriptor.readiness();
    if ((bits & POLLIN) != 0) bits |= POLLRDNORM;
    if ((bits & POLLOUT) != 0) bits |= POLLWRNORM;
    return bits & (wanted | POLLERR | POLLHUP);
}

// Blocks until some descriptors are ready, and returns their number, or 0 after the deadline.
// `look(wake_up)` counts the ready ones. It may move `wake_up` to an earlier time, such as that at
// which a timer expires.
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
    std::uint32_t readiness() const override { refuse_call("to wait for a descriptor of epoll"); }
    long check_read(std::size_t /*size*/) const override { return -EINVAL; }

    std::optional<long> answer(const SystemCall& call) override {
        if (call.number == SYS_epoll_ctl) return change_watch(call);
        if (call.number != SYS_epoll_wait && call.number != SYS_epoll_pwait) return std::nullopt;
        if (call.integer(2) <= 0) return -EINVAL;
        return wait_for_any(after_milliseconds(call.integer(3)),
                            [&](Instant& wake_up) { return collect(call, wake_up); });
    }

  private:
    // A watch outlasts the close of its number as long as a duplicate keeps the descriptor open.
    struct Watch {
        int number;
        std::weak_ptr<Descriptor> descriptor;
        epoll_event wanted;
        std::uint64_t seen_changes = 0;
        bool is_armed = true;  // false after the event of EPOLLONESHOT
    };

    // Answers epoll_ctl(): adds, changes, or removes the watch of a descriptor. Returns 0, or the
    // error that Linux would return.
    long change_watch(const SystemCall& call) {
        const int operation = call.integer(1), number = call.integer(2);
        const auto* const wanted = call.pointer<const epoll_event>(3);
        if (wanted == nullptr && operation != EPOLL_CTL_DEL) return -EFAULT;
        const std::shared_ptr<Descriptor> watched = descriptor_at(number);
        if (!watched) return -EBADF;
        if (!watched->can_be_watched()) return -EPERM;
        if (watched.get() == this) return -EINVAL;
        if (operation < EPOLL_CTL_ADD || operation > EPOLL_CTL_MOD) return -EINVAL;
        // The number alone isn't enough. After a close, it may name another descriptor, while a
        // duplicate keeps the old watch alive.
        const auto existing =
            std::find_if(watches_.begin(), watches_.end(), [&](const Watch& watch) {
                return watch.number == number && watch.descriptor.lock() == watched;
            });
        const bool is_watched = existing != watches_.end();
        if (operation == EPOLL_CTL_ADD && is_watched) return -EEXIST;
        if (operation != EPOLL_CTL_ADD && !is_watched) return -ENOENT;
        if (operation == EPOLL_CTL_ADD) watches_.push_back({number, watched, *wanted});
        if (operation == EPOLL_CTL_MOD) *existing = {number, watched, *wanted};
        if (operation == EPOLL_CTL_DEL) watches_.erase(existing);
        note_change();  // a thread in epoll_wait() must look again, because the watch may be ready
        return 0;
    }

    // Returns the events that are due for a watch, and counts them as reported.
    static std::uint32_t take_events(Watch& watch, Instant& wake_up) {
        const std::shared_ptr<Descriptor> watched = watch.descriptor.lock();
        const std::uint32_t wanted = watch.wanted.events;
        if (!watch.is_armed) return 0;
        wake_up = std::min(wake_up, watched->due());
        const std::uint32_t events = events_of(*watched, wanted);
        const bool is_old = (wanted & EPOLLET) != 0 && watch.seen_changes == watched->changes;
        if (events == 0 || is_old) return 0;
        watch.seen_changes = watched->changes;
        watch.is_armed = (wanted & EPOLLONESHOT) == 0;
        return events;
    }

    // Writes the due events into the array of epoll_wait(), and returns their number. As on Linux,
    // a reported watch goes to the back of the line. LogCabin asks for one event at a time, so its
    // timers would starve if one busy socket always came first.
    long collect(const SystemCall& call, Instant& wake_up) {
        watches_.remove_if([](const Watch& watch) { return watch.descriptor.expired(); });
        std::list<Watch> reported;
        long count = 0;
        for (auto next = watches_.begin(); next != watches_.end() && count < call.integer(2);) {
            const auto watch = next++;
            const std::uint32_t events = take_events(*watch, wake_up);
            if (events == 0) continue;
            call.pointer<epoll_event>(1)[count++] = {events, watch->wanted.data};
            reported.splice(reported.end(), watches_, watch);
        }
        watches_.splice(watches_.end(), reported);
        return count;
    }

    std::list<Watch> watches_;
};

std::uint32_t poll_one(const pollfd& request, Instant& wake_up) {
    if (request.fd < 0) return 0;
    const std::shared_ptr<Descriptor> watched = descriptor_at(request.fd);
    if (!watched) return POLLNVAL;
    wake_up = std::min(wake_up, watched->due());
    return events_of(*watched, static_cast<std::uint16_t>(request.events));
}

long wait_in_poll(const SystemCall& call, Instant deadline) {
    auto* const requests = call.pointer<pollfd>(0);
    return wait_for_any(deadline, [&](Instant& wake_up) {
        long ready = 0;
        for (int i = 0; i < call.integer(1); ++i) {
            requests[i].revents = static_cast<short>(poll_one(requests[i], wake_up));
            if (requests[i].revents != 0) ++ready;
        }
        return ready;
    });
}

// One bit in one of the three sets of select().
struct Selected {
    fd_set* set;
    pollfd request;  // its events are those that leave the bit set
};

std::vector<Selected> selected_by(const SystemCall& call) {
    constexpr std::array<short, 3> events{POLLIN | POLLHUP | POLLERR, POLLOUT | POLLERR, POLLPRI};
    const int limit = std::min(call.integer(0), FD_SETSIZE);
    std::vector<Selected> selected;
    for (std::size_t kind = 0; kind < events.size(); ++kind) {
        auto* const set = call.pointer<fd_set>(1 + kind);
        for (int number = 0; set != nullptr && number < limit; ++number)
            if (FD_ISSET(number, set)) selected.push_back({set, {number, events[kind], 0}});
    }
    return selected;
}

}  // namespace

long make_epoll(const SystemCall& call) {
    const int flags = call.number == SYS_epoll_create1 ? call.integer(0) : 0;
    if (call.number == SYS_epoll_create && call.integer(0) <= 0) return -EINVAL;
    if ((flags & ~EPOLL_CLOEXEC) != 0) return -EINVAL;
    return install(std::make_shared<Epoll>(), flags);
}

long poll_for_milliseconds(const SystemCall& call) {
    return wait_in_poll(call, after_milliseconds(call.integer(2)));
}

long poll_for_duration(const SystemCall& call) {
    const auto* const duration = call.pointer<const timespec>(2);
    return is_valid(duration) ? wait_in_poll(call, instant_after(duration)) : -EINVAL;
}

// Answers pselect() by polling each descriptor in its sets. As on Linux, it leaves only the ready
// ones in the sets, and writes the remaining time back.
long wait_in_select(const SystemCall& call) {
    // The arguments are (number of descriptors, three sets, timeout). A null timeout means never.
    auto* const duration = call.pointer<timespec>(4);
    if (call.integer(0) < 0 || !is_valid(duration)) return -EINVAL;
    std::vector<Selected> selected = selected_by(call);
    for (const Selected& bit : selected)
        if (!descriptor_at(bit.request.fd)) return -EBADF;
    const Instant deadline = instant_after(duration);
    const long ready = wait_for_any(deadline, [&](Instant& wake_up) {
        long count = 0;
        for (Selected& bit : selected) {
            const std::uint32_t events = poll_one(bit.request, wake_up);
            // poll_one() always reports errors and hang-ups, but not every set counts them.
            bit.request.revents = static_cast<short>(events & bit.request.events);
            if (bit.request.revents != 0) ++count;
        }
        return count;
    });
    for (const Selected& bit : selected)
        if (bit.request.revents == 0) FD_CLR(bit.request.fd, bit.set);
    const Instant left = deadline - std::min(deadline, scheduler().now());
    if (duration != nullptr) *duration = timespec_of(left);
    return ready;
}

long wait_forever(const SystemCall& /*call*/) {
    for (;;) scheduler().block(nullptr);
}

}  // namespace ww::threads
