// Finds steps and chaos clauses that never took effect.
#include "scenarios/runner/checks/vacuity_check.hpp"

#include <fmt/format.h>

#include <map>
#include <string>
#include <utility>
#include "scenarios/runner/findings.hpp"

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
        }
    return records;
}

}  // namespace

VacuityCheck::VacuityCheck(const FaultCounts& faults,
                           const std::vector<std::unique_ptr<ChaosRun>>& chaos_runs,
                           const std::vector<EmptyStep>& empty_steps) {
    warnings_ = faults.needless();
    for (const FaultCounts::Idle& idle : faults.never_fired()) {
        const std::string problem = fmt::format("'{}' never took effect", idle.step);
        // n2 applies slowly until the leader n1 has answered a write, but n2 learns of the commit
        // only later. Stored scenarios do this and must still pass, so they only get a warning.
        if (idle.reason == row_of(DiskSlow{.part = MachinePart::state_machine}).why_idle)
            warnings_.push_back(problem + ": " + idle.reason);
        else
            add({problem, idle.reason, idle.at, "no_effect", idle.step});
    }
    for (const EmptyStep& empty : empty_steps) add(empty);
    for (const ChaosRun::ClauseRecord& clause : records_of(chaos_runs)) {
        const sim::ChaosInjector::ClauseReport& report = clause.report;
        if (report.fired > 0 || clause.is_precaution) continue;
        const std::string problem =
            fmt::format("the chaos clause '{}' never took effect", report.text);
        const std::string reason = clause.is_too_rare
                                       ? "the chaos ends before its first turn"
                                       : fmt::format("it was due {} times", report.attempted);
        if (clause.is_too_rare || report.expected >= expected_enough)
            add({problem, reason, clause.at, "idle_clause", report.text});
        else
            warnings_.push_back(problem);
    }
}

void VacuityCheck::add(const EmptyStep& empty) {
    vacuous_.push_back(make_finding(Verdict::vacuous,
                                    id_for("vacuity_check." + empty.variant, empty.step),
                                    empty.problem + ": " + empty.reason, {empty.step}));
    vacuous_.back().where = empty.at;
}

}  // namespace whitewater::scenarios
