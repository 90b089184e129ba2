// Probes the flags of open files, and what fcntl() and ioctl() do with them.
#include <fcntl.h>
#include <linux/fs.h>
#include <poll.h>
#include <sys/file.h>
#include <sys/ioctl.h>
#include <unistd.h>

#include <atomic>
#include <thread>

#include "tests/tools/kits/cpp/calls/probes.hpp"

namespace probes {

namespace {

struct flock bytes_to_lock(short type, off_t start = 0, off_t length = 0) {
    return {type, SEEK_SET, start, length, 0};
}

int set_lock(int file, int command, struct flock range) {
    return fcntl(file, command, &range);
}

// Notes the first lock that would keep out a writer.
void note_holder(Seen& seen, int file, int command) {
    struct flock range = bytes_to_lock(F_WRLCK);
    seen.result(fcntl(file, command, &range));
    for (const long value : {long{range.l_type}, range.l_start, range.l_len}) seen.result(value);
    seen.fact(range.l_pid == getpid());
}

}  // namespace

PROBE(flags_of_files) {
    const int file = make_file("flagged", "");
    for (const int flags : {O_RDONLY, O_WRONLY | O_DSYNC | O_TRUNC, O_RDWR | O_SYNC | O_CLOEXEC,
                            O_NOATIME | O_NOFOLLOW | O_NONBLOCK, O_PATH | O_APPEND | O_NONBLOCK})
        seen.result(fcntl(open("flagged", flags), F_GETFL));
    seen.result(fcntl(open(".", O_DIRECTORY), F_GETFL));
    seen.result(fcntl(file, F_SETFL, O_APPEND | O_ASYNC | O_NOATIME | O_SYNC));
    seen.result(fcntl(file, F_GETFL));
    seen.result(fcntl(new_socket(), F_SETFL, O_DIRECT));
    seen.result(pwrite(open("flagged", O_ACCMODE), "x", 1, 0));
}

// A store that syncs its folder through such a descriptor has synced nothing.
PROBE(descriptors_of_paths) {
    make_file("named", "abc");
    const int folder = open(".", O_PATH), file = openat(folder, "named", O_PATH | O_RDWR | O_TRUNC);
    for (const int path : {folder, file, dup(file)}) {
        seen.result(fsync(path));
        seen.result(write(path, "x", 1));
        seen.text(read_text(path));
        seen.result(lseek(path, 0, SEEK_SET));
        seen.result(flock(path, LOCK_SH));
        seen.result(set_lock(path, F_SETLK, bytes_to_lock(F_RDLCK)));
        seen.result(ioctl(path, FIOCLEX));
        seen.result(poll_for(path, POLLIN));
    }
    seen.result(status_of(file).st_size);
    seen.result(close(file));
    seen.result(open("absent", O_PATH | O_CREAT, 0600));
}

PROBE(errors_of_open_files) {
    const int file = make_file("advised", ""), folder = open(".", O_RDONLY);
    seen.error(posix_fadvise(file, 0, 0, 99));
    seen.result(sync_file_range(file, 0, 0, 99));
    seen.result(fchown(file, geteuid(), -1));
    seen.result(pwrite(folder, "x", 1, 0));
    int unread = 0;
    seen.result(ioctl(folder, FIONREAD, &unread));
    seen.result(ioctl(new_socket(), BLKSSZGET, &unread));
}

PROBE(locks_of_the_process) {
    const int first = make_file("shared", "abcdef"), reader = open("shared", O_RDONLY);
    seen.result(set_lock(reader, F_SETLK, bytes_to_lock(F_WRLCK)));
    seen.result(set_lock(open("shared", O_WRONLY), F_SETLKW, bytes_to_lock(F_RDLCK)));
    seen.result(set_lock(first, F_SETLK, bytes_to_lock(99)));
    seen.result(set_lock(first, F_SETLK, bytes_to_lock(F_WRLCK, -1)));
    seen.result(set_lock(first, F_SETLK, {F_WRLCK, SEEK_CUR, -2, 1, 0}));
    note_holder(seen, reader, F_GETLK);
    note_holder(seen, reader, F_OFD_GETLK);
    close(dup(first));
    note_holder(seen, reader, F_OFD_GETLK);
}

PROBE(locks_of_open_files) {
    const int first = make_file("ranges", "abcdef"), second = open("ranges", O_RDWR);
    seen.result(set_lock(first, F_OFD_SETLK, {F_WRLCK, SEEK_END, -4, 2, 0}));
    seen.result(set_lock(second, F_OFD_SETLK, bytes_to_lock(F_RDLCK, 0, 2)));
    seen.result(set_lock(second, F_OFD_SETLK, bytes_to_lock(F_RDLCK, 3)));
    seen.result(set_lock(second, F_SETLK, bytes_to_lock(F_RDLCK, 3)));
    note_holder(seen, second, F_OFD_GETLK);
    std::atomic<bool> is_released = false;
    std::thread holder([&] {
        usleep(2'000);
        is_released = true;
        close(first);
    });
    seen.result(set_lock(second, F_OFD_SETLKW, bytes_to_lock(F_WRLCK)));
    seen.fact(is_released);
    holder.join();
}

// Each kind of volume passes this path to the real kernel.
PROBE(commands_for_a_real_file) {
    const int file = open("/etc/passwd", O_RDONLY);
    seen.result(set_lock(file, F_OFD_SETLK, bytes_to_lock(F_RDLCK)));
    seen.result(fcntl(file, F_GETLEASE));
    seen.result(fcntl(file, F_GET_SEALS));
    std::uint64_t value = 0;
    seen.result(fcntl(file, F_GET_RW_HINT, &value));
    seen.result(ioctl(file, FIOQSIZE, &value));
    seen.result(ioctl(file, FIGETBSZ, &value));
    seen.result(ioctl(open("/", O_RDONLY), FS_IOC_GETFLAGS, &value));
}

PROBE(another_owner) {
    seen.result(fchown(make_file("owned", ""), geteuid() + 1, -1));
}

PROBE(lock_a_socket) {
    seen.result(flock(new_socket(), LOCK_EX));
}

}  // namespace probes
