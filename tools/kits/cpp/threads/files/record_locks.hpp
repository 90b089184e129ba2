// The locks that fcntl() takes on parts of a file.
//
// A lock on the real file would keep out the servers of other runs. So the kernel keeps the locks
// on a stand-in, which is an empty file that only this server has.
#pragma once

#include <memory>
#include <threads/descriptor.hpp>

namespace ww::threads {

// The locks as one open file sees them. Those of F_OFD_SETLK end with this object.
class RecordLocks {
  public:
    explicit RecordLocks(const Descriptor& file);

    // Answers fcntl() with a command such as F_SETLK. `lock` counts from the start of the file.
    long answer(int command, struct flock& lock) const;

  private:
    std::shared_ptr<KernelDescriptor> stand_in_;
    KernelDescriptor opened_;  // the stand-in, with the access mode of the file
};

// Ends the locks of F_SETLK on a file, as Linux does when a process closes any descriptor of it.
// Returns false if the file can't have any.
bool release_locks_of_process(const struct stat& file);

}  // namespace ww::threads
