// The part of an adapter without THREADS that lies outside of its headers. It takes the stacks of
// exceptions, and refuses real threads, sockets, and child processes.
#include <dlfcn.h>
#include <fcntl.h>
#include <sys/mman.h>
#include <unistd.h>

#include <cerrno>
#include <system_error>
#include <whitewater/guard.hpp>
#include <whitewater/stacks.hpp>

// A build without our CMake function compiles only this file and stacks.cpp.
#include <whitewater/guard.cpp>  // NOLINT(bugprone-suspicious-include)

namespace ww::internal {

namespace {

Stack stack_of_throw;

}  // namespace

OwnFile map_own_file() {
    Dl_info own{};
    dladdr(&stack_of_throw, &own);
    const int file = open(own.dli_fname, O_RDONLY);
    const auto size = static_cast<std::size_t>(lseek(file, 0, SEEK_END));
    const void* const bytes = mmap(nullptr, size, PROT_READ, MAP_PRIVATE, file, 0);
    close(file);
    return {bytes == MAP_FAILED ? nullptr : static_cast<const char*>(bytes),
            reinterpret_cast<std::uintptr_t>(own.dli_fbase)};
}

#if defined(__GLIBCXX__) && defined(__cpp_rtti)
// A handler runs too late to see the stack. But before libstdc++ unwinds anything, it asks the
// type_info of each catch clause whether it wants the exception. So we write the type_info of
// NeverThrown ourselves. The compiler leaves that to whoever defines the destructor.
struct NeverThrown {
    virtual ~NeverThrown();
};

struct StackTaker : std::type_info {
    StackTaker() : type_info("NeverThrown") {}
    // NOLINTNEXTLINE: libstdc++ has chosen this name
    bool __do_catch(const type_info* /*type*/, void** /*object*/,
                    unsigned /*pointers*/) const override {
        stack_of_throw = functions_on_stack();
        return false;
    }
};

[[gnu::used]] StackTaker type_of_never_thrown asm("_ZTIN2ww8internal11NeverThrownE");
#else
struct NeverThrown {};
#endif

void prepare_to_watch() {
    prepare_guard();
}

void watch_call(ww_harness* harness, const std::function<void()>& call, Stack& stack) {
    try {
        call_guarded(harness, call);
    } catch (const NeverThrown&) {
    } catch (...) {
        stack = stack_of_throw;
        throw;
    }
}

}  // namespace ww::internal

// The linker sends these calls of the adapter and its static libraries here. That works even
// where the kernel traps nothing.

int open_socket() asm("__wrap_socket");
int open_socket() {
    ww::internal::refuse_call(ww::internal::Act::socket, "socket");
    errno = EACCES;
    return -1;
}

int create_thread() asm("__wrap_pthread_create");
int create_thread() {
    ww::internal::refuse_call(ww::internal::Act::thread, "pthread_create");
    return EPERM;
}

// std::thread calls pthread_create() within libstdc++, which the linker doesn't change.
void start_thread() asm(
    "__wrap__ZNSt6thread15_M_start_threadESt10unique_ptrINS_6_StateESt14default_deleteIS1_EEPFvvE");
void start_thread() {
    throw std::system_error(create_thread(), std::generic_category(), "a thread needs THREADS");
}

// The trap would see an exit only after the destructors of Whitewater's own global variables.
// A build without our CMake function wraps nothing, and so lacks the first of these symbols.
[[noreturn, gnu::weak]] void exit_really(int code) asm("__real_exit");
[[noreturn]] void exit_unless_refused(int code) asm("__wrap_exit");
void exit_unless_refused(int code) {
    ww::internal::abandon_refused_call();
    exit_really(code);
}
