// Adds up the situations of a search, and says how their number has grown.
#pragma once

#include <cstddef>
#include <set>
#include <string>
#include <vector>

#include "tools/whitewater/campaign/situations/situation_meter.hpp"

namespace whitewater::tools {

class SituationGrowth {
  public:
    // Counts the next run, and removes from its situations those that an earlier run has reached.
    void add_run(std::set<Situation>& situations);
    bool is_empty() const { return reached_.empty(); }

    // Returns "situations: 3400 after 500 runs, 2900 after 250, 2100 after 125, 1500 after 62; the
    // second half of the runs added 17%".
    std::string text() const;

  private:
    std::set<Situation> reached_;
    std::vector<std::size_t> count_after_run_;
};

}  // namespace whitewater::tools
