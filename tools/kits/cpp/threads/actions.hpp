// The harness of whitewater.h for a program: each call becomes a frame.
#pragma once

#include <whitewater.h>

namespace ww::threads {

// Returns the harness for this start. It lacks the calls for a state machine of one's own.
ww_harness harness_for(const ww_start& start);

// Returns the harness for global constructors. It drops their output, and exits if they fail.
ww_harness harness_before_boot();

// Writes a status as the frame with this letter.
void write_status(char letter, const ww_status& status);

}  // namespace ww::threads
