// Runs scenarios in a test's process although they crash the code under test.
#pragma once

#include "scenarios/language/scenario.hpp"

namespace whitewater::test::detail {

// While this object lives, each run with run_options() first takes place in a forked worker. If
// that dies, the run then ends just before the fatal event, and has the crash as its finding. So it
// can be shrunk, recorded, and reported like any other failure.
class CrashForesight {
  public:
    CrashForesight();
    ~CrashForesight();
    CrashForesight(const CrashForesight&) = delete;
    CrashForesight& operator=(const CrashForesight&) = delete;
};

// Returns false if the scenario crashes outside of its events, such as in a destructor.
// REQUIRES: a CrashForesight lives.
bool can_run_safely(const scenarios::Scenario& scenario);

}  // namespace whitewater::test::detail
