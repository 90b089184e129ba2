// Compares the situations after all runs with those after a half, a quarter, and an eighth.
#include "tools/whitewater/campaign/runs/situation_growth.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "tools/whitewater/support/output/text_lines.hpp"

namespace whitewater::tools {

void SituationGrowth::add_run(const scenarios::RunId& run,
                              std::optional<std::set<SituationId>>& situations) {
    if (!situations) {
        ++unmeasured_;
        return;
    }
    measured_.push_back(run);
    std::erase_if(*situations, [&](SituationId situation) {
        const auto first = first_run_with_.find(situation);
        return first != first_run_with_.end() && first->second < run;
    });
    for (const SituationId situation : *situations) first_run_with_[situation] = run;
}

// REQUIRES: `runs` is at least 1, and at most the number of measured runs.
std::size_t SituationGrowth::reached_after(std::size_t runs) const {
    std::vector<scenarios::RunId> in_order = measured_;
    const auto last = in_order.begin() + static_cast<std::ptrdiff_t>(runs - 1);
    std::nth_element(in_order.begin(), last, in_order.end());
    std::size_t reached = 0;
    for (const auto& [situation, first_run] : first_run_with_)
        if (first_run <= *last) ++reached;
    return reached;
}

// Returns a line that compares the number of situations after all runs with that after fewer. It
// tells the user whether a longer search would still reach new ones.
std::string SituationGrowth::text() const {
    if (is_empty()) return "situations: unknown, because no run was made with --coverage";
    const std::size_t runs = measured_.size();
    const std::size_t reached = first_run_with_.size();
    std::string text = fmt::format("situations: {} after {}", reached, counted(runs, "run"));
    for (const std::size_t earlier : {runs / 2, runs / 4, runs / 8})
        if (earlier > 0) text += fmt::format(", {} after {}", reached_after(earlier), earlier);
    const std::size_t at_half_time = runs < 2 ? 0 : reached_after(runs / 2);
    if (at_half_time > 0)
        text += fmt::format("; the second half of the runs added {}%",
                            (reached - at_half_time) * 100 / at_half_time);
    if (unmeasured_ > 0)
        text += fmt::format("; that leaves out {} without --coverage", counted(unmeasured_, "run"));
    return text;
}

}  // namespace whitewater::tools
