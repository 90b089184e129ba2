// The part of an adapter without THREADS that lies outside of its headers. It takes the stacks of
// exceptions, and keeps the adapter from starting a real thread, or opening a real socket.
#include <dlfcn.h>
#include <fcntl.h>
#include <sys/mman.h>
#include <unistd.h>

#include <cerrno>
#include <system_error>
#include <whitewater/stacks.hpp>

namespace ww::internal {

namespace {

ww_harness* harness_in_call = nullptr;
Stack stack_of_throw;

void refuse(const std::string& act) {
    const std::string sentence = act + "; add THREADS to whitewater_add_adapter in CMakeLists.txt";
    if (harness_in_call != nullptr)
        harness_in_call->unobservable(harness_in_call, sentence.c_str());
}

}  // namespace

OwnFile map_own_file() {
    Dl_info own{};
    dladdr(&harness_in_call, &own);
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

void watch_call(ww_harness* harness, const std::function<void()>& call, Stack& stack) {
    harness_in_call = harness;
    try {
        call();
    } catch (const NeverThrown&) {
    } catch (...) {
        stack = stack_of_throw;
        throw;
    }
}

}  // namespace ww::internal

// The linker sends these calls of the adapter and its static libraries here.

int open_socket() asm("__wrap_socket");
int open_socket() {
    ww::internal::refuse("it opens a socket");
    errno = EACCES;
    return -1;
}

int create_thread() asm("__wrap_pthread_create");
int create_thread() {
    ww::internal::refuse("it starts a thread");
    return EPERM;
}

// std::thread calls pthread_create() within libstdc++, which the linker doesn't change.
void start_thread() asm(
    "__wrap__ZNSt6thread15_M_start_threadESt10unique_ptrINS_6_StateESt14default_deleteIS1_EEPFvvE");
void start_thread() {
    throw std::system_error(create_thread(), std::generic_category(), "a thread needs THREADS");
}
