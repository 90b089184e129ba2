// Answers the calls for an open file, mostly through the real kernel, and those for an open folder.
#include <dirent.h>
#include <poll.h>
#include <sys/file.h>
#include <sys/ioctl.h>
#include <sys/syscall.h>

#include <algorithm>
#include <climits>
#include <cstring>
#include <threads/calls/open_files.hpp>
#include <threads/descriptor.hpp>

namespace ww::threads {

namespace {

// An open file or folder. It answers fsync and flock.
class OpenEntry : public Descriptor {
  public:
    OpenEntry(std::string path, PathEntry entry, int open_flags);
    ~OpenEntry() override;

    std::uint32_t readiness() const override;
    bool can_be_watched() const override { return false; }
    struct stat status() const override;
    std::optional<long> answer(const SystemCall& call) override;

  protected:
    std::string path() const { return entry_.own ? entry_.own->path : first_path_; }
    OwnEntry* own() const { return entry_.own.get(); }

  private:
    long lock(int operation);
    bool is_locked_against(int mode) const;

    std::string first_path_;
    PathEntry entry_;
    int lock_mode_ = LOCK_UN;
};

// A real lock would keep out the servers of other runs. So flock() only looks at these.
std::vector<const OpenEntry*>& lock_holders() {
    static auto* const holders = new std::vector<const OpenEntry*>;
    return *holders;
}

OpenEntry::OpenEntry(std::string path, PathEntry entry, int open_flags)
    : first_path_(std::move(path)), entry_(std::move(entry)) {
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
    if (call.number == SYS_flock) return lock(call.integer(1));
    if (call.number == SYS_fsync || call.number == SYS_fdatasync) return 0;
    return std::nullopt;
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

class OpenFile final : public OpenEntry {
  public:
    using OpenEntry::OpenEntry;

    // Returns an error, or 0.
    long open_in_kernel(int open_flags) {
        const std::string name = path();
        const long access = open_flags & (O_ACCMODE | O_APPEND | O_TRUNC);
        const long number = own() != nullptr
                                ? own()->open(open_flags)
                                : call_kernel({SYS_open, {as_argument(name.c_str()), access}});
        real_.emplace(number);
        return std::min(number, 0L);
    }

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
            case SYS_ftruncate:
                if (own() != nullptr) own()->note_write();
                return pass_on(call, 0);
            case SYS_read:
            case SYS_readv:
            case SYS_pread64:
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
    // `position` is that of the argument with the descriptor.
    long pass_on(SystemCall call, std::size_t position) const {
        call.arguments[position] = real_->number();
        return call_kernel(call);
    }

    std::optional<KernelDescriptor> real_;
};

class OpenFolder final : public OpenEntry {
  public:
    OpenFolder(const std::string& first_path, const PathEntry& entry, int open_flags)
        : OpenEntry(first_path, entry, open_flags) {
        if (!are_files_in_memory())
            real_.emplace(call_kernel({SYS_open, {as_argument(first_path.c_str()), O_PATH}}));
    }

    // The server may have renamed a real folder since it opened it, so this asks the kernel.
    std::string path() const {
        if (!real_) return OpenEntry::path();
        const std::string link = "/proc/self/fd/" + std::to_string(real_->number());
        std::string target(PATH_MAX, '\0');
        const long size = call_kernel(
            {SYS_readlink, {as_argument(link.c_str()), as_argument(target.data()), PATH_MAX}});
        return size < 0 ? OpenEntry::path() : target.substr(0, static_cast<std::size_t>(size));
    }

    long check_read(std::size_t /*size*/) const override { return -EISDIR; }

    std::optional<long> answer(const SystemCall& call) override {
        if (call.number == SYS_getdents64) return list(call);
        if (call.number == SYS_lseek) return seek(call);
        return OpenEntry::answer(call);
    }

  private:
    long seek(const SystemCall& call) {
        const long origin = call.integer(2) == SEEK_CUR ? position_ : 0;
        if (origin + call.arguments[1] < 0) return -EINVAL;
        position_ = origin + call.arguments[1];
        return position_;
    }

    // Answers getdents64(): fills the caller's buffer with the next names, and returns the number
    // of bytes. The names are those from the first read, so a loop that removes them skips none.
    long list(const SystemCall& call) {
        if (position_ == 0) {
            const std::map<std::string, unsigned char> names = names_in(path());
            names_.assign(names.begin(), names.end());
        }
        // The arguments are (fd, buffer, size of the buffer).
        std::size_t filled = 0;
        for (; position_ < static_cast<long>(names_.size()); ++position_) {
            const auto& [name, kind] = names_[static_cast<std::size_t>(position_)];
            const std::size_t used = offsetof(dirent64, d_name) + name.size() + 1;
            constexpr std::size_t alignment = 8;
            const std::size_t size = (used + alignment - 1) / alignment * alignment;
            const bool fits = filled + size <= static_cast<unsigned>(call.integer(2));
            // Returning 0 would mean the end of the folder, so Linux fails if not even one name
            // fits.
            if (!fits && filled == 0) return -EINVAL;
            if (!fits) break;
            dirent64 record{};
            const PathEntry entry = look_up(absolute_path(path(), name), AT_SYMLINK_NOFOLLOW);
            record.d_ino = entry.status.st_ino;
            record.d_off = position_ + 1;
            record.d_reclen = static_cast<unsigned short>(size);
            record.d_type = kind;
            name.copy(record.d_name, sizeof record.d_name - 1);
            // A record ends after its name, so the whole struct might not fit into the buffer.
            std::memcpy(call.pointer<char>(1) + filled, &record, std::min(size, sizeof record));
            filled += size;
        }
        return static_cast<long>(filled);
    }

    std::vector<std::pair<std::string, unsigned char>> names_;
    long position_ = 0;
    std::optional<KernelDescriptor> real_;
};

}  // namespace

long open_entry(const std::string& path, const PathEntry& entry, int flags) {
    if (entry.is_folder()) return install(std::make_shared<OpenFolder>(path, entry, flags), flags);
    const auto file = std::make_shared<OpenFile>(path, entry, flags);
    if (const long error = file->open_in_kernel(flags)) return error;
    return install(file, flags);
}

long find_open_folder(int number, std::string& path) {
    const std::shared_ptr<Descriptor> descriptor = descriptor_at(number);
    if (!descriptor) return -EBADF;
    if (descriptor->type != S_IFDIR) return -ENOTDIR;
    path = static_cast<const OpenFolder&>(*descriptor).path();
    return 0;
}

}  // namespace ww::threads
