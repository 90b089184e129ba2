// Places the events of a log whose lines are not in the order of their times.
#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <span>
#include <utility>

#include "tools/importers/histories/log_builder.hpp"

namespace whitewater::linearizability {

// Sorts the collected events by their times, and builds the operations in that order, one instant
// after the other. Returns an error if sorting is needed but an event has no time, or if the sorted
// events make no sense, as with an end before its call.
std::optional<Diagnostic> LogBuilder::place_by_time() {
    // `early_` is set if some event came after one with a later time.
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
    for (auto instant_begin = sorted.begin(); instant_begin != sorted.end();) {
        const auto instant_end = std::find_if(
            instant_begin, sorted.end(),
            [&](const LoggedEvent* event) { return event->when() != (*instant_begin)->when(); });
        if (auto problem = place_simultaneous({instant_begin, instant_end})) return problem;
        instant_begin = instant_end;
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
        const bool placed_nothing = waiting.size() == events.size();
        if (first_problem && (placed_nothing || round == max_rounds)) {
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
    // The steps are indexed by event number. A disturbance keeps the default, and so goes with the
    // ends.
    std::vector<CallOrEnd> steps(log_.events);
    for (const Logged& operation : log_.operations) {
        const auto process = has_ids ? std::nullopt : std::optional(operation.process);
        steps[operation.called] = {true, process};
        if (operation.ending) steps[operation.ended] = {false, process};
    }
    enum class Turn : std::uint8_t { calls, waiting_client, ends };  // the order within an instant
    std::vector<std::uint32_t> new_numbers(log_.events);             // by the event's old number
    for (std::uint32_t instant_begin = 0, instant_end = 0; instant_begin < log_.events;
         instant_begin = instant_end) {
        while (instant_end < log_.events &&
               placed_[instant_end]->when() == placed_[instant_begin]->when())
            ++instant_end;
        const auto waiting_process =
            first_to_call_again({steps.data() + instant_begin, instant_end - instant_begin});
        const auto turn_of = [&waiting_process](const CallOrEnd& step) {
            if (waiting_process && step.process == waiting_process) return Turn::waiting_client;
            return step.is_call ? Turn::calls : Turn::ends;
        };
        std::uint32_t next = instant_begin;
        for (const Turn turn : {Turn::calls, Turn::waiting_client, Turn::ends})
            for (std::uint32_t i = instant_begin; i < instant_end; ++i)
                if (turn_of(steps[i]) == turn) new_numbers[i] = next++;
    }
    for (Logged& operation : log_.operations) {
        operation.called = new_numbers[operation.called];
        if (operation.ending) operation.ended = new_numbers[operation.ended];
    }
    for (Disturbance& disturbance : log_.disturbances) disturbance.at = new_numbers[disturbance.at];
    std::sort(log_.operations.begin(), log_.operations.end(),
              [](const Logged& a, const Logged& b) { return a.called < b.called; });
}

}  // namespace whitewater::linearizability
