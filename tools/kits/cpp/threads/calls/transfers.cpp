// Turns the eight calls that read and write into Descriptor::read() and Descriptor::write().
#include <poll.h>
#include <sys/socket.h>
#include <sys/syscall.h>

#include <climits>
#include <threads/calls/signals.hpp>
#include <threads/calls/transfers.hpp>
#include <threads/descriptor.hpp>
#include <threads/endings.hpp>

namespace ww::threads {

namespace {

// The buffers of a call that reads or writes, and its flags such as MSG_DONTWAIT.
class Transfer {
  public:
    explicit Transfer(const SystemCall& call)
        : only_part_{call.pointer<void>(1), static_cast<std::size_t>(call.arguments[2])} {
        if (call.number == SYS_readv || call.number == SYS_writev) {
            parts_ = call.pointer<const iovec>(1);
            count_ = static_cast<std::size_t>(call.integer(2));
        } else if (call.number == SYS_recvmsg || call.number == SYS_sendmsg) {
            parts_ = call.pointer<msghdr>(1)->msg_iov;
            count_ = call.pointer<msghdr>(1)->msg_iovlen;
            flags_ = call.integer(2);
        } else if (call.number == SYS_recvfrom || call.number == SYS_sendto) {
            flags_ = call.integer(3);
        }
    }
    Transfer(const Transfer&) = delete;
    Transfer& operator=(const Transfer&) = delete;

    const iovec* begin() const { return parts_; }
    const iovec* end() const { return parts_ + count_; }
    bool has(int flags) const { return (flags_ & flags) != 0; }
    bool has_too_many_parts() const { return count_ > IOV_MAX; }

    // Lets the bytes go to `room` instead of the caller's buffers.
    void divert_to(std::string& room) {
        room.resize(size());
        only_part_ = {room.data(), room.size()};
        parts_ = &only_part_;
        count_ = 1;
    }

    std::size_t size() const {
        std::size_t total = 0;
        for (const iovec& part : *this) total += part.iov_len;
        return total;
    }

  private:
    iovec only_part_;
    const iovec* parts_ = &only_part_;
    std::size_t count_ = 1;
    int flags_ = 0;
};

bool is_only_for_sockets(const SystemCall& call) {
    return call.number >= SYS_sendto && call.number <= SYS_recvmsg;
}

// Returns the error that both directions share, or 0.
long check_transfer(const SystemCall& call, const Transfer& transfer) {
    if (transfer.has(MSG_OOB)) refuse_call("with MSG_OOB");
    if (transfer.has_too_many_parts()) return is_only_for_sockets(call) ? -EMSGSIZE : -EINVAL;
    for (const iovec& part : transfer)
        if (part.iov_base == nullptr && part.iov_len > 0) return -EFAULT;
    return 0;
}

long peek(Descriptor& source, const Transfer& transfer) {
    if (!source.await_input()) return -EAGAIN;
    const bool may_get_more = source.is_blocking() && (source.readiness() & POLLRDHUP) == 0;
    const bool wants_more = transfer.has(MSG_WAITALL) && source.input().size() < transfer.size();
    if (wants_more && may_get_more && !transfer.has(MSG_DONTWAIT))
        refuse_call("with both MSG_PEEK and MSG_WAITALL");
    const std::string_view input = source.input();
    if (input.empty()) return source.read(nullptr, 0);  // the end, or an error
    std::size_t total = 0;
    for (const iovec& part : transfer)
        total += input.copy(static_cast<char*>(part.iov_base), part.iov_len, total);
    return static_cast<long>(total);
}

// Returns whether a call that already has some bytes goes on reading. It stops before an error,
// which the next call must report.
bool await_more(const Descriptor& source, const Transfer& transfer) {
    if (transfer.has(MSG_WAITALL) && !transfer.has(MSG_DONTWAIT)) source.await_input();
    return !source.input().empty();
}

// Fills the call's buffers from the descriptor, and returns the number of bytes, or an error. As on
// Linux, it waits only for the first byte, unless the call has MSG_WAITALL.
long receive(Descriptor& source, const Transfer& transfer) {
    const bool would_wait = (source.readiness() & (POLLIN | POLLHUP)) == 0;
    if (would_wait && transfer.has(MSG_DONTWAIT)) return after_retry(-EAGAIN);
    if (transfer.has(MSG_PEEK)) return peek(source, transfer);
    long total = 0;
    for (const iovec& part : transfer) {
        for (std::size_t filled = 0; filled < part.iov_len;) {
            if (total == 0 && !source.await_input()) return -EAGAIN;
            if (total > 0 && !await_more(source, transfer)) return total;
            char* const room = static_cast<char*>(part.iov_base) + filled;
            const long count = source.read(room, part.iov_len - filled);
            // This is the end of the input, or an error. No bytes get lost, because after the first
            // ones, await_more() lets the loop go on only if there is input.
            if (count <= 0) return count;
            total += count;
            filled += static_cast<std::size_t>(count);
        }
    }
    return total;
}

// Refuses the control messages of sendmsg() that have an effect. TCP ignores all but a few.
void check_control_messages(msghdr& header, const Descriptor& target) {
    for (cmsghdr* next = CMSG_FIRSTHDR(&header); next != nullptr;
         next = CMSG_NXTHDR(&header, next)) {
        const bool is_for_unix =
            next->cmsg_type == SCM_RIGHTS || next->cmsg_type == SCM_CREDENTIALS;
        const bool is_ignored = next->cmsg_level != SOL_SOCKET || (is_for_unix && target.is_tcp());
        if (!is_ignored) refuse_call("with a control message");
    }
}

// A stream tells neither the sender's address nor control messages.
void clear_sender(const SystemCall& call) {
    auto* const size_of_address = call.pointer<socklen_t>(5);
    if (call.number == SYS_recvfrom && size_of_address != nullptr) *size_of_address = 0;
    if (call.number != SYS_recvmsg) return;
    msghdr& header = *call.pointer<msghdr>(1);
    header.msg_namelen = 0;
    header.msg_controllen = 0;
    header.msg_flags = 0;
}

}  // namespace

long read_from_descriptor(const SystemCall& call) {
    const std::shared_ptr<Descriptor> source = descriptor_at(call.integer(0));
    if (!source) return -EBADF;
    if (is_only_for_sockets(call) && source->type != S_IFSOCK) return -ENOTSOCK;
    if (!source->can_read()) return -EBADF;
    if (const std::optional<long> result = source->answer(call)) return *result;
    Transfer transfer(call);
    // Each use of that queue is refused, so it stays empty.
    if (source->is_tcp() && transfer.has(MSG_ERRQUEUE)) return after_retry(-EAGAIN);
    std::string discarded;
    if (source->is_tcp() && transfer.has(MSG_TRUNC)) transfer.divert_to(discarded);
    if (const long error = check_transfer(call, transfer)) return error;
    if (const long error = source->check_read(transfer.size())) return error;
    clear_sender(call);
    return receive(*source, transfer);
}

// Answers write(), writev(), sendto(), and sendmsg(). It joins the call's buffers, so that the
// descriptor gets all bytes in one write.
long write_to_descriptor(const SystemCall& call) {
    const std::shared_ptr<Descriptor> target = descriptor_at(call.integer(0));
    if (!target) return -EBADF;
    if (is_only_for_sockets(call) && target->type != S_IFSOCK) return -ENOTSOCK;
    if (!target->can_write()) return -EBADF;
    // A descriptor may answer the whole call itself, instead of getting its bytes in write().
    if (const std::optional<long> result = target->answer(call)) return *result;
    const Transfer transfer(call);
    if (const long error = check_transfer(call, transfer)) return error;
    if (transfer.has(MSG_FASTOPEN)) refuse_call("with MSG_FASTOPEN");
    if (call.number == SYS_sendmsg) check_control_messages(*call.pointer<msghdr>(1), *target);
    std::string bytes;
    for (const iovec& part : transfer)
        bytes.append(static_cast<const char*>(part.iov_base), part.iov_len);
    const long result = target->write(bytes);
    if (result == -EPIPE && !transfer.has(MSG_NOSIGNAL)) raise_broken_pipe();
    return result;
}

}  // namespace ww::threads
