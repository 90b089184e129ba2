// The real folder in which one start of a guest keeps its files.
#pragma once

#include <string>

#include "raft/guest/whitewater.h"
#include "sim/base/file_change.hpp"

namespace whitewater::raft::guest {

// The real folder that holds a guest's files. scenarios/run/real_files/real_folder.cpp implements
// it, because this layer makes no system calls.
class Folder {
  public:
    virtual ~Folder() = default;

    // Fills in the fields of `start` about the folder. They are valid as long as this object.
    virtual void describe(ww_start& start) const = 0;
    // Takes note of a change that the guest has made in the folder. Throws CheckFailure if that is
    // impossible, and ConsensusFailure if the files have become too large.
    virtual void follow(const FileChange& change) = 0;
    // Returns a path at which the real folder differs from the changes that the guest has reported;
    // empty if there is none.
    virtual std::string first_difference() const = 0;
};

}  // namespace whitewater::raft::guest
