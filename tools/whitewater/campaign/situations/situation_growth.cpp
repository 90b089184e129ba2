// Compares the situations after all runs with those after a half, a quarter, and an eighth.
#include "tools/whitewater/campaign/situations/situation_growth.hpp"

#include <fmt/format.h>

#include "tools/whitewater/support/text_lines.hpp"

namespace whitewater::tools {

void SituationGrowth::add_run(std::set<Situation>& situations) {
    // A search that is resumed with --coverage hasn't measured its first runs.
    if (is_empty() && situations.empty()) return;
    std::erase_if(situations, [this](Situation one) { return reached_.contains(one); });
    reached_.insert(situations.begin(), situations.end());
    count_after_run_.push_back(reached_.size());
}

std::string SituationGrowth::text() const {
    const std::size_t runs = count_after_run_.size();
    std::string text =
        fmt::format("situations: {} after {}", reached_.size(), counted(runs, "run"));
    for (const std::size_t earlier : {runs / 2, runs / 4, runs / 8})
        if (earlier > 0)
            text += fmt::format(", {} after {}", count_after_run_[earlier - 1], earlier);
    const std::size_t at_half_time = runs < 2 ? 0 : count_after_run_[runs / 2 - 1];
    if (at_half_time == 0) return text;
    return fmt::format("{}; the second half of the runs added {}%", text,
                       (reached_.size() - at_half_time) * 100 / at_half_time);
}

}  // namespace whitewater::tools
