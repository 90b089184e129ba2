// Delays Ctrl-C while a temporary file exists.
#pragma once

#include <csignal>

namespace whitewater::tools {

// Holds back the signals that end a program. Those that arrived take effect when this object is
// destroyed.
class HeldSignals {
  public:
    HeldSignals();
    ~HeldSignals();
    HeldSignals(const HeldSignals&) = delete;
    HeldSignals& operator=(const HeldSignals&) = delete;

    // Returns whether a signal has arrived that will end the program. Then clean up soon. Signals
    // that the program handles itself don't count.
    bool will_end_program() const;

  private:
    sigset_t before_{};
};

}  // namespace whitewater::tools
