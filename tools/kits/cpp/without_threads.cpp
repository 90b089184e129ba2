// Keeps an adapter without THREADS from starting a real thread, or opening a real socket. The
// linker sends these calls of the adapter and its static libraries here.
#include <cerrno>
#include <system_error>
#include <whitewater/host.hpp>

namespace {

void refuse(const std::string& act) {
    ww_harness* const harness = ww::internal::harness_in_call;
    const std::string sentence = act + "; add THREADS to whitewater_add_adapter in CMakeLists.txt";
    if (harness != nullptr) harness->unobservable(harness, sentence.c_str());
}

}  // namespace

#pragma GCC visibility push(hidden)

int open_socket() asm("__wrap_socket");
int open_socket() {
    refuse("it opens a socket");
    errno = EACCES;
    return -1;
}

int create_thread() asm("__wrap_pthread_create");
int create_thread() {
    refuse("it starts a thread");
    return EPERM;
}

// std::thread calls pthread_create() within libstdc++, which the linker doesn't change.
void start_thread() asm(
    "__wrap__ZNSt6thread15_M_start_threadESt10unique_ptrINS_6_StateESt14default_deleteIS1_EEPFvvE");
void start_thread() {
    throw std::system_error(create_thread(), std::generic_category(), "a thread needs THREADS");
}

#pragma GCC visibility pop
