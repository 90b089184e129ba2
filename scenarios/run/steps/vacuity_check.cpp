// Finds steps and chaos clauses that never took effect.
#include "scenarios/run/steps/vacuity_check.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <string>
#include <utility>

#include "scenarios/run/steps/step_runner.hpp"
#include "scenarios/verdict/findings/findings.hpp"
#include "sim/base/text.hpp"

namespace whitewater::scenarios {

namespace {

// Returns one record for each clause. It adds up the rounds of a `repeat` block.
std::vector<ChaosRun::ClauseRecord> records_of(
    const std::vector<std::unique_ptr<ChaosRun>>& chaos_runs) {
    std::vector<ChaosRun::ClauseRecord> records;
    std::map<std::pair<int, std::string>, std::size_t> index_of;  // by line and text
    for (const auto& run : chaos_runs)
        for (const ChaosRun::ClauseRecord& clause : run->record()) {
            const auto [found, is_new] =
                index_of.try_emplace({clause.at.line, clause.report.text}, records.size());
            if (is_new) {
                records.push_back(clause);
                continue;
            }
            sim::ChaosInjector::ClauseReport& total = records[found->second].report;
            total.expected += clause.report.expected;
            total.attempted += clause.report.attempted;
            total.fired += clause.report.fired;
            total.injected += clause.report.injected;
        }
    return records;
}

}  // namespace

VacuityCheck::VacuityCheck(const Injector& faults,
                           const std::vector<std::unique_ptr<ChaosRun>>& chaos_runs,
                           const std::vector<EmptyStep>& empty_steps, IdleRules rules)
    : rules_(rules) {
    using enum FaultRow::IfIdle;
    for (const Injector::Injected& idle : faults.never_fired()) {
        const bool is_warning =
            idle.if_idle == warning || (idle.if_idle == depends_on_raft && rules.has_adapter);
        add({fmt::format("'{}' never took effect", idle.step), idle.reason, idle.at, "no_effect",
             idle.step, is_warning});
    }
    for (const EmptyStep& empty : empty_steps) add(empty);
    for (const ChaosRun::ClauseRecord& clause : records_of(chaos_runs))
        if (clause.report.fired == 0 && !clause.is_precaution) add_idle_clause(clause);
}

void VacuityCheck::add_idle_clause(const ChaosRun::ClauseRecord& clause) {
    const sim::ChaosInjector::ClauseReport& report = clause.report;
    EmptyStep idle{fmt::format("the chaos clause '{}' never took effect", report.text), "",
                   clause.at, "idle_clause", report.text};
    const bool was_due_often = report.expected >= expected_enough;
    idle.is_idle = report.injected > 0 || (clause.depends_on_raft && rules_.has_adapter) ||
                   !(clause.is_too_rare || was_due_often);
    idle.reason = clause.is_too_rare ? "the chaos ends before its first turn"
                                     : fmt::format("it was due {} times", report.attempted);
    if (idle.is_idle) idle.reason = "there was nothing to act on";
    add(idle);
}

void VacuityCheck::add(const EmptyStep& empty) {
    if (empty.is_idle && !rules_.fails) {
        const std::string line = empty.at.line == 0 ? "" : fmt::format("line {}: ", empty.at.line);
        return idle_faults_.push_back(line + empty.problem + ": " + empty.reason);
    }
    vacuous_.push_back(make_finding(Verdict::vacuous,
                                    id_for("vacuity_check." + empty.variant, empty.step),
                                    empty.problem + ": " + empty.reason, {empty.step}));
    vacuous_.back().where = empty.at;
}

// Finds the checks that looked at nothing and the loads that achieved nothing.

namespace {

// Returns true if the step says what should become of an operation, asks one node on purpose, or
// looks at what clients wrote.
bool looks_at_operations(const Step& step) {
    if (const auto* operation = std::get_if<ClientOperation>(&step.action))
        return !operation->outcomes.empty() || !operation->name.empty() || operation->via;
    const Condition* condition = condition_of(step);
    if (condition == nullptr) return false;
    Condition::Test test = condition->test;
    const std::vector<Syntax::Part> parts = syntax_of(test).parts;
    return std::ranges::any_of(parts, [](const Syntax::Part& part) {
        return std::holds_alternative<Syntax::StoreKey>(part) ||
               std::holds_alternative<Syntax::Value>(part) ||
               std::holds_alternative<Syntax::Terms*>(part) ||
               std::holds_alternative<NodeId*>(part);
    });
}

std::string why_empty(const kv::Workload& work, const std::string& first_failure) {
    if (work.issued() == 0) return "no operation was due before it ended";
    if (work.answered() > 0)
        return fmt::format("its {} operations all failed, because each cas expected another value",
                           work.answered());
    const std::uint64_t unanswered = work.issued() - work.refused();
    return fmt::format("of its {}, {} got no answer and {} {} refused{}",
                       counted(work.issued(), "operation"), unanswered, work.refused(),
                       work.refused() == 1 ? "was" : "were", first_failure);
}

// Returns the first operation of the steps, unless a step expects that it gets no answer.
// REQUIRES: no operation got one.
std::optional<EmptyStep> unanswered_operation(const std::vector<Step>& steps) {
    if (std::ranges::any_of(steps, looks_at_operations)) return std::nullopt;
    for (const Step& step : steps)
        if (std::holds_alternative<ClientOperation>(step.action))
            return EmptyStep{
                fmt::format("'{}' achieved nothing", step.text),
                "no operation of the scenario got an answer; if that is right, name one "
                "with 'as NAME' and write 'expect NAME -> timeout'",
                step.at, "no_success", step.text};
    return std::nullopt;
}

}  // namespace

std::vector<EmptyStep> StepRunner::empty_steps() const {
    StepInputs inputs = inputs_;
    // A check that has failed isn't vacuous.
    for (const Step* step : failures_.missed_steps()) inputs.note(*step, "");
    bool has_answers = answered_operations_ > 0;
    for (std::size_t i = 0; i < loads_.size(); ++i) {
        const kv::Workload& work = *loads_[i];
        const bool has_succeeded = work.answered() > work.mismatched();
        inputs.note(*load_records_[i].step,
                    has_succeeded ? "" : why_empty(work, load_records_[i].failure));
        if (work.answered() > 0) has_answers = true;
    }
    std::vector<EmptyStep> empty = administrator_.empty_steps();
    for (const auto& [index, reason] : inputs.missing()) {
        if (reason.empty()) continue;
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
    if (has_answers || open_operations_ > 0) return empty;
    if (const std::optional<EmptyStep> operation = unanswered_operation(scenario_.steps))
        empty.push_back(*operation);
    return empty;
}

}  // namespace whitewater::scenarios
