// Writes, syncs, and renames a temporary file.
#include "scenarios/host/file_writer.hpp"

#include <fcntl.h>
#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <charconv>
#include <cstdio>
#include <cstring>
#include <filesystem>
#include <system_error>
#include <utility>

#include "scenarios/host/file_calls.hpp"

namespace whitewater::host {

namespace {

constexpr std::size_t largest_write = std::size_t{1} << 20;

// Some file systems can't sync, and then there is nothing to wait for.
bool sync(int descriptor) {
    return file_calls().fsync(descriptor) == 0 || errno == EINVAL || errno == ENOTSUP;
}

// Makes the new name of a file durable.
bool sync_folder(const std::string& folder) {
    const int descriptor = ::open(folder.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (descriptor < 0) return true;  // a folder may be writable but not readable
    const bool is_synced = sync(descriptor);
    const int problem = errno;
    ::close(descriptor);
    errno = problem;
    return is_synced;
}

// Gives a new file the owner and the permissions of the old one, as far as the system allows.
void inherit(int descriptor, const struct stat& old) {
    const bool has_group = ::fchown(descriptor, static_cast<uid_t>(-1), old.st_gid) == 0;
    const bool has_owner = ::fchown(descriptor, old.st_uid, static_cast<gid_t>(-1)) == 0;
    mode_t mode = old.st_mode & 07777U;
    // The permissions were meant for another group or owner.
    if (!has_group) mode &= ~mode_t{S_ISGID | S_IRWXG};
    if (!has_owner) mode &= ~mode_t{S_ISUID};
    ::fchmod(descriptor, mode);
}

std::string folder_of(const std::string& file) {
    return std::filesystem::path(file).parent_path();
}

}  // namespace

void remove_abandoned_files(const std::filesystem::path& folder) {
    constexpr std::string_view opening = ".whitewater-";
    std::error_code ignored;
    for (std::filesystem::recursive_directory_iterator file(folder, ignored), end; file != end;
         file.increment(ignored)) {
        const std::string name = file->path().filename();
        if (!name.starts_with(opening) || !name.ends_with(".tmp")) continue;
        pid_t writer = 0;
        std::from_chars(name.data() + opening.size(), name.data() + name.size(), writer);
        if (writer > 0 && ::kill(writer, 0) != 0 && errno == ESRCH)
            std::filesystem::remove(*file, ignored);
    }
}

FileWriter::FileWriter(std::string name) : name_(std::move(name)) {
    open();
}

// Notes why the last system call failed.
void FileWriter::fail(std::string_view where) {
    if (problem_.empty())
        problem_ = fmt::format("cannot write {}: {}{}", name_, where, std::strerror(errno));
}

void FileWriter::open() {
    struct stat old{};
    if (const int number = descriptor_named(name_); number >= 0) {
        std::fflush(nullptr);  // what was printed before comes first
        descriptor_ = ::fcntl(number, F_DUPFD_CLOEXEC, 0);
    } else if (::stat(name_.c_str(), &old) != 0) {
        if (errno == ENOENT) return open_temporary(nullptr);
    } else if (!S_ISREG(old.st_mode)) {
        descriptor_ = file_calls().open(name_.c_str(), O_WRONLY | O_CLOEXEC, 0);
    } else if (::access(name_.c_str(), W_OK) == 0) {
        return open_temporary(&old);
    }
    if (descriptor_ < 0) fail();
}

void FileWriter::open_temporary(const struct stat* old) {
    signals_.emplace();
    target_ = end_of_links(name_);
    const std::string folder = folder_of(target_);
    constexpr int attempts = 100;  // another process may use the same names
    for (int i = 0; i < attempts && descriptor_ < 0; ++i) {
        const std::string name = fmt::format("{}/.whitewater-{}-{}.tmp", folder, ::getpid(), i);
        constexpr int flags = O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC;
        descriptor_ = file_calls().open(name.c_str(), flags, 0666);
        if (descriptor_ >= 0) temporary_ = name;
        if (descriptor_ < 0 && errno != EEXIST) break;
    }
    if (descriptor_ < 0) return fail(old == nullptr ? "" : "its folder accepts no new file: ");
    if (old != nullptr) inherit(descriptor_, *old);
}

void FileWriter::write(std::string_view text) {
    while (!text.empty() && problem_.empty() && !is_ended()) {
        const std::size_t size = std::min(text.size(), largest_write);
        const ssize_t written = file_calls().write(descriptor_, text.data(), size);
        if (written < 0 && errno == EINTR) continue;
        if (written < 0) return fail();
        bytes_ += static_cast<std::size_t>(written);
        text.remove_prefix(static_cast<std::size_t>(written));
    }
}

std::string FileWriter::commit() {
    if (problem_.empty() && !temporary_.empty()) replace();
    close();
    discard();
    return problem_;
}

void FileWriter::replace() {
    if (!sync(descriptor_)) return fail();
    close();
    if (!problem_.empty() || is_ended()) return;
    if (file_calls().rename(temporary_.c_str(), target_.c_str()) != 0) return fail();
    temporary_.clear();
    if (!sync_folder(folder_of(target_))) fail();
}

void FileWriter::close() {
    if (descriptor_ < 0) return;
    if (file_calls().close(std::exchange(descriptor_, -1)) != 0 && errno != EINTR) fail();
}

void FileWriter::discard() {
    if (descriptor_ >= 0) ::close(std::exchange(descriptor_, -1));
    if (!temporary_.empty()) ::unlink(std::exchange(temporary_, {}).c_str());
    signals_.reset();
}

// After Ctrl-C, deletes the temporary file and then lets the signal end the program. If the program
// handles the signal, it can complete the file.
bool FileWriter::is_ended() {
    if (!signals_ || !signals_->will_end_program()) return false;
    errno = EINTR;
    fail();
    discard();
    return true;
}

// Follows links one at a time, because the last one may lead to a file that doesn't exist yet.

namespace fs = std::filesystem;

namespace {

constexpr int most_links = 40;  // more than this is a cycle

// Follows one link. Returns false if the path isn't a link.
bool follow(fs::path& path) {
    std::error_code none;
    if (!fs::is_symlink(path, none)) return false;
    const fs::path target = fs::read_symlink(path, none);
    path = target.is_absolute() ? target : path.parent_path() / target;
    return true;
}

}  // namespace

fs::path end_of_links(fs::path path) {
    std::error_code none;
    for (int i = 0; i < most_links && follow(path); ++i) {
    }
    return fs::weakly_canonical(fs::absolute(path, none), none);
}

// Linux lists the open files of a process as links in /proc/PID/fd.
int descriptor_named(fs::path path) {
    const fs::path open_files = fmt::format("/proc/{}/fd", ::getpid());
    std::error_code none;
    for (int i = 0; i < most_links; ++i) {
        const fs::path folder = fs::weakly_canonical(fs::absolute(path, none).parent_path(), none);
        if (folder == open_files) {
            const std::string name = path.filename();
            int number = -1;
            std::from_chars(name.data(), name.data() + name.size(), number);
            return number;
        }
        if (!follow(path)) break;
    }
    return -1;
}

// Blocks signals and looks at those that wait.

namespace {

constexpr std::array ending_signals = {SIGINT, SIGTERM, SIGHUP, SIGQUIT};

bool ends_program(int signal) {
    struct sigaction action{};
    return ::sigaction(signal, nullptr, &action) == 0 && action.sa_handler == SIG_DFL;
}

}  // namespace

HeldSignals::HeldSignals() {
    sigset_t held;
    sigemptyset(&held);
    for (const int signal : ending_signals) sigaddset(&held, signal);
    ::sigprocmask(SIG_BLOCK, &held, &before_);
}

HeldSignals::~HeldSignals() {
    ::sigprocmask(SIG_SETMASK, &before_, nullptr);
}

bool HeldSignals::will_end_program() const {
    sigset_t pending;
    if (::sigpending(&pending) != 0) return false;
    return std::ranges::any_of(ending_signals, [&](int signal) {
        return sigismember(&pending, signal) == 1 && sigismember(&before_, signal) == 0 &&
               ends_program(signal);
    });
}

}  // namespace whitewater::host
