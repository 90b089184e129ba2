// Checks a history of a lock, a queue, a stack, or registers, and explains what is wrong.
#include <fmt/format.h>

#include <algorithm>
#include <string>
#include <type_traits>
#include <vector>

#include "kv/linearizability/models/causes.hpp"
#include "kv/linearizability/models/models.hpp"
#include "tools/analysis/histories/judge_log.hpp"

namespace whitewater::analysis {

using namespace linearizability;

namespace {

std::string label_of(const Logged& logged) {
    std::string label(logged.f);
    if (!logged.key.empty()) label += fmt::format(" {}", logged.key);
    if (!logged.argument.is_nil()) label += ' ' + to_text(logged.argument);
    if (logged.ending != Ending::ok)
        return label + (logged.ending == Ending::fail ? " failed" : " ?");
    const bool only_echoes = logged.f == "put" && is_same_value(logged.result, logged.argument);
    return logged.result.is_nil() || only_echoes ? label : label + " = " + to_text(logged.result);
}

// Moves the answers that the cause is about to the front of the core. The rest is settled. If these
// answers suffice, they are the core.
void show_only(const Cause& cause, LogVerdict& verdict) {
    const std::vector<std::size_t>& shown = cause.answers;
    if (cause.is_whole) verdict.core.clear();
    std::erase_if(verdict.core,
                  [&](std::size_t index) { return std::ranges::contains(shown, index); });
    verdict.settled = verdict.core.size();
    verdict.core.insert_range(verdict.core.begin(), shown);
}

using CauseOf = Cause (*)(const Log&, const Core&, const ShouldStop&);

// Sets the sentence: the cause or, if none is found, a list of the answers in the core.
void explain(const Log& log, CauseOf cause_of, const Deadline& deadline, LogVerdict& verdict) {
    const std::chrono::nanoseconds end = deadline.explanation();
    const bool starts_as_usual =
        !log.initial || log.initial->is_nil() || cause_of == registers_cause;
    const Cause cause = starts_as_usual
                            ? cause_of(log, verdict.core, [&] { return processor_time() > end; })
                            : Cause();
    std::string& sentence = verdict.timeline.sentence;
    sentence = cause.empty() ? conflict(log, verdict.core) : cause.sentence;
    if (!cause.empty())
        show_only(cause, verdict);
    else if (!verdict.is_core_minimal)
        sentence += " (a smaller conflict may exist, but the budget ran out before one was found)";
}

// Returns the values with which the objects may have started, according to the wrong answer.
template <class Model>
std::vector<Datum> possible_starts(const Logged& culprit) {
    std::vector<Datum> starts;
    if constexpr (std::is_same_v<Model, Mutex>) {
        starts.emplace_back().kind = Datum::Kind::name;
        starts.back().text = "held";
    }
    if constexpr (std::is_same_v<Model, MultiRegister>)
        for (const Datum& part : culprit.result.items)
            if (!is_write(part) && !is_append(part)) starts.push_back(part.items[2]);
    return starts;
}

template <class Model>
std::string hint_at_start(const std::vector<ModelOperation<Model>>& operations,
                          const Logged& culprit, const Deadline& deadline) {
    const std::chrono::nanoseconds end = deadline.explanation();
    for (const Datum& start : possible_starts<Model>(culprit)) {
        SearchBudget search{.steps = 1'000'000};
        search.should_stop = [&] { return processor_time() > end; };
        const auto state = Model::initial(start);
        if (!state || check_model<Model>(operations, search, *state).judgement !=
                          linearizability::Judgement::ok)
            continue;
        const std::string value = to_text(start);
        return hint_at(value, std::is_same_v<Model, Mutex>
                                  ? "the lock was held"
                                  : fmt::format("every register held {}", value));
    }
    return {};
}

// `better_tool` is appended to the advice for an undecided history.
template <class Model>
Result<LogVerdict> judge_model(const Log& log, const JudgeOptions& options, CauseOf cause_of,
                               std::string_view better_tool = "") {
    const auto operations = operations_for<Model>(log);
    if (!operations) return operations.errors();
    const auto initial = initial_state<Model>(log);
    if (!initial) return initial.errors();
    const Deadline deadline(options.budget);
    const ModelVerdict found = until(deadline.verdict, [&](const SearchBudget& search) {
        return check_model<Model>(*operations, search, *initial);
    });
    LogVerdict verdict;
    verdict.judgement = found.judgement;
    verdict.path = "search";
    verdict.steps = found.steps;
    verdict.is_out_of_time = deadline.has_passed();
    verdict.advice =
        fmt::format("record a shorter history, because this model tries out orders{}", better_tool);
    std::vector<std::size_t> in_log;
    for (std::size_t i = 0; i < log.operations.size(); ++i)
        if (log.operations[i].ending != Ending::fail) in_log.push_back(i);
    for (const std::size_t i : found.order) verdict.order.push_back(in_log[i]);
    for (const std::size_t i : found.core) verdict.core.push_back(in_log[i]);
    verdict.is_core_minimal = found.is_core_minimal;
    if (!verdict.core.empty()) {
        const Logged& culprit = log.operations[verdict.core.front()];
        explain(log, cause_of, deadline, verdict);
        if (!log.initial) verdict.hint = hint_at_start<Model>(*operations, culprit, deadline);
    }
    draw_core(log, verdict);
    return verdict;
}

}  // namespace

std::optional<LogVerdict> judge_lists(const Log& log) {
    Cause cause = lists_cause(log);
    if (cause.empty()) return std::nullopt;
    LogVerdict verdict;
    verdict.judgement = Judgement::not_linearizable;
    verdict.path = "lists";
    verdict.core = std::move(cause.answers);
    verdict.timeline.sentence = std::move(cause.sentence);
    draw_core(log, verdict);
    return verdict;
}

Result<LogVerdict> judge_object(const Log& log, std::string_view model,
                                const JudgeOptions& options) {
    if (model == "mutex") return judge_model<Mutex>(log, options, lock_cause);
    if (model == "stack") return judge_model<Stack>(log, options, stack_cause);
    if (model == "queue")
        return judge_model<Queue>(
            log, options, queue_cause,
            ". Jepsen's total-queue checker finds lost and duplicated values at any length");
    if (std::optional<LogVerdict> violation = judge_lists(log)) return std::move(*violation);
    return judge_model<MultiRegister>(
        log, options, registers_cause,
        ". Elle (or elle-cli) checks long histories of transactions without that");
}

void draw_core(const Log& log, LogVerdict& verdict) {
    std::vector<Bar>& bars = verdict.timeline.bars;
    bars.clear();
    for (const Logged& logged : log.operations) {
        const bool returned = logged.ending == Ending::ok || logged.ending == Ending::fail;
        bars.push_back({fmt::format("c{}", logged.process), label_of(logged), logged.called,
                        returned ? logged.ended : never_returned, Bar::Part::bystander});
    }
    for (std::size_t i = 0; i + verdict.settled < verdict.core.size(); ++i)
        bars[verdict.core[i]].part = i == 0 ? Bar::Part::culprit : Bar::Part::core;
}

}  // namespace whitewater::analysis
