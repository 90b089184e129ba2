// Tests this project's Raft with scenarios. This one has only a single server.
#include <whitewater.h>

#include "scenarios/testing/googletest.hpp"

WHITEWATER_RAFT(whitewater_raft());
WHITEWATER_KNOWN("expect");

WHITEWATER_SCENARIO("restart.scenario");

// A known finding ends each of its runs, so these tests are skipped.
WHITEWATER_SCENARIO("nodes 1\nexpect leaders = 2\n");

WHITEWATER_SCENARIO(R"(
    nodes  1
    await  leader                 within 5s
    pause  n1 for 100ms
    c1     put x 1                -> ok
    c1     get x                  -> 1
)");
