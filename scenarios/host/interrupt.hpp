// Lets a command end in order after Ctrl-C, with everything that it has found so far.
#pragma once

namespace whitewater::host {

// Makes a request to terminate end the program at once, with the exit code of an interrupt. That
// suits the time before a command has anything to save, such as during a build.
void exit_if_terminated();

// From now on, Ctrl-C and requests to terminate only set is_interrupted(). A second Ctrl-C ends the
// program at once.
void catch_interrupts();
bool is_interrupted();

// Sets is_interrupted() without a signal. Returns false if it was already set.
bool request_stop();

// Returns true from a second after Ctrl-C on. Until then, a command may go on with the runs that
// save what it has found, such as the recording for a report. They all share that second, because
// a single stalled run can take minutes.
bool is_grace_over();

}  // namespace whitewater::host
