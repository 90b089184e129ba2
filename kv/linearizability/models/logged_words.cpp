// Describes logged operations and values in words.
#include "kv/linearizability/models/causes.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <ranges>

#include "sim/base/text.hpp"
#include "sim/base/words.hpp"

namespace whitewater::linearizability {

std::string short_text(const Datum& datum) {
    constexpr std::size_t max_length = 60;
    return printable(cut_to(to_text(datum), max_length));
}

Object::Object(const Log& log, const Core& about) {
    const std::string_view key = log.operations[about.front()].key;
    for (const Logged& logged : log.operations)
        if (may_have_happened(logged) && logged.key == key) all.push_back(&logged);
    for (const std::size_t index : std::views::take(about, max_core_examined))
        if (log.operations[index].key == key) core.push_back(&log.operations[index]);
}

namespace {

std::string when(const Logged& logged, int line, std::int64_t time, std::string_view text) {
    if (logged.order == EventOrder::lines) return fmt::format("in line {}", line);
    return "at " + (text.empty() ? to_text(Time{time}) : std::string(text));
}

}  // namespace

std::string when_called(const Logged& logged) {
    return when(logged, logged.call_line, logged.call_time, logged.call_time_text);
}
std::string when_ended(const Logged& logged) {
    return when(logged, logged.end_line, logged.end_time, logged.end_time_text);
}

Cause cause_about(const Log& log, std::string sentence, std::vector<const Logged*> operations) {
    if (sentence.empty()) return {};
    std::ranges::sort(operations, std::greater(), &Logged::ended);
    Cause cause{std::move(sentence), {}};
    for (const Logged* each : operations)
        cause.answers.push_back(static_cast<std::size_t>(each - log.operations.data()));
    return cause;
}

std::string operation_text(const Logged& logged) {
    std::string name = fmt::format("c{}'s {}", logged.process, printable(logged.f));
    if (!logged.argument.is_nil()) name += " of " + short_text(logged.argument);
    if (!logged.key.empty()) name += " on " + printable(logged.key);
    return name;
}

std::string answer_text(const Logged& logged) {
    const bool takes_out = logged.f == "dequeue" || logged.f == "pop";
    if (takes_out && logged.result.is_nil())
        return fmt::format("{} found nothing {}", operation_text(logged), when_ended(logged));
    const bool says_more =
        !logged.result.is_nil() && to_text(logged.result) != to_text(logged.argument);
    if (says_more)
        return fmt::format("{} returned {} {}", operation_text(logged), short_text(logged.result),
                           when_ended(logged));
    return fmt::format("{} succeeded {}", operation_text(logged), when_ended(logged));
}

std::string except_a_failure(const Log& log, const Logged& answer,
                             const std::function<bool(const Logged&)>& fits) {
    for (const Logged& each : std::views::reverse(log.operations))
        if (!may_have_happened(each) && each.called < answer.ended && fits(each))
            return fmt::format(", except {}, which was recorded as failed {}", operation_text(each),
                               when_ended(each));
    return {};
}

std::string conflict(const Log& log, const Core& core) {
    constexpr std::size_t max_listed = 4;
    const std::string culprit = answer_text(log.operations[core.front()]);
    if (core.size() == 1) return culprit + ", which no order of the operations explains";
    std::string others;
    for (std::size_t i = 1; i < core.size() && i <= max_listed; ++i)
        others += (others.empty() ? "" : "; ") + answer_text(log.operations[core[i]]);
    if (core.size() > 1 + max_listed)
        others += fmt::format("; and {} more", core.size() - 1 - max_listed);
    return fmt::format("{}, which cannot be linearized together with these answers: {}", culprit,
                       others);
}

}  // namespace whitewater::linearizability
