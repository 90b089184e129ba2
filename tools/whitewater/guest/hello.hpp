// The description of its Raft that a program gives in its hello.
#pragma once

#include <deque>
#include <string>
#include <vector>

#include "raft/guest/whitewater.h"
#include "tools/whitewater/guest/frame.hpp"

namespace whitewater::tools {

class Hello {
  public:
    // Reads the fields after the version of the protocol.
    explicit Hello(FrameReader& frame);
    Hello(const Hello&) = delete;

    // Returns an adapter without functions. Its pointers are valid as long as this object.
    const ww_raft& raft() const { return raft_; }
    bool has_first_entry() const { return has_first_entry_; }

  private:
    const char* keep(ByteView text) { return texts_.emplace_back(as_text(text)).c_str(); }

    std::deque<std::string> texts_;
    std::vector<ww_option> options_;
    std::vector<ww_quorum> quorums_;
    ww_raft raft_{};
    bool has_first_entry_ = false;
};

}  // namespace whitewater::tools
