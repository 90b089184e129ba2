// Remembers what happened to a store's files while it opened them.
//
// If the store then lacks what it had promised, the run fails before these calls reach the trace.
// So the finding's sentence must name them.
#pragma once

#include <cstdint>
#include <span>
#include <string>

#include "raft/guest/whitewater.h"

namespace whitewater::raft::guest {

class StoreOpening {
  public:
    // REQUIRES: the files and their paths outlive this object.
    explicit StoreOpening(std::span<const ww_file> found = {}) : found_(found) {}

    void note(const ww_file_change& change);

    // Returns a text such as ", and a read of 'log' had failed while it opened", or "".
    std::string remark() const;

  private:
    std::string path_of(std::uint64_t file) const;

    std::span<const ww_file> found_;
    std::uint64_t unreadable_ = 0;  // the first file whose read has failed
    std::uint64_t emptied_ = 0;     // the first one that was cut to 0 bytes, and has stayed so
};

}  // namespace whitewater::raft::guest
