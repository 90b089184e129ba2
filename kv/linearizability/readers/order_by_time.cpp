// Places the events of a log whose lines are not in the order of their times.
#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <span>
#include <utility>

#include "kv/linearizability/readers/log_builder.hpp"

namespace whitewater::linearizability {

std::optional<Diagnostic> LogBuilder::place_by_time() {
    if (early_ && line_without_time_)
        return wrong(early_->line,
                     fmt::format("this event is earlier than the one in {}, but the events "
                                 "cannot be sorted by time, because the one in {} has no time",
                                 line_text(early_->line_before), line_text(*line_without_time_)));
    log_.operations.reserve(calls_);
    std::vector<const LoggedEvent*> sorted;
    for (const LoggedEvent& event : collected_) sorted.push_back(&event);
    std::stable_sort(sorted.begin(), sorted.end(), [](const LoggedEvent* a, const LoggedEvent* b) {
        return a->when() < b->when();
    });
    for (auto from = sorted.begin(); from != sorted.end();) {
        const auto to = std::find_if(from, sorted.end(), [&](const LoggedEvent* event) {
            return event->when() != (*from)->when();
        });
        if (auto problem = place_simultaneous({from, to})) return problem;
        from = to;
    }
    let_simultaneous_overlap();
    return std::nullopt;
}

// Places events with the same time. Their lines may be in any order, so an event that is not
// possible yet, such as an end before its call, waits for the others. The rounds are limited, so
// that a file in which all times are equal doesn't take quadratic time.
std::optional<Diagnostic> LogBuilder::place_simultaneous(std::vector<const LoggedEvent*> events) {
    constexpr int max_rounds = 32;
    for (int round = 1; !events.empty(); ++round) {
        std::optional<Diagnostic> first_problem;
        std::vector<const LoggedEvent*> waiting;
        for (const LoggedEvent* event : events) {
            std::optional<Diagnostic> problem = place(*event);
            if (problem)
                waiting.push_back(event);
            else
                placed_.push_back(event);
            if (problem && !first_problem) first_problem = std::move(problem);
        }
        if (first_problem && (waiting.size() == events.size() || round == max_rounds)) {
            first_problem->message += " (in the order of the times, which the lines don't follow)";
            return first_problem;
        }
        events = std::move(waiting);
    }
    return std::nullopt;
}

namespace {

// The call or the end of an operation.
struct CallOrEnd {
    bool is_call = false;
    std::optional<std::uint32_t> process;  // nullopt if a process may have several open operations
};

// Returns the first process that ends an operation and then calls another one.
std::optional<std::uint32_t> first_to_call_again(std::span<const CallOrEnd> steps) {
    if (steps.size() < 2) return std::nullopt;
    std::set<std::uint32_t> seen;
    for (const CallOrEnd& step : steps)
        if (step.process && !seen.insert(*step.process).second && step.is_call) return step.process;
    return std::nullopt;
}

}  // namespace

// Renumbers the events so that, among those with the same time, calls come before ends. Such
// operations then overlap. We can't know which came first, and a wrong guess could make a correct
// history look wrong.
//
// There is one exception. If operations have no IDs, a process waits for each answer. So if c1 ends
// a put and calls a get at the same time, they keep that order, between the calls and the ends of
// the others. Only one process per instant can be placed like this.
void LogBuilder::let_simultaneous_overlap() {
    const bool has_ids = std::any_of(collected_.begin(), collected_.end(),
                                     [](const LoggedEvent& event) { return !event.id.empty(); });
    std::vector<CallOrEnd> steps(log_.events);
    for (const Logged& operation : log_.operations) {
        const auto process = has_ids ? std::nullopt : std::optional(operation.process);
        steps[operation.called] = {true, process};
        if (operation.ending) steps[operation.ended] = {false, process};
    }
    std::vector<std::uint32_t> numbers(log_.events);
    for (std::uint32_t from = 0, to = 0; from < log_.events; from = to) {
        while (to < log_.events && placed_[to]->when() == placed_[from]->when()) ++to;
        const auto ordered = first_to_call_again({steps.data() + from, to - from});
        const auto turn_of = [&ordered](const CallOrEnd& step) {
            if (ordered && step.process == ordered) return 1;
            return step.is_call ? 0 : 2;
        };
        std::uint32_t next = from;
        for (const int turn : {0, 1, 2})
            for (std::uint32_t i = from; i < to; ++i)
                if (turn_of(steps[i]) == turn) numbers[i] = next++;
    }
    for (Logged& operation : log_.operations) {
        operation.called = numbers[operation.called];
        if (operation.ending) operation.ended = numbers[operation.ended];
    }
    for (Disturbance& disturbance : log_.disturbances) disturbance.at = numbers[disturbance.at];
    std::sort(log_.operations.begin(), log_.operations.end(),
              [](const Logged& a, const Logged& b) { return a.called < b.called; });
}

}  // namespace whitewater::linearizability
