// Answers the calls for an open file, mostly through the real kernel, and those for an open folder.
#include <dirent.h>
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

class KernelFile final : public OpenEntry {
  public:
    KernelFile(const std::string& real_path, const PathEntry& entry, int open_flags, long real)
        : OpenEntry(real_path, entry, open_flags), real_(real) {}

    struct stat status() const override {
        struct stat found = OpenEntry::status();
        if (own() == nullptr) pass_on({SYS_fstat, {0, as_argument(&found)}}, 0);
        return found;
    }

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
                return pass_on(call, 0);
            case SYS_mmap:
                return pass_on(call, 4);  // mmap() has the descriptor as its fifth argument
            case SYS_fcntl:
                if (call.integer(1) != F_SETFL) return std::nullopt;
                // Only O_APPEND is passed on, because it decides where the kernel puts a write.
                return pass_on({SYS_fcntl, {0, F_SETFL, call.integer(2) & O_APPEND}}, 0);
            case SYS_ioctl:
                if (call.integer(1) != FIONREAD) return std::nullopt;
                return pass_on(call, 0);
            default:
                return OpenEntry::answer(call);
        }
    }

  private:
    long change(const SystemCall& call) const {
        if (own() != nullptr) own()->note_write();
        const bool is_real_file = own() == nullptr && type == S_IFREG;
        return is_real_file && are_open_real_files_protected ? -EROFS : pass_on(call, 0);
    }

    // `position` is that of the argument with the descriptor.
    long pass_on(SystemCall call, std::size_t position) const {
        call.arguments[position] = real_.number();
        return call_kernel(call);
    }

    KernelDescriptor real_;
};

}  // namespace

OpenEntry::OpenEntry(std::string first_path, PathEntry entry, int open_flags)
    : first_path_(std::move(first_path)), entry_(std::move(entry)) {
    flags = open_flags & (O_ACCMODE | O_APPEND);
    type = entry_.status.st_mode & S_IFMT;
}

OpenEntry::~OpenEntry() {
    lock(LOCK_UN);
}

std::uint32_t OpenEntry::readiness() const {
    return POLLIN | POLLOUT;
}

struct stat OpenEntry::status() const {
    return entry_.own ? entry_.own->status() : entry_.status;
}

std::optional<long> OpenEntry::answer(const SystemCall& call) {
    switch (call.number) {
        case SYS_flock:
            return lock(call.integer(1));
        case SYS_fsync:
        case SYS_fdatasync:
            return own() == nullptr ? 0 : own()->sync(call.number);
        case SYS_fchmod:
            return change_permissions(own(), call.arguments[1]);
        case SYS_fchown:           // owners aren't kept; SQLite calls this if it runs as root
        case SYS_fadvise64:        // this is only advice
        case SYS_sync_file_range:  // this makes nothing durable
            return 0;
        default:
            return std::nullopt;
    }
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

std::optional<long> OpenFolder::answer(const SystemCall& call) {
    if (call.number == SYS_getdents64) return list(call);
    if (call.number == SYS_lseek) return seek(call);
    if (call.number == SYS_pread64 || call.number == SYS_preadv) return -EISDIR;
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
    const long access = flags & (O_ACCMODE | O_APPEND | O_TRUNC);
    const long real = call_kernel({SYS_open, {as_argument(real_path.c_str()), access}});
    if (real < 0) return real;
    return install(std::make_shared<KernelFile>(real_path, entry, flags, real), flags);
}

void protect_open_real_files() {
    are_open_real_files_protected = true;
}

long find_open_folder(int number, std::string& path) {
    const std::shared_ptr<Descriptor> descriptor = descriptor_at(number);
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
