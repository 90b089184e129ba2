// Matches each end with its call.
#include "kv/linearizability/readers/log_builder.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <limits>
#include <set>
#include <span>
#include <utility>

namespace whitewater::linearizability {

std::optional<LoggedEvent::Type> event_type(std::string_view name) {
    if (name == "invoke") return LoggedEvent::Type::invoke;
    if (name == "ok") return LoggedEvent::Type::ok;
    if (name == "fail") return LoggedEvent::Type::fail;
    if (name == "info") return LoggedEvent::Type::info;
    return std::nullopt;
}

std::optional<std::uint32_t> process_of(const Datum& datum) {
    constexpr std::int64_t max_process = 1'000'000'000;
    if (datum.kind != Datum::Kind::integer) return std::nullopt;
    if (datum.integer < 0 || datum.integer > max_process) return std::nullopt;
    return static_cast<std::uint32_t>(datum.integer);
}

std::optional<Diagnostic> Log::missing_value_error(const Logged& logged) const {
    const bool is_there = logged.has_result || format == Format::json_lines;
    if (logged.ending != Ending::ok || is_there) return std::nullopt;
    return Diagnostic{
        {file, logged.end_line, logged.end_column, 1},
        fmt::format("this ok of a {} has no value (write nil if nothing was there)", logged.f),
        ""};
}

std::optional<Diagnostic> Log::nil_argument_error(const Logged& logged) const {
    const Datum& argument = logged.argument;
    if (to_text(argument) != "nil") return std::nullopt;
    const bool is_there = argument.line > 0;
    return Diagnostic{
        {file, is_there ? argument.line : logged.call_line,
         is_there ? argument.column : logged.call_column, 1},
        fmt::format("{} needs a value other than nil, because nil means that there was none",
                    logged.f),
        ""};
}

void LogBuilder::note_time(const LoggedEvent& event) {
    if (!event.has_time) {
        if (event.type != LoggedEvent::Type::disturbance && !line_without_time_)
            line_without_time_ = event.line;
        return;
    }
    if (latest_line_ > 0 && event.time < latest_time_) {
        if (!early_) early_ = {event.line, latest_line_};
        return;
    }
    latest_time_ = event.time;
    latest_line_ = event.line;
}

std::optional<Diagnostic> LogBuilder::check_index(const Datum& index) {
    if (index.kind != Datum::Kind::integer) return std::nullopt;
    if (index.integer <= last_index_)
        return wrong(index,
                     fmt::format("this event has :index {}, but the one before it has {}; sort "
                                 "the events by :index, because they have no :time",
                                 index.integer, last_index_));
    last_index_ = index.integer;
    return std::nullopt;
}

std::optional<Diagnostic> LogBuilder::add(const LoggedEvent& event) {
    note_time(event);
    if (log_.order == EventOrder::lines) return place(event);
    collected_.push_back(event);
    if (!event.has_time) collected_.back().time = latest_time_;
    return std::nullopt;
}

std::optional<Diagnostic> LogBuilder::finish() {
    log_.has_times = latest_line_ > 0 && !line_without_time_;
    if (log_.order == EventOrder::lines) return std::nullopt;
    if (early_ && line_without_time_)
        return wrong(early_->line,
                     fmt::format("this event is earlier than the one in line {}, but the events "
                                 "cannot be sorted by time, because the one in line {} has no time",
                                 early_->line_before, *line_without_time_));
    std::vector<const LoggedEvent*> sorted;
    for (const LoggedEvent& event : collected_) sorted.push_back(&event);
    std::stable_sort(sorted.begin(), sorted.end(),
                     [](const LoggedEvent* a, const LoggedEvent* b) { return a->time < b->time; });
    for (auto from = sorted.begin(); from != sorted.end();) {
        const auto to = std::find_if(from, sorted.end(), [&](const LoggedEvent* event) {
            return event->time > (*from)->time;
        });
        if (auto problem = place_simultaneous({from, to})) return problem;
        from = to;
    }
    let_simultaneous_overlap();
    return std::nullopt;
}

// Places events with the same time. Their lines may be in any order, so an event that is not
// possible yet, such as an end before its call, waits for the others.
std::optional<Diagnostic> LogBuilder::place_simultaneous(std::vector<const LoggedEvent*> events) {
    while (!events.empty()) {
        std::optional<Diagnostic> first_problem;
        std::vector<const LoggedEvent*> waiting;
        for (const LoggedEvent* event : events) {
            std::optional<Diagnostic> problem = place(*event);
            if (problem)
                waiting.push_back(event);
            else
                times_.push_back(event->time);
            if (problem && !first_problem) first_problem = std::move(problem);
        }
        if (waiting.size() == events.size()) {
            first_problem->message += " (in the order of the times, which the lines don't follow)";
            return first_problem;
        }
        events = std::move(waiting);
    }
    return std::nullopt;
}

namespace {

struct Step {
    bool is_call = false;
    std::optional<std::uint32_t> process;  // if that has one operation at a time
};

// Returns the first process that ends an operation and then calls another one.
std::optional<std::uint32_t> first_to_call_again(std::span<const Step> steps) {
    if (steps.size() < 2) return std::nullopt;
    std::set<std::uint32_t> seen;
    for (const Step& step : steps)
        if (step.process && !seen.insert(*step.process).second && step.is_call) return step.process;
    return std::nullopt;
}

}  // namespace

// Numbers the events again, so that among those with the same time, calls come first. Nobody knows
// which came first, and a wrong guess could make a correct history look wrong.
//
// A process without IDs waits for each answer, so its own order is known. Between the calls and the
// ends of the others, there is room for one such process.
void LogBuilder::let_simultaneous_overlap() {
    const bool has_ids = std::any_of(collected_.begin(), collected_.end(),
                                     [](const LoggedEvent& event) { return !event.id.empty(); });
    std::vector<Step> steps(log_.events);
    for (const Logged& operation : log_.operations) {
        const auto process = has_ids ? std::nullopt : std::optional(operation.process);
        steps[operation.called] = {true, process};
        if (operation.ending) steps[operation.ended] = {false, process};
    }
    std::vector<std::uint32_t> numbers(log_.events);
    for (std::uint32_t from = 0, to = 0; from < log_.events; from = to) {
        while (to < log_.events && times_[to] == times_[from]) ++to;
        const auto ordered = first_to_call_again({steps.data() + from, to - from});
        const auto turn_of = [&ordered](const Step& step) {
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

std::optional<Diagnostic> LogBuilder::place(const LoggedEvent& event) {
    if (log_.events >= std::numeric_limits<std::uint32_t>::max() - 1)
        return wrong(event, "there are too many events");
    switch (event.type) {
        case LoggedEvent::Type::invoke:
            return call(event);
        case LoggedEvent::Type::ok:
            return end(event, Ending::ok);
        case LoggedEvent::Type::fail:
            return end(event, Ending::fail);
        case LoggedEvent::Type::info:
            return end(event, Ending::info);
        case LoggedEvent::Type::disturbance:
            break;
    }
    log_.disturbances.push_back({std::string(event.f), log_.events++});
    return std::nullopt;
}

namespace {

// Returns the name by which an end finds its call.
std::string handle_of(const LoggedEvent& event) {
    return event.id.empty() ? fmt::format("process {}", event.process)
                            : fmt::format("operation {}", event.id);
}

}  // namespace

// Returns the operation that `event` ends or, if `event` is a call, that has the same name.
std::optional<std::uint32_t> LogBuilder::called_operation(const LoggedEvent& event) const {
    if (event.id.empty()) {
        const auto open = open_.find(event.process);
        return open == open_.end() ? std::nullopt : std::optional(open->second);
    }
    return by_id_.find(event.id, log_.operations);
}

std::optional<Diagnostic> LogBuilder::call(const LoggedEvent& event) {
    if (event.f.empty()) return wrong(event, "this call does not name its operation");
    const auto index = static_cast<std::uint32_t>(log_.operations.size());
    if (const auto earlier = called_operation(event))
        return wrong(event, fmt::format("{} was already called in line {}{}", handle_of(event),
                                        log_.operations[*earlier].call_line,
                                        event.id.empty() ? " and has not ended" : ""));
    if (event.id.empty())
        open_.emplace(event.process, index);
    else
        by_id_.add(event.id, log_.operations);
    Logged operation;
    operation.id = event.id.empty() ? log_.store->keep(fmt::format_int(index).str()) : event.id;
    operation.process = event.process;
    operation.f = event.f;
    operation.key = event.key;
    operation.has_key = event.has_key;
    operation.argument = event.value;
    operation.order = log_.order;
    operation.called = log_.events++;
    operation.call_time = microseconds(event);
    operation.call_line = event.line;
    operation.call_column = event.column;
    log_.operations.push_back(operation);
    return std::nullopt;
}

std::optional<Diagnostic> LogBuilder::end(const LoggedEvent& event, Ending ending) {
    const auto open = called_operation(event);
    if (!open) return wrong(event, fmt::format("{} ends, but was never called", handle_of(event)));
    Logged& operation = log_.operations[*open];
    if (operation.ending)
        return wrong(event, fmt::format("{} already ended in line {}", handle_of(event),
                                        operation.end_line));
    if (event.process != operation.process)
        return wrong(
            event,
            fmt::format("{} was called by process {} in line {}, but ends in process {}",
                        handle_of(event), operation.process, operation.call_line, event.process));
    if (event.is_mismatch && operation.f != "cas")
        return wrong(event,
                     fmt::format("only a cas can end with \"r\":false, not a {}", operation.f));
    if (!event.f.empty() && event.f != operation.f)
        return wrong(event, fmt::format("this is the end of a {}, but line {} called a {}", event.f,
                                        operation.call_line, operation.f));
    operation.ending = ending;
    operation.result = event.value;
    operation.has_result = event.has_value;
    operation.is_mismatch = event.is_mismatch;
    operation.ended = log_.events++;
    operation.end_time = microseconds(event);
    operation.end_line = event.line;
    operation.end_column = event.column;
    if (event.id.empty()) open_.erase(event.process);
    return std::nullopt;
}

// Converts a time to microseconds. Jepsen and etcd write nanoseconds.
std::int64_t LogBuilder::microseconds(const LoggedEvent& event) const {
    return log_.format == Format::json_lines ? event.time : event.time / 1'000;
}

}  // namespace whitewater::linearizability
