// Simulates descriptors in memory. Their numbers lie above those of real files.
#include <fcntl.h>
#include <poll.h>
#include <sys/epoll.h>
#include <sys/eventfd.h>
#include <sys/ioctl.h>
#include <sys/syscall.h>
#include <sys/timerfd.h>

#include <cerrno>
#include <cstring>
#include <memory>
#include <threads/clocks.hpp>
#include <threads/descriptors.hpp>
#include <threads/endings.hpp>

namespace ww::threads {

namespace {

struct Descriptor {
    enum class Kind { pipe_reader, pipe_writer, event, timer, epoll, random };
    struct Watch {
        epoll_event wanted;
        std::uint64_t seen_changes;  // for EPOLLET
    };

    Kind kind;
    int flags = 0;
    std::uint64_t changes = 1;

    std::string unread{};                   // of a pipe, which is never full
    std::weak_ptr<Descriptor> other_end{};  // of a pipe
    std::uint64_t count = 0;                // of an event
    long clock = 0;                         // of a timer, as are the next two
    Instant due = never;
    std::uint64_t period = 0;
    std::map<int, Watch> watches{};  // of an epoll
};
using Kind = Descriptor::Kind;

constexpr int first_number = 512;

// Threads wait for this table as a whole, and look again after each change.
auto& descriptors() {
    static std::map<int, std::shared_ptr<Descriptor>> table;  // constructors may need it
    return table;
}

std::shared_ptr<Descriptor> descriptor_at(int number) {
    const auto found = descriptors().find(number);
    return found == descriptors().end() ? nullptr : found->second;
}

int install(const std::shared_ptr<Descriptor>& descriptor) {
    int number = first_number;
    while (!descriptors().try_emplace(number, descriptor).second) ++number;
    return number;
}

std::shared_ptr<Descriptor> make(Kind kind, int flags = 0) {
    return std::make_shared<Descriptor>(Descriptor{kind, flags});
}

void note_change(Descriptor& descriptor) {
    ++descriptor.changes;
    scheduler().wake(&descriptors());
}

// Returns bits such as POLLIN, which epoll shares.
std::uint32_t readiness_of(const Descriptor& descriptor) {
    const bool is_alone = descriptor.other_end.expired();
    switch (descriptor.kind) {
        case Kind::pipe_reader:
            return (descriptor.unread.empty() ? 0 : POLLIN) | (is_alone ? POLLHUP : 0);
        case Kind::pipe_writer:
            return POLLOUT | (is_alone ? POLLERR : 0);
        case Kind::event:
            return POLLOUT | (descriptor.count > 0 ? POLLIN : 0);
        case Kind::timer:
            return descriptor.due <= scheduler().now() ? POLLIN : 0;
        default:
            return descriptor.kind == Kind::random ? POLLIN : 0;
    }
}

// Returns the earlier of a deadline and the time at which a timer becomes ready.
Instant earlier(Instant deadline, const Descriptor& descriptor) {
    return descriptor.due > scheduler().now() ? std::min(deadline, descriptor.due) : deadline;
}

// The caller may try again in a loop, which must not stop time.
long after_retry(long result) {
    scheduler().interrupt(nullptr, Scheduler::weight_of_retry);
    return result;
}

long read_from(Descriptor& descriptor, char* bytes, long size) {
    while ((readiness_of(descriptor) & (POLLIN | POLLHUP)) == 0) {
        if ((descriptor.flags & O_NONBLOCK) != 0) return after_retry(-EAGAIN);
        scheduler().block(&descriptors(), descriptor.due);
    }
    if (descriptor.kind == Kind::random) return fill_randomly(bytes, size);
    if (descriptor.kind == Kind::pipe_reader) {
        const std::size_t count = descriptor.unread.copy(bytes, static_cast<std::size_t>(size));
        descriptor.unread.erase(0, count);
        return static_cast<long>(count);
    }
    std::uint64_t number = (descriptor.flags & EFD_SEMAPHORE) != 0 ? 1 : descriptor.count;
    if (size < static_cast<long>(sizeof number)) return -EINVAL;
    if (descriptor.kind == Kind::event) {
        descriptor.count -= number;
    } else {
        const std::uint64_t period = descriptor.period;
        number = period == 0 ? 1 : 1 + (scheduler().now() - descriptor.due) / period;
        descriptor.due = period == 0 ? never : descriptor.due + number * period;
        ++descriptor.changes;
    }
    std::memcpy(bytes, &number, sizeof number);
    return sizeof number;
}

long write_to(Descriptor& descriptor, const char* bytes, long size) {
    if (std::uint64_t number = 0; descriptor.kind == Kind::event && size >= 8) {
        std::memcpy(&number, bytes, sizeof number);
        descriptor.count += number;
        note_change(descriptor);
        return sizeof number;
    }
    if (descriptor.kind != Kind::pipe_writer) return -EINVAL;
    const std::shared_ptr<Descriptor> reader = descriptor.other_end.lock();
    if (!reader) return -EPIPE;
    reader->unread.append(bytes, static_cast<std::size_t>(size));
    note_change(*reader);
    return size;
}

long close_descriptor(int number) {
    if (const auto other = descriptors()[number]->other_end.lock()) note_change(*other);
    descriptors().erase(number);
    for (const auto& each : descriptors()) each.second->watches.erase(number);
    return 0;
}

long make_pipe(int* ends, int flags) {
    const auto reader = make(Kind::pipe_reader, flags), writer = make(Kind::pipe_writer, flags);
    reader->other_end = writer;
    writer->other_end = reader;
    ends[0] = install(reader);
    ends[1] = install(writer);
    return 0;
}

long set_timer(Descriptor& timer, const SystemCall& call) {
    const auto& wanted = *call.pointer<const itimerspec>(2);
    if (auto* const old = call.pointer<itimerspec>(3)) {
        const bool is_running = timer.due != never && timer.due > scheduler().now();
        *old = {timespec_of(timer.period),
                timespec_of(is_running ? timer.due - scheduler().now() : 0)};
    }
    timer.period = microseconds_in(wanted.it_interval);
    timer.due = (call.integer(1) & TFD_TIMER_ABSTIME) != 0
                    ? instant_at(timer.clock, &wanted.it_value)
                    : instant_after(&wanted.it_value);
    if (microseconds_in(wanted.it_value) == 0) timer.due = never;
    note_change(timer);
    return 0;
}

long change_watch(Descriptor& epoll, const SystemCall& call) {
    const int operation = call.integer(1), number = call.integer(2);
    if (!descriptor_at(number)) return -EPERM;  // as Linux answers for a real file
    if (descriptor_at(number)->kind == Kind::epoll) refuse("it nests epoll, which isn't simulated");
    const bool is_watched = epoll.watches.count(number) > 0;
    if (is_watched == (operation == EPOLL_CTL_ADD)) return is_watched ? -EEXIST : -ENOENT;
    if (operation == EPOLL_CTL_DEL)
        epoll.watches.erase(number);
    else
        epoll.watches[number] = {*call.pointer<epoll_event>(3), 0};
    scheduler().wake(&descriptors());
    return 0;
}

// Calls `look(wake_up)` until it finds something, or the time is over. It returns how many
// descriptors are ready, and may move wake_up to an earlier time.
template <class Look>
long wait_for_any(int milliseconds, const Look& look) {
    const Instant deadline =
        milliseconds < 0 ? never : scheduler().now() + static_cast<Instant>(milliseconds) * 1'000;
    for (;;) {
        Instant wake_up = deadline;
        if (const long ready = look(wake_up); ready > 0) return ready;
        if (deadline <= scheduler().now()) return after_retry(0);
        scheduler().block(&descriptors(), wake_up);
    }
}

long wait_in_epoll(Descriptor& epoll, const SystemCall& call) {
    return wait_for_any(call.integer(3), [&](Instant& wake_up) {
        long ready = 0;
        for (auto& [number, watch] : epoll.watches) {
            const Descriptor& watched = *descriptors()[number];
            const std::uint32_t wanted = watch.wanted.events;
            const std::uint32_t bits = readiness_of(watched) & (wanted | POLLERR | POLLHUP);
            const bool is_old = (wanted & EPOLLET) != 0 && watch.seen_changes == watched.changes;
            wake_up = earlier(wake_up, watched);
            if (bits == 0 || wanted == 0 || is_old || ready == call.integer(2)) continue;
            call.pointer<epoll_event>(1)[ready++] = {bits, watch.wanted.data};
            watch.seen_changes = watched.changes;
            if ((wanted & EPOLLONESHOT) != 0) watch.wanted.events = 0;
        }
        return ready;
    });
}

long wait_in_poll(const SystemCall& call) {
    return wait_for_any(call.integer(2), [&](Instant& wake_up) {
        long ready = 0;
        auto* const first = call.pointer<pollfd>(0);
        for (pollfd* each = first; each != first + call.arguments[1]; ++each) {
            const std::shared_ptr<Descriptor> watched = descriptor_at(each->fd);
            const int of_real_file = each->fd < 0 ? 0 : POLLIN | POLLOUT;
            const int bits = watched ? static_cast<int>(readiness_of(*watched)) : of_real_file;
            each->revents = static_cast<short>(bits & (each->events | POLLERR | POLLHUP));
            if (watched) wake_up = earlier(wake_up, *watched);
            if (each->revents != 0) ++ready;
        }
        return ready;
    });
}

long control(const std::shared_ptr<Descriptor>& descriptor, int command, int argument) {
    if (command == F_DUPFD || command == F_DUPFD_CLOEXEC) return install(descriptor);
    if (command == F_SETFL)
        descriptor->flags = (descriptor->flags & ~O_NONBLOCK) | (argument & O_NONBLOCK);
    return command == F_GETFL ? O_RDWR | (descriptor->flags & O_NONBLOCK) : 0;
}

std::optional<long> use(const std::shared_ptr<Descriptor>& descriptor, const SystemCall& call) {
    switch (call.number) {
        case SYS_read:
            return read_from(*descriptor, call.pointer<char>(1), call.arguments[2]);
        case SYS_write:
            return write_to(*descriptor, call.pointer<const char>(1), call.arguments[2]);
        case SYS_close:
            return close_descriptor(call.integer(0));
        case SYS_dup:
            return install(descriptor);
        case SYS_fcntl:
            return control(descriptor, call.integer(1), call.integer(2));
        case SYS_ioctl:
            if (call.integer(1) != FIONBIO) return -ENOTTY;
            return control(descriptor, F_SETFL, *call.pointer<int>(2) != 0 ? O_NONBLOCK : 0);
        case SYS_timerfd_settime:
            return set_timer(*descriptor, call);
        case SYS_epoll_ctl:
            return change_watch(*descriptor, call);
        case SYS_epoll_wait:
        case SYS_epoll_pwait:
            return wait_in_epoll(*descriptor, call);
        case SYS_readv:
        case SYS_writev:
            refuse("it calls readv or writev on a pipe, which isn't simulated");
        default:
            return std::nullopt;
    }
}

}  // namespace

std::optional<long> answer_for_descriptor(const SystemCall& call) {
    std::shared_ptr<Descriptor> descriptor;
    switch (call.number) {
        case SYS_pipe2:
            return make_pipe(call.pointer<int>(0), call.integer(1) & O_NONBLOCK);
        case SYS_eventfd2:
            descriptor = make(Kind::event, call.integer(1));
            descriptor->count = static_cast<unsigned>(call.integer(0));
            return install(descriptor);
        case SYS_timerfd_create:
            descriptor = make(Kind::timer, call.integer(1));
            descriptor->clock = call.integer(0);
            return install(descriptor);
        case SYS_epoll_create:
        case SYS_epoll_create1:
            return install(make(Kind::epoll));
        case SYS_poll:
            return wait_in_poll(call);
        default:
            descriptor = descriptor_at(call.integer(0));
            return descriptor ? use(descriptor, call) : std::nullopt;
    }
}

long open_random_device() {
    return install(make(Kind::random));
}

long fill_randomly(char* bytes, long size) {
    for (long i = 0; i < size; ++i) bytes[i] = static_cast<char>(scheduler().draw_for_program());
    return size;
}

}  // namespace ww::threads
