// Selects the bars of a timeline and draws them with characters.
#include "kv/linearizability/explain/timeline.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "kv/linearizability/explain/sentence.hpp"
#include "sim/base/text.hpp"

namespace whitewater::linearizability {
namespace {

constexpr std::size_t max_rows = 25;

std::string answer_of(const Operation& operation) {
    switch (operation.response.outcome) {
        case Outcome::unknown:
            return " ?";
        case Outcome::failed:
            return " failed";
        case Outcome::failed_seeing:
            return " failed, saw " + describe(operation.response.value);
        case Outcome::not_done:
            return " not done";
        case Outcome::ok:
            break;
    }
    if (operation.request.kind != Kind::get) return "";
    return " = " + describe(operation.response.value);
}

}  // namespace

std::string label_of(const Operation& operation) {
    const RequestView& request = operation.request;
    std::string label = fmt::format("{} {}", verb_of(request.kind), printable(request.key));
    if (request.kind == Kind::cas) label += ' ' + describe(request.expected_value());
    if (request.kind != Kind::get && request.kind != Kind::remove)
        label += ' ' + describe(Value(request.argument));
    return label + answer_of(operation);
}

Timeline timeline_of(const History& history, const Verdict& verdict) {
    Timeline timeline;
    for (const Operation& operation : history.operations())
        timeline.bars.push_back({client_name(operation.client), label_of(operation),
                                 operation.call_position, operation.return_position,
                                 Bar::Part::bystander});
    if (!verdict.violation) return timeline;
    timeline.sentence = verdict.violation->sentence;
    const auto show = [&](OperationId id, Bar::Part part) {
        if (const auto index = history.find(id)) timeline.bars[*index].part = part;
    };
    for (const Edge& edge : verdict.violation->edges) {
        show(edge.from, Bar::Part::core);
        show(edge.to, Bar::Part::core);
    }
    const std::vector<OperationId>& core = verdict.violation->core;
    for (std::size_t i = 0; i + verdict.violation->superseded_count < core.size(); ++i)
        show(core[i], Bar::Part::core);
    if (!verdict.violation->core.empty()) show(verdict.violation->core.front(), Bar::Part::culprit);
    return timeline;
}

std::string to_text(const Timeline& timeline) {
    std::vector<Bar> shown;
    for (const Bar& bar : timeline.bars)
        if (bar.part != Bar::Part::bystander) shown.push_back(bar);
    if (shown.empty()) shown = timeline.bars;
    std::ranges::stable_sort(shown, {}, &Bar::from);
    const std::size_t left_out = shown.size() - std::min(shown.size(), max_rows);
    if (shown.size() > max_rows) shown.erase(shown.begin(), shown.end() - max_rows);
    std::vector<Position> moments;
    std::size_t lane_width = 0;
    for (const Bar& bar : shown) {
        moments.push_back(bar.from);
        if (bar.to != never_returned) moments.push_back(bar.to);
        lane_width = std::max(lane_width, bar.lane.size());
    }
    std::ranges::sort(moments);
    moments.erase(std::ranges::unique(moments).begin(), moments.end());
    const auto column = [&](Position at) {
        return static_cast<std::size_t>(std::ranges::lower_bound(moments, at) - moments.begin());
    };
    const bool any_open = std::ranges::contains(shown, never_returned, &Bar::to);
    std::string text;
    for (const Bar& bar : shown) {
        const bool returned = bar.to != never_returned;
        const std::size_t from = column(bar.from);
        const std::size_t to = returned ? column(bar.to) : moments.size();
        std::string line(from, ' ');
        line += '[' + std::string(to - from - 1, '=') + (returned ? ']' : '>');
        line.resize(moments.size() + (any_open ? 1 : 0), ' ');
        text += fmt::format("  {} {:<{}}  {}  {}\n", bar.part == Bar::Part::culprit ? '!' : ' ',
                            bar.lane, lane_width, line, bar.label);
    }
    if (left_out > 0) text += fmt::format("    ({} earlier ones are left out)\n", left_out);
    return text;
}

}  // namespace whitewater::linearizability
