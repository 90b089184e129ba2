// Saves the steps of a test if the Raft ends the process.
#pragma once

#include <string>
#include <vector>

namespace whitewater::test::detail {

// While this object lives, a fatal signal or a call of exit() writes `steps` to `file`, and
// `message` to standard error. The process then ends as it would have. There is one at a time.
class LastWords {
  public:
    // `steps` must outlive this object, and may change whenever the Raft isn't running.
    LastWords(std::string file, const std::string& steps, std::string message);
    ~LastWords();
    LastWords(const LastWords&) = delete;
    LastWords& operator=(const LastWords&) = delete;

    // It is async-signal-safe.
    void say() const;

  private:
    std::string file_;
    std::vector<std::string> folders_;  // above the file, from the top down
    const std::string& steps_;
    std::string message_;
    int process_;
};

}  // namespace whitewater::test::detail
