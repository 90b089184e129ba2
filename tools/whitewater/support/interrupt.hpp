// Lets a command end in order after Ctrl-C, with everything that it has found so far.
#pragma once

namespace whitewater::tools {

// From now on, Ctrl-C and requests to terminate only set is_interrupted(). A second Ctrl-C ends the
// program at once.
void catch_interrupts();
bool is_interrupted();

}  // namespace whitewater::tools
