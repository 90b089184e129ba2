// Lets a thread wait for the simulated disk. No sync reaches the real kernel.
#pragma once

#include <whitewater.h>

#include <string>

namespace ww::threads {

// Reports a sync of the file at a relative path, and returns 0 or -EIO when it has ended.
long await_sync(ww_file_change sync, const std::string& path);

// From now on, a sync blocks only its thread. A starting server has no status to report yet, so
// Whitewater blocks all of it.
void sync_in_background();

// Handles the event WW_FILE_SYNCED.
void end_sync(const ww_event& event);

}  // namespace ww::threads
