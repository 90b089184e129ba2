// Keeps the table of descriptors, and answers the calls that all kinds share.
#include <poll.h>
#include <sys/ioctl.h>

#include <algorithm>
#include <threads/descriptor.hpp>
#include <threads/endings.hpp>

namespace ww::threads {

namespace {

struct Slot {
    std::shared_ptr<Descriptor> descriptor;
    bool closes_on_exec = false;  // nothing executes, so this is only read back
};

// Threads wait for this table as a whole, and look again after each change.
std::map<int, Slot>& slots() {
    static auto* const table = new std::map<int, Slot>;  // for constructors
    return *table;
}

Slot* slot_at(int number) {
    const auto found = slots().find(number);
    return found == slots().end() ? nullptr : &found->second;
}

long change_flags(Descriptor& descriptor, int wanted) {
    constexpr int changeable = O_NONBLOCK | O_APPEND;
    if ((wanted & O_ASYNC) != 0) refuse_call("with O_ASYNC");
    descriptor.flags = (descriptor.flags & ~changeable) | (wanted & changeable);
    return 0;
}

long duplicate_from(const Slot& slot, int lowest, int flags) {
    return lowest < 0 ? -EINVAL : install(slot.descriptor, flags, lowest);
}

}  // namespace

struct stat Descriptor::status() const {
    struct stat simulated {};
    simulated.st_mode = type | S_IRUSR | S_IWUSR;
    simulated.st_nlink = 1;
    simulated.st_blksize = 4096;
    return simulated;
}

bool Descriptor::await_input() const {
    const Instant deadline = longest_wait == 0 ? never : scheduler().now() + longest_wait;
    while ((readiness() & (POLLIN | POLLHUP)) == 0) {
        if (!is_blocking() || deadline <= scheduler().now()) return after_retry(false);
        await_change(std::min(deadline, due()));
    }
    return true;
}

void Descriptor::note_change() {
    ++changes;
    scheduler().wake(&slots());
}

int install(const std::shared_ptr<Descriptor>& descriptor, int flags, int lowest) {
    int number = lowest;
    while (slots().count(number) > 0) ++number;
    slots()[number] = {descriptor, (flags & O_CLOEXEC) != 0};
    descriptor->flags |= flags & O_NONBLOCK;
    return number;
}

std::shared_ptr<Descriptor> descriptor_at(int number) {
    const Slot* const slot = slot_at(number);
    return slot == nullptr ? nullptr : slot->descriptor;
}

void await_change(Instant deadline) {
    scheduler().block(&slots(), deadline);
}

long close_descriptor(const SystemCall& call) {
    // The destructor runs after the number has left the table.
    const std::shared_ptr<Descriptor> closed = descriptor_at(call.integer(0));
    slots().erase(call.integer(0));
    return closed ? 0 : -EBADF;
}

long duplicate_descriptor(const SystemCall& call) {
    const Slot* const slot = slot_at(call.integer(0));
    return slot == nullptr ? -EBADF : install(slot->descriptor);
}

// Answers fcntl() for a simulated descriptor. Refuses a command that neither this function nor the
// descriptor knows, because a guessed answer could hide a bug.
long control_descriptor(const SystemCall& call) {
    Slot* const slot = slot_at(call.integer(0));
    if (slot == nullptr) return -EBADF;
    const int argument = call.integer(2);
    switch (call.integer(1)) {
        case F_DUPFD:
            return duplicate_from(*slot, argument, 0);
        case F_DUPFD_CLOEXEC:
            return duplicate_from(*slot, argument, O_CLOEXEC);
        case F_GETFD:
            return slot->closes_on_exec ? FD_CLOEXEC : 0;
        case F_SETFD:
            slot->closes_on_exec = (argument & FD_CLOEXEC) != 0;
            return 0;
        case F_GETFL:
            return slot->descriptor->flags;
        case F_SETFL:
            slot->descriptor->answer(call);  // the kernel must know of a file's O_APPEND
            return change_flags(*slot->descriptor, argument);
        case F_SETLK:  // such a lock only keeps out other processes, and the server has none
        case F_SETLKW:
            return 0;
        case F_GETLK:  // so nobody else ever holds one
            call.pointer<struct flock>(2)->l_type = F_UNLCK;
            return 0;
        default:
            if (const std::optional<long> result = slot->descriptor->answer(call)) return *result;
            refuse_call("with the command " + std::to_string(call.integer(1)));
    }
}

// Answers ioctl(). The descriptor gets the first chance. The requests that all kinds share are
// answered here, and any other is refused.
long control_device(const SystemCall& call) {
    Slot* const slot = slot_at(call.integer(0));
    if (slot == nullptr) return -EBADF;
    Descriptor& descriptor = *slot->descriptor;
    if (const std::optional<long> result = descriptor.answer(call)) return *result;
    int* const value = call.pointer<int>(2);
    switch (call.integer(1)) {
        case FIONREAD:
            if (descriptor.type == 0) return -ENOTTY;  // such as an eventfd
            *value = static_cast<int>(descriptor.input().size());
            return 0;
        case FIONBIO:
            descriptor.flags &= ~O_NONBLOCK;
            if (*value != 0) descriptor.flags |= O_NONBLOCK;
            return 0;
        case FIOCLEX:
        case FIONCLEX:
            slot->closes_on_exec = call.integer(1) == FIOCLEX;
            return 0;
        default:
            // All requests to a terminal have this letter, and nothing here is a terminal.
            if (_IOC_TYPE(call.integer(1)) == 'T') return -ENOTTY;
            refuse_call("with the request " + std::to_string(call.integer(1)));
    }
}

long describe_descriptor(const SystemCall& call) {
    const std::shared_ptr<Descriptor> descriptor = descriptor_at(call.integer(0));
    if (!descriptor) return -EBADF;
    *call.pointer<struct stat>(1) = descriptor->status();
    return 0;
}

}  // namespace ww::threads
