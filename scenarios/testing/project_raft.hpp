// Lets a test run the Raft that whitewater.toml names.
#pragma once

#include <string>

#include "kv/cluster/cluster.hpp"

namespace whitewater::test::detail {

// While this object lives, the project's Raft is under test, unless the program has chosen another.
class ProjectRaft {
  public:
    ProjectRaft();
    ~ProjectRaft();
    ProjectRaft(const ProjectRaft&) = delete;
    ProjectRaft& operator=(const ProjectRaft&) = delete;

    // Returns why that Raft can't be tested, or "".
    const std::string& mistake() const { return mistake_; }

  private:
    bool is_in_use_ = false;
    std::string mistake_;
};

}  // namespace whitewater::test::detail
