// The functions that an adapter calls. Each passes on to the Guest that it belongs to.
#pragma once

#include "raft/guest/whitewater.h"

namespace whitewater::raft::guest {

class CallWatcher;
class Guest;
struct WorkSize;

struct Harness : ww_harness {
    explicit Harness(Guest& owning_guest);

    Guest& owner;
    bool is_in_call = false;         // true while the adapter may call these functions
    CallWatcher* watcher = nullptr;  // if set, it hears of each call of these functions

  private:
    template <auto function, class Body>
    void receive(Body body);
    template <class Act>
    static void perform(ww_harness* harness, const char* function, WorkSize demand, Act act);
    void add_later_functions();
    void add_functions_for_files();
    void add_functions_for_own_state();
};

}  // namespace whitewater::raft::guest
