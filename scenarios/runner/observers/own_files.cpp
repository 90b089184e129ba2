// Adds what happened to a guest's own files to the result of a run.
#include "scenarios/runner/observers/own_files.hpp"

#include <fmt/format.h>

#include <utility>

#include "raft/judge/table.hpp"
#include "scenarios/runner/findings.hpp"

namespace whitewater::scenarios {

// Adds the adapter's warnings to the result, and an exemption for each halt after a disk error. If
// the simulated disk has lost data in a way that only POSIX allows, but neither ext4 nor XFS, the
// judge gets each later failure again with that fact, because it may then count less.
void judge_own_files(const kv::Cluster& cluster, const Judge& judge, RunResult& result) {
    for (const raft::Notice& notice : cluster.notices()) {
        if (notice.kind == raft::Notice::Kind::warning) {
            result.warnings.push_back(adapter_warning_prefix + notice.text);
            continue;
        }
        // Any other notice is a halt after a disk error, for which the judge's table has a row.
        const raft::JudgeRow& row = *row_for("halt", raft::FindingFact::after_disk_error);
        result.exemptions.push_back({std::string(row.exemption),
                                     fmt::format("the halt with '{}'", notice.text),
                                     std::string(row.reason)});
    }
    const sim::Seq loss = cluster.world().first_posix_loss();
    if (loss == 0) return;
    // admit() appends to `result.findings`, so take the findings out first.
    for (Finding& finding : std::exchange(result.findings, {})) {
        // The loss can't excuse an earlier finding, and needn't excuse advice, or a finding without
        // a gravity, which says nothing against the Raft.
        if (finding.event < loss || gravity_of(finding).empty() ||
            finding.gravity == raft::Gravity::advice) {
            result.findings.push_back(std::move(finding));
            continue;
        }
        // admit() may continue the sentence, and then adds a period of its own.
        if (finding.sentence.ends_with('.')) finding.sentence.pop_back();
        finding.facts.add(raft::FindingFact::after_posix_loss);
        judge.admit(std::move(finding), result);
    }
    // The Raft's failure is excused, but the steps after it have never run.
    if (result.findings.empty() && cluster.failed_consensus())
        result.exemptions.push_back(
            {rest_of_run, "the rest of the run", "a loss that only POSIX allows ended it"});
}

}  // namespace whitewater::scenarios
