// Lets the kernel stop each system call that names a file, and decides whether it may go on.
#include "scenarios/adapters/transport/file_watch.hpp"

#include <fcntl.h>
#include <fmt/format.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <sys/ioctl.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <atomic>
#include <climits>
#include <csignal>
#include <cstring>
#include <future>
#include <thread>
#include <utility>
#include <vector>

#include "sim/base/text.hpp"

namespace whitewater::adapters {

namespace {

// Asking for a file's time counts as using it. That is all that Python does with a source before it
// loads the bytecode, and so do make and Cargo before they reuse an object file.
const std::vector<int> calls_with_folder_and_path{SYS_openat, SYS_openat2,  SYS_newfstatat,
                                                  SYS_statx,  SYS_execveat, SYS_unlinkat};
#ifdef SYS_open
const std::vector<int> calls_with_path{SYS_execve, SYS_open, SYS_stat, SYS_lstat, SYS_unlink};
#else
const std::vector<int> calls_with_path{SYS_execve};
#endif

// All processes of a command share this.
struct Breach {
    std::atomic<bool> is_claimed;
    std::atomic<bool> is_written;
    std::array<char, 2 * std::size_t{PATH_MAX}> sentence;
};
Breach* shared_breach = nullptr;
std::shared_ptr<const FileWatch> watch_of_scope;

void note_breach(const std::string& sentence) {
    if (shared_breach->is_claimed.exchange(true)) return;
    sentence.copy(shared_breach->sentence.data(), shared_breach->sentence.size() - 1);
    shared_breach->is_written = true;
}

// Returns the descriptor from which the stopped calls can be read, or -1.
int stop_calls_of_this_thread() {
    std::vector<sock_filter> code{BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(seccomp_data, nr))};
    for (const auto* calls : {&calls_with_folder_and_path, &calls_with_path})
        for (const int call : *calls) {
            code.push_back(BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, static_cast<unsigned>(call), 0, 1));
            code.push_back(BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_USER_NOTIF));
        }
    code.push_back(BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW));
    const sock_fprog filter{static_cast<unsigned short>(code.size()), code.data()};
    ::prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0);
    return static_cast<int>(
        ::syscall(SYS_seccomp, SECCOMP_SET_MODE_FILTER, SECCOMP_FILTER_FLAG_NEW_LISTENER, &filter));
}

// Returns the path that the call names, as this process reaches it, or an empty string.
std::string path_in(const seccomp_notif& call) {
    const bool has_folder = !std::ranges::contains(calls_with_path, call.data.nr);
    const int memory = ::open(fmt::format("/proc/{}/mem", call.pid).c_str(), O_RDONLY | O_CLOEXEC);
    if (memory < 0 && (errno == EACCES || errno == EPERM))
        note_breach("a process of the older version can't be watched; run it all as one user");
    std::array<char, PATH_MAX + 1> name{};
    const auto address = static_cast<off_t>(call.data.args[has_folder ? 1 : 0]);
    const bool is_read = ::pread(memory, name.data(), PATH_MAX, address) > 0;
    ::close(memory);
    // These names would lead to our own open files, and not to the caller's.
    if (!is_read || starts_with_any(name.data(), {"/proc/", "/dev/fd/", "/dev/std"})) return {};
    if (name[0] == '/' || name[0] == '\0') return name.data();
    const int folder = has_folder ? static_cast<int>(call.data.args[0]) : AT_FDCWD;
    if (folder == AT_FDCWD) return fmt::format("/proc/{}/cwd/{}", call.pid, name.data());
    return fmt::format("/proc/{}/fd/{}/{}", call.pid, folder, name.data());
}

// Refuses a forbidden call, so that no cache of a build tool gets a result that depends on it.
void answer_calls(int listener, const FileWatch::Objection& objection_to) {
    if (listener < 0) return;
    while (true) {
        seccomp_notif call{};
        if (::ioctl(listener, SECCOMP_IOCTL_NOTIF_RECV, &call) != 0) continue;  // a signal ended it
        seccomp_notif_resp answer{call.id, 0, 0, SECCOMP_USER_NOTIF_FLAG_CONTINUE};
        std::error_code is_missing;
        if (const std::string path = path_in(call);
            std::filesystem::is_regular_file(path, is_missing)) {
            const std::string objection =
                objection_to(std::filesystem::canonical(path, is_missing));
            if (!objection.empty()) {
                note_breach(objection);
                answer = {call.id, 0, -EACCES, 0};
            }
        }
        ::ioctl(listener, SECCOMP_IOCTL_NOTIF_SEND, &answer);
    }
}

}  // namespace

FileWatch::Scope::Scope(Objection objection) {
    if (shared_breach == nullptr) {
        void* const memory = ::mmap(nullptr, sizeof(Breach), PROT_READ | PROT_WRITE,
                                    MAP_SHARED | MAP_ANONYMOUS, -1, 0);
        if (memory == MAP_FAILED) throw std::bad_alloc();
        shared_breach = new (memory) Breach{};
    }
    watch_of_scope = objection ? std::make_shared<FileWatch>(std::move(objection)) : nullptr;
}

FileWatch::Scope::~Scope() {
    watch_of_scope = nullptr;
}

std::shared_ptr<const FileWatch> FileWatch::of_scope() {
    return watch_of_scope;
}

// The answers come from a thread of this process, because Linux may let only an ancestor read the
// memory of another process. That thread starts before the filter, so that it isn't stopped itself.
bool FileWatch::begin() const {
    static bool is_watched = false;
    if (std::exchange(is_watched, true)) return false;
    sigset_t all_signals;
    sigset_t usual_signals;
    ::sigfillset(&all_signals);
    ::pthread_sigmask(SIG_BLOCK, &all_signals, &usual_signals);  // the new thread inherits this
    std::promise<int> listener;
    std::thread([calls = listener.get_future(), objection = objection_]() mutable {
        answer_calls(calls.get(), objection);
    }).detach();
    ::pthread_sigmask(SIG_SETMASK, &usual_signals, nullptr);
    const int calls = stop_calls_of_this_thread();
    if (calls < 0)
        note_breach(
            fmt::format("the older version can't be watched without seccomp's notifications: {}",
                        std::strerror(errno)));
    listener.set_value(calls);
    return true;
}

std::string FileWatch::breach() {
    return shared_breach != nullptr && shared_breach->is_written ? shared_breach->sentence.data()
                                                                 : "";
}

}  // namespace whitewater::adapters
