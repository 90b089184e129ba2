// Lets one system call of a FileWriter fail.
#pragma once

#include <cerrno>
#include <functional>

#include "scenarios/host/file_calls.hpp"

namespace whitewater::tools {

// While this object exists, `event` happens instead of the n-th call of any kind. It returns true
// if the call should fail as on a full disk, or false to carry it out.
class FailingCalls {
  public:
    FailingCalls(int n, const std::function<bool()>& event) : left_(n) {
        host::FileCalls& calls = host::file_calls();
        calls.open = wrapped(event, calls.open);
        calls.write = wrapped(event, calls.write);
        calls.fsync = wrapped(event, calls.fsync);
        calls.close = wrapped(event, calls.close);
        calls.rename = wrapped(event, calls.rename);
    }
    ~FailingCalls() { host::file_calls() = host::FileCalls(); }
    FailingCalls(const FailingCalls&) = delete;
    FailingCalls& operator=(const FailingCalls&) = delete;

    // Returns whether there were so few calls that all of them succeeded.
    bool all_succeeded() const { return left_ > 0; }

  private:
    template <class Result, class... Args>
    std::function<Result(Args...)> wrapped(const std::function<bool()>& event,
                                           std::function<Result(Args...)> call) {
        return [this, event, call](Args... args) -> Result {
            if (--left_ != 0 || !event()) return call(args...);
            errno = ENOSPC;
            return -1;
        };
    }

    int left_;
};

}  // namespace whitewater::tools
