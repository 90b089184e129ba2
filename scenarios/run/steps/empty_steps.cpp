// Finds the checks that looked at nothing and the loads that achieved nothing.
#include <fmt/format.h>

#include <algorithm>

#include "scenarios/run/steps/step_runner.hpp"

namespace whitewater::scenarios {

namespace {

std::size_t index_of(const Step& step, const Scenario& scenario) {
    return static_cast<std::size_t>(&step - scenario.steps.data());
}

// Returns true if the step says what should become of an operation, asks one node on purpose, or
// looks at what clients wrote.
bool looks_at_operations(const Step& step) {
    if (const auto* operation = std::get_if<ClientOperation>(&step.action))
        return !operation->outcomes.empty() || !operation->name.empty() || operation->via;
    const Condition* condition = condition_of(step);
    if (condition == nullptr) return false;
    Condition::Test test = condition->test;
    const std::vector<Syntax::Part> parts = syntax_of(test).parts;
    return std::any_of(parts.begin(), parts.end(), [](const Syntax::Part& part) {
        return std::holds_alternative<Syntax::StoreKey>(part) ||
               std::holds_alternative<Syntax::Value>(part) ||
               std::holds_alternative<Syntax::Terms*>(part) ||
               std::holds_alternative<NodeId*>(part);
    });
}

}  // namespace

// Records whether a check that has just passed looked at anything. `missing` says what it lacked.
void StepRunner::note_input(const Step& step, const std::string& missing) {
    const std::size_t index = index_of(step, scenario_);
    if (missing.empty())
        inputs_.found(index);
    else
        inputs_.needed(index, missing);
}

// Records what the first operation of a load met, because it got no answer.
void StepRunner::note_failure(std::size_t load) {
    const std::optional<NodeId> leader = cluster_.leader(cluster_.servers());
    load_records_[load].failure =
        fmt::format("; when the first one failed at {}, {}{}", to_text(cluster_.world().now()),
                    leader ? name_of(*leader) + " was the leader" : "there was no leader",
                    active_faults_.clause());
}

std::string StepRunner::why_empty(std::size_t load) const {
    const kv::Workload& work = *loads_[load];
    if (work.issued() == 0) return "no operation was due before it ended";
    if (work.answered() > 0)
        return fmt::format("its {} operations all failed, because each cas expected another value",
                           work.answered());
    const std::uint64_t unanswered = work.issued() - work.refused();
    return fmt::format("of its {} operation{}, {} got no answer and {} {} refused{}", work.issued(),
                       work.issued() == 1 ? "" : "s", unanswered, work.refused(),
                       work.refused() == 1 ? "was" : "were", load_records_[load].failure);
}

// Returns the first operation of a step if no operation got an answer and no step expects that.
std::optional<EmptyStep> StepRunner::unanswered_operations() const {
    const auto is_answered = [](const auto& load) { return load->answered() > 0; };
    if (open_operations_ > 0 || answered_operations_ > 0 ||
        std::any_of(loads_.begin(), loads_.end(), is_answered))
        return std::nullopt;
    const std::vector<Step>& steps = scenario_.steps;
    if (std::any_of(steps.begin(), steps.end(), looks_at_operations)) return std::nullopt;
    for (const Step& step : steps)
        if (std::holds_alternative<ClientOperation>(step.action))
            return EmptyStep{
                fmt::format("'{}' achieved nothing", step.text),
                "no operation of the scenario got an answer; if that is right, name one "
                "with 'as NAME' and write 'expect NAME -> timeout'",
                step.at, "no_success", step.text};
    return std::nullopt;
}

std::vector<EmptyStep> StepRunner::empty_steps() const {
    StepInputs inputs = inputs_;
    for (std::size_t i = 0; i < loads_.size(); ++i) {
        const std::size_t index = index_of(*load_records_[i].step, scenario_);
        if (loads_[i]->answered() > loads_[i]->mismatched())
            inputs.found(index);
        else
            inputs.needed(index, why_empty(i));
    }
    std::vector<EmptyStep> empty = administrator_.empty_steps();
    for (const auto& [index, reason] : inputs.missing()) {
        const Step& step = scenario_.steps[index];
        const auto* load = std::get_if<Load>(&step.action);
        const bool is_load = load != nullptr;
        if (is_load && load->is_precaution) continue;
        // A planned restart may only prepare a later start, as in `wipe`, `upgrade`, and `restart`.
        if (std::holds_alternative<Administration>(step.action)) {
            empty.push_back({fmt::format("'{}' started nothing", step.text), reason, step.at,
                             "no_effect", step.text, true});
            continue;
        }
        empty.push_back(
            {fmt::format("'{}' {} nothing", step.text, is_load ? "achieved" : "checked"), reason,
             step.at, is_load ? "no_success" : "no_input", step.text});
    }
    if (const std::optional<EmptyStep> operation = unanswered_operations())
        empty.push_back(*operation);
    return empty;
}

}  // namespace whitewater::scenarios
