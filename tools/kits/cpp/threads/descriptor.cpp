// Keeps the table of descriptors, and answers the calls that all kinds share.
#include <fcntl.h>
#include <poll.h>
#include <sys/ioctl.h>
#include <sys/socket.h>
#include <sys/syscall.h>

#include <algorithm>
#include <threads/descriptor.hpp>

namespace ww::threads {

namespace {

// Threads wait for this table as a whole, and look again after each change.
auto& descriptors() {
    static auto* const table = new std::map<int, std::shared_ptr<Descriptor>>;  // for constructors
    return *table;
}

// The buffers of a call that reads or writes, and its flags such as MSG_DONTWAIT.
struct Transfer {
    const iovec *begin, *end;
    int flags;
};

long peek(Descriptor& from, const Transfer& transfer) {
    if (!from.await_input()) return -EAGAIN;
    const std::string_view input = from.input();
    if (input.empty()) return from.read(nullptr, 0);  // the end, or an error
    std::size_t total = 0;
    for (const iovec* part = transfer.begin; part != transfer.end; ++part)
        total += input.copy(static_cast<char*>(part->iov_base), part->iov_len, total);
    return static_cast<long>(total);
}

long receive(Descriptor& from, const Transfer& transfer) {
    constexpr std::uint32_t ends_wait = POLLIN | POLLHUP;
    if ((transfer.flags & MSG_DONTWAIT) != 0 && (from.readiness() & ends_wait) == 0)
        return after_retry(-EAGAIN);
    if ((transfer.flags & MSG_PEEK) != 0) return peek(from, transfer);
    long total = 0;
    for (const iovec* part = transfer.begin; part != transfer.end; ++part) {
        for (std::size_t filled = 0; filled < part->iov_len;) {
            const bool may_wait = total == 0 || (transfer.flags & MSG_WAITALL) != 0;
            if (may_wait ? !from.await_input() : (from.readiness() & ends_wait) != POLLIN)
                return total == 0 ? -EAGAIN : total;
            const long count =
                from.read(static_cast<char*>(part->iov_base) + filled, part->iov_len - filled);
            if (count <= 0) return total == 0 ? count : total;
            total += count;
            filled += static_cast<std::size_t>(count);
            if ((transfer.flags & MSG_WAITALL) == 0 && filled < part->iov_len) return total;
        }
    }
    return total;
}

long transmit(Descriptor& to, const Transfer& transfer) {
    std::string bytes;
    for (const iovec* part = transfer.begin; part != transfer.end; ++part)
        bytes.append(static_cast<const char*>(part->iov_base), part->iov_len);
    return to.write(bytes);
}

std::optional<long> transfer_bytes(Descriptor& descriptor, const SystemCall& call) {
    const iovec one{call.pointer<void>(1), static_cast<std::size_t>(call.arguments[2])};
    const auto* const parts = call.pointer<const iovec>(1);
    auto* const header = call.pointer<msghdr>(1);
    switch (call.number) {
        case SYS_read:
            return receive(descriptor, {&one, &one + 1, 0});
        case SYS_recvfrom:
            if (auto* const size_of_address = call.pointer<socklen_t>(5)) *size_of_address = 0;
            return receive(descriptor, {&one, &one + 1, call.integer(3)});
        case SYS_readv:
            return receive(descriptor, {parts, parts + call.integer(2), 0});
        case SYS_recvmsg:
            header->msg_namelen = header->msg_controllen = header->msg_flags = 0;
            return receive(descriptor, {header->msg_iov, header->msg_iov + header->msg_iovlen,
                                        call.integer(2)});
        case SYS_write:
        case SYS_sendto:
            return transmit(descriptor, {&one, &one + 1, 0});
        case SYS_writev:
            return transmit(descriptor, {parts, parts + call.integer(2), 0});
        case SYS_sendmsg:
            return transmit(descriptor, {header->msg_iov, header->msg_iov + header->msg_iovlen, 0});
        default:
            return std::nullopt;
    }
}

long control(const std::shared_ptr<Descriptor>& descriptor, int command, int argument) {
    if (command == F_DUPFD || command == F_DUPFD_CLOEXEC) return install(descriptor);
    if (command == F_SETFL) descriptor->is_blocking = (argument & O_NONBLOCK) == 0;
    return command == F_GETFL ? O_RDWR | (descriptor->is_blocking ? 0 : O_NONBLOCK) : 0;
}

}  // namespace

bool Descriptor::await_input() const {
    const Instant deadline = longest_wait == 0 ? never : scheduler().now() + longest_wait;
    while ((readiness() & (POLLIN | POLLHUP)) == 0) {
        if (!is_blocking || deadline <= scheduler().now()) return after_retry(false);
        await_change(std::min(deadline, due()));
    }
    return true;
}

void Descriptor::note_change() {
    ++changes;
    scheduler().wake(&descriptors());
}

int install(const std::shared_ptr<Descriptor>& descriptor, int flags) {
    int number = 512;
    while (!descriptors().try_emplace(number, descriptor).second) ++number;
    if ((flags & O_NONBLOCK) != 0) descriptor->is_blocking = false;
    return number;
}

std::shared_ptr<Descriptor> descriptor_at(int number) {
    const auto found = descriptors().find(number);
    return found == descriptors().end() ? nullptr : found->second;
}

void await_change(Instant deadline) {
    scheduler().block(&descriptors(), deadline);
}

std::optional<long> answer_for_descriptor(const SystemCall& call) {
    const std::shared_ptr<Descriptor> descriptor = descriptor_at(call.integer(0));
    if (!descriptor) return std::nullopt;
    if (const std::optional<long> result = descriptor->answer(call)) return result;
    switch (call.number) {
        case SYS_close:
            descriptors().erase(call.integer(0));
            return 0;
        case SYS_dup:
            return install(descriptor);
        case SYS_fcntl:
            return control(descriptor, call.integer(1), call.integer(2));
        case SYS_ioctl:
            if (call.integer(1) == FIONREAD) {
                *call.pointer<int>(2) = static_cast<int>(descriptor->input().size());
                return 0;
            }
            if (call.integer(1) != FIONBIO) return -ENOTTY;
            return control(descriptor, F_SETFL, *call.pointer<int>(2) != 0 ? O_NONBLOCK : 0);
        default:
            return transfer_bytes(*descriptor, call);
    }
}

}  // namespace ww::threads
