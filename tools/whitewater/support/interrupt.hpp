// Lets a command end in order after Ctrl-C, with everything that it has found so far.
#pragma once

#include <functional>

namespace whitewater::tools {

// Makes a request to terminate end the program at once, with the exit code of an interrupt. That
// suits the time before a command has anything to save, such as during a build.
void exit_if_terminated();

// From now on, Ctrl-C and requests to terminate only set is_interrupted(). A second Ctrl-C ends the
// program at once.
void catch_interrupts();
bool is_interrupted();

// Returns a test for a run that should finish despite Ctrl-C, such as the recording for a report.
// It turns true a second after it has first seen the interrupt, because a stalled run can take
// minutes. Each copy has its own second.
std::function<bool()> interrupt_with_grace();

}  // namespace whitewater::tools
