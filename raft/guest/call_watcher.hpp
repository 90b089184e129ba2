// An observer of everything that passes between the harness and one start of a server.
#pragma once

#include <cstddef>

#include "raft/guest/whitewater.h"

namespace whitewater::raft::guest {

// The number of functions in ww_harness. Code that handles each of them in its own way, such as the
// pipe, asserts this number. So a new function doesn't compile until that code knows it.
inline constexpr std::size_t harness_function_count =
    (sizeof(ww_harness) - offsetof(ww_harness, save)) / sizeof(ww_harness::save);

// Returns true if no function of the harness is null.
bool has_all_functions(const ww_harness& harness);

// The Harness tells a watcher of each action by calling the watcher's function of the same name,
// just before it performs the action itself. A watcher passes nothing on, so it can't change a run.
//
// A watcher is a complete ww_harness. An adapter that gets it as its harness runs without any
// effect on the simulation.
class CallWatcher : public ww_harness {
  public:
    virtual ~CallWatcher() = default;

    // These precede the adapter's start() and step(), which may kill the process.
    virtual void note_start(const ww_start& from) = 0;
    virtual void note_event(const ww_event& event) = 0;
    // This follows the adapter's status().
    virtual void note_status(const ww_status& status) = 0;

    // The bytes that the Harness has last returned from state(). The watcher's state() returns
    // them.
    ww_bytes latest_state{};

  protected:
    CallWatcher() : ww_harness{} { struct_size = sizeof(ww_harness); }
};

}  // namespace whitewater::raft::guest
