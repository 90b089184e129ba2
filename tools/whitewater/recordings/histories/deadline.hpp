// Limits the time of a check.
#pragma once

#include <algorithm>
#include <chrono>

#include "kv/linearizability/checker.hpp"

namespace whitewater::tools {

using Clock = std::chrono::steady_clock;

// The time for a verdict, and for what is said about it.
struct Deadline {
    explicit Deadline(std::chrono::milliseconds total)
        : budget(total), verdict(Clock::now() + total) {}

    // The explanation gets the rest of the budget, but at least a tenth of it.
    Clock::time_point explanation() const { return std::max(verdict, Clock::now() + budget / 10); }

    std::chrono::milliseconds budget;
    Clock::time_point verdict;
};

// Repeats a search with more and more steps until it decides, or until time or memory runs out.
template <class Search>
auto until(Clock::time_point end, Search search_with) {
    constexpr std::uint64_t growth = 4;
    linearizability::SearchBudget search{.steps = 1'000'000, .memory = 1'000'000'000};
    search.should_stop = [&] { return Clock::now() > end; };
    for (;; search.steps *= growth) {
        auto verdict = search_with(search);
        const bool is_out_of_memory = verdict.steps < search.steps;
        if (verdict.judgement != linearizability::Judgement::undecided || search.should_stop() ||
            is_out_of_memory)
            return verdict;
    }
}

}  // namespace whitewater::tools
