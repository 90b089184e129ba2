// Keeps the stand-in of each file that has locks, and waits for a lock in simulated time.
#include <sys/syscall.h>

#include <threads/calls/machine.hpp>
#include <threads/endings.hpp>
#include <threads/files/record_locks.hpp>

namespace ww::threads {

namespace {

using StandIns = std::map<std::pair<dev_t, ino_t>, std::weak_ptr<KernelDescriptor>>;

StandIns& stand_ins() {
    static auto* const files = new StandIns;
    return *files;
}

std::shared_ptr<KernelDescriptor> stand_in_for(const struct stat& file) {
    std::weak_ptr<KernelDescriptor>& known = stand_ins()[{file.st_dev, file.st_ino}];
    if (!known.expired()) return known.lock();
    auto made =
        std::make_shared<KernelDescriptor>(call_kernel({SYS_memfd_create, {as_argument("locks")}}));
    known = made;
    return made;
}

}  // namespace

RecordLocks::RecordLocks(const Descriptor& file)
    : stand_in_(stand_in_for(file.status())),
      opened_(call_kernel(
          {SYS_open, {as_argument(stand_in_->path().c_str()), file.flags & O_ACCMODE}})) {
    if (opened_.number() < 0) refuse_call("to lock more files than the kit can keep open");
}

long RecordLocks::answer(int command, struct flock& lock) const {
    int attempt = command;
    if (command == F_SETLKW) attempt = F_SETLK;
    if (command == F_OFD_SETLKW) attempt = F_OFD_SETLK;
    for (;;) {
        const long result =
            call_kernel({SYS_fcntl, {opened_.number(), attempt, as_argument(&lock)}});
        const bool has_found_holder = result == 0 && lock.l_type != F_UNLCK && lock.l_pid > 0;
        if (has_found_holder) lock.l_pid = process_id;
        if (result != -EAGAIN) return result;
        if (attempt == command) return after_retry(result);
        await_change(never);
    }
}

bool release_locks_of_process(const struct stat& file) {
    const auto found = stand_ins().find({file.st_dev, file.st_ino});
    if (found == stand_ins().end() || found->second.expired()) return false;
    const KernelDescriptor closed_at_once(call_kernel({SYS_dup, {found->second.lock()->number()}}));
    return true;
}

}  // namespace ww::threads
