// Passes the calls of threads to the scheduler, and keeps what else Linux knows about a thread.
#include <linux/futex.h>
#include <poll.h>
#include <sched.h>
#include <sys/prctl.h>

#include <cstring>
#include <threads/calls/clocks.hpp>
#include <threads/calls/machine.hpp>
#include <threads/calls/threading.hpp>
#include <threads/endings.hpp>

namespace ww::threads {

namespace {

constexpr std::size_t longest_thread_name = 15;

// The robust mutexes that the thread holds. The C library keeps this list.
thread_local const robust_list_head* robust_mutexes = nullptr;

std::map<int, std::string>& thread_names() {
    static auto* const names = new std::map<int, std::string>{{0, "server"}};
    return *names;
}

class ThreadName final : public Descriptor {
  public:
    explicit ThreadName(int thread) : thread_(thread), unread_(thread_names()[thread] + "\n") {}

    std::uint32_t readiness() const override { return POLLIN | POLLOUT; }

    long read(char* bytes, std::size_t size) override {
        const std::size_t count = unread_.copy(bytes, size);
        unread_.erase(0, count);
        return static_cast<long>(count);
    }

    long write(std::string_view bytes) override {
        thread_names()[thread_] = bytes.substr(0, longest_thread_name);
        return static_cast<long>(bytes.size());
    }

  private:
    int thread_;
    std::string unread_;
};

// Marks each robust mutex of the ending thread, so that its next owner gets EOWNERDEAD.
void abandon_robust_mutexes() {
    if (robust_mutexes == nullptr) return;
    const robust_list* const head = &robust_mutexes->list;
    for (robust_list* link = head->next; link != head; link = link->next) {
        char* const address = reinterpret_cast<char*>(link) + robust_mutexes->futex_offset;
        auto* const word = reinterpret_cast<std::uint32_t*>(address);
        *word = (*word & FUTEX_WAITERS) | FUTEX_OWNER_DIED;
        scheduler().wake(word, 1);
    }
}

// Answers FUTEX_WAIT and FUTEX_WAIT_BITSET: blocks the thread until another wakes the word, unless
// the word has already changed. The first has a relative timeout, and the second an absolute one.
long wait_on_futex(const SystemCall& call) {
    // The arguments are (word, operation, expected value, timeout). A null timeout means never.
    int* const word = call.pointer<int>(0);
    const auto* const time = call.pointer<const timespec>(3);
    // A thread may crash within malloc(), and then need that lock for its report. Nobody else will
    // run again, so it may just take the lock.
    if (scheduler().has_ended()) return *word = 0;
    if (!is_valid(time)) return -EINVAL;
    if (*word != call.integer(2)) return -EAGAIN;
    const bool is_relative = (call.integer(1) & FUTEX_CMD_MASK) == FUTEX_WAIT;
    const bool is_wall_clock = (call.integer(1) & FUTEX_CLOCK_REALTIME) != 0;
    const long clock = is_wall_clock ? CLOCK_REALTIME : CLOCK_MONOTONIC;
    const Instant deadline = is_relative ? instant_after(time) : instant_at(clock, time);
    // A loop may retry sem_timedwait() with a deadline that has passed, and must not stop time.
    if (deadline <= scheduler().now()) return after_retry(-ETIMEDOUT);
    return scheduler().block(word, deadline) ? 0 : -ETIMEDOUT;
}

}  // namespace

long clone_thread(const SystemCall& call) {
    if ((call.arguments[0] & CLONE_THREAD) == 0) {
        // fork() holds the lock of malloc(), which the refusal needs. After this call,
        // wait_on_futex() lets the thread take any lock.
        scheduler().stop_interrupting();
        reveal_caller_of_clone(call);
        refuse_call("to start a child process");
    }
    const int id = scheduler().add_thread(context_after_clone(call), call.pointer<int>(3));
    *call.pointer<int>(2) = id;
    thread_names()[id] = thread_names()[id_of_running_thread()];
    return id;
}

long end_thread(const SystemCall& /*call*/) {
    if (scheduler().running() == nullptr) refuse_call("in a global constructor or in status()");
    abandon_robust_mutexes();
    thread_names().erase(id_of_running_thread());
    scheduler().exit_thread();
}

// Answers futex(), on which the C library builds its mutexes and condition variables, with the
// scheduler's block() and wake(). Refuses all other operations.
long use_futex(const SystemCall& call) {
    const int operation = call.integer(1) & FUTEX_CMD_MASK;
    const bool has_bitset = operation == FUTEX_WAIT_BITSET || operation == FUTEX_WAKE_BITSET;
    // The scheduler tells waiters apart only by their word, so it can't wake a subset of them.
    if (has_bitset && static_cast<unsigned>(call.integer(5)) != FUTEX_BITSET_MATCH_ANY)
        refuse_call("with a set of bits");
    if (operation == FUTEX_WAIT || operation == FUTEX_WAIT_BITSET) return wait_on_futex(call);
    if (operation == FUTEX_WAKE || operation == FUTEX_WAKE_BITSET) {
        const int most_waiters = call.integer(2);
        const long woken = scheduler().wake(call.pointer<int>(0), most_waiters);
        // A thread that was just woken may run before the caller goes on, as on Linux.
        scheduler().interrupt(nullptr);
        return woken;
    }
    // No mutex has priorities (replaced_functions.cpp), so its bytes only look as if it had.
    if (operation == FUTEX_LOCK_PI || operation == FUTEX_TRYLOCK_PI || operation == FUTEX_UNLOCK_PI)
        crash("corrupt mutex", "its memory was freed or overwritten");
    refuse_call("with the operation " + std::to_string(operation));
}

long note_robust_list(const SystemCall& call) {
    robust_mutexes = call.pointer<const robust_list_head>(0);
    return 0;
}

long yield_thread(const SystemCall& /*call*/) {
    return after_retry(0);
}

// Answers prctl(). It keeps the names of threads, ignores harmless options, and refuses the rest.
long control_process(const SystemCall& call) {
    char* const name = call.pointer<char>(1);
    switch (call.integer(0)) {
        case PR_SET_NAME:
            thread_names()[id_of_running_thread()].assign(name, strnlen(name, longest_thread_name));
            return 0;
        case PR_GET_NAME:
            std::strncpy(name, thread_names()[id_of_running_thread()].c_str(),
                         longest_thread_name + 1);
            return 0;
        case PR_SET_DUMPABLE:  // these change nothing that the server can observe
        case PR_SET_PDEATHSIG:
        case PR_SET_PTRACER:
        case PR_SET_TIMERSLACK:
            return 0;
        default:
            refuse_call("with the option " + std::to_string(call.integer(0)));
    }
}

std::shared_ptr<Descriptor> open_name_of_thread(std::string_view path) {
    for (const Thread& thread : scheduler().threads())
        if (path == "/proc/self/task/" + std::to_string(thread.id) + "/comm")
            return std::make_shared<ThreadName>(thread.id);
    return nullptr;
}

}  // namespace ww::threads
