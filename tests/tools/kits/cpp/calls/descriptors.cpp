// Probes what all descriptors share, and pipes, eventfd, and timerfd.
#include <fcntl.h>
#include <poll.h>
#include <sys/eventfd.h>
#include <sys/ioctl.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/timerfd.h>
#include <sys/uio.h>
#include <unistd.h>

#include <csignal>
#include <thread>
#include <vector>

#include "tests/tools/kits/cpp/calls/probes.hpp"

namespace probes {

PROBE(lowest_free_number) {
    const int first = new_socket();
    const int second = open("/dev/null", O_RDONLY);
    seen.result(second - first);
    close(first);
    seen.fact(dup(second) == first);
    seen.result(fcntl(second, F_DUPFD, 20));
    seen.result(fcntl(second, F_DUPFD, -1));
}

PROBE(closed_descriptor) {
    const int closed = new_socket();
    seen.result(close(closed));
    seen.result(close(closed));
    seen.text(read_text(closed));
    seen.result(write(closed, "x", 1));
    seen.result(dup(closed));
    seen.result(fcntl(closed, F_GETFL));
    seen.result(listen(closed, 1));
    seen.result(fsync(closed));
}

// A daemon does this when it starts. The kit's pipe to Whitewater must survive.
PROBE(close_all_descriptors) {
    for (int number = 3; number < 600; ++number) close(number);
    seen.result(new_socket());
}

PROBE(close_on_exec) {
    const int original = eventfd(0, EFD_CLOEXEC);
    seen.result(fcntl(original, F_GETFD));
    seen.result(fcntl(dup(original), F_GETFD));
    seen.result(fcntl(fcntl(original, F_DUPFD_CLOEXEC, 0), F_GETFD));
    seen.result(fcntl(original, F_SETFD, 0));
    seen.result(fcntl(original, F_GETFD));
}

PROBE(duplicates_share_flags) {
    const Pipe pipe;
    const int duplicate = dup(pipe.reader);
    seen.result(fcntl(pipe.reader, F_SETFL, O_NONBLOCK | O_RDWR));
    seen.result(fcntl(duplicate, F_GETFL));
    seen.result(fcntl(pipe.writer, F_GETFL));
    seen.text(read_text(duplicate));
    int is_on = 0;
    seen.result(ioctl(duplicate, FIONBIO, &is_on));
    seen.result(fcntl(pipe.reader, F_GETFL));
}

PROBE(fstat_of_socket_and_pipe) {
    struct stat status{};
    seen.result(fstat(new_socket(), &status));
    seen.fact(S_ISSOCK(status.st_mode));
    seen.result(fstat(Pipe().reader, &status));
    seen.fact(S_ISFIFO(status.st_mode));
}

PROBE(call_for_another_kind) {
    const Pipe pipe;
    char byte = 0;
    itimerspec setting{};
    seen.result(send(pipe.writer, "x", 1, 0));
    seen.result(recv(pipe.reader, &byte, 1, MSG_DONTWAIT));
    seen.result(listen(pipe.reader, 1));
    seen.result(lseek(pipe.reader, 0, SEEK_SET));
    seen.result(pread(new_socket(), &byte, 1, 0));
    seen.result(fsync(pipe.writer));
    seen.result(timerfd_gettime(pipe.reader, &setting));
    seen.result(isatty(pipe.reader) - 1);
}

PROBE(scatter_and_gather) {
    const Pipe pipe;
    std::string text = "abcde";
    const iovec written[] = {{text.data(), 2}, {nullptr, 0}, {&text[2], 3}};
    seen.result(writev(pipe.writer, written, 3));
    std::string room = "........";
    const iovec parts[] = {{&room[4], 4}, {room.data(), 4}};
    seen.result(readv(pipe.reader, parts, 2));
    seen.text(room);
    const std::vector<iovec> too_many(1'025);
    seen.result(writev(pipe.writer, too_many.data(), 1'025));
    seen.text(read_text(pipe.reader, 0));
}

PROBE(pipe_ends) {
    const Pipe pipe;
    seen.result(write(pipe.writer, "x", 1));
    int unread = 0;
    ioctl(pipe.reader, FIONREAD, &unread);
    seen.result(unread);
    close(pipe.writer);
    seen.text(read_text(pipe.reader));
    seen.result(poll_for(pipe.reader, POLLIN | POLLOUT));
    seen.text(read_text(pipe.reader));
}

PROBE(pipe_wrong_end) {
    const Pipe pipe;
    seen.result(write(pipe.reader, "x", 1));
    seen.text(read_text(pipe.writer));
    int ends[2] = {};
    seen.result(pipe2(ends, O_APPEND));
}

PROBE(pipe_without_reader) {
    const Pipe pipe;
    close(pipe.reader);
    seen.result(poll_for(pipe.writer, POLLOUT));
    seen.result(write(pipe.writer, "x", 1));
}

PROBE(full_pipe) {
    const std::string large(1 << 21, 'x');
    seen.fact(write(Pipe(O_NONBLOCK).writer, large.data(), large.size()) < 1 << 21);
}

PROBE(eventfd_semaphore) {
    const int counter = eventfd(2, EFD_SEMAPHORE | EFD_NONBLOCK);
    eventfd_t count = 0;
    for (int attempt = 0; attempt < 3; ++attempt) seen.result(read(counter, &count, sizeof count));
    seen.result(static_cast<long>(count));
}

PROBE(eventfd_errors) {
    const int counter = eventfd(0, EFD_NONBLOCK);
    seen.text(read_text(counter, 7));
    seen.result(write(counter, "short", 5));
    seen.result(eventfd_write(counter, UINT64_MAX));
    seen.result(eventfd_write(counter, UINT64_MAX - 1));
    seen.result(poll_for(counter, POLLIN | POLLOUT));
    seen.result(eventfd_write(counter, 1));
    seen.result(eventfd(0, 0x40));
}

PROBE(eventfd_write_waits_for_room) {
    const int counter = eventfd(0, 0);
    eventfd_write(counter, UINT64_MAX - 2);
    std::thread writer([counter] { eventfd_write(counter, 5); });
    usleep(2'000);
    eventfd_t count = 0;
    eventfd_read(counter, &count);
    seen.fact(count == UINT64_MAX - 2);
    writer.join();
    eventfd_read(counter, &count);
    seen.result(static_cast<long>(count));
}

PROBE(timerfd_tells_its_setting) {
    const int timer = timerfd_create(CLOCK_MONOTONIC, 0);
    itimerspec told{{1, 1}, {1, 1}};
    seen.result(timerfd_gettime(timer, &told));
    seen.result(told.it_value.tv_sec + told.it_value.tv_nsec);
    const itimerspec distant{{7, 0}, {100, 0}};
    timerfd_settime(timer, 0, &distant, nullptr);
    timerfd_gettime(timer, &told);
    seen.result(told.it_interval.tv_sec);
    seen.fact(told.it_value.tv_sec > 50 && told.it_value.tv_sec <= 100);
}

PROBE(timerfd_in_the_past_and_disarmed) {
    const int timer = timerfd_create(CLOCK_REALTIME, TFD_NONBLOCK);
    const itimerspec past{{}, {1, 0}};
    timerfd_settime(timer, TFD_TIMER_ABSTIME, &past, nullptr);
    seen.result(poll_for(timer, POLLIN | POLLOUT, 5'000));
    const itimerspec disarmed{};
    timerfd_settime(timer, 0, &disarmed, nullptr);
    seen.text(read_text(timer, 8));
}

PROBE(timerfd_errors) {
    const int timer = timerfd_create(CLOCK_MONOTONIC, 0);
    const itimerspec invalid{{}, {0, 1'000'000'000}};
    seen.result(timerfd_settime(timer, 0, &invalid, nullptr));
    seen.text(read_text(timer, 4));
    seen.result(write(timer, "12345678", 8));
    seen.result(timerfd_create(CLOCK_PROCESS_CPUTIME_ID, 0));
}

PROBE(duplicate_to_a_number) {
    seen.result(dup2(eventfd(0, 0), 20));
}

// No signal is sent unless a descriptor has both O_ASYNC and an owner.
PROBE(half_of_a_signal_for_input) {
    const int flagged = new_socket(), owned = new_socket();
    int is_on = 1;
    seen.result(ioctl(flagged, FIOASYNC, &is_on));
    seen.result(fcntl(flagged, F_GETFL));
    seen.result(fcntl(owned, F_GETOWN));
    seen.result(fcntl(owned, F_SETOWN, getpid()));
    seen.fact(fcntl(owned, F_GETOWN) == getpid());
    seen.result(fcntl(owned, F_SETSIG, SIGUSR1));
    seen.result(fcntl(owned, F_GETSIG));
}

PROBE(signal_for_input) {
    const int owned = new_socket();
    fcntl(owned, F_SETOWN, getpid());
    seen.result(fcntl(owned, F_SETFL, O_ASYNC));
}

PROBE(write_from_null) {
    seen.result(syscall(SYS_write, Pipe().writer, nullptr, 100));
}

PROBE(write_from_bad_address) {
    seen.result(syscall(SYS_write, Pipe().writer, 8L, 100));
}

}  // namespace probes
