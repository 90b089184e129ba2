// Probes poll, select, and epoll.
#include <fcntl.h>
#include <poll.h>
#include <sys/epoll.h>
#include <sys/eventfd.h>
#include <unistd.h>

#include <thread>

#include "tests/tools/kits/cpp/calls/probes.hpp"

namespace probes {

namespace {

int watch(int epoll, int operation, int descriptor, std::uint32_t events) {
    epoll_event wanted{events, {.fd = descriptor}};
    return epoll_ctl(epoll, operation, descriptor, &wanted);
}

// Returns one event, or an empty one.
epoll_event next_event(int epoll, int milliseconds = 0) {
    epoll_event found{};
    epoll_wait(epoll, &found, 1, milliseconds);
    return found;
}

int closed_number() {
    const int number = eventfd(0, 0);
    close(number);
    return number;
}

fd_set set_with(int descriptor) {
    fd_set set{};
    FD_SET(descriptor, &set);
    return set;
}

}  // namespace

PROBE(poll_closed) {
    seen.fact(poll_for(closed_number(), POLLIN) == POLLNVAL);
    seen.result(poll_for(-1, POLLIN));
}

PROBE(poll_other_names_of_events) {
    const Connected ends;
    write(ends.client, "x", 1);
    seen.result(poll_for(ends.server, POLLRDNORM, 5'000));
    seen.result(poll_for(ends.server, POLLWRNORM | POLLPRI));
    seen.result(poll_for(open(".", O_RDONLY), POLLIN | POLLOUT));
}

PROBE(invalid_timeouts) {
    const timespec invalid{0, -1};
    seen.result(ppoll(nullptr, 0, &invalid, nullptr));
    seen.result(pselect(0, nullptr, nullptr, nullptr, &invalid, nullptr));
    timeval zero{};
    seen.result(select(-1, nullptr, nullptr, nullptr, &zero));
}

PROBE(select_closed) {
    const int closed = closed_number();
    fd_set set = set_with(closed);
    timeval zero{};
    seen.result(select(closed + 1, &set, nullptr, nullptr, &zero));
    seen.result(select(closed + 1, nullptr, nullptr, &set, &zero));
}

PROBE(select_counts_each_set) {
    const int counter = eventfd(1, 0);
    fd_set readable = set_with(counter), writable = readable, exceptional = readable;
    seen.result(select(counter + 1, &readable, &writable, &exceptional, nullptr));
    seen.fact(FD_ISSET(counter, &exceptional));
}

PROBE(select_hangup_is_not_writable) {
    const Pipe pipe;
    close(pipe.writer);
    fd_set writable = set_with(pipe.reader);
    timeval left{0, 2'000};
    seen.result(select(pipe.reader + 1, nullptr, &writable, nullptr, &left));
    seen.result(left.tv_usec);
}

PROBE(epoll_control_errors) {
    const int epoll = epoll_create1(0), counter = eventfd(0, 0);
    seen.result(watch(epoll, EPOLL_CTL_DEL, closed_number(), 0));
    seen.result(watch(epoll, EPOLL_CTL_MOD, counter, EPOLLIN));
    seen.result(watch(epoll, EPOLL_CTL_DEL, counter, EPOLLIN));
    seen.result(watch(epoll, EPOLL_CTL_ADD, epoll, EPOLLIN));
    seen.result(watch(epoll, EPOLL_CTL_ADD, open(".", O_RDONLY), EPOLLIN));
    seen.result(watch(epoll, 9, counter, EPOLLIN));
    seen.result(watch(counter, EPOLL_CTL_ADD, eventfd(0, 0), EPOLLIN));
    seen.result(epoll_ctl(epoll, EPOLL_CTL_ADD, counter, nullptr));
}

PROBE(epoll_other_errors) {
    epoll_event found{};
    const volatile int no_room = 0;
    seen.result(epoll_create(0));
    seen.result(epoll_create1(1));
    seen.result(epoll_wait(epoll_create(1), &found, no_room, 0));
    seen.result(epoll_wait(eventfd(0, 0), &found, 1, 0));
    seen.result(epoll_wait(closed_number(), &found, 1, 0));
    seen.text(read_text(epoll_create(1)));
}

PROBE(epoll_takes_turns) {
    const int epoll = epoll_create1(0);
    for (int i = 0; i < 3; ++i) watch(epoll, EPOLL_CTL_ADD, eventfd(1, 0), EPOLLIN);
    for (int i = 0; i < 6; ++i) seen.result(next_event(epoll).data.fd - epoll);
}

PROBE(epoll_order_of_events) {
    const int epoll = epoll_create1(0), first = eventfd(0, 0), second = eventfd(0, 0);
    watch(epoll, EPOLL_CTL_ADD, first, EPOLLIN);
    watch(epoll, EPOLL_CTL_ADD, second, EPOLLIN);
    eventfd_write(second, 1);
    eventfd_write(first, 1);
    seen.text(next_event(epoll).data.fd == first ? "first added" : "first ready");
}

PROBE(epoll_hangup_without_events) {
    const int epoll = epoll_create1(0);
    const Pipe pipe;
    watch(epoll, EPOLL_CTL_ADD, pipe.reader, 0);
    close(pipe.writer);
    seen.result(next_event(epoll).events);
}

PROBE(epoll_edge) {
    const int epoll = epoll_create1(0);
    const Connected ends;
    watch(epoll, EPOLL_CTL_ADD, ends.server, EPOLLIN | EPOLLRDHUP | EPOLLET);
    write(ends.client, "ab", 2);
    seen.result(next_event(epoll, 5'000).events);
    seen.text(read_text(ends.server, 1));
    seen.result(next_event(epoll).events);
    watch(epoll, EPOLL_CTL_MOD, ends.server, EPOLLIN | EPOLLRDHUP | EPOLLET);
    seen.result(next_event(epoll).events);
    shutdown(ends.client, SHUT_WR);
    seen.result(next_event(epoll, 5'000).events);
}

PROBE(epoll_oneshot) {
    const int epoll = epoll_create1(0), counter = eventfd(1, 0);
    watch(epoll, EPOLL_CTL_ADD, counter, EPOLLIN | EPOLLONESHOT);
    seen.result(next_event(epoll).events);
    seen.result(next_event(epoll).events);
    seen.result(watch(epoll, EPOLL_CTL_ADD, counter, EPOLLIN));
    seen.result(watch(epoll, EPOLL_CTL_MOD, counter, EPOLLIN));
    seen.result(next_event(epoll).events);
}

PROBE(epoll_watch_lasts_while_a_duplicate_is_open) {
    const int epoll = epoll_create1(0), counter = eventfd(1, 0), duplicate = dup(counter);
    watch(epoll, EPOLL_CTL_ADD, counter, EPOLLIN);
    close(counter);
    seen.result(watch(epoll, EPOLL_CTL_ADD, eventfd(0, 0), EPOLLIN));  // it has the same number
    seen.result(next_event(epoll).events);
    close(duplicate);
    seen.result(next_event(epoll).events);
}

PROBE(epoll_sees_a_watch_from_another_thread) {
    const int epoll = epoll_create1(0);
    std::thread adder([epoll] {
        usleep(2'000);
        watch(epoll, EPOLL_CTL_ADD, eventfd(1, 0), EPOLLIN);
    });
    seen.result(next_event(epoll, -1).events);
    adder.join();
}

PROBE(nested_epoll) {
    seen.result(poll_for(epoll_create1(0), POLLIN));
}

}  // namespace probes
