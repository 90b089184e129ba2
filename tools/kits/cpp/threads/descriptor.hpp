// The server's descriptors. Their numbers are the kit's own, and mean nothing to the real kernel.
#pragma once

#include <fcntl.h>
#include <sys/stat.h>

#include <cerrno>
#include <memory>
#include <optional>
#include <string_view>
#include <threads/scheduler.hpp>

namespace ww::threads {

// A descriptor is closed once no number and no waiting thread holds it. Results are those of system
// calls, so an error is negative.
class Descriptor {
  public:
    Descriptor() = default;
    Descriptor(const Descriptor&) = delete;
    Descriptor& operator=(const Descriptor&) = delete;
    virtual ~Descriptor() = default;

    // Returns bits such as POLLIN, which epoll shares.
    virtual std::uint32_t readiness() const = 0;
    // Returns when it becomes ready by itself.
    virtual Instant due() const { return never; }
    // Returns false for a file or a folder, which epoll rejects.
    virtual bool can_be_watched() const { return true; }
    virtual bool is_tcp() const { return false; }
    // Returns whether the server may change it through a shared mapping, which the kit can't see.
    virtual bool allows_unseen_writes() const { return false; }
    // Returns the error with which a read of `size` bytes fails before it waits, or 0.
    virtual long check_read(std::size_t /*size*/) const { return 0; }
    // REQUIRES: it is ready for reading.
    virtual long read(char* /*bytes*/, std::size_t /*size*/) { return -EINVAL; }
    virtual long write(std::string_view /*bytes*/) { return -EINVAL; }
    // Returns the bytes that read() would give, if it keeps any.
    virtual std::string_view input() const { return {}; }
    // Returns what fstat() tells.
    virtual struct stat status() const;
    // Learns that one of its numbers was closed.
    virtual void note_close() {}
    // Answers the calls that only this kind has.
    virtual std::optional<long> answer(const SystemCall& /*call*/) { return std::nullopt; }

    bool can_read() const { return has_access(O_RDONLY) || has_access(O_RDWR); }
    bool can_write() const { return has_access(O_WRONLY) || has_access(O_RDWR); }
    bool has_access(int mode) const { return (flags & (O_ACCMODE | O_PATH)) == mode; }
    bool is_blocking() const { return (flags & O_NONBLOCK) == 0; }
    // Waits as a blocking call does. Returns false if the call must fail with EAGAIN.
    bool await_input() const;
    // Wakes those who wait for any descriptor.
    void note_change();

    int flags = O_RDWR;              // as F_GETFL tells them
    mode_t type = 0;                 // such as S_IFSOCK
    std::uint64_t longest_wait = 0;  // for input; 0: forever
    std::uint64_t changes = 1;       // for EPOLLET
    f_owner_ex signal_receiver{};    // these two are only read back
    int signal_for_input = 0;
};

// Gives it the lowest free number from `lowest` on. `flags` may have O_NONBLOCK and O_CLOEXEC.
int install(const std::shared_ptr<Descriptor>& descriptor, int flags = 0, int lowest = 0);

// Returns whether `flags` has a bit that install() doesn't know.
inline bool has_unknown_flags(int flags) {
    return (flags & ~(O_NONBLOCK | O_CLOEXEC)) != 0;
}

// Returns null if the number isn't open. As on Linux, one with O_PATH doesn't count as open.
std::shared_ptr<Descriptor> descriptor_at(int number);

// Does the same for the few calls that accept O_PATH, such as fstat.
std::shared_ptr<Descriptor> descriptor_or_path_at(int number);

// Blocks until any descriptor changes, or until the deadline.
void await_change(Instant deadline);

// Returns the result of a call that its thread may repeat in a loop, which must not stop time.
template <class Result>
Result after_retry(Result result) {
    scheduler().interrupt(nullptr, Scheduler::weight_of_retry);
    return result;
}

// Passes a call to the descriptor in its first argument. A kind that lacks the call gives `error`.
template <int error>
long ask_descriptor(const SystemCall& call) {
    const std::shared_ptr<Descriptor> descriptor = descriptor_at(call.integer(0));
    if (!descriptor) return -EBADF;
    return descriptor->answer(call).value_or(-error);
}

// Does the same for a call that Linux has for each kind, and refuses it for a kind that lacks it.
long ask_file(const SystemCall& call);

// These answer close, dup, fcntl, ioctl, and fstat.
long close_descriptor(const SystemCall& call);
long duplicate_descriptor(const SystemCall& call);
long control_descriptor(const SystemCall& call);
long control_device(const SystemCall& call);
long describe_descriptor(const SystemCall& call);

}  // namespace ww::threads
