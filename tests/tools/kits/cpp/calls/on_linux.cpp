// Runs probes on the real kernel. Without the variable PROBES, it prints their names.
#include <unistd.h>

#include <csignal>

#include "tests/tools/kits/cpp/calls/probes.hpp"

int main() {
    signal(SIGPIPE, SIG_IGN);  // as a server does
    close_range(3, ~0U, 0);
    probes::run_chosen();
}
