// Adds up the situations of a search, and says how their number has grown.
#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "scenarios/verdict/tally.hpp"
#include "tools/whitewater/campaign/runs/situations.hpp"

namespace whitewater::tools {

class SituationGrowth {
  public:
    // Counts a run, and removes from its situations those that an earlier run has reached. The runs
    // of shards may come in any order. `situations` is nullopt if the run had no --coverage.
    void add_run(const scenarios::RunId& run, std::optional<std::set<SituationId>>& situations);
    bool is_empty() const { return measured_.empty(); }

    // Returns "situations: 3400 after 500 runs, 2900 after 250, 2100 after 125, 1500 after 62; the
    // second half of the runs added 17%".
    std::string text() const;

  private:
    std::size_t reached_after(std::size_t runs) const;

    std::map<SituationId, scenarios::RunId> first_run_with_;
    std::vector<scenarios::RunId> measured_;
    std::size_t unmeasured_ = 0;
};

}  // namespace whitewater::tools
