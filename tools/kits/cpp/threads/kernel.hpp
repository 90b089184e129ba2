// The core's way to the real kernel, and the trap that catches everybody else's system calls.
#pragma once

#include <ucontext.h>

#include <array>
#include <csignal>
#include <string>
#include <string_view>

namespace ww::threads {

struct SystemCall {
    long number = 0;
    std::array<long, 6> arguments{};
    ucontext_t* trapped = nullptr;  // the caller's registers, if the trap has caught it

    template <class T>
    T* pointer(std::size_t position) const {
        return reinterpret_cast<T*>(arguments[position]);
    }
    int integer(std::size_t position) const { return static_cast<int>(arguments[position]); }
};

// Makes a call that isn't trapped. An error is a negative result, such as -EINVAL.
long call_kernel(const SystemCall& call);

template <class T>
long as_argument(T* pointer) {
    return reinterpret_cast<long>(pointer);
}

// A descriptor of the real kernel, which this closes. A negative number stands for none.
class KernelDescriptor {
  public:
    explicit KernelDescriptor(long number) : number_(number) {}
    KernelDescriptor(const KernelDescriptor&) = delete;
    KernelDescriptor& operator=(const KernelDescriptor&) = delete;
    ~KernelDescriptor();

    long number() const { return number_; }
    // Returns a link to the file. Unlike a duplicate, opening that gives a new position and flags.
    std::string path() const { return "/proc/self/fd/" + std::to_string(number_); }
    // Returns the path at which the file lies now, or an empty one if the kernel doesn't tell.
    std::string target() const;

  private:
    long number_;
};

using SignalHandler = void (*)(int, siginfo_t*, void*);

// The argument of rt_sigaction.
struct SignalAction {
    SignalHandler handler;
    unsigned long flags;
    void (*restorer)();
    unsigned long mask;
};

// Handles a signal on the stack of whichever thread runs, or SIGSEGV on that of sigaltstack(). The
// handler may switch to another thread.
void handle_signal(int signal, SignalHandler handler);

// Lets each system call outside of call_kernel() raise SIGSYS. Returns false if the kernel can't.
bool trap_system_calls();
void stop_trapping();

// The C library reads clocks without a call, through functions that the kernel maps into each
// process. This replaces one of those, such as "__vdso_time", unless the kernel protects them.
using FastCall = long (*)(long, long);
void replace_fast_call(std::string_view name, FastCall replacement);

// The registers of a thread that doesn't run.
struct Context {
    void* stack_pointer = nullptr;
    long thread_pointer = 0;  // by which glibc finds errno and the other thread-local variables
};

Context context_of_caller();

// Returns a context that goes on as the child of the trapped clone(), on its own stack.
Context context_after_clone(const SystemCall& clone);

// Lets a stack be read through the trapped clone(), which must never return afterwards.
void reveal_caller_of_clone(const SystemCall& clone);

// Saves the caller in `from`, and returns when somebody switches back to that.
void switch_context(Context& from, const Context& to);

}  // namespace ww::threads
