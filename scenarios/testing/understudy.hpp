// Lets a test program survive a crash of the code under test.
#pragma once

#include <sys/types.h>

#include <optional>
#include <string>

namespace whitewater::test::detail {

// A forked copy of the process, which sleeps while this object lives. After a fatal signal or a
// call of exit(), the copy wakes up and returns from the constructor, with the memory from before
// the first case. It reports the crash, runs the remaining tests, and writes GoogleTest's results.
// The crashed process only waits for it, and passes on its exit code.
//
// The cases themselves run in the original, so a debugger stops at the crash, and a body can change
// the variables of its test. There is one at a time.
class Understudy {
  public:
    // `steps` must outlive this object, and may change whenever the code under test isn't running.
    explicit Understudy(const std::string& steps);
    ~Understudy();
    Understudy(const Understudy&) = delete;
    Understudy& operator=(const Understudy&) = delete;

    // Returns `steps` as they were at the crash, or nullopt in the original process.
    const std::optional<std::string>& fatal_steps() const { return fatal_steps_; }

    // Wakes the copy, and returns its exit code. Returns nullopt in a child of the test. It is
    // async-signal-safe.
    std::optional<int> hand_over() const;

  private:
    const std::string& steps_;
    pid_t original_;
    pid_t copy_ = -1;  // it is positive only in the original
    int pipe_ = -1;
    std::optional<std::string> fatal_steps_;
};

}  // namespace whitewater::test::detail
