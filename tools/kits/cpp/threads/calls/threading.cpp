// Passes the calls of threads to the scheduler, and keeps what else Linux knows about a thread.
#include <linux/futex.h>
#include <poll.h>
#include <sched.h>
#include <sys/prctl.h>

#include <cstring>
#include <list>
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

// A thread that waits on a futex only for some bits. The scheduler knows it by this object.
struct SelectiveWaiter {
    const int* word;
    std::uint32_t bits;
};

// This is null until there is one, because the locks of malloc() use futexes, which then must not
// allocate.
std::list<SelectiveWaiter>* selective_waiters = nullptr;

std::uint32_t bits_of_futex(const SystemCall& call) {
    const int operation = call.integer(1) & FUTEX_CMD_MASK;
    const bool has_bits = operation == FUTEX_WAIT_BITSET || operation == FUTEX_WAKE_BITSET;
    return has_bits ? static_cast<std::uint32_t>(call.integer(5)) : FUTEX_BITSET_MATCH_ANY;
}

// Returns true if the thread was woken.
bool block_on_futex(const SelectiveWaiter& waiter, Instant deadline) {
    if (waiter.bits == FUTEX_BITSET_MATCH_ANY) return scheduler().block(waiter.word, deadline);
    if (selective_waiters == nullptr) selective_waiters = new std::list<SelectiveWaiter>;
    const auto listed = selective_waiters->insert(selective_waiters->end(), waiter);
    const bool is_woken = scheduler().block(&*listed, deadline);
    selective_waiters->erase(listed);
    return is_woken;
}

// Answers FUTEX_WAKE and FUTEX_WAKE_BITSET.
long wake_futex(const SystemCall& call) {
    const int* const word = call.pointer<int>(0);
    const int most_waiters = call.integer(2);
    long woken = scheduler().wake(word, most_waiters);
    if (selective_waiters != nullptr) {
        for (const SelectiveWaiter& waiter : *selective_waiters) {
            const bool is_meant = waiter.word == word && (waiter.bits & bits_of_futex(call)) != 0;
            if (is_meant && woken < most_waiters) woken += scheduler().wake(&waiter);
        }
    }
    // A thread that was just woken may run before the caller goes on, as on Linux.
    scheduler().interrupt(nullptr);
    return woken;
}

// A setting of prctl() that changes nothing which the server can observe, so it is only read back.
struct ProcessSetting {
    int setter, getter;
    long value = 0;
};

ProcessSetting process_settings[] = {
    {PR_SET_CHILD_SUBREAPER, PR_GET_CHILD_SUBREAPER},
    {PR_SET_DUMPABLE, PR_GET_DUMPABLE, 1},
    {PR_SET_KEEPCAPS, PR_GET_KEEPCAPS},
    {PR_SET_NO_NEW_PRIVS, PR_GET_NO_NEW_PRIVS},
    {PR_SET_PDEATHSIG, PR_GET_PDEATHSIG},
    {PR_SET_SECUREBITS, PR_GET_SECUREBITS},
    {PR_SET_THP_DISABLE, PR_GET_THP_DISABLE},
    {PR_SET_TIMERSLACK, PR_GET_TIMERSLACK, 50'000},
    {PR_SET_TIMING, PR_GET_TIMING},
};

// Sets or tells one of those settings, and refuses any other option.
long use_process_setting(const SystemCall& call) {
    const int option = call.integer(0);
    for (ProcessSetting& setting : process_settings) {
        if (option == setting.setter) {
            setting.value = call.arguments[1];
            return 0;
        }
        if (option != setting.getter) continue;
        if (option != PR_GET_CHILD_SUBREAPER && option != PR_GET_PDEATHSIG) return setting.value;
        *call.pointer<int>(1) = static_cast<int>(setting.value);
        return 0;
    }
    refuse_call("with the option " + std::to_string(option));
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
    return block_on_futex({word, bits_of_futex(call)}, deadline) ? 0 : -ETIMEDOUT;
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
    if (bits_of_futex(call) == 0) return -EINVAL;
    if (operation == FUTEX_WAIT || operation == FUTEX_WAIT_BITSET) return wait_on_futex(call);
    if (operation == FUTEX_WAKE || operation == FUTEX_WAKE_BITSET) return wake_futex(call);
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
    constexpr int name_a_mapping = 0x53564d41;  // PR_SET_VMA, which older headers lack
    char* const name = call.pointer<char>(1);
    switch (call.integer(0)) {
        case PR_SET_NAME:
            thread_names()[id_of_running_thread()].assign(name, strnlen(name, longest_thread_name));
            return 0;
        case PR_GET_NAME:
            std::strncpy(name, thread_names()[id_of_running_thread()].c_str(),
                         longest_thread_name + 1);
            return 0;
        case PR_CAPBSET_DROP:  // these change nothing that the server can observe
        case PR_MCE_KILL:
        case PR_SET_PTRACER:
        case PR_SET_SPECULATION_CTRL:
        case PR_TASK_PERF_EVENTS_DISABLE:
        case PR_TASK_PERF_EVENTS_ENABLE:
        case name_a_mapping:
        case PR_GET_SECCOMP:  // the server has no filter
            return 0;
        default:
            return use_process_setting(call);
    }
}

std::shared_ptr<Descriptor> open_name_of_thread(std::string_view path) {
    for (const Thread& thread : scheduler().threads())
        if (path == "/proc/self/task/" + std::to_string(thread.id) + "/comm")
            return std::make_shared<ThreadName>(thread.id);
    return nullptr;
}

}  // namespace ww::threads
