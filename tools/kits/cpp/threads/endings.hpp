// The ways in which a server ends by itself: crashes, deadlocks, and calls that aren't simulated.
#pragma once

#include <pthread.h>

#include <string>
#include <threads/kernel.hpp>

namespace ww::threads {

// Ends the run with a finding that has the caller's stack.
[[noreturn]] void crash(const char* kind, const char* message);

// Handles an end that the server has chosen, such as abort() or an exception. That is a crash,
// unless its disk has failed or is damaged.
[[noreturn]] void give_up(const char* kind, const char* message);

// From now on, give_up() is a halt, because a library may stop on purpose after an error of its
// disk. A fatal signal in the code that handles the error remains a crash.
void excuse_deliberate_endings();

// Ends the process on purpose. Whitewater decides whether the disk explains that.
[[noreturn]] void halt(const char* reason);

// Ends the run without blame. The caller's stack follows the sentence.
[[noreturn]] void refuse(const char* sentence);

// Refuses a function by its name. `how` is empty, or words such as "with MSG_OOB".
[[noreturn]] void refuse_function(const std::string& name, const std::string& how = "");

// Refuses the system call that the kit is answering.
[[noreturn]] void refuse_call(const std::string& how = "");

// While this exists, the kit answers that call for the running thread. Null: the server's code
// runs.
class CurrentCall {
  public:
    explicit CurrentCall(const SystemCall* call);
    CurrentCall(const CurrentCall&) = delete;
    CurrentCall& operator=(const CurrentCall&) = delete;
    ~CurrentCall();

  private:
    const SystemCall* outer_;
};

// Crashes if the running thread would wait for this mutex forever, because of a cycle of owners.
void check_for_deadlock(const pthread_mutex_t* mutex);

// Turns exceptions that nobody catches, signals such as SIGSEGV, and endless loops into crashes.
void watch_for_crashes();

// Tells the watch for endless loops that an event has begun.
void note_progress();

// Returns the lines that say where threads wait without a deadline.
std::string endless_waits();

}  // namespace ww::threads
