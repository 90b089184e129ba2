// Adds what happened to a guest's own files to the result of a run.
#include "scenarios/runner/observers/own_files.hpp"

#include <fmt/format.h>

#include <utility>

#include "raft/judge/table.hpp"
#include "scenarios/runner/findings.hpp"

namespace whitewater::scenarios {

void judge_own_files(const kv::Cluster& cluster, const Judge& judge, RunResult& result) {
    for (const raft::Notice& each : cluster.notices()) {
        if (each.kind == raft::Notice::Kind::warning) {
            result.warnings.push_back(adapter_warning_prefix + each.text);
            continue;
        }
        const raft::JudgeRow& row = *row_for("halt", raft::FindingFact::after_disk_error);
        result.exemptions.push_back({std::string(row.exemption),
                                     fmt::format("the halt with '{}'", each.text),
                                     std::string(row.reason)});
    }
    const sim::Seq loss = cluster.world().first_posix_loss();
    if (loss == 0) return;
    for (Finding& each : std::exchange(result.findings, {})) {
        if (each.event < loss || gravity_of(each).empty() ||
            each.gravity == raft::Gravity::advice) {
            result.findings.push_back(std::move(each));
            continue;
        }
        if (each.sentence.ends_with('.')) each.sentence.pop_back();
        each.facts.add(raft::FindingFact::after_posix_loss);
        judge.admit(std::move(each), result);
    }
    if (result.findings.empty() && cluster.failed_consensus())
        result.exemptions.push_back(
            {rest_of_run, "the rest of the run", "a loss that only POSIX allows ended it"});
}

}  // namespace whitewater::scenarios
