// The descriptors that exist only in memory. Their numbers lie above those of real files.
#pragma once

#include <cerrno>
#include <memory>
#include <optional>
#include <string_view>
#include <threads/scheduler.hpp>

namespace ww::threads {

// It is closed once no number and no waiting thread holds it. Results are those of system calls, so
// an error is negative.
class Descriptor {
  public:
    virtual ~Descriptor() = default;

    // Returns bits such as POLLIN, which epoll shares.
    virtual std::uint32_t readiness() const = 0;
    // Returns when it becomes ready by itself.
    virtual Instant due() const { return never; }
    // REQUIRES: it is ready for reading.
    virtual long read(char* /*bytes*/, std::size_t /*size*/) { return -EINVAL; }
    virtual long write(std::string_view /*bytes*/) { return -EINVAL; }
    // Returns the bytes that read() would give, if it keeps any.
    virtual std::string_view input() const { return {}; }
    // Answers the calls that only this kind has.
    virtual std::optional<long> answer(const SystemCall& /*call*/) { return std::nullopt; }

    // Waits as a blocking call does. Returns false if the call must fail with EAGAIN.
    bool await_input() const;
    // Wakes those who wait for any descriptor.
    void note_change();

    bool is_blocking = true;
    std::uint64_t longest_wait = 0;  // for input; 0: forever
    std::uint64_t changes = 1;       // for EPOLLET
};

// Gives it the lowest free number. `flags` may have O_NONBLOCK.
int install(const std::shared_ptr<Descriptor>& descriptor, int flags = 0);

// Returns null for a real file.
std::shared_ptr<Descriptor> descriptor_at(int number);

// Blocks until any descriptor changes, or until the deadline.
void await_change(Instant deadline);

// Returns the result of a call that its thread may repeat in a loop, which must not stop time.
template <class Result>
Result after_retry(Result result) {
    scheduler().interrupt(nullptr, Scheduler::weight_of_retry);
    return result;
}

// Answers a call that uses such a descriptor. Returns nullopt for any other.
std::optional<long> answer_for_descriptor(const SystemCall& call);

}  // namespace ww::threads
