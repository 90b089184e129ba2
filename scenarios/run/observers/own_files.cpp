// Adds what happened to a guest's own files to the result of a run.
#include "scenarios/run/observers/own_files.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <utility>

#include "raft/invariants/judge/table.hpp"
#include "scenarios/verdict/findings.hpp"

namespace whitewater::scenarios {

namespace {

// Returns the exemption for a halt or a loss that the judge's table allows.
Exemption exemption_for_notice(const raft::Notice& notice) {
    using enum raft::FindingFact;
    const auto exemption = [](const raft::JudgeRow* row, const std::string& what) {
        return Exemption{std::string(row->exemption), what, std::string(row->reason)};
    };
    if (notice.kind == raft::Notice::Kind::undetectable_loss)
        return exemption(row_for("storage", undetectable), notice.text);
    if (notice.kind == raft::Notice::Kind::halt_after_damage)
        return exemption(row_for("halt", after_damage), notice.text);
    return exemption(row_for("halt", after_disk_error),
                     fmt::format("the halt with '{}'", notice.text));
}

bool has_undetectable_loss(const kv::Cluster& cluster) {
    const auto is_loss = [](const raft::Notice& notice) {
        return notice.kind == raft::Notice::Kind::undetectable_loss;
    };
    return std::any_of(cluster.notices().begin(), cluster.notices().end(), is_loss);
}

// Adds the latest damage before a failure to its sentence.
void name_damage(const kv::Cluster& cluster, Finding& finding) {
    constexpr std::size_t most = 3;
    std::vector<std::string> clauses;
    for (const sim::FileDamage& damage : cluster.world().file_damage())
        if (damage.time <= finding.at)
            clauses.push_back(fmt::format("{} on {} at {}", damage.words, name_of(damage.node),
                                          to_text(damage.time)));
    if (clauses.empty() || gravity_of(finding).empty()) return;
    if (clauses.size() > most) clauses.erase(clauses.begin(), clauses.end() - most);
    finding.sentence +=
        fmt::format("{} Before that, {}.", finding.sentence.ends_with('.') ? "" : ".",
                    fmt::join(clauses, ", and "));
    if (finding.name != "storage" && has_undetectable_loss(cluster))
        finding.sentence += " That counts as a wiped disk, which is outside Raft's fault model.";
}

}  // namespace

// Adds the adapter's warnings to the result, and an exemption for each halt or loss that is
// allowed. If the simulated disk has lost data in a way that only POSIX allows, but neither ext4
// nor XFS, the judge gets each later failure again with that fact, because it may then count less.
void judge_own_files(const kv::Cluster& cluster, const Judge& judge, RunResult& result) {
    for (const raft::Notice& notice : cluster.notices()) {
        if (notice.kind == raft::Notice::Kind::warning)
            result.warnings.push_back(adapter_warning_prefix + notice.text);
        else
            result.exemptions.push_back(exemption_for_notice(notice));
    }
    for (Finding& finding : result.findings) name_damage(cluster, finding);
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
