// Works out what a cluster can do whose servers run two versions of a Raft.
//
// The scenario and the checks follow the result. Each server still gets its events as its own
// version declares them.
#pragma once

#include <deque>
#include <string>
#include <vector>

#include "raft/guest/adapter.hpp"
#include "scenarios/language/features.hpp"
#include "scenarios/language/scenario.hpp"

namespace whitewater::scenarios {

// Returns why Whitewater can't judge a cluster of these two versions; empty if it can.
std::string why_unmixable(const raft::guest::Adapter& old_version,
                          const raft::guest::Adapter& new_version);

class CommonGround {
  public:
    // REQUIRES: why_unmixable() is empty. The texts of both adapters must outlive this object.
    CommonGround(const raft::guest::Adapter& old_version, const raft::guest::Adapter& new_version);
    CommonGround(const CommonGround&) = delete;
    CommonGround& operator=(const CommonGround&) = delete;

    // Returns the features that both versions have, and the needs of either. Nobody may call its
    // functions.
    const ww_raft& declared() const { return raft_; }
    // Returns the first option or operation of the scenario that the old version can't take, or "".
    std::string problem_with_options(const Scenario& scenario, Remedy remedy) const;

  private:
    const char* common_words(const std::vector<std::string>& first,
                             const std::vector<std::string>& second);
    void share_options(const raft::guest::Adapter& new_version);

    raft::guest::Adapter old_version_;
    ww_raft raft_;
    std::vector<ww_option> options_;
    std::deque<std::string> texts_;
};

}  // namespace whitewater::scenarios
