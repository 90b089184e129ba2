// Keeps the table of descriptors, and answers the calls that all kinds share.
#include <poll.h>
#include <sys/ioctl.h>
#include <sys/syscall.h>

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

// Linux sends a signal for input only once a descriptor has both O_ASYNC and a receiver.
long check_signal_for_input(const Descriptor& descriptor) {
    const bool is_wanted = (descriptor.flags & O_ASYNC) != 0 && descriptor.signal_receiver.pid != 0;
    if (is_wanted) refuse_call("with O_ASYNC");
    return 0;
}

// Answers F_SETFL.
long change_flags(Descriptor& descriptor, int wanted) {
    const bool is_stream = descriptor.type == S_IFSOCK || descriptor.type == S_IFIFO;
    const int changeable = O_NONBLOCK | O_APPEND | O_DIRECT | O_NOATIME | (is_stream ? O_ASYNC : 0);
    if ((wanted & O_DIRECT) != 0 && descriptor.type == S_IFIFO) refuse_call("with O_DIRECT");
    if ((wanted & O_DIRECT) != 0 && descriptor.type != S_IFREG) return -EINVAL;
    if (const long error = descriptor.answer({SYS_fcntl, {0, F_SETFL, wanted}}).value_or(0))
        return error;
    descriptor.flags = (descriptor.flags & ~changeable) | (wanted & changeable);
    return check_signal_for_input(descriptor);
}

// Answers FIONBIO or FIOASYNC.
long switch_flag(Descriptor& descriptor, int flag, const SystemCall& call) {
    const int others = descriptor.flags & ~flag;
    return change_flags(descriptor, *call.pointer<int>(2) != 0 ? others | flag : others);
}

// Answers the commands of fcntl() that a descriptor with O_PATH lacks. Refuses one that neither
// this function nor the descriptor knows, because a guessed answer could hide a bug.
long control_open_descriptor(Descriptor& descriptor, const SystemCall& call) {
    const int argument = call.integer(2);
    if (call.integer(1) == F_SETFL) return change_flags(descriptor, argument);
    if (const std::optional<long> result = descriptor.answer(call)) return *result;
    switch (call.integer(1)) {
        case F_SETLK:  // files have their own answers, and nobody else can open a socket or a pipe
        case F_SETLKW:
        case F_OFD_SETLK:
        case F_OFD_SETLKW:
            return 0;
        case F_GETLK:
        case F_OFD_GETLK:
            call.pointer<struct flock>(2)->l_type = F_UNLCK;
            return 0;
        case F_SETOWN:
            descriptor.signal_receiver = {argument < 0 ? F_OWNER_PGRP : F_OWNER_PID,
                                          std::abs(argument)};
            return check_signal_for_input(descriptor);
        case F_SETOWN_EX:
            descriptor.signal_receiver = *call.pointer<f_owner_ex>(2);
            return check_signal_for_input(descriptor);
        case F_GETOWN_EX:  // the C library turns F_GETOWN into this
            *call.pointer<f_owner_ex>(2) = descriptor.signal_receiver;
            return 0;
        case F_SETSIG:
            if (argument < 0 || argument >= NSIG) return -EINVAL;
            descriptor.signal_for_input = argument;
            return 0;
        case F_GETSIG:
            return descriptor.signal_for_input;
        case F_GETLEASE:
            return F_UNLCK;
        default:
            refuse_call("with the command " + std::to_string(call.integer(1)));
    }
}

// Returns whether Linux may know this request of ioctl() for this kind of descriptor. Each driver
// has its own letter.
bool may_know_request(const Descriptor& descriptor, int request) {
    constexpr unsigned of_sockets = 0x89, of_all = 0, of_terminals = 'T';
    const unsigned letter = _IOC_TYPE(request);
    if (descriptor.type == S_IFSOCK) return letter == of_all || letter == of_sockets;
    if (descriptor.type == S_IFIFO || descriptor.type == 0) return letter == of_all;
    return letter != of_terminals || request == FIOQSIZE;
}

long duplicate_from(const Slot& slot, int lowest, int flags) {
    return lowest < 0 ? -EINVAL : install(slot.descriptor, flags, lowest);
}

}  // namespace

struct stat Descriptor::status() const {
    struct stat simulated{};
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
    const std::shared_ptr<Descriptor> found = descriptor_or_path_at(number);
    return found && (found->flags & O_PATH) == 0 ? found : nullptr;
}

std::shared_ptr<Descriptor> descriptor_or_path_at(int number) {
    const Slot* const slot = slot_at(number);
    return slot == nullptr ? nullptr : slot->descriptor;
}

void await_change(Instant deadline) {
    scheduler().block(&slots(), deadline);
}

long ask_file(const SystemCall& call) {
    const std::shared_ptr<Descriptor> descriptor = descriptor_at(call.integer(0));
    if (!descriptor) return -EBADF;
    if (const std::optional<long> result = descriptor->answer(call)) return *result;
    refuse_call("for something that is no file");
}

long close_descriptor(const SystemCall& call) {
    // The destructor runs after the number has left the table.
    const std::shared_ptr<Descriptor> closed = descriptor_or_path_at(call.integer(0));
    if (!closed) return -EBADF;
    slots().erase(call.integer(0));
    closed->note_close();
    return 0;
}

long duplicate_descriptor(const SystemCall& call) {
    const Slot* const slot = slot_at(call.integer(0));
    return slot == nullptr ? -EBADF : install(slot->descriptor);
}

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
        default:
            if (!descriptor_at(call.integer(0))) return -EBADF;
            // A thread may wait for a lock in there, while another closes the number.
            return control_open_descriptor(*descriptor_at(call.integer(0)), call);
    }
}

// Answers ioctl(). A request that neither this function nor the descriptor knows is refused, unless
// Linux doesn't know it either.
long control_device(const SystemCall& call) {
    if (!descriptor_at(call.integer(0))) return -EBADF;
    Slot& slot = *slot_at(call.integer(0));
    Descriptor& descriptor = *slot.descriptor;
    const int request = call.integer(1);
    if (request == FIONBIO) return switch_flag(descriptor, O_NONBLOCK, call);
    if (request == FIOASYNC) return switch_flag(descriptor, O_ASYNC, call);
    if (request == FIOCLEX || request == FIONCLEX) {
        slot.closes_on_exec = request == FIOCLEX;
        return 0;
    }
    if (const std::optional<long> result = descriptor.answer(call)) return *result;
    if (request == FIONREAD && (descriptor.type == S_IFSOCK || descriptor.type == S_IFIFO)) {
        *call.pointer<int>(2) = static_cast<int>(descriptor.input().size());
        return 0;
    }
    if (!may_know_request(descriptor, request)) return -ENOTTY;
    refuse_call("with the request " + std::to_string(request));
}

long describe_descriptor(const SystemCall& call) {
    const std::shared_ptr<Descriptor> descriptor = descriptor_or_path_at(call.integer(0));
    if (!descriptor) return -EBADF;
    *call.pointer<struct stat>(1) = descriptor->status();
    return 0;
}

}  // namespace ww::threads
