// Limits the processor time of a check.
#pragma once

#include <algorithm>
#include <chrono>
#include <ctime>

#include "kv/linearizability/checker.hpp"

namespace whitewater::tools {

// Returns the processor time that this process has used. Budgets count that, so a busy machine
// makes a check slower, but not undecided.
inline std::chrono::nanoseconds processor_time() {
    timespec used{};
    ::clock_gettime(CLOCK_PROCESS_CPUTIME_ID, &used);
    return std::chrono::seconds(used.tv_sec) + std::chrono::nanoseconds(used.tv_nsec);
}

// The time for a verdict, and for what is said about it.
struct Deadline {
    explicit Deadline(std::chrono::milliseconds total)
        : budget(total), verdict(processor_time() + total) {}

    // The explanation gets the rest of the budget, but at least a tenth of it.
    std::chrono::nanoseconds explanation() const {
        return std::max(verdict, processor_time() + budget / 10);
    }

    bool has_passed() const { return processor_time() > verdict; }

    // Returns what is left of the budget, which is negative once it has run out.
    std::chrono::milliseconds rest() const {
        return std::chrono::floor<std::chrono::milliseconds>(verdict - processor_time());
    }

    std::chrono::milliseconds budget;
    std::chrono::nanoseconds verdict;
};

// Repeats a search with more and more steps until it decides, or until time or memory runs out.
template <class Search>
auto until(std::chrono::nanoseconds end, Search search_with) {
    constexpr std::uint64_t growth = 4;
    linearizability::SearchBudget search{.steps = 1'000'000, .memory = 1'000'000'000};
    search.should_stop = [&] { return processor_time() > end; };
    for (;; search.steps *= growth) {
        auto verdict = search_with(search);
        const bool is_out_of_memory = verdict.steps < search.steps;
        if (verdict.judgement != linearizability::Judgement::undecided || search.should_stop() ||
            is_out_of_memory)
            return verdict;
    }
}

}  // namespace whitewater::tools
