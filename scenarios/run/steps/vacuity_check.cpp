// Finds steps and chaos clauses that never took effect.
#include "scenarios/run/steps/vacuity_check.hpp"

#include <fmt/format.h>

#include <map>
#include <string>
#include <utility>
#include "scenarios/verdict/findings.hpp"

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

VacuityCheck::VacuityCheck(const FaultCounts& faults,
                           const std::vector<std::unique_ptr<ChaosRun>>& chaos_runs,
                           const std::vector<EmptyStep>& empty_steps, IdleRules rules)
    : rules_(rules), warnings_(faults.needless()) {
    using enum FaultRow::IfIdle;
    for (const FaultCounts::Idle& idle : faults.never_fired()) {
        const bool is_warning =
            idle.if_idle == warning || (idle.if_idle == depends_on_raft && rules.has_adapter);
        add_idle({fmt::format("'{}' never took effect", idle.step), idle.reason, idle.at,
                  "no_effect", idle.step},
                 is_warning ? Consequence::warning : Consequence::vacuous);
    }
    for (const EmptyStep& empty : empty_steps)
        add_idle(empty, empty.is_idle ? Consequence::warning : Consequence::vacuous);
    for (const ChaosRun::ClauseRecord& clause : records_of(chaos_runs))
        if (clause.report.fired == 0 && !clause.is_precaution) add_idle_clause(clause);
}

void VacuityCheck::add_idle_clause(const ChaosRun::ClauseRecord& clause) {
    const sim::ChaosInjector::ClauseReport& report = clause.report;
    EmptyStep idle{fmt::format("the chaos clause '{}' never took effect", report.text), "",
                   clause.at, "idle_clause", report.text};
    const bool was_due_often = report.expected >= expected_enough;
    if (report.injected > 0 || (clause.depends_on_raft && rules_.has_adapter) ||
        !(clause.is_too_rare || was_due_often)) {
        idle.reason = "there was nothing to act on";
        return add_idle(idle, Consequence::warning);
    }
    idle.reason = clause.is_too_rare ? "the chaos ends before its first turn"
                                     : fmt::format("it was due {} times", report.attempted);
    add(idle);
}

void VacuityCheck::add_idle(const EmptyStep& idle, Consequence consequence) {
    if (consequence == Consequence::vacuous || rules_.fails) return add(idle);
    const std::string line = idle.at.line == 0 ? "" : fmt::format("line {}: ", idle.at.line);
    idle_faults_.push_back(fmt::format("{}{}: {}", line, idle.problem, idle.reason));
}

void VacuityCheck::add(const EmptyStep& empty) {
    vacuous_.push_back(make_finding(Verdict::vacuous,
                                    id_for("vacuity_check." + empty.variant, empty.step),
                                    empty.problem + ": " + empty.reason, {empty.step}));
    vacuous_.back().where = empty.at;
}

}  // namespace whitewater::scenarios
