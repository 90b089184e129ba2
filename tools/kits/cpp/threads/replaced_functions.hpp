// Lets the driver read a server whose threads may hold its locks.
#pragma once

namespace ww::threads {

// While this exists, locking and unlocking do nothing.
class WithoutLocks {
  public:
    WithoutLocks();
    WithoutLocks(const WithoutLocks&) = delete;
    WithoutLocks& operator=(const WithoutLocks&) = delete;
    ~WithoutLocks();
};

}  // namespace ww::threads
