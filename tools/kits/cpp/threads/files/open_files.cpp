// Answers the calls for an open file, mostly through the real kernel, and those for an open folder.
#include <dirent.h>
#include <linux/fs.h>
#include <poll.h>
#include <sys/ioctl.h>
#include <sys/syscall.h>

#include <algorithm>
#include <cstring>
#include <threads/endings.hpp>
#include <threads/files/open_files.hpp>

namespace ww::threads {

namespace {

bool are_open_real_files_protected = false;

// A real lock would keep out the servers of other runs. So flock() only looks at these.
std::vector<const OpenEntry*>& lock_holders() {
    static auto* const holders = new std::vector<const OpenEntry*>;
    return *holders;
}

// Returns what F_GETFL tells for the flags of open().
int lasting_flags(int open_flags) {
    constexpr int large_file = 0100000;  // Linux adds O_LARGEFILE, which the C library defines as 0
    // O_TMPFILE includes O_DIRECTORY.
    constexpr int lasting = O_ACCMODE | O_APPEND | O_ASYNC | O_DIRECT | O_NOATIME | O_NOFOLLOW |
                            O_PATH | O_SYNC | O_TMPFILE;
    return (open_flags & lasting) | ((open_flags & O_PATH) == 0 ? large_file : 0);
}

long open_real_folder(const std::string& path, int open_flags) {
    return call_kernel({SYS_open, {as_argument(path.c_str()), open_flags & O_PATH}});
}

class KernelFile final : public OpenEntry {
  public:
    using OpenEntry::OpenEntry;

    bool allows_unseen_writes() const override { return !is_protected(); }

    // Passes the calls for the file's contents to the kernel, with the real descriptor in place of
    // the simulated one. Returns nullopt for a call that gets the answer of all descriptors.
    std::optional<long> answer(const SystemCall& call) override {
        switch (call.number) {
            case SYS_write:
            case SYS_writev:
            case SYS_pwrite64:
            case SYS_pwritev:
            case SYS_ftruncate:
            case SYS_fallocate:
                return change(call);
            case SYS_read:
            case SYS_readv:
            case SYS_pread64:
            case SYS_preadv:
            case SYS_lseek:
                return pass_on(call);
            case SYS_mmap:
                return pass_on(call, 4);  // mmap() has the descriptor as its fifth argument
            case SYS_fcntl:
                if (call.integer(1) != F_SETFL) return OpenEntry::answer(call);
                // For a file in memory, the kernel only needs to know where to put a write.
                return pass_on(
                    {SYS_fcntl, {0, F_SETFL, call.integer(2) & (own() ? O_APPEND : ~O_ASYNC)}});
            case SYS_ioctl:
                return call.integer(1) == FIONREAD ? pass_on(call) : OpenEntry::answer(call);
            default:
                return OpenEntry::answer(call);
        }
    }

  private:
    bool is_protected() const {
        return own() == nullptr && type == S_IFREG && are_open_real_files_protected;
    }

    long change(const SystemCall& call) const {
        if (is_protected()) return can_write() ? -EROFS : pass_on(call);
        const long result = pass_on(call);
        if (own() == nullptr) return result;
        // Memory lacks some modes of fallocate(), which a disk has.
        if (result == -EOPNOTSUPP) refuse_call("with the mode " + std::to_string(call.integer(1)));
        if (result >= 0) own()->note_write();
        return result;
    }
};

}  // namespace

OpenEntry::OpenEntry(std::string first_path, PathEntry entry, int open_flags, long real)
    : first_path_(std::move(first_path)), entry_(std::move(entry)), real_(real) {
    if (!entry_.own) entry_.status = OpenEntry::status();  // the kernel may just have made the file
    flags = lasting_flags(open_flags);
    type = entry_.status.st_mode & S_IFMT;
}

OpenEntry::~OpenEntry() {
    lock(LOCK_UN);
    if (record_locks_) note_change();
}

std::uint32_t OpenEntry::readiness() const {
    return POLLIN | POLLOUT;
}

struct stat OpenEntry::status() const {
    if (entry_.own) return entry_.own->status();
    struct stat found = entry_.status;
    pass_on({SYS_fstat, {0, as_argument(&found)}});
    return found;
}

void OpenEntry::note_close() {
    if ((flags & O_PATH) == 0 && release_locks_of_process(entry_.status)) note_change();
}

std::optional<long> OpenEntry::answer(const SystemCall& call) {
    constexpr int flags_of_range =
        SYNC_FILE_RANGE_WAIT_BEFORE | SYNC_FILE_RANGE_WRITE | SYNC_FILE_RANGE_WAIT_AFTER;
    const int last = call.integer(3);
    switch (call.number) {
        case SYS_fcntl:
            return control(call);
        case SYS_ioctl:
            return own() == nullptr ? control_real_device(call) : std::nullopt;
        case SYS_flock:
            return lock(call.integer(1));
        case SYS_fsync:
        case SYS_fdatasync:
            if (type == S_IFCHR) return -EINVAL;
            return own() == nullptr ? 0 : own()->sync(call.number);
        case SYS_fchmod:
            return change_permissions(own(), call.arguments[1]);
        case SYS_fchown:
            return change_owner(call);
        case SYS_fadvise64:  // this is only advice
            return call.arguments[2] < 0 || last < 0 || last > POSIX_FADV_NOREUSE ? -EINVAL : 0;
        case SYS_sync_file_range:  // this makes nothing durable
            if (call.arguments[1] < 0 || call.arguments[2] < 0) return -EINVAL;
            return (last & ~flags_of_range) != 0 ? -EINVAL : 0;
        default:
            return std::nullopt;
    }
}

long OpenEntry::pass_on(SystemCall call, std::size_t position) const {
    call.arguments[position] = real_.number();
    return call_kernel(call);
}

// Answers the commands of fcntl() that are special to files. Returns nullopt for any other.
std::optional<long> OpenEntry::control(const SystemCall& call) {
    switch (call.integer(1)) {
        case F_GETLK:
        case F_SETLK:
        case F_SETLKW:
        case F_OFD_GETLK:
        case F_OFD_SETLK:
        case F_OFD_SETLKW:
            return lock_records(call);
        case F_GET_RW_HINT:
        case F_SET_RW_HINT:
        case F_GET_SEALS:
        case F_ADD_SEALS:
        case F_GETPIPE_SZ:
        case F_SETPIPE_SZ:
            if (own() == nullptr) return pass_on(call);
            return std::nullopt;
        default:
            return std::nullopt;
    }
}

// Answers ioctl() for a real file or folder. Returns nullopt for a request that the kernel must not
// get, because it has one of the server's descriptors, or could change a protected file.
std::optional<long> OpenEntry::control_real_device(SystemCall call) const {
    const auto request = static_cast<unsigned>(call.integer(1));
    const bool may_change = can_write() && !are_open_real_files_protected;
    if (_IOC_DIR(request) == _IOC_WRITE && !may_change) return std::nullopt;
    if (request == FICLONERANGE || request == FIDEDUPERANGE) return std::nullopt;
    if (request == FICLONE) {
        const std::shared_ptr<OpenEntry> source = open_entry_at(call.integer(2));
        call.arguments[2] = source ? source->real_.number() : -1;
    }
    return pass_on(call);
}

// Answers fchown(), if that changes nothing. SQLite makes such a call if it runs as root.
long OpenEntry::change_owner(const SystemCall& call) const {
    const struct stat found = status();
    for (const auto& [wanted, present] :
         {std::pair(call.integer(1), found.st_uid), std::pair(call.integer(2), found.st_gid)})
        if (wanted != -1 && wanted != static_cast<int>(present)) refuse_call("with another owner");
    return 0;
}

// Answers fcntl() with a command such as F_SETLK. The stand-in has neither the position nor the
// size of this file, so the range must count from the start.
long OpenEntry::lock_records(const SystemCall& call) {
    auto* const given = call.pointer<struct flock>(2);
    if (given == nullptr) return -EFAULT;
    struct flock range = *given;
    if (range.l_whence == SEEK_CUR) range.l_start += answer({SYS_lseek, {0, 0, SEEK_CUR}}).value();
    if (range.l_whence == SEEK_END) range.l_start += status().st_size;
    if (range.l_whence == SEEK_CUR || range.l_whence == SEEK_END) range.l_whence = SEEK_SET;
    if (!record_locks_) record_locks_.emplace(*this);
    const int command = call.integer(1);
    if (const long error = record_locks_->answer(command, range)) return error;
    if (command != F_GETLK && command != F_OFD_GETLK)
        note_change();  // a thread may wait for a part that has just become free
    else if (range.l_type == F_UNLCK)
        given->l_type = F_UNLCK;
    else
        *given = range;
    return 0;
}

bool OpenEntry::is_locked_against(int mode) const {
    for (const OpenEntry* holder : lock_holders()) {
        const struct stat& held = holder->entry_.status;
        const bool is_same =
            held.st_dev == entry_.status.st_dev && held.st_ino == entry_.status.st_ino;
        if (is_same && (mode == LOCK_EX || holder->lock_mode_ == LOCK_EX)) return true;
    }
    return false;
}

// Answers flock(), and blocks while another descriptor of this server holds a conflicting lock. As
// on Linux, a change of the mode first gives up the old lock.
long OpenEntry::lock(int operation) {
    const int mode = operation & ~LOCK_NB;
    if (mode != LOCK_SH && mode != LOCK_EX && mode != LOCK_UN) return -EINVAL;
    if (mode == lock_mode_) return 0;
    std::vector<const OpenEntry*>& holders = lock_holders();
    holders.erase(std::remove(holders.begin(), holders.end(), this), holders.end());
    lock_mode_ = LOCK_UN;
    // Wake the threads that wait for the lock which this descriptor has just given up.
    note_change();
    if (mode == LOCK_UN) return 0;
    while (is_locked_against(mode)) {
        if ((operation & LOCK_NB) != 0) return after_retry(-EWOULDBLOCK);
        await_change(never);
    }
    lock_mode_ = mode;
    holders.push_back(this);
    return 0;
}

OpenFolder::OpenFolder(Volume& volume, const std::string& first_path, const PathEntry& entry,
                       int open_flags)
    : OpenEntry(first_path, entry, open_flags,
                entry.own ? -1 : open_real_folder(first_path, open_flags)),
      volume_(volume) {}

std::optional<long> OpenFolder::answer(const SystemCall& call) {
    if (call.number == SYS_getdents64) return list(call);
    if (call.number == SYS_lseek) return seek(call);
    if (call.number == SYS_pread64 || call.number == SYS_preadv) return -EISDIR;
    if (call.number == SYS_pwrite64 || call.number == SYS_pwritev || call.number == SYS_fallocate)
        return -EBADF;
    return OpenEntry::answer(call);
}

long OpenFolder::seek(const SystemCall& call) {
    const long origin = call.integer(2) == SEEK_CUR ? position_ : 0;
    if (origin + call.arguments[1] < 0) return -EINVAL;
    position_ = origin + call.arguments[1];
    return position_;
}

// Answers getdents64(): fills the caller's buffer with the next names, and returns the number of
// bytes. The names are those from the first read, so a loop that removes them skips none.
long OpenFolder::list(const SystemCall& call) {
    if (path().empty()) return -ENOENT;
    if (position_ == 0) names_ = volume_.list(path());
    // The arguments are (fd, buffer, size of the buffer).
    std::size_t filled = 0;
    for (; position_ < static_cast<long>(names_.size()); ++position_) {
        const Listed& listed = names_[static_cast<std::size_t>(position_)];
        const std::size_t used = offsetof(dirent64, d_name) + listed.name.size() + 1;
        constexpr std::size_t alignment = 8;
        const std::size_t size = (used + alignment - 1) / alignment * alignment;
        const bool fits = filled + size <= static_cast<unsigned>(call.integer(2));
        // Returning 0 would mean the end of the folder, so Linux fails if not even one name fits.
        if (!fits && filled == 0) return -EINVAL;
        if (!fits) break;
        dirent64 record{};
        record.d_ino = listed.number;
        record.d_off = position_ + 1;
        record.d_reclen = static_cast<unsigned short>(size);
        record.d_type = listed.type;
        listed.name.copy(record.d_name, sizeof record.d_name - 1);
        // A record ends after its name, so the whole struct might not fit into the buffer.
        std::memcpy(call.pointer<char>(1) + filled, &record, std::min(size, sizeof record));
        filled += size;
    }
    return static_cast<long>(filled);
}

long open_in_kernel(const std::string& real_path, const PathEntry& entry, int flags) {
    // No crash touches these files, so waiting for the real disk would only cost time.
    const long passed = flags & (entry.own ? O_ACCMODE | O_APPEND | O_TRUNC : ~O_SYNC);
    const long real = call_kernel(
        {SYS_open, {as_argument(real_path.c_str()), passed, entry.status.st_mode & ALLPERMS}});
    if (real < 0) return real;
    return install(std::make_shared<KernelFile>(real_path, entry, flags, real), flags);
}

std::shared_ptr<OpenEntry> open_entry_at(int number) {
    const std::shared_ptr<Descriptor> descriptor = descriptor_or_path_at(number);
    if (!descriptor || descriptor->can_be_watched()) return nullptr;
    return std::static_pointer_cast<OpenEntry>(descriptor);
}

void protect_open_real_files() {
    are_open_real_files_protected = true;
}

long find_open_folder(int number, std::string& path) {
    const std::shared_ptr<Descriptor> descriptor = descriptor_or_path_at(number);
    if (!descriptor) return -EBADF;
    if (descriptor->type != S_IFDIR) return -ENOTDIR;
    path = static_cast<const OpenFolder&>(*descriptor).path();
    return path.empty() ? -ENOENT : 0;
}

long change_permissions(OwnEntry* entry, long permissions) {
    if (entry == nullptr) refuse_call("for a real file");
    entry->set_permissions(static_cast<mode_t>(permissions));
    return 0;
}

}  // namespace ww::threads
