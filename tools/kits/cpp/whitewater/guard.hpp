// Keeps an adapter without THREADS from real sockets, threads, and child processes.
#pragma once

#include <whitewater.h>

#include <functional>

namespace ww::internal {

enum class Act { socket, thread, child };

// Asks the kernel to trap the system calls within call_guarded(), for the calling thread. It does
// nothing where that is impossible, or would disturb a debugger or a sanitizer.
void prepare_guard();

// Makes a call of the adapter. Without a harness, a refused act fails without a report.
void call_guarded(ww_harness* harness, const std::function<void()>& call);

// Ends the run without blame once the adapter returns. `function` is the one that it has called.
void refuse_call(Act act, const char* function);

// Returns from call_guarded() at once if that call was refused something, and otherwise does
// nothing. A library may answer a failed socket() by ending the process, or by trying forever,
// which would look like its own crash or hang.
void abandon_refused_call();

}  // namespace ww::internal
